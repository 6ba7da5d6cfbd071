package live

import (
	"bytes"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/patch"
)

// stationList is the list of stations at one time. Everybody is shown the same list, and every socket is sent each change,
// so one patch serves them all.
type stationList struct {
	views []api.StationView
	whole *frame // nil: there is no list that a patch may build on
}

// stationsPatchFrame is api.StationsPatchFrame with its operations encoded already.
type stationsPatchFrame struct {
	Type  string       `json:"type"`
	Patch *patch.Patch `json:"patch"`
}

// sendStationsLocked sends the list of stations. A client of stationsSubprotocol is sent it only if it has changed, and as a
// patch after the first time.
func (h *Hub) sendStationsLocked() {
	last := h.stations
	if len(h.sockets) == 0 {
		h.stations = stationList{}
		return
	}
	h.stations = h.listStations()
	whole := h.stations.whole
	changed := last.whole == nil || !bytes.Equal(last.whole.body, whole.body)
	shortest := h.stations.frameAfter(last)
	for _, s := range h.sockets {
		switch {
		case !s.patchesStations:
			s.push(item{f: whole})
		case !changed:
		case s.hasStations:
			s.push(item{f: shortest})
		default:
			s.hasStations = true
			s.push(item{f: whole})
		}
	}
}

func (h *Hub) listStations() stationList {
	var l stationList
	for _, i := range h.county.Stations() {
		l.views = append(l.views, disclose.StationView(i, h.clock))
	}
	l.whole = newItem("stations", api.StationsFrame{Type: "stations", Stations: l.views}).f
	l.whole.topic = "stations"
	return l
}

// frameAfter is the shorter of the whole list and the patch for a client that holds last.
func (l stationList) frameAfter(last stationList) *frame {
	if last.whole == nil {
		return l.whole
	}
	p := &patch.Patch{}
	patch.List(p, "/stations", last.views, l.views, sameStation)
	f := newItem("stations_patch", stationsPatchFrame{Type: "stations_patch", Patch: p}).f
	if len(f.body) >= len(l.whole.body) {
		return l.whole
	}
	whole := l.whole // a queued patch need not keep the views in memory
	f.topic, f.whole = whole.topic, func() *frame { return whole }
	return f
}

func sameStation(a, b *api.StationView) bool {
	x, y := *a, *b
	x.Place, y.Place = nil, nil
	return x == y && (a.Place == nil) == (b.Place == nil) && orZero(a.Place) == orZero(b.Place)
}
