package changes

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

var documentNames = map[alerts.Kind]alerts.Text{
	alerts.KindStationsSet:  {Zh: "村庄站点", En: "villages and stations"},
	alerts.KindRulesSet:     {Zh: "规则", En: "the rules"},
	alerts.KindTerritorySet: {Zh: "辖区", En: "the territory"},
	alerts.KindMapSet:       {Zh: "底图", En: "the base map"},
	alerts.KindListWordsSet: {Zh: "名单的对应关系", En: "the answers about lists"},
}

// Waiting returns this station's pending changes of the things that take one change at a time; see County.CheckTurn. Every
// open office page asks every few seconds, so it does not read the record.
func (h *History) Waiting() api.WaitingChanges {
	out := api.WaitingChanges{Changes: []api.WaitingChange{}}
	var stations stationNames
	for _, e := range h.county.PendingHere() {
		what, listed := documentNames[e.Kind]
		if b, ok := e.Body.(*alerts.RegisterSet); ok {
			if stations == nil {
				stations = h.stationNames()
			}
			what, listed = alerts.Textf("%s的人员", "the people of %s", stations.of(b.Station)), true
		}
		if listed {
			out.Changes = append(out.Changes, api.WaitingChange{Event: e.ID, What: what, Seconds: int(h.peer.Now().Sub(e.At).Abs().Seconds())})
		}
	}
	return out
}
