package node

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"
)

// A fire in the village. Its people have no device on; an officer at the post has one. The desk's first suggestion is
// the officer, not whoever is nearest.
func TestTheFirstToSendCanBeReached(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.screen("disp-li", post, nil)
		sun := m.screen("officer-sun", post, nil)
		m.screen("officer-wang", post, nil)
		id, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "send"))
		busy, _, _ := m.raise(xinzhuang, scene("violence", "xinzhuang", "busy"))
		m.known(post, id)
		m.known(post, busy)
		m.step(post, "officer-wang", busy, "accepted")
		m.step(xinzhuang, "grid-zhou", id, "declined")
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		type candidate = map[string]any
		var all map[string]candidate
		var first candidate
		ask := func() {
			_, out := m.call(post, "GET", "/v1/incidents/"+id+"/candidates", desk, nil)
			list, _ := out["people"].([]any)
			all, first = map[string]candidate{}, nil
			for k, p := range list {
				p, _ := p.(candidate)
				all[fmt.Sprint(p["person"])] = p
				if k == 0 {
					first = p
				}
			}
		}
		m.eventually(5*time.Second, "the officer who can be reached is first", func() bool { ask(); return first["person"] == "officer-sun" })
		if first["why"] != nil || first["minutes"] != nil || first["metres"] == nil || first["name"] != "孙磊" {
			t.Errorf("ranked by his home station, and so without minutes, he is %v", first)
		}
		for who, why := range map[string]string{"leader-zhang": "unreachable", "officer-wang": "busy", "grid-zhou": "declined", "caller-bai": "not_allowed", "power-shi": "not_allowed"} {
			if all[who]["why"] != why {
				t.Errorf("%s is %v, want %s", who, all[who], why)
			}
		}
		if all["disp-li"] != nil {
			t.Error("the dispatcher is to send herself")
		}
		if status, _ := m.call(post, "GET", "/v1/incidents/"+id+"/candidates", m.signIn(post, map[string]any{"person": "officer-sun"}), nil); status != http.StatusForbidden {
			t.Errorf("an officer who does not dispatch: %d", status)
		}
		sun.leave()
		m.eventually(time.Minute, "with his device off he is not first", func() bool { ask(); return all["officer-sun"]["why"] == "unreachable" })
	})
}

// A desk assigns three people at once, all based on the state before the first. A second desk with the same old state
// is refused and told who was first.
func TestSeveralAreSentAtOnce(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "three"))
		m.known(post, id)
		send := func(token, who string) (int, map[string]any) {
			return m.call(post, "POST", "/v1/incidents/"+id+"/events", token, map[string]any{"kind": "assigned", "person": who, "saw": ""})
		}
		li, zhao := m.signIn(post, map[string]any{"person": "disp-li"}), m.signIn(post, map[string]any{"person": "disp-zhao"})
		var all sync.WaitGroup
		for _, who := range []string{"officer-sun", "officer-wang", "aux-chen"} {
			all.Go(func() {
				if status, out := send(li, who); status != http.StatusAccepted {
					t.Errorf("%s: %d %v", who, status, out)
				}
			})
		}
		all.Wait()
		if status, out := send(zhao, "aux-liu"); status != http.StatusConflict {
			t.Errorf("another desk, which saw none of them: %d %v", status, out)
		}
		m.eventually(5*time.Second, "all three are sent, on the record", func() bool {
			i, ok := m.nodes[xinzhuang].Incident(incidentID(id))
			return ok && len(i.Assigned) == 3 && !i.Provisional()
		})
	})
}
