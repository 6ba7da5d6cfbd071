package web

import (
	"context"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/disclose"
)

const silenceDoc = "Places where a new alert of the category would reach nobody nearby: grids, landmarks and stations, the worst " +
	"first. Based on who is connected and on duty, as the stations reported within the last half minute; places near stations " +
	"that did not report are `unknown`. Dispatchers hear every alarm and are not counted. Names no person. For dispatchers, " +
	"auditors and admins; updated every 5 seconds at most."

// silenceEvery is how long an answer is cached.
const silenceEvery = 5 * time.Second

// SilentSpot says who would hear an alert raised at one place.
type SilentSpot struct {
	Name    string       `json:"name"`
	Kind    string       `json:"kind" enum:"grid,landmark,station"`
	Place   alerts.Point `json:"place"`
	Radius  float64      `json:"radius,omitempty" doc:"radius of the place in metres"`
	Hearing alerts.Reach `json:"hearing" enum:"heard,later,silent,unknown" doc:"later: only a wider wave reaches somebody"`
	Ring    float64      `json:"ring,omitempty" doc:"later: radius in metres of the first wave that does"`
}

// SilenceMap is the response of GET /v1/silence.
type SilenceMap struct {
	Category string             `json:"category"`
	At       alerts.Stamp       `json:"at"`
	Alarm    bool               `json:"alarm" doc:"false: the category has no alarm, and calls nobody"`
	Spots    []SilentSpot       `json:"spots"`
	Mute     []alerts.StationID `json:"mute" doc:"stations that did not report who is connected"`
	Unplaced []string           `json:"unplaced,omitempty" doc:"township and name of each village without a position: alarms cannot find its people"`
}

// silenceServer shows where an alert would reach nobody.
type silenceServer struct {
	members      Members
	homes        homes
	county       County
	responders   Responders
	watchBriefly func() // makes other stations report presence
	views        *disclose.Views
	now          func() time.Time

	silenceCache silenceCache
}

func newSilenceServer(p *parts) *silenceServer {
	return &silenceServer{
		members: p.members, homes: p.homes, county: p.county, responders: p.responders, watchBriefly: p.watchBriefly, views: p.views, now: p.now,
	}
}

func (s *silenceServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/silence", "get-silence", "Get the places where an alert would reach nobody", "duty"), silenceDoc), s.silence)
}

type silenceInput struct {
	Category string `query:"category" required:"true" maxLength:"40"`
}

type silenceOutput struct{ Body SilenceMap }

// silenceCache are the latest answers, by category.
type silenceCache struct {
	mu   sync.Mutex
	last map[string]SilenceMap
}

func (s *silenceServer) silence(ctx context.Context, c *call, in *silenceInput) (*silenceOutput, error) {
	if err := alerts.MayReadSilence(c.who.Subject); err != nil {
		return nil, err
	}
	cat, known := s.county.Rules().Categories[in.Category]
	if !known {
		return nil, intake.UnknownCategory(s.county.Rules(), in.Category).At("query.category")
	}
	s.watchBriefly()
	awaitPresence(ctx, s.members, s.responders)
	now := s.now()
	s.silenceCache.mu.Lock()
	defer s.silenceCache.mu.Unlock()
	if b, ok := s.silenceCache.last[in.Category]; ok && now.Sub(time.Time(b.At)).Abs() < silenceEvery {
		return s.silenceFor(c.who.Subject, b), nil
	}
	b := s.silenceOf(in.Category, cat)
	b.At = alerts.Stamp(now)
	if s.silenceCache.last == nil {
		s.silenceCache.last = map[string]SilenceMap{}
	}
	s.silenceCache.last[in.Category] = b
	return s.silenceFor(c.who.Subject, b), nil
}

// silenceFor leaves the places in the areas of who, and adds his villages that have none.
func (s *silenceServer) silenceFor(who alerts.Subject, b SilenceMap) *silenceOutput {
	o := s.views.OutlookOf(who)
	b.Spots = slices.DeleteFunc(slices.Clone(b.Spots), func(x SilentSpot) bool { return alerts.MayReadSilence(o.Near(x.Place)) != nil })
	t := s.county.Territory()
	for _, v := range t.Villages() {
		if v.Centre == nil && alerts.MayReadSilence(who.In(v.ID)) == nil {
			b.Unplaced = append(b.Unplaced, t.TownshipOf(v)+v.Name)
		}
	}
	return &silenceOutput{Body: b}
}

// silenceWait is how long a request waits for reports of other stations. They start within two seconds after somebody
// asks.
const silenceWait = 4 * time.Second

// awaitPresence waits until every connected station has reported, at most silenceWait. It returns how many have not.
func awaitPresence(ctx context.Context, members Members, responders Responders) int {
	ctx, cancel := context.WithTimeout(ctx, silenceWait)
	defer cancel()
	look := time.NewTicker(silenceWait / 20)
	defer look.Stop()
	for {
		said, missing := responders.Presences(), 0
		for _, st := range members.Stations() {
			if st.Alive && !slices.ContainsFunc(said, func(p api.Presence) bool { return p.Station == st.ID }) {
				missing++
			}
		}
		if missing == 0 {
			return 0
		}
		select {
		case <-ctx.Done():
			return missing
		case <-look.C:
		}
	}
}

func (s *silenceServer) silenceOf(id string, cat alerts.Category) SilenceMap {
	b := SilenceMap{Category: id, Alarm: len(cat.Rings) > 0, Spots: []SilentSpot{}, Mute: []alerts.StationID{}}
	territory := s.county.Territory()
	spots := s.homes.spots(territory)
	for _, l := range territory.NamedPlaces() {
		spots = append(spots, alerts.Spot{Name: l.Name, Kind: "landmark", At: l.Point})
	}
	heard, mute := s.listeners()
	for _, st := range mute {
		b.Mute = append(b.Mute, st.Station)
	}
	for _, x := range cat.ReachOf(spots, heard, mute) {
		b.Spots = append(b.Spots, SilentSpot{x.Name, x.Kind, x.At, x.Radius, x.Reach, x.Ring})
	}
	return b
}

// listeners returns who is connected now, and the stations that have not said.
func (s *silenceServer) listeners() (heard []alerts.ListenerCount, mute []alerts.SilentStation) {
	said := s.responders.Presences()
	for _, p := range said {
		heard = append(heard, p.Listeners...)
	}
	for _, st := range s.members.Stations() {
		if !slices.ContainsFunc(said, func(p api.Presence) bool { return p.Station == st.ID }) {
			mute = append(mute, alerts.SilentStation{Station: st.ID, At: st.Place})
		}
	}
	return heard, mute
}
