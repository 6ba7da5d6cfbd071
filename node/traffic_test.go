package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"hivemesh/cluster/memnet"
)

const (
	// quietAfter is how long after the last event stations have become as quiet as they get.
	quietAfter = 10 * time.Minute
	billedFor  = 20 * time.Minute
)

// billedGB returns what each station would send and receive in 30 such days, as a SIM card is billed: with every header.
func (m *mesh) billedGB() map[string]float64 {
	time.Sleep(quietAfter)
	gb := map[string]float64{}
	for s := range m.nodes {
		gb[s] = -float64(m.net.WireBytes(s))
	}
	time.Sleep(billedFor)
	for s := range m.nodes {
		gb[s] = (gb[s] + float64(m.net.WireBytes(s))) * float64(30*24*time.Hour/billedFor) / 1e9
	}
	return gb
}

func TestAnIdleCountyFitsSmallPlans(t *testing.T) {
	check := func(box, voter, leader float64) func(*mesh) {
		return func(m *mesh) {
			m.raise(zhangyong, scene("abduction", "zhangyong", "first"))
			m.eventually(20*time.Second, "recorded everywhere", m.agreed)
			most := map[string]float64{"follower": box, "voter": voter, "leader": leader}
			for s, gb := range m.billedGB() {
				role := m.nodes[s].Mesh().Cells[0].Role
				if m.t.Logf("%s, a %s: %.2f GB a month", s, role, gb); gb <= 0 || gb > most[role] {
					m.t.Errorf("want at most %.1f; its traffic is %+v", most[role], m.nodes[s].Mesh().Traffic)
				}
			}
		}
	}
	t.Run("routed", func(t *testing.T) { inCounty(t, LinksMixed, check(0.5, 5, 9)) })
	t.Run("behind relays", func(t *testing.T) { inNATCounty(t, LinksMixed, nil, check(0.5, 6, 11)) })
}

// The roll call leaves a box alone while its relays hear it, and memberlist probes once a minute.
func TestAQuietBoxThatDiesShowsAsDownWithinAMinute(t *testing.T) {
	dies := func(m *mesh) {
		for _, box := range []string{zhangyong, works} {
			time.Sleep(quietAfter / 2)
			m.net.PowerOff(box)
			m.stop(box)
			m.eventually(time.Minute, box+" shows as down everywhere", func() bool {
				return !slices.ContainsFunc(allStations, func(at string) bool { return m.nodes[at] != nil && m.member(at, box).Alive })
			})
			m.net.PowerOn(box)
			m.start(box)
		}
	}
	t.Run("routed", func(t *testing.T) { inCounty(t, LinksMixed, dies) })
	t.Run("behind relays", func(t *testing.T) { inNATCounty(t, LinksMixed, nil, dies) })
}

// Rare keep-alives must not leave an alarm waiting in a stream that died long before.
func TestAQuietBoxGivesUpItsDeadStreamsAsSoon(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		time.Sleep(quietAfter / 2)
		m.net.Isolate(zhangyong)
		m.eventually(memnet.StreamTimeout+time.Second, "its streams have ended", func() bool {
			s := m.nodes[zhangyong].peer.LinkStats()
			return s.In+s.Out == 0
		})
	})
}

// The box follows another cell and has a leader, so nothing but the others' sums tells it that it has missed something.
func TestAQuietBoxHearsAnAlarmThatOnlyOthersGot(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		for k := range 3 {
			time.Sleep(quietAfter / 2)
			m.net.Cut("w1", "n1")
			id, _, _ := m.raise("w1", scene("fire", "w1", fmt.Sprint("fire-", k)))
			m.eventually(3*time.Second, "the box has the alarm", func() bool {
				_, known := m.nodes["n1"].Incident(incidentID(id))
				return known
			})
			m.net.Heal()
		}
	})
}
