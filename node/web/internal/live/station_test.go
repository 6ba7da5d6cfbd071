package live

import (
	"crypto/sha256"
	"fmt"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

const testCell alerts.CellID = "yongqing"

var village = alerts.Point{Lon: 116.50, Lat: 39.32}

// stubStation is one village's station, at which everybody is a volunteer. Its record grows when the test says so. Rules,
// fold and view are the real ones.
type stubStation struct {
	rules  *alerts.Rules
	router *roads.Router
	apart  bool                    // does not follow the cell's record
	looked func(alerts.IncidentID) // called for each incident looked up; may be nil

	mu        sync.Mutex
	state     *alerts.State
	pending   []alerts.Event
	views     map[alerts.IncidentID]*alerts.Incident
	positions []api.Position
	others    []api.StationInfo
	watcher   func(api.Change)
}

func newStubStation() *stubStation {
	everybody := []alerts.Role{alerts.Volunteer, alerts.Dispatcher}
	return &stubStation{
		rules: &alerts.Rules{
			Version:    1,
			Categories: map[string]alerts.Category{"abduction": {Grade: alerts.Grade1, Wanted: 3, Rings: []float64{1000, 3000}, Wakes: everybody}},
			Moves:      map[alerts.Kind]alerts.Move{alerts.KindRaised: {By: everybody}, alerts.KindAccepted: {By: everybody}},
		},
		router: roads.NewRouter(), state: alerts.NewState(testCell), views: map[alerts.IncidentID]*alerts.Incident{}, watcher: func(api.Change) {},
	}
}

func (s *stubStation) config() Config {
	return Config{
		Incidents: s, County: s, Presence: s, Views: disclose.New(s),
		Sessions: session.NewStore(s, true, time.Now), Limits: session.NewLimits(), Now: time.Now,
		KnownTime: func() (time.Time, bool) { return time.Now(), true },
		DevicesOf: func(alerts.PersonID) []access.Device { return nil },
		Registry:  prometheus.NewRegistry(), BadInput: func(string) {},
	}
}

// raise adds the n-th alarm, which is pending.
func (s *stubStation) raise(n int) alerts.IncidentID {
	in := alerts.IncidentID(fmt.Sprintf("11111111-1111-5111-8111-%012d", n))
	s.put(in, "villager", &alerts.Raised{
		Category: "abduction", Grade: 1, Place: alerts.Place{Point: new(village)}, Source: alerts.FromKiosk, Ring: 1000, Wanted: 3, Card: alerts.Card{What: "x"},
	})
	return in
}

// put adds a pending event.
func (s *stubStation) put(in alerts.IncidentID, by alerts.PersonID, b alerts.Body) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := alerts.Event{Station: "xinzhuang", Incident: in, Actor: by, Body: b, Kind: b.Kind(), Cell: testCell, At: time.Now().UTC().Truncate(time.Millisecond)}
	e.ID = sha256.Sum256(fmt.Append(nil, in, by, e.Kind))
	if i := s.views[in]; i != nil {
		e.Prev, e.ID = i.Heads, sha256.Sum256(fmt.Append(nil, e.ID, len(i.Log)))
	}
	s.pending = append(s.pending, e)
	s.showLocked(in)
}

// record records all pending events in order, as a leader would.
func (s *stubStation) record() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range s.pending {
		by := asVolunteer(e)
		s.state.Apply(alerts.Entry{Epoch: 1, Index: s.state.Index + 1, Event: e, Verdict: s.rules.Judge(s.state, e, by, time.Now()), At: time.Now().UTC(), By: by})
		s.pending = s.pending[1:]
		s.showLocked(e.Incident)
	}
}

func asVolunteer(alerts.Event) alerts.ActorContext {
	return alerts.ActorContext{Version: 1, Kind: alerts.Village, Roles: []alerts.Role{alerts.Volunteer}}
}

func (s *stubStation) showLocked(in alerts.IncidentID) {
	s.views[in] = s.rules.View(s.state, in, s.pending, asVolunteer, time.Now())
	s.watcher(api.Change{Incident: s.views[in], Cursor: api.Cursor{Epoch: 1, Index: s.state.Index}})
}

func (s *stubStation) Watch(f func(api.Change)) func() {
	s.watcher = f
	return func() {}
}

func (s *stubStation) Incident(in alerts.IncidentID) (*alerts.Incident, bool) {
	if s.looked != nil {
		s.looked(in)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	i, ok := s.views[in]
	return i, ok
}

func (s *stubStation) Open() (list []*alerts.Incident) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, i := range s.views {
		list = append(list, i)
	}
	return list
}

func (s *stubStation) ChangedSince(after map[alerts.CellID]api.Cursor) (list []alerts.IncidentHeader) {
	for _, i := range s.Open() {
		if b := s.rules.Header(i); b.Provisional || after[testCell].Before(api.HeaderCursor(b)) {
			list = append(list, b)
		}
	}
	return list
}

func (s *stubStation) Cursor(alerts.CellID) api.Cursor {
	if s.apart {
		return api.Cursor{}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return api.Cursor{Epoch: 1, Index: s.state.Index}
}

func (s *stubStation) SharePosition(_ alerts.PersonID, at *api.Position) {
	if at != nil {
		s.positions = append(s.positions, *at)
	}
}

func (*stubStation) Self() api.StationInfo {
	return api.StationInfo{ID: "xinzhuang", Kind: alerts.Village, Cell: testCell, Place: &village, Self: true}
}

func (s *stubStation) Stations() []api.StationInfo {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]api.StationInfo{s.Self()}, s.others...)
}

func (*stubStation) Person(id alerts.PersonID) (alerts.Person, bool) {
	return alerts.Person{ID: id, Roles: []alerts.Role{alerts.Volunteer}, Home: "xinzhuang"}, true
}

func (*stubStation) Verify(token string) ([]byte, alerts.StationID, error) {
	return []byte(token), "xinzhuang", nil
}

func (*stubStation) ConfigText(alerts.Kind) ([]byte, alerts.ConfigVersion) {
	return nil, alerts.ConfigVersion{}
}

func (s *stubStation) Rules() *alerts.Rules                         { return s.rules }
func (s *stubStation) Router() *roads.Router                        { return s.router }
func (s *stubStation) Positions() []api.Position                    { return s.positions }
func (*stubStation) Cells() []alerts.CellID                         { return []alerts.CellID{testCell} }
func (*stubStation) PlaceOf(alerts.StationID) *alerts.Point         { return &village }
func (*stubStation) Sign(payload []byte) (string, error)            { return string(payload), nil }
func (*stubStation) Admits(alerts.PersonID, string, time.Time) bool { return true }
func (*stubStation) Understands(uint64) bool                        { return true }
func (*stubStation) Territory() *alerts.Territory                   { return &alerts.Territory{} }
func (*stubStation) Directory() *alerts.Directory                   { return &alerts.Directory{} }
func (*stubStation) Desks() map[alerts.StationID]alerts.Desk        { return nil }
func (*stubStation) People() []alerts.Person                        { return nil }
func (*stubStation) Presences() []api.Presence                      { return nil }
func (*stubStation) Archived(alerts.IncidentID) (alerts.Ref, bool)  { return alerts.Ref{}, false }
func (*stubStation) Kept(alerts.Hash) (api.Kept, bool)              { return api.Kept{}, false }
func (*stubStation) Issuer(alerts.StationID) (access.Issuer, bool)  { return access.Issuer{}, false }
func (*stubStation) CredentialsOf(alerts.PersonID) (alerts.Secret, bool) {
	return alerts.Secret{}, false
}
func (*stubStation) Responder(alerts.PersonID) alerts.ResponderInfo         { return alerts.ResponderInfo{} }
func (*stubStation) QueryAlarms([]alerts.IncidentID)                        {}
func (*stubStation) NoteListed(alerts.PersonID, ...alerts.IncidentID)       {}
func (*stubStation) WatchPositions(bool)                                    {}
func (*stubStation) ReportReceipts(alerts.IncidentID, int, api.Counts)      {}
func (*stubStation) ReportDelivery(alerts.IncidentID, []api.DeliveryUpdate) {}
