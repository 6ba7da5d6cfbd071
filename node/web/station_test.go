package web

import (
	"context"
	"slices"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
)

// fakeStation is one station of the county.
type fakeStation struct {
	county   *county
	info     api.StationInfo
	watchers map[int]func(api.Change)
	next     int
	looking  bool
	hung     bool          // the disk hangs: nothing is stored
	backlog  time.Duration // if set, a raise waits so long for its turn, and then in vain for the disk
	apart    bool          // does not follow the cell's record
	lacks    uint64        // the first format that some station of the county does not know; 0: none
	notReady error
	warnings []string
	unread   alerts.IncidentID // the disk does not give this one in time

	folded *alerts.State // of the record that Mesh lists; nil: it lists none

	whenWatched func() // called by WatchPositions, so with the hub locked; may be nil
}

func (s *fakeStation) Self() api.StationInfo {
	s.county.infoMu.RLock()
	defer s.county.infoMu.RUnlock()
	i := s.info
	i.Self = true
	return i
}

// changeInfo is the only safe way to change a station once its server runs: the hub reads the info at every tick.
func (s *fakeStation) changeInfo(f func(*api.StationInfo)) {
	s.county.infoMu.Lock()
	defer s.county.infoMu.Unlock()
	f(&s.info)
}

func (s *fakeStation) setURL(url string) { s.changeInfo(func(i *api.StationInfo) { i.URL = url }) }

func (s *fakeStation) Understands(format uint64) bool { return s.lacks == 0 || format < s.lacks }

func (s *fakeStation) Router() *roads.Router { return s.county.ways }

func (s *fakeStation) PlaceOf(id alerts.StationID) *alerts.Point {
	for _, st := range s.Stations() {
		if st.ID == id {
			return st.Place
		}
	}
	return nil
}

func (s *fakeStation) Stations() []api.StationInfo {
	list := []api.StationInfo{s.Self()}
	s.county.infoMu.RLock()
	defer s.county.infoMu.RUnlock()
	for _, o := range s.county.stations {
		if o != s {
			list = append(list, o.info)
		}
	}
	return list
}

func (s *fakeStation) ReportDelivery(in alerts.IncidentID, rows []api.DeliveryUpdate) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if s.county.rolls == nil {
		s.county.rolls = map[alerts.IncidentID]api.DeliveryStatus{}
	}
	r := s.county.rolls[in]
	r.People = slices.Clone(r.People) // others are reading it
	at := map[alerts.PersonID]int{}
	for n, row := range r.People {
		at[row.Person] = n
	}
	for _, c := range rows {
		n, known := at[c.Person]
		if !known {
			n = len(r.People)
			at[c.Person], r.People = n, append(r.People, api.DeliveryRow{})
		}
		r.People[n] = api.DeliveryRow{Person: c.Person, Wave: c.Wave, State: c.Rung, At: alerts.Stamp(c.At)}
	}
	s.county.rolls[in] = r
	s.county.tell(api.Change{DeliveryOf: in, Delivery: r})
}

func (s *fakeStation) Forecast(_ context.Context, a api.ForecastQuery) api.Forecast {
	f := api.Forecast{Asked: 1, Answered: 1}
	for _, ring := range a.Rings {
		f.Rings = append(f.Rings, api.RingForecast{Ring: ring})
	}
	return f
}

func (s *fakeStation) DeliveryStatus(in alerts.IncidentID) api.DeliveryStatus {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.rolls[in]
}

func (s *fakeStation) TestSheet(i *alerts.Incident) []alerts.TestRow {
	return s.Rules().TestSheet(i, nil, nil)
}

func (s *fakeStation) CellState(alerts.CellID) *alerts.State { return s.folded }

func (s *fakeStation) Mesh() api.MeshInfo {
	cells := []api.MeshCell{}
	if s.folded != nil {
		cells = append(cells, api.MeshCell{Cell: s.folded.Cell})
	}
	return api.MeshInfo{Station: s.info.ID, Version: "test", PID: 1, Members: []api.MeshMember{}, Cells: cells, Gone: []api.MeshGone{}}
}

func (s *fakeStation) Rules() *alerts.Rules {
	s.county.infoMu.RLock()
	defer s.county.infoMu.RUnlock()
	return s.county.rules
}

// changeRules is the only safe way to change the rules once a server runs: the hub reads them at every tick.
func (c *county) changeRules(next *alerts.Rules) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.infoMu.Lock()
	c.rules = next
	c.infoMu.Unlock()
	c.tell(api.Change{ConfigChanged: true})
}

func (s *fakeStation) People() []alerts.Person { return s.county.people }

func (s *fakeStation) Person(id alerts.PersonID) (alerts.Person, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, p := range s.county.people {
		if p.ID == id {
			return p, true
		}
	}
	return alerts.Person{}, false
}

func (s *fakeStation) Locate(p alerts.Place) (alerts.Place, error) {
	if p.Point != nil {
		return p, p.Point.Check()
	}
	if a := s.Territory().Area(p.Grid); a != nil {
		p.Point, p.Radius = a.Centre, a.Radius
		return p, nil
	}
	return p, &api.GridError{Grid: p.Grid, Known: []string{"xinzhuang-1"}}
}

func (s *fakeStation) Territory() *alerts.Territory { return testTerritory() }

func (s *fakeStation) Listed() []alerts.ListedStation {
	return []alerts.ListedStation{{Name: "南石村", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.51, Lat: 39.337}}}
}

func testTerritory() *alerts.Territory {
	centre := xinzhuang
	return alerts.Territory{
		Areas: []alerts.Area{
			{ID: "hancun", Name: "韩村镇", Kind: alerts.AreaTownship},
			{ID: "caojiawu", Name: "曹家务乡", Kind: alerts.AreaTownship},
			{ID: "xinzhuang-1", Name: "辛屯一网格", Kind: alerts.AreaGrid, Parent: "hancun", Centre: &centre, Radius: 450},
		},
		Landmarks: []alerts.Landmark{{Name: "辛屯小学", Kind: "school", Point: school}},
		Note:      "schematic",
	}.Indexed()
}

func (s *fakeStation) Incident(id alerts.IncidentID) (*alerts.Incident, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	i, ok := s.county.views[id]
	return i, ok && id != s.unread
}

func (s *fakeStation) QueryAlarms([]alerts.IncidentID) {}

func (s *fakeStation) Archived(alerts.IncidentID) (alerts.Ref, bool) { return alerts.Ref{}, false }

func (s *fakeStation) Open() (list []*alerts.Incident) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, id := range s.county.order {
		if i := s.county.views[id]; !i.Status.Closed() {
			list = append(list, i)
		}
	}
	return list
}

func (s *fakeStation) Linked() []alerts.IncidentHeader {
	return s.headers(func(b *alerts.IncidentHeader) bool { return b.FoundDuring != "" || b.MergedInto != "" })
}

func (s *fakeStation) headers(want func(*alerts.IncidentHeader) bool) (list []alerts.IncidentHeader) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, id := range s.county.order {
		if b := s.county.rules.Header(s.county.views[id]); want(&b) {
			list = append(list, b)
		}
	}
	return list
}

func (s *fakeStation) HeadersBefore(in alerts.IncidentID, open bool, most int) []alerts.IncidentHeader {
	list := s.headers(func(*alerts.IncidentHeader) bool { return true })
	if at := slices.IndexFunc(list, func(b alerts.IncidentHeader) bool { return b.ID == in }); in != "" {
		list = list[:max(0, at)]
	}
	slices.Reverse(list)
	list = slices.DeleteFunc(list, func(b alerts.IncidentHeader) bool { return open && b.Status.Closed() })
	return list[:min(most, len(list))]
}

func (s *fakeStation) ChangedSince(after map[alerts.CellID]api.Cursor) []alerts.IncidentHeader {
	return s.headers(func(b *alerts.IncidentHeader) bool {
		if c, ok := after[b.Cell]; ok {
			return b.Provisional || c.Before(api.HeaderCursor(*b))
		}
		return !b.Status.Closed()
	})
}

func (s *fakeStation) DueBefore(at time.Time) []alerts.IncidentHeader {
	return s.headers(func(b *alerts.IncidentHeader) bool { return !b.Due.IsZero() && !b.Due.After(at) })
}

func (s *fakeStation) Cursor(alerts.CellID) api.Cursor {
	if s.apart {
		return api.Cursor{}
	}
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.head()
}
func (s *fakeStation) CellViews() []api.CellView {
	return []api.CellView{{Cell: testCell, Home: true, Townships: []string{}, Stations: []alerts.StationID{}, Followed: true}, {Cell: "east"}}
}

// SetConfig is tested in package node.
func (s *fakeStation) SetConfig(context.Context, alerts.Subject, string, alerts.Kind, []byte) (api.Submitted, error) {
	return api.Submitted{}, &api.ConfigError{Detail: "line 3: no such key"}
}

func (s *fakeStation) ConfigText(alerts.Kind) ([]byte, alerts.ConfigVersion) {
	return []byte("version: 1\n"), alerts.ConfigVersion{Version: 1}
}

func (s *fakeStation) Govern(_ context.Context, by alerts.Subject, clientID string, b alerts.Body) (api.Submitted, error) {
	return s.make(alerts.Event{Station: s.info.ID, Incident: alerts.DirectoryID, Actor: by.Person, Client: clientID, Body: b})
}

func (s *fakeStation) EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (api.Submitted, int, error) {
	if i, ok := s.Incident(in); !ok {
		return api.Submitted{}, 0, api.ErrUnknownIncident
	} else if !i.Status.Closed() {
		return api.Submitted{}, 0, api.ErrIncidentOpen
	}
	t, err := s.Govern(ctx, by, clientID, &alerts.TextsErased{Of: in, Reason: reason})
	return t, 0, err
}

func (s *fakeStation) Directory() *alerts.Directory {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.state.Directory()
}

func (s *fakeStation) NoteListed(alerts.PersonID, ...alerts.IncidentID) {} // node tests what is recorded

func (s *fakeStation) RecordRead(_ context.Context, by alerts.Subject, r alerts.EntryRead) error {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	s.county.reads = append(s.county.reads, string(by.Person)+" "+string(r.Person)+string(r.Incident)+" "+string(r.Why))
	return nil
}

func (s *fakeStation) HeldOf(_ context.Context, p alerts.PersonID) (list []api.HeldIncident, _ error) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, i := range s.county.views {
		if i.RaisedBy == p {
			list = append(list, api.HeldIncident{ID: i.ID, Category: i.Raised.Category, At: i.RaisedAt, Silent: i.Raised.Silent, Raised: true})
		}
	}
	return list, nil
}

func (s *fakeStation) Desks() map[alerts.StationID]alerts.Desk {
	if d := s.Directory(); d != nil {
		return d.Desks
	}
	return nil
}

func (s *fakeStation) Cells() []alerts.CellID {
	if s.apart {
		return nil
	}
	return []alerts.CellID{testCell}
}

func (s *fakeStation) Watch(f func(api.Change)) func() {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if s.watchers == nil {
		s.watchers = map[int]func(api.Change){}
	}
	s.next++
	n := s.next
	s.watchers[n] = f
	return func() {
		s.county.mu.Lock()
		defer s.county.mu.Unlock()
		delete(s.watchers, n)
	}
}

func (s *fakeStation) Ready() error       { return s.notReady }
func (s *fakeStation) Warnings() []string { return s.warnings }

// tellStations reports a change of the list of stations and of the rules.
func (c *county) tellStations() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tell(api.Change{Stations: true})
	c.tell(api.Change{ConfigChanged: true})
	c.tell(api.Change{Warnings: true})
}

// renameStation changes the list of stations, after the changes before it were sent.
func (c *county) renameStation(id alerts.StationID) {
	synctest.Wait()
	c.infoMu.Lock()
	for _, s := range c.stations {
		if s.info.ID == id {
			s.info.Name += "新"
		}
	}
	c.infoMu.Unlock()
	c.tellStations()
}
