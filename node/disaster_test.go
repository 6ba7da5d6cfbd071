package node

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"
)

// After an earthquake 1,500 alarms are open. Their makers can take the next step at once, and newly connected devices
// get all of them.
func TestMoreAlarmsThanAQueueHolds(t *testing.T) {
	longTier(t)
	const open = 1500 // more than a socket's queue holds
	hands := []string{"leader-zhang", "grid-zhou", "inf-he", "vol-lin", "vol-gao", "cadre-tian", "villager-ren", "grid-wu"}
	inSmallCounty(t, threeVoters, func(m *mesh) {
		desk := m.screen("disp-zhao", caojiawu, nil) // connected before
		var all sync.WaitGroup
		for k, who := range hands {
			token := m.signIn(xinzhuang, map[string]any{"person": who})
			ask := func(path string, body map[string]any) map[string]any {
				status, out := m.call(xinzhuang, "POST", path, token, body)
				for status == http.StatusTooManyRequests {
					time.Sleep(time.Second)
					status, out = m.call(xinzhuang, "POST", path, token, body)
				}
				if status != http.StatusAccepted {
					t.Errorf("%s: %d %v", path, status, out)
				}
				return out
			}
			all.Go(func() {
				for n := k; n < open; n += len(hands) {
					out := ask("/v1/alerts", scene("panic", "xinzhuang", fmt.Sprint("quake-", n)))
					ask(fmt.Sprintf("/v1/incidents/%s/events", out["incident"]), map[string]any{"kind": "emergency_called", "service": "110"})
				}
			})
		}
		all.Wait()
		m.eventually(time.Minute, "one record everywhere", m.agreed)
		m.eventually(30*time.Second, "the desk that was there heard all", func() bool { return desk.count() == open })
		for _, one := range []struct{ who, at string }{{"disp-li", post}, {"officer-sun", post}, {"aux-chen", xinzhuang}} {
			s := m.screen(one.who, one.at, nil)
			m.eventually(30*time.Second, one.who+" hears all", func() bool { return s.count() == open })
			s.leave()
		}
	})
}

// count returns how many incidents the device has sounded for.
func (s *screen) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.alarms)
}
