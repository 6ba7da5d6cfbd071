package notify

import (
	"bytes"
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// One station sends for a person. While an alarm is open, each post or centre that can send says so every few seconds, and the
// one nearest to the incident does. A village comes after all posts, because it is not told whose page has the alarm, and sends
// for its own people when it hears from none. Whoever falls silent, by a cut link or a power cut, is replaced: the next station
// climbs the ladders again, since replies to a dead modem are not read, and owes the end to those whom the other had texted.
// Calls go the same way, apart from the texts: the nearest SIP line makes them, and modems call only while there is none.

const (
	claimTopic = "ladder"
	claimEvery = 3 * time.Second
	claimFor   = 8 * time.Second // one claim may be lost
	// claimEndFor is how long a station goes on saying whom it has told of the end.
	claimEndFor = time.Minute
	// maxClaimed keeps a claim within a frame.
	maxClaimed = 300
)

// claim is what one station says about one incident.
type claim struct {
	Incident alerts.IncidentID `cbor:"1,keyasint"`
	Modem    bool              `cbor:"2,keyasint,omitempty"` // it works, and has budget left
	Webhook  bool              `cbor:"3,keyasint,omitempty"`
	Listed   []alerts.PersonID `cbor:"4,keyasint,omitempty"` // in its contacts file: it texts them itself
	Waiting  []alerts.PersonID `cbor:"5,keyasint,omitempty"` // it is about to text them, or withholds their texts
	Texted   []alerts.PersonID `cbor:"6,keyasint,omitempty"` // it owes them the end
	Released []alerts.PersonID `cbor:"7,keyasint,omitempty"` // it has told them of the end
	Line     bool              `cbor:"8,keyasint,omitempty"` // it can call for this incident

	at time.Time
}

// claims has its own lock: the cluster's goroutine must not wait for a tick.
type claims struct {
	mu    sync.Mutex
	heard map[alerts.IncidentID]map[alerts.StationID]claim

	sent map[alerts.IncidentID]sentClaim // for the tick only
}

type sentClaim struct {
	encoded []byte
	at      time.Time
}

func (n *Notifier) receiveClaim(_ string, from alerts.StationID, b []byte) {
	var c claim
	set := &n.cfg.Settings
	sends := set.SMS != "" || set.Webhook != "" || set.SIP != nil
	if !sends || wire.Tolerant.Unmarshal(b, &c) != nil {
		return
	}
	if _, known := n.bell.View.Header(c.Incident); !known {
		return // it is said again
	}
	if c.at = time.Now(); !n.bell.Trusted(from) {
		c = c.about(func(id alerts.PersonID) bool { return n.bell.Listener(id).Home == from })
		c.Modem, c.Webhook, c.Line, c.Listed = false, false, false, nil
	}
	n.claims.mu.Lock()
	defer n.claims.mu.Unlock()
	if n.claims.heard == nil {
		n.claims.heard = map[alerts.IncidentID]map[alerts.StationID]claim{}
	}
	if n.claims.heard[c.Incident] == nil {
		n.claims.heard[c.Incident] = map[alerts.StationID]claim{}
	}
	n.claims.heard[c.Incident][from] = c
}

// about returns the claim with some of its people only.
func (c claim) about(keep func(alerts.PersonID) bool) claim {
	for _, list := range []*[]alerts.PersonID{&c.Listed, &c.Waiting, &c.Texted, &c.Released} {
		*list = slices.DeleteFunc(slices.Clone(*list), func(id alerts.PersonID) bool { return !keep(id) })
		*list = (*list)[:min(len(*list), maxClaimed)]
	}
	return c
}

// fresh returns the claims that still count, by incident and station.
func (cs *claims) fresh(now time.Time) map[alerts.IncidentID]map[alerts.StationID]claim {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	out := map[alerts.IncidentID]map[alerts.StationID]claim{}
	for in, of := range cs.heard {
		maps.DeleteFunc(of, func(_ alerts.StationID, c claim) bool { return now.Sub(c.at) > claimFor })
		if out[in] = maps.Clone(of); len(of) == 0 {
			delete(cs.heard, in)
		}
	}
	return out
}

// standing is this station's part in one incident, given what the others claim.
type standing struct {
	sendsTexts    bool
	sendsOverflow bool
	hasLine       bool // its own can call
	otherLine     bool // another station's calls instead
	anyModem      bool // here or at a post
	listed        map[alerts.PersonID]bool
	texted        map[alerts.PersonID]bool // or about to be, by another station
}

func (n *Notifier) standingLocked(i *alerts.Incident, now time.Time) standing {
	s := standing{
		sendsTexts: n.way(api.BySMS) != nil, sendsOverflow: n.way(api.ByWebhook) != nil && n.bell.Self.Kind.Trusted(),
		hasLine: n.lineCallsForLocked(i), anyModem: n.worksLocked(api.BySMS),
		listed: map[alerts.PersonID]bool{}, texted: map[alerts.PersonID]bool{},
	}
	for from, c := range n.claims.fresh(now)[i.ID] {
		before := !n.bell.Self.Kind.Trusted() || n.nearer(from, i)
		s.sendsTexts = s.sendsTexts && !(c.Modem && (before || !n.worksLocked(api.BySMS)))
		s.sendsOverflow = s.sendsOverflow && !(c.Webhook && (before || !n.worksLocked(api.ByWebhook)))
		s.otherLine = s.otherLine || c.Line && (before || !s.hasLine)
		s.anyModem = s.anyModem || c.Modem
		for _, id := range c.Listed {
			s.listed[id] = true
		}
		for _, id := range slices.Concat(c.Waiting, c.Texted) {
			s.texted[id] = true
		}
	}
	return s
}

// nearer reports whether another station is nearer to an incident than this one.
func (n *Notifier) nearer(other alerts.StationID, i *alerts.Incident) bool {
	metres := func(s alerts.StationID) float64 {
		if at, to := n.bell.County.PlaceOf(s), i.Raised.Place.Point; at != nil && to != nil {
			return math.Round(at.Distance(*to))
		}
		return math.MaxFloat64
	}
	self := n.bell.Self.Station
	return cmp.Or(cmp.Compare(metres(other), metres(self)), cmp.Compare(other, self)) < 0
}

// standInLocked notes whom other stations have texted, and takes over the end that a silent one owes.
func (n *Notifier) standInLocked(now time.Time) {
	if n.way(api.BySMS) == nil {
		return
	}
	fresh := n.claims.fresh(now)
	for in, of := range fresh {
		i, known := n.bell.View.Shown(in)
		for from, c := range of {
			for _, id := range c.Texted {
				if l := n.ladders[ladderKey{in, id}]; known && n.numberOf(id) != "" && (l == nil || !l.step(api.BySMS).OwesEnd) {
					n.ladderLocked(i, id).heldFor = from
				}
			}
		}
		for _, c := range of {
			for _, id := range c.Released {
				if l := n.ladders[ladderKey{in, id}]; l != nil {
					l.heldFor = ""
				}
			}
		}
	}
	for _, l := range n.ladders {
		if _, heard := fresh[l.Incident][l.heldFor]; l.heldFor == "" || heard {
			continue
		}
		if i, known := n.bell.View.Shown(l.Incident); known && n.standingLocked(i, now).sendsTexts {
			l.heldFor, l.step(api.BySMS).OwesEnd = "", true
			n.giveCodeLocked(l)
		}
	}
}

// claimLocked tells the other stations that can send what this one does. A village hears only of its own people.
func (n *Notifier) claimLocked(now time.Time) {
	own, homes := n.ownClaimsLocked(now)
	maps.DeleteFunc(n.claims.sent, func(in alerts.IncidentID, _ sentClaim) bool { return own[in] == nil })
	if len(own) == 0 {
		return
	}
	if n.claims.sent == nil {
		n.claims.sent = map[alerts.IncidentID]sentClaim{}
	}
	others := n.cfg.Presence.Senders()
	if !n.bell.Self.Kind.Trusted() {
		for _, s := range n.bell.County.Stations() {
			if s.Alive && n.bell.Trusted(s.ID) {
				others = append(others, s.ID)
			}
		}
	}
	for in, c := range own {
		whole, err := wire.Canonical.Marshal(c.about(func(alerts.PersonID) bool { return true }))
		if was := n.claims.sent[in]; err != nil || bytes.Equal(whole, was.encoded) && now.Sub(was.at) < claimEvery {
			continue
		}
		n.claims.sent[in] = sentClaim{whole, now}
		for _, to := range others {
			b := whole
			if !n.bell.Trusted(to) {
				if !homes[in][to] {
					continue
				}
				b, _ = wire.Canonical.Marshal(c.about(func(id alerts.PersonID) bool { return n.bell.Listener(id).Home == to })) // as whole did
			}
			n.cfg.Peer.Cast(alerts.PriorityDecision, claimTopic+"/"+string(in), b, to)
		}
	}
}

// ownClaimsLocked returns this station's claims, and the homes of the people whom each concerns.
func (n *Notifier) ownClaimsLocked(now time.Time) (map[alerts.IncidentID]*claim, map[alerts.IncidentID]map[alerts.StationID]bool) {
	own, homes := map[alerts.IncidentID]*claim{}, map[alerts.IncidentID]map[alerts.StationID]bool{}
	modem, webhook := n.worksLocked(api.BySMS), n.worksLocked(api.ByWebhook)
	of := func(in alerts.IncidentID) *claim {
		if own[in] == nil {
			own[in], homes[in] = &claim{Incident: in, Modem: modem, Webhook: webhook}, map[alerts.StationID]bool{}
		}
		return own[in]
	}
	for in, a := range n.alarms {
		if !n.ReachesPeople() || !urgent(a.Incident) && len(a.summoned) == 0 {
			continue
		}
		c := of(in)
		c.Line = n.lineCallsForLocked(a.Incident)
		maps.Copy(homes[in], a.homes)
		for _, s := range a.summoned {
			if modem && n.Lists(s.who.Person) {
				c.Listed = append(c.Listed, s.who.Person)
			}
			if modem && a.withholds(s) {
				c.Waiting = append(c.Waiting, s.who.Person)
			}
		}
	}
	for _, l := range n.sortedLaddersLocked() {
		st, over := l.Steps[api.BySMS], !l.OverAt.IsZero()
		if isPlace(l.Person) || st == nil && l.heldFor == "" || over && now.Sub(l.OverAt) > claimEndFor && (st == nil || !st.OwesEnd) {
			continue
		}
		c := of(l.Incident)
		switch homes[l.Incident][n.bell.Listener(l.Person).Home] = true; {
		case l.heldFor != "":
		case st.OwesEnd && (modem || st.Sent):
			c.Texted = append(c.Texted, l.Person)
		case over && (l.Code > 0 || l.PassedOn):
			c.Released = append(c.Released, l.Person)
		case !over && modem && (l.Code == 0 || st.Summons != ""):
			c.Waiting = append(c.Waiting, l.Person)
		}
	}
	for _, c := range own {
		slices.Sort(c.Waiting)
		c.Waiting = slices.Compact(c.Waiting)
	}
	return own, homes
}
