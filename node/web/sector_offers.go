package web

import (
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
)

// offerStands is how long other searchers are steered away from a sector that was offered. Pages renew an offer every 20 seconds.
const offerStands = 30 * time.Second

// offers remembers what this station has offered to whom. People who stand together at the meeting point would otherwise all be
// offered the same sector, and take it within the same second.
type offers struct {
	mu sync.Mutex
	to map[alerts.PersonID]standingOffer
}

type standingOffer struct {
	sector alerts.SectorID
	until  time.Time
}

// next returns the sector for a searcher, or nil. He gets one of unwanted only if no other is as good.
func (o *offers) next(t *alerts.Team, p alerts.PersonID, from *alerts.Point, unwanted []alerts.SectorID) *alerts.Sector {
	o.mu.Lock()
	defer o.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(o.to, func(who alerts.PersonID, one standingOffer) bool { return who == p || now.After(one.until) })
	offered := map[alerts.SectorID]int{}
	for _, one := range o.to {
		offered[one.sector]++
	}
	best := t.Offer(p, from, func(id alerts.SectorID) int {
		if slices.Contains(unwanted, id) {
			return len(o.to) + 1
		}
		return offered[id]
	})
	if best != nil {
		o.to[p] = standingOffer{best.ID, now.Add(offerStands)}
	}
	return best
}
