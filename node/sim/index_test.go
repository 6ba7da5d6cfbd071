package sim

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node"
)

// The village's own station signs such a report too, if it is sent there again and the post's texts have not arrived.
func TestAReportForAVillageIsFoundByItsIncident(t *testing.T) {
	l := &indexedHistory{History: &History{Actions: []Action{{Kind: alerts.KindRaised, Person: "cadre", Client: "raise-1"}}}}
	for _, signer := range []alerts.StationID{"post", "village"} {
		for client, want := range map[string]bool{"raise-1": true, "raise-2": false} {
			e := alerts.Event{Kind: alerts.KindRaised, Station: signer, Client: alerts.ClientForHome("village"), Incident: node.IncidentIDFor("cadre", client)}
			if _, found := l.requestFor(e); found != want {
				t.Errorf("%s signed by %s: found is %v", client, signer, found)
			}
		}
	}
}
