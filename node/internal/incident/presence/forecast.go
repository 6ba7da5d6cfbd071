package presence

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

const (
	// forecastAskTopic asks a station how many people an alarm would reach there; forecastReplyTopic is the answer.
	forecastAskTopic   = "forecast"
	forecastReplyTopic = "forecasted"
	// forecastTimeout limits the wait for other stations: a dispatcher is waiting for the figures.
	forecastTimeout = 400 * time.Millisecond
	// maxForecastStations limits how many stations are asked, the nearest first.
	maxForecastStations = 200
)

// forecasts are the requests in progress, by id.
type forecasts struct {
	mu   sync.Mutex
	open map[string]chan forecastReply
}

// forecastAsk is the question to another station; metres and degrees.
type forecastAsk struct {
	Category string    `cbor:"1,keyasint"`
	Lon      float64   `cbor:"2,keyasint"`
	Lat      float64   `cbor:"3,keyasint"`
	Radius   float64   `cbor:"4,keyasint"`
	Rings    []float64 `cbor:"5,keyasint"`
	Wide     bool      `cbor:"6,keyasint,omitempty"`
}

// forecastReply is the number of reachable people per ring.
type forecastReply struct {
	Reachable []int `cbor:"1,keyasint"`
}

// maxRings limits the rings in one request.
const maxRings = 16

// Forecast estimates how many people an alarm would reach, from the stations that answer quickly.
func (t *Tracker) Forecast(ctx context.Context, a api.ForecastQuery) api.Forecast {
	past := alerts.AcceptanceHistoryOf(t.view.HeadersWhere(func(b *alerts.IncidentHeader) bool { return b.Category == a.Category }), a.Category, t.peer.Now().In(alerts.ChinaTime))
	f := api.Forecast{Asked: 1, Answered: 1, Alarms: past.Alarms, Hours: past.Hours, Within: alerts.AcceptWithin.Seconds()}
	reachable := t.reachable(a)
	for _, reply := range t.askForecasts(ctx, a, &f) {
		for k := range reachable {
			reachable[k] += reply.Reachable[k]
		}
	}
	for k, ring := range a.Rings {
		r := api.RingForecast{Ring: ring}
		for _, who := range t.Whereabouts().Everybody {
			if t.county.Rules().WouldCall(a.Category, a.Place, alerts.Wave{Ring: ring, Wide: a.Wide}, who) {
				r.People++
			}
		}
		r.Reachable = reachable[k]
		r.People = max(r.People, r.Reachable) // people whose position only their station knows
		if accept, ok := past.Estimate(r.Reachable); ok {
			r.Accept = &accept
		}
		f.Rings = append(f.Rings, r)
	}
	return f
}

// reachable counts people at this station.
func (t *Tracker) reachable(a api.ForecastQuery) []int {
	if d := t.devices.Load(); d != nil {
		return (*d).Reachable(a)
	}
	return make([]int, len(a.Rings))
}

// askForecasts asks the nearest stations and collects the answers until forecastTimeout.
func (t *Tracker) askForecasts(ctx context.Context, a api.ForecastQuery, f *api.Forecast) (all []forecastReply) {
	at := *a.Place.Point
	type other struct {
		id       alerts.StationID
		distance float64
	}
	var others []other
	for _, m := range t.peer.Members() {
		if m.Station == t.self.Station || !m.Alive {
			continue
		}
		distance := math.MaxFloat64
		if m.Point != nil {
			distance = m.Point.Distance(at)
		}
		others = append(others, other{m.Station, distance})
	}
	slices.SortFunc(others, func(a, b other) int { return cmp.Or(cmp.Compare(a.distance, b.distance), cmp.Compare(a.id, b.id)) })
	others = others[:min(len(others), maxForecastStations)]
	f.Asked += len(others)
	b, err := wire.Canonical.Marshal(forecastAsk{a.Category, at.Lon, at.Lat, a.Place.Radius, a.Rings, a.Wide})
	if err != nil || len(others) == 0 {
		return nil
	}
	id := rand.Text()
	reply := make(chan forecastReply, len(others))
	t.forecasts.mu.Lock()
	if t.forecasts.open == nil {
		t.forecasts.open = map[string]chan forecastReply{}
	}
	t.forecasts.open[id] = reply
	t.forecasts.mu.Unlock()
	defer func() {
		t.forecasts.mu.Lock()
		delete(t.forecasts.open, id)
		t.forecasts.mu.Unlock()
	}()
	for _, o := range others {
		t.peer.Cast(alerts.PriorityStatistic, forecastAskTopic+"/"+id, b, o.id)
	}
	timeout := time.NewTimer(forecastTimeout)
	defer timeout.Stop()
	for range others {
		select {
		case s := <-reply:
			if len(s.Reachable) == len(a.Rings) && !slices.ContainsFunc(s.Reachable, func(n int) bool { return n < 0 }) {
				f.Answered++
				all = append(all, s)
			}
		case <-timeout.C:
			return all
		case <-ctx.Done():
			return all
		}
	}
	return all
}

// answerForecast answers another station's request.
func (t *Tracker) answerForecast(topic string, from alerts.StationID, b []byte) {
	var f forecastAsk
	if err := wire.Strict.Unmarshal(b, &f); err != nil || len(f.Rings) > maxRings {
		return
	}
	p := alerts.Point{Lon: f.Lon, Lat: f.Lat}
	if p.Check() != nil {
		return
	}
	answer := forecastReply{t.reachable(api.ForecastQuery{Category: f.Category, Place: alerts.Place{Point: &p, Radius: f.Radius}, Rings: f.Rings, Wide: f.Wide})}
	reply, err := wire.Canonical.Marshal(answer)
	if err != nil {
		return // cannot happen: numbers always encode
	}
	_, id, _ := strings.Cut(topic, "/")
	t.peer.Cast(alerts.PriorityStatistic, fmt.Sprintf("%s/%s", forecastReplyTopic, id), reply, from)
}

// receiveForecast delivers another station's answer. Late ones are dropped.
func (t *Tracker) receiveForecast(topic string, _ alerts.StationID, b []byte) {
	var f forecastReply
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return
	}
	_, id, _ := strings.Cut(topic, "/")
	t.forecasts.mu.Lock()
	defer t.forecasts.mu.Unlock()
	if reply := t.forecasts.open[id]; reply != nil {
		select {
		case reply <- f:
		default: // more answers than stations asked
		}
	}
}
