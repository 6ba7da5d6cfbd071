package node

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/fleet/pairing"
)

const tenYears = 3650 * 24 * time.Hour

// forEachWrongClock runs f in a county of a post and two boxes that have counted on the true time for a while.
func forEachWrongClock(t *testing.T, offs []time.Duration, f func(m *mesh, off time.Duration)) {
	for _, off := range offs {
		t.Run(off.String(), func(t *testing.T) {
			inSmallCounty(t, postAndBoxes, func(m *mesh) {
				time.Sleep(2 * time.Minute)
				f(m, off)
			})
		})
	}
}

// powerCut stops every station for a while.
func (m *mesh) powerCut(d time.Duration) {
	m.t.Helper()
	for _, s := range m.stations {
		m.stop(s)
	}
	time.Sleep(d)
	for _, s := range m.stations {
		m.start(s)
	}
	m.eventually(time.Minute, "every station follows a leader", m.settled)
}

// agreesOnTheTime waits until every station has the true time, and would delete by it.
func (m *mesh) agreesOnTheTime(within time.Duration) {
	m.t.Helper()
	m.eventually(within, "every station agrees on the true time", func() bool {
		for _, n := range m.nodes {
			if now, agreed := n.Clock(); !agreed || time.Until(now).Abs() > time.Second {
				return false
			}
		}
		return true
	})
}

// recordsTheTrueTime raises an alert at a box, and checks its own time and that of its entry.
func (m *mesh) recordsTheTrueTime(client string) string {
	m.t.Helper()
	id, _, _ := m.raise(xinzhuang, scene("fire", xinzhuang, client))
	m.known(post, id)
	m.eventually(20*time.Second, "recorded", m.agreed)
	i, _ := m.nodes[post].view.Shown(alerts.IncidentID(id))
	if time.Until(i.RaisedAt).Abs() > time.Minute || time.Until(i.Log[0].At).Abs() > time.Minute {
		m.t.Errorf("an alert of %v was raised at %v and recorded at %v", time.Now(), i.RaisedAt, i.Log[0].At)
	}
	return id
}

// After a power cut, boxes without a clock battery agree on a wrong time. They once outvoted the post.
func TestBoxesTakeTheTimeFromThePost(t *testing.T) {
	forEachWrongClock(t, []time.Duration{-tenYears, -2 * time.Hour, tenYears}, func(m *mesh, off time.Duration) {
		m.net.SetClockError(xinzhuang, off)
		m.net.SetClockError(zhangyong, off)
		m.powerCut(2 * time.Hour)
		m.agreesOnTheTime(30 * time.Second)
		m.recordsTheTrueTime("after")
		m.showsTroubles(post, time.Minute, xinzhuang+" clock_wrong", zhangyong+" clock_wrong")
	})
}

func TestTheCountyKeepsCountingWhileItsOnlyPostIsWrong(t *testing.T) {
	forEachWrongClock(t, []time.Duration{-tenYears, 8 * time.Hour, tenYears}, func(m *mesh, off time.Duration) {
		m.plan(nanshi)
		box := m.plugIn("box", m.preparation(m.configs[post].Mesh))
		defer box.unplug()
		code := box.shows(pairing.Waiting)

		m.net.SetClockError(post, off)
		m.showsTroubles(post, time.Minute, post+" clock_disputed")
		m.recordsTheTrueTime("running")
		m.stop(post)
		m.start(post)
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		id := m.recordsTheTrueTime("restarted")
		m.showsTroubles(post, time.Minute, post+" clock_disputed")
		time.Sleep(5 * time.Second) // the restarted post knows the box only when that has asked again
		m.pair(post, "admin-yu", code, "nanshi", "clock_disputed")
		if _, err := m.nodes[post].authority.Renew(alerts.StationID(xinzhuang), 2*tenYears); err == nil {
			m.t.Error("a certificate was issued in the dispute")
		}
		for name, n := range m.nodes {
			if _, agreed := n.Clock(); agreed {
				m.t.Errorf("%s would delete by a disputed time", name)
			}
		}
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "registered"}); status != http.StatusAccepted {
			m.t.Errorf("the desk cannot work in the dispute: %d %v", status, out)
		}

		if err := m.nodes[post].peer.ConfirmTime(time.Now().Add(2 * tenYears)); !errors.Is(err, trust.ErrExpired) {
			m.t.Errorf("a time after the end of all certificates: %v", err)
		}
		if err := m.nodes[post].peer.ConfirmTime(time.Now()); err != nil {
			m.t.Fatal(err)
		}
		m.agreesOnTheTime(5 * time.Second)
		m.showsTroubles(post, time.Minute, post+" clock_wrong")
		m.pair(post, "admin-yu", box.shows(pairing.Waiting), "nanshi", "")
		m.showsTroubles(post, time.Minute, post+" clock_wrong", "nanshi never_came")
		box.becomes("nanshi")
		m.agreesOnTheTime(30 * time.Second)
	})
}

func TestPowerReturnsToAPostThatIsTenYearsOff(t *testing.T) {
	forEachWrongClock(t, []time.Duration{-tenYears, tenYears}, func(m *mesh, off time.Duration) {
		m.recordsTheTrueTime("before")
		m.net.SetClockError(post, off)
		m.powerCut(time.Hour)
		m.showsTroubles(post, time.Minute, post+" clock_disputed")
		if now, known := m.nodes[post].peer.KnownTime(); known || time.Since(now) > time.Hour+time.Minute {
			m.t.Errorf("the post has %v, known: %v; want a guess that counts on from its record", now, known)
		}
		m.net.SetClockError(post, 0)
		m.agreesOnTheTime(time.Minute)
		m.recordsTheTrueTime("after")
	})
}
