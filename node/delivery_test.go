package node

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The dispatcher sees for everybody around the village how far the alarm came: who got it, who has no device on, and,
// after the end, who has not confirmed that.
func TestTheDeskSeesWhoWasReached(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.screen("disp-li", post, nil)
		lin := m.screen("vol-lin", xinzhuang, nil)
		id, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "led-away"))
		lin.hears(id, 2*time.Second)
		row := func(person alerts.PersonID) (of api.DeliveryRow) {
			for _, r := range m.nodes[post].DeliveryStatus(alerts.IncidentID(id)).People {
				if r.Person == person {
					of = r
				}
			}
			return of
		}
		is := func(person alerts.PersonID, state alerts.DeliveryStatus, reason string) {
			t.Helper()
			m.eventually(20*time.Second, string(person)+" is "+string(state), func() bool {
				r := row(person)
				return r.State == state && r.Reason == reason
			})
		}
		say := func(state string) {
			if err := lin.conn.WriteJSON(map[string]any{"type": "receipt", "incident": id, "wave": 1, "state": state}); err != nil {
				t.Fatal(err)
			}
		}
		is("vol-lin", alerts.DeliverySent, "")
		if r := row("vol-gao"); r.State != "" {
			t.Errorf("before anybody can know, vol-gao is %+v", r)
		}
		say("opened")
		is("vol-lin", alerts.DeliveryOpened, "")
		is("vol-gao", alerts.DeliveryUnreachable, "not_connected")
		if r := row("villager-ren"); r.State != "" {
			t.Errorf("whom the alarm is not for is on the roll: %+v", r)
		}

		m.do(post, "disp-li", id, map[string]any{"kind": "stood_down"})
		time.Sleep(5 * time.Second)
		if r := row("vol-lin"); r.State != alerts.DeliveryOpened {
			t.Errorf("before he confirmed it, vol-lin is %+v", r)
		}
		say("released")
		is("vol-lin", alerts.DeliveryReleased, "")
	})
}
