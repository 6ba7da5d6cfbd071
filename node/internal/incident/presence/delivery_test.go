package presence

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Late and repeated rows never set a person's delivery status back; rows survive encoding.
func TestDeliveryStatusOnlyAdvances(t *testing.T) {
	const in = alerts.IncidentID("0b9d3f0e-5c0f-5b5e-9b43-8f7f5d1f2a11")
	at := time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC)
	r := newDeliveryTracker("post")
	for _, b := range encodeDelivery(in, []api.DeliveryUpdate{
		{Person: "lin", Wave: 1, Rung: alerts.DeliveryOpened, At: at},
		{Person: "gao", Wave: 2, Rung: alerts.DeliveryUnreachable, At: at, Notifier: "sms", Reason: "carrier_failed"},
	}) {
		of, rows, err := decodeDelivery(b)
		if err != nil || of != in || len(rows) != 2 {
			t.Fatalf("%v %v %v", of, rows, err)
		}
		r.update(of, "xinzhuang", rows)
	}
	r.update(in, "xinzhuang", []api.DeliveryUpdate{{Person: "lin", Wave: 1, Rung: alerts.DeliverySent, At: at}})
	for _, row := range r.rows(in) {
		if row.Person == "lin" && row.Rung != alerts.DeliveryOpened {
			t.Errorf("lin went down to %s", row.Rung)
		}
		if row.Person == "gao" && (row.Notifier != "sms" || row.Reason != "carrier_failed" || !row.At.Equal(at)) {
			t.Errorf("gao came as %+v", row)
		}
	}
	for _, bad := range []api.DeliveryUpdate{{Person: "x", Wave: 0, Rung: alerts.DeliverySent}, {Person: "x", Wave: 1, Rung: "counted"}} {
		if _, _, err := decodeDelivery(encodeDelivery(in, []api.DeliveryUpdate{bad})[0]); err == nil {
			t.Errorf("%+v was taken", bad)
		}
	}
}

// After a day with many alarms a station sends and shows only delivery status that may have changed. A desk that
// begins to watch gets the rest gradually, without delaying alarms.
func TestUnchangedDeliveryStatusIsNotSentAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, looking := newDeliveryTracker("xinzhuang"), []string{"post 1"}
		const day = 3 * deliveryBacklogPerTick
		name := func(n int) alerts.IncidentID { return alerts.IncidentID(fmt.Sprint("alarm-", n)) }
		for n := range day {
			r.update(name(n), "xinzhuang", []api.DeliveryUpdate{{Person: "lin", Wave: 1, Rung: alerts.DeliverySent, At: time.Now()}})
		}
		ringing := func(in alerts.IncidentID) bool { return in == name(7) }
		due := func(to ...string) int { return len(r.dueToSend(time.Now(), to, ringing)) }
		if told, shown := due(looking...), len(r.takeStale()); told != day || shown != day {
			t.Errorf("of %d new ones %d were told and %d shown", day, told, shown)
		}
		time.Sleep(deliveryResendFor)
		if told, shown := due(looking...), len(r.takeStale()); told != 1 || shown != 0 {
			t.Errorf("later %d were told again and %d shown, want the one that rings and none", told, shown)
		}
		r.incidentChanged(api.Change{Incident: &alerts.Incident{ID: name(9)}})
		if stale := r.takeStale(); len(stale) != 1 || !stale[name(9)] {
			t.Errorf("after a change to one matter those to show are %v", stale)
		}
		both := append(looking, "hancun-post 1")
		told, most := 0, 0
		for range day / deliveryBacklogPerTick {
			n := due(both...)
			told, most = told+n, max(most, n)
		}
		if told < day || most > deliveryBacklogPerTick+1 {
			t.Errorf("a desk that began to look was told %d of %d, up to %d at once", told, day, most)
		}
		if n := due(both...); n != 0 {
			t.Errorf("then %d were told once more", n)
		}
	})
}
