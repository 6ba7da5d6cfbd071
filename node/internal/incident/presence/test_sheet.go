package presence

import (
	"hivemesh/alerts"
	"hivemesh/node/internal/county/rights"
)

// testResults returns who received and who confirmed a test, as reported by one station or, if from is empty, by all.
func (r *deliveryTracker) testResults(in alerts.IncidentID, from alerts.StationID) []alerts.TestReceipt {
	r.mu.Lock()
	defer r.mu.Unlock()
	one := r.incidents[in]
	if one == nil {
		return nil
	}
	answered := map[alerts.PersonID]bool{}
	for station, rows := range one.rows {
		for _, row := range rows {
			if (from == "" || station == from) && row.Notifier == "" && row.Rung.Rank() >= alerts.DeliveryReached.Rank() {
				answered[row.Person] = answered[row.Person] || row.Opened
			}
		}
	}
	var out []alerts.TestReceipt
	for who, did := range answered {
		out = append(out, alerts.TestReceipt{Person: who, Answered: did})
	}
	return out
}

// OwnTestResults returns who received and who confirmed a communication test at this station.
func (t *Tracker) OwnTestResults(in alerts.IncidentID) []alerts.TestReceipt {
	return t.deliveries.testResults(in, t.self.Station)
}

// TestSheet returns the result of a communication test for everybody it should reach. People count at their home station, not
// where they were during the test.
func (t *Tracker) TestSheet(i *alerts.Incident) []alerts.TestRow {
	places := map[alerts.StationID]*alerts.Point{}
	var of []alerts.Listener
	for _, s := range t.county.Stations() {
		places[s.ID] = s.Place
		kiosk := rights.KioskListener(s)
		kiosk.Duty = false
		of = append(of, kiosk)
	}
	for _, s := range t.county.Planned() {
		places[s.ID] = s.Place
	}
	for home, who := range t.Whereabouts().Everybody {
		who.Station, who.Duty, who.At = home, false, places[home]
		of = append(of, who)
	}
	return t.county.Rules().TestSheet(i, of, t.deliveries.testResults(i.ID, ""))
}
