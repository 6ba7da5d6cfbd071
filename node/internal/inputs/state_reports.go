package inputs

import (
	"context"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// A post or centre asks a station about its inputs while an admin looks at them. Nothing is sent otherwise.

const (
	askTopic    = "inputs-ask"
	reportTopic = "inputs"

	// maxAsked is how many stations one look at the table asks, those with the oldest reports first.
	maxAsked = 32
	// answerWait is how long a look waits for them.
	answerWait = time.Second
)

// report is what a station says of its inputs. Its times are ages in seconds: the sender's clock may be wrong.
type report struct {
	LAN       string                         `cbor:"1,keyasint,omitempty"`
	HasBroker bool                           `cbor:"2,keyasint,omitempty"`
	Inputs    map[alerts.InputID]inputReport `cbor:"3,keyasint,omitempty"`
}

type inputReport struct {
	Version  uint64           `cbor:"1,keyasint"`
	Heard    *uint32          `cbor:"2,keyasint,omitempty"`
	Alarm    bool             `cbor:"3,keyasint,omitempty"`
	Faults   []api.InputFault `cbor:"4,keyasint,omitempty"`
	Raised   *uint32          `cbor:"5,keyasint,omitempty"`
	WasDrill bool             `cbor:"6,keyasint,omitempty"`
}

// reports holds the latest report of each station that was asked.
type reports struct {
	mu      sync.Mutex
	latest  map[alerts.StationID]received
	arrival chan struct{} // closed when a report arrives; nil: nobody waits
}

type received struct {
	report
	asked, at time.Time // at is zero until one has come
}

func (rc *Receiver) ownReport() report {
	has, up := rc.cfg.Broker()
	r := report{LAN: rc.cfg.LAN(), HasBroker: has, Inputs: map[alerts.InputID]inputReport{}}
	x, now := rc.recorded(), rc.cfg.Peer.Now()
	for _, id := range x.own {
		d := rc.device(id)
		d.mu.Lock()
		m := d.memory
		one := inputReport{Version: x.inputs[id].Version, Heard: age(m.Heard, now), Alarm: m.Alarm.On, Raised: age(d.raisedAt, time.Now()), WasDrill: d.wasDrill}
		d.mu.Unlock()
		m.NoBroker.On = has && !up && x.inputs[id].Settings.Topic != "" // at once, and of each input
		m.NoCategory.On = rc.lostCategory(x.inputs[id])
		m.follow(x.inputs[id].Settings.Topic)
		for _, f := range faults {
			if c := f.of(&m); c.On || c.Once {
				one.Faults = append(one.Faults, f.name)
			}
		}
		r.Inputs[id] = one
	}
	return r
}

func age(at, now time.Time) *uint32 {
	if at.IsZero() {
		return nil
	}
	return new(uint32(max(0, now.Sub(at)) / time.Second))
}

func (rc *Receiver) receiveAsk(_ string, from alerts.StationID, _ []byte) {
	if kind, _ := rc.cfg.Keyring.Kind(from); !kind.Trusted() {
		return
	}
	if b, err := wire.Canonical.Marshal(rc.ownReport()); err == nil { // numbers and valid strings always encode
		rc.cfg.Peer.Cast(alerts.PriorityStatistic, reportTopic, b, from)
	}
}

// receiveReport keeps the report of a station that was asked. An admin copies its LAN address into a camera with a secret, so
// that it must be a private one.
func (rc *Receiver) receiveReport(_ string, from alerts.StationID, b []byte) {
	var r report
	if wire.Tolerant.Unmarshal(b, &r) != nil || len(r.Inputs) > 2*alerts.MaxStationInputs {
		return
	}
	host, plain := strings.CutPrefix(r.LAN, "http://")
	if at, err := netip.ParseAddrPort(host); err != nil || !plain || at.Addr().Zone() != "" || at.Addr().IsGlobalUnicast() && !at.Addr().IsPrivate() {
		r.LAN = ""
	}
	rc.reports.mu.Lock()
	defer rc.reports.mu.Unlock()
	if before, asked := rc.reports.latest[from]; asked {
		rc.reports.latest[from] = received{r, before.asked, time.Now()}
	}
	if rc.reports.arrival != nil {
		close(rc.reports.arrival)
		rc.reports.arrival = nil
	}
}

// refresh asks live stations for their reports, and waits a moment for them.
func (rc *Receiver) refresh(ctx context.Context, stations []alerts.StationID) {
	ctx, cancel := context.WithTimeout(ctx, answerWait)
	defer cancel()
	rs, begin := &rc.reports, time.Now()
	rs.mu.Lock()
	if rs.latest == nil {
		rs.latest = map[alerts.StationID]received{}
	}
	slices.SortFunc(stations, func(a, b alerts.StationID) int { return rs.latest[a].asked.Compare(rs.latest[b].asked) })
	stations = stations[:min(len(stations), maxAsked)]
	before := map[alerts.StationID]time.Time{}
	for _, s := range stations {
		r := rs.latest[s]
		before[s], r.asked = r.at, begin
		rs.latest[s] = r
	}
	rs.mu.Unlock()
	rc.cfg.Peer.Cast(alerts.PriorityStatistic, askTopic, nil, stations...)
	for {
		rs.mu.Lock()
		missing := slices.ContainsFunc(stations, func(s alerts.StationID) bool { return rs.latest[s].at.Equal(before[s]) })
		if rs.arrival == nil {
			rs.arrival = make(chan struct{})
		}
		arrival := rs.arrival
		rs.mu.Unlock()
		if !missing {
			return
		}
		select {
		case <-arrival:
		case <-ctx.Done():
			return
		}
	}
}

// reportOf returns the latest report of a station; nil: it has not answered.
func (rc *Receiver) reportOf(s alerts.StationID) *received {
	if s == rc.cfg.Self.Station {
		return &received{report: rc.ownReport(), at: time.Now()}
	}
	rc.reports.mu.Lock()
	defer rc.reports.mu.Unlock()
	if r := rc.reports.latest[s]; !r.at.IsZero() {
		return &r
	}
	return nil
}

// has reports whether the station has a version of an input, or a later one.
func (r report) has(in alerts.InputSet) bool {
	one, listed := r.Inputs[in.ID]
	if in.Mode == alerts.InputRevoked {
		return !listed
	}
	return one.Version >= in.Version
}

// stateOf returns what a report says of an input, by this station's clock.
func (r received) stateOf(in alerts.InputSet, now time.Time) *api.InputState {
	one, at := r.Inputs[in.ID], now.Add(-time.Since(r.at))
	ago := func(seconds *uint32) *alerts.Stamp {
		if seconds == nil {
			return nil
		}
		return new(alerts.Stamp(at.Add(-time.Duration(*seconds) * time.Second)))
	}
	s := &api.InputState{
		AsOf: alerts.Stamp(at), Current: r.has(in), Heard: ago(one.Heard), Alarm: one.Alarm, Raised: ago(one.Raised), WasDrill: one.WasDrill,
	}
	for _, f := range faults {
		if slices.Contains(one.Faults, f.name) {
			s.Faults = append(s.Faults, f.name)
		}
	}
	return s
}
