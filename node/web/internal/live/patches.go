package live

import (
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/patch"
)

// A client of patchSubprotocol is sent an incident once, with its long lists in pages, and then what changes. The hub keeps
// which edition each socket was sent last, and compares that with the present one. So it need not know why the two differ:
// by one event or by many, by an erased text, or because the person may see less now.

const (
	// patchFrom is from how many lines on an incident is sent as patches. A new alarm goes to a crowd without that work.
	patchFrom = 4
	// heldFor is for how many ticks after its last change the editions of a closed incident are kept.
	heldFor = 60
)

// edition is an incident as one disclosure class was shown it at one time. It is never changed.
type edition struct {
	*alerts.Paged
	whole func() *frame // its incident frame
	rest  func() []byte // its JSON without what changes compares by itself
}

// heldBy says which edition of an incident each socket was sent last, by socket.slot. nil: none that a patch may build on.
type heldBy map[alerts.IncidentID]*holders

type holders struct {
	editions []*edition
	idle     int // ticks for which the incident was closed and not sent
}

func (m heldBy) get(in alerts.IncidentID, slot int) *edition {
	if row := m[in]; row != nil && slot >= 0 && slot < len(row.editions) {
		return row.editions[slot]
	}
	return nil
}

func (m heldBy) set(in alerts.IncidentID, slot int, e *edition) {
	if slot < 0 {
		return
	}
	row := m[in]
	if row == nil {
		row = &holders{}
		m[in] = row
	}
	if lacks := slot + 1 - len(row.editions); lacks > 0 {
		row.editions = append(row.editions, make([]*edition, lacks)...)
	}
	row.editions[slot], row.idle = e, 0
}

// forget has the incident sent whole to the socket at slot the next time.
func (m heldBy) forget(in alerts.IncidentID, slot int) {
	if m.get(in, slot) != nil {
		m[in].editions[slot] = nil
	}
}

// detach forgets the socket at slot, whose place the one at last takes.
func (m heldBy) detach(slot, last int) {
	for in, row := range m {
		if slot < len(row.editions) {
			row.editions[slot] = m.get(in, last)
		}
		m.forget(in, last)
	}
}

// sweep runs once a tick.
func (m heldBy) sweep(open map[alerts.IncidentID]*alerts.Incident) {
	for in, row := range m {
		if open[in] == nil {
			if row.idle++; row.idle > heldFor {
				delete(m, in)
			}
		}
	}
}

// stateFrameLocked is the frame that brings s to the incident's present state; nil if its person may not know of it. The
// caller must queue it: the next one builds on it.
func (h *Hub) stateFrameLocked(s *socket, class string, e *encoded) *frame {
	if !s.patches {
		return h.incidentFrameLocked(s.who, class, e)
	}
	from := h.held.get(e.view.ID, s.slot)
	if from == nil && len(e.view.Log) < patchFrom && len(e.view.MergedIncidents) == 0 {
		return h.incidentFrameLocked(s.who, class, e)
	}
	to := h.editionLocked(s.who, class, e, from)
	if to == nil {
		return nil
	}
	h.held.set(e.view.ID, s.slot, to)
	if from == nil {
		return to.whole()
	}
	step := [2]*edition{from, to}
	f := e.patches[step]
	if f == nil {
		f = stateFrame(class, to.ID, patchFrame{Type: "patch", Cell: to.Cell, Patch: changes(from, to), Incident: api.PatchedIncident{ID: to.ID}})
		f.whole = to.whole
		if e.patches == nil {
			e.patches = map[[2]*edition]*frame{}
		}
		e.patches[step] = f
	}
	return f
}

// patchFrame is api.PatchFrame with its operations encoded already.
type patchFrame struct {
	Type     string              `json:"type"`
	Cell     alerts.CellID       `json:"cell"`
	Patch    *patch.Patch        `json:"patch"`
	Incident api.PatchedIncident `json:"incident"`
}

// newEdition divides shown into pages. before saves work, and may be nil.
func newEdition(class string, shown alerts.Shown, before *edition) *edition {
	var earlier *alerts.Paged
	if before != nil {
		earlier = before.Paged
	}
	p := alerts.InPages(shown, earlier)
	return &edition{
		Paged: p,
		whole: sync.OnceValue(func() *frame {
			return stateFrame(class, p.ID, api.IncidentFrame{Type: "incident", Cell: p.Cell, Incident: p.Shown})
		}),
		rest: sync.OnceValue(func() []byte { return encode(withoutLists(p.Shown)) }),
	}
}

// withoutLists returns s without what grows with its events.
func withoutLists(s alerts.Shown) alerts.Shown {
	s.Earlier, s.Thread, s.Responders, s.Photos = nil, nil, nil, nil
	if s.ShownFull != nil {
		s.ShownFull = new(*s.ShownFull)
		s.Timeline, s.Answers = nil, nil
	}
	if s.Chase != nil {
		s.Chase = new(*s.Chase)
		s.Chase.Sightings = nil
	}
	if s.Team != nil {
		s.Team = new(*s.Team)
		s.Team.Sectors, s.Team.Channel = nil, nil
	}
	if s.Mine != nil {
		s.Mine = new(*s.Mine)
		s.Mine.Photos, s.Mine.Voices = nil, nil
	}
	return s
}

// changes compares two editions. What withoutLists leaves out is compared without being encoded.
func changes(from, to *edition) *patch.Patch {
	p := &patch.Patch{}
	p.Within("", from.rest(), to.rest())
	if from.Earlier != to.Earlier {
		type only struct {
			Earlier *alerts.ShownEarlier `json:"earlier,omitempty"`
		}
		p.Within("", encode(only{from.Earlier}), encode(only{to.Earlier}))
	}
	patch.List(p, "/thread", from.Thread, to.Thread, alerts.SameWord)
	patch.List(p, "/responders", from.Responders, to.Responders, sameResponder)
	patch.List(p, "/photos", from.Photos, to.Photos, equal)
	was, is := orZero(from.ShownFull), orZero(to.ShownFull)
	patch.List(p, "/timeline", was.Timeline, is.Timeline, alerts.SameLine)
	patch.List(p, "/answers", was.Answers, is.Answers, equal)
	if to.Chase != nil {
		patch.List(p, "/chase/marks", orZero(from.Chase).Sightings, to.Chase.Sightings, equal)
	}
	if to.Team != nil {
		patch.List(p, "/team/sectors", orZero(from.Team).Sectors, to.Team.Sectors, sameSector)
		patch.List(p, "/team/channel", orZero(from.Team).Channel, to.Team.Channel, sameMessage)
	}
	if to.Mine != nil {
		patch.List(p, "/mine/photos", orZero(from.Mine).Photos, to.Mine.Photos, equal)
		patch.List(p, "/mine/voices", orZero(from.Mine).Voices, to.Mine.Voices, equal)
	}
	return p
}

func equal[T comparable](a, b *T) bool { return *a == *b }

func sameResponder(a, b *alerts.ShownResponder) bool {
	x, y := *a, *b
	x.Due, y.Due = nil, nil
	return x == y && orZero(a.Due) == orZero(b.Due)
}

func sameSector(a, b *alerts.ShownSector) bool {
	return a.ID == b.ID && a.Name == b.Name && a.Searched == b.Searched && orZero(a.SearchedAt) == orZero(b.SearchedAt) &&
		a.GivenTo == b.GivenTo && slices.Equal(a.Searchers, b.Searchers)
}

func sameMessage(a, b *alerts.ShownMessage) bool {
	x, y := *a, *b
	x.Voice, x.Photo, x.Place, x.SeenAt = y.Voice, y.Photo, y.Place, y.SeenAt // pointers, compared below
	return x == y && orZero(a.Voice) == orZero(b.Voice) && orZero(a.Photo) == orZero(b.Photo) &&
		orZero(a.Place).Words == orZero(b.Place).Words && orZero(a.SeenAt) == orZero(b.SeenAt)
}

func orZero[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
