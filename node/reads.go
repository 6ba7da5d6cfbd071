package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// readGuard remembers what was recorded as read in this hour, so that a page that asks again makes no second event.
type readGuard struct {
	mu   sync.Mutex
	hour int64
	made map[string]bool

	searching sync.Mutex // one search of the whole record at a time: a small station must still sound its alarms
}

// first reports whether key is new in this hour.
func (g *readGuard) first(hour int64, key string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.hour != hour || g.made == nil {
		g.hour, g.made = hour, map[string]bool{}
	}
	if g.made[key] {
		return false
	}
	g.made[key] = true
	return true
}

func (g *readGuard) forget(key string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.made, key)
}

// RecordRead implements web.Station. The client id names the hour, so that the record takes one event also of somebody who
// reads at two stations.
func (n *Node) RecordRead(ctx context.Context, by alerts.Subject, r alerts.EntryRead) error {
	if len(n.peer.StationsBelowFormat(alerts.FormatReads)) > 0 {
		return nil // they could not judge the event
	}
	hour := n.peer.Wall().Unix() / int64(time.Hour/time.Second)
	client := "read-" + uuid.NewSHA1(incidentNamespace, fmt.Appendf(nil, "%s|%s|%d", r.Person, r.Incident, hour)).String()
	key := string(by.Person) + "|" + client
	if !n.reads.first(hour, key) {
		return nil
	}
	var err error
	if _, archived := n.Archived(r.Incident); r.Incident != "" && !archived {
		_, err = n.Do(ctx, by, r.Incident, client, nil, &alerts.IncidentRead{Why: r.Why})
	} else {
		_, err = n.Govern(ctx, by, client, &r)
	}
	var refused *api.Refusal
	if errors.As(err, &refused) && (refused.Code == alerts.Same || refused.Code == alerts.Conflict) {
		return nil // recorded in this hour, perhaps for another reason
	}
	if err != nil {
		n.reads.forget(key)
	}
	return err
}

// Reads implements web.History.
func (p webHistory) Reads(ctx context.Context, from, to time.Time, most int) ([]api.Read, error) {
	p.waitCurrent(ctx)
	incidents, err := p.Projection.Reads(ctx, from, to, most)
	if err != nil {
		return nil, historyError(err)
	}
	var out []api.Read
	for _, r := range incidents {
		entries, err := p.n.peer.Entries(r.Cell, r.Entry, 1)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			by, at := e.Event, e.At
			if c, moved := by.Body.(*alerts.Migrated); moved {
				by, at = c.Event, c.At
			}
			if b, ok := by.Body.(*alerts.IncidentRead); ok {
				out = append(out, api.Read{By: by.Actor, Station: by.Station, At: at, EntryRead: alerts.EntryRead{Incident: r.Incident, Why: b.Why}})
			}
		}
	}
	for l, r := range p.n.Directory().ListReads {
		if l.At.Before(from) || len(out) >= 2*most {
			break
		}
		if l.At.Before(to) {
			out = append(out, api.Read{By: r.Person, Station: l.Event.Station, At: l.At, EntryRead: alerts.EntryRead{Why: alerts.ReadListed}, Listed: r.Incidents})
		}
	}
	for l, b := range p.n.Directory().Reads {
		if l.At.Before(from) || len(out) >= 3*most {
			break
		}
		if l.At.Before(to) {
			out = append(out, api.Read{By: l.Event.Actor, Station: l.Event.Station, At: l.At, EntryRead: *b})
		}
	}
	slices.SortStableFunc(out, func(a, b api.Read) int { return b.At.Compare(a.At) })
	return out[:min(len(out), most)], nil
}

// HeldOf implements web.Station.
func (n *Node) HeldOf(ctx context.Context, p alerts.PersonID) ([]api.HeldIncident, error) {
	n.reads.searching.Lock()
	defer n.reads.searching.Unlock()
	of := map[alerts.IncidentID]*api.HeldIncident{}
	rules := n.Rules()
	for _, cell := range n.Cells() {
		err := n.peer.EntriesNaming(ctx, cell, string(p), func(e alerts.Entry) {
			part, ok := alerts.InvolvementOf(p, e)
			if !ok {
				return
			}
			id := part.Event.Incident
			h := of[id]
			if h == nil {
				h = &api.HeldIncident{ID: id, At: part.At}
				h.Category, h.Silent, h.Sealed = n.categoryHeld(ctx, id)
				of[id] = h
			}
			if b, ok := part.Event.Body.(*alerts.Raised); ok { // the incident itself may be archived
				h.Category, h.Silent = b.Category, b.Silent // what he reported, whatever the desk has corrected it to
				h.Sealed = h.Sealed || rules.Sealed(&alerts.Incident{Raised: *b, Log: []alerts.Line{{Entry: alerts.Entry{Event: part.Event, By: e.By}}}})
			}
			h.Raised, h.Sent = h.Raised || part.Raised, h.Sent || part.Sent
			if part.Event.Actor != p || slices.ContainsFunc(h.Wrote, func(w api.HeldText) bool { return w.Event == part.Event.ID }) {
				return // somebody else's words, or the same event in the record that the incident moved to
			}
			have := func(a alerts.Hash) *alerts.Attachment { return n.attachments.read(id, a) }
			if texts := rules.Written(h.Category, part.Event, have); len(texts) > 0 {
				h.Wrote = append(h.Wrote, api.HeldText{Event: part.Event.ID, Kind: part.Event.Kind, At: alerts.Stamp(part.At), Texts: texts})
			}
		})
		if err != nil {
			return nil, err
		}
	}
	out := make([]api.HeldIncident, 0, len(of))
	for _, h := range of {
		out = append(out, *h)
	}
	slices.SortFunc(out, func(a, b api.HeldIncident) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.ID, b.ID)) })
	return out, nil
}

// categoryHeld finds an incident's category: in the view, or of an archived one in history. It is empty where this station
// keeps none; then nobody can tell whether the incident is sealed.
func (n *Node) categoryHeld(ctx context.Context, in alerts.IncidentID) (category string, silent, sealed bool) {
	if i, ok := n.Incident(in); ok {
		return i.Raised.Category, i.Raised.Silent, n.Rules().Sealed(i)
	}
	if n.history != nil {
		if f, _, ok, err := n.history.Steps(ctx, in, true); err == nil && ok {
			return f.Category, false, f.Sealed
		}
	}
	return "", false, false
}
