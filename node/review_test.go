package node

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
)

// Every text of a lamp and a service has a marker. The review group finds none on any route or in any frame, at its box or at the
// post, and no id from which a receipt's number follows. What it writes reaches neither the handler nor a box.
func TestTheReviewGroupLearnsNoWordsAndItsOwnStayAtThePosts(t *testing.T) {
	var h *markerHunt
	withHistory(t, allStations, func(m *mesh) { h = newMarkerHunt(m, 1) }, func(m *mesh) {
		t := m.t
		look := func(person, group, at string) *viewer {
			v := &viewer{finder: finder{person + " at " + at, group, person}, at: at, form: map[string]any{"person": person}}
			h.connect(v)
			h.viewers = append(h.viewers, v)
			return v
		}
		atBox, atPost := look("review-meng", "member", xinzhuang), look("review-meng", "member", post)
		stranger := look(m.hire(zhangyong, "far", alerts.Grant{Role: alerts.ReviewGroup}), "member", post)
		look("officer-wang", "officer", post)
		desk := look("disp-li", "desk", post)
		resolveMarked(h, "public_facility", "repaired")
		resolveMarked(h, "service", "served")
		time.Sleep(10 * time.Second)

		reviews := func(v *viewer) []alerts.Review {
			var out struct{ Reviews []alerts.Review }
			if err := json.Unmarshal(h.request(v, "GET", "/v1/reviews", "/v1/reviews", ""), &out); err != nil {
				t.Fatal(err)
			}
			return out.Reviews
		}
		list := reviews(atPost)
		if len(list) != 2 || len(reviews(atBox)) != 2 || len(reviews(stranger)) != 0 {
			t.Fatalf("at the post %+v, at the box %+v, of another village %+v", list, reviews(atBox), reviews(stranger))
		}

		frames := framesOf(h, atBox)

		// He asks at the box while it is cut off, and his phone sends it twice.
		lamp := h.cases[0]
		path := "/v1/reviews/" + list[1].Key + "/reopen"
		ask := map[string]any{"kind": "reopen_asked", "id": "one", "reason": h.as(lamp, "review-meng").word("reopened.asked")}
		m.must(http.StatusNotFound, post, path, stranger.token, ask)
		m.must(http.StatusUnprocessableEntity, post, path, atPost.token, map[string]any{"kind": "reopen_asked", "id": "blank", "reason": " "})
		for _, s := range allStations {
			if s != xinzhuang {
				m.net.Cut(xinzhuang, s)
			}
		}
		answers := []any{m.must(http.StatusAccepted, xinzhuang, path, atBox.token, ask), m.must(http.StatusAccepted, xinzhuang, path, atBox.token, ask)}
		m.net.Heal()
		m.eventually(5*time.Minute, "the request is in the desk's queue", func() bool {
			return strings.Contains(string(h.request(desk, "GET", "", "/v1/incidents?waiting=true", "")), ask["reason"].(string))
		})
		ask["id"] = "two"
		answers = append(answers, m.must(http.StatusConflict, post, path, atPost.token, ask))
		time.Sleep(2 * time.Minute)
		h.searchRoutes()
		h.searchDisks()
		h.check("while the request stands")

		_, held := m.ask(post, "review-meng", "/v1/held")
		told, _ := json.Marshal([]any{answers, reviews(atPost), held, frames()})
		if !strings.Contains(held, ask["reason"].(string)) {
			t.Errorf("he is not shown what is held of his request: %s", held)
		}
		for _, secret := range []string{lamp.id, alerts.Number(incidentID(lamp.id)), "villager-ren", "officer-wang"} {
			if strings.Contains(string(told), secret) {
				t.Errorf("the member is told %s: %s", secret, told)
			}
		}
		if status, text := m.ask(post, "officer-wang", "/v1/incidents/"+lamp.id); status != http.StatusOK || strings.Contains(text, "review-meng") || strings.Contains(text, "reopen_asked") {
			t.Errorf("the handler: %d %s", status, text)
		}
	})
}

// framesOf opens another socket of a viewer. The function that it returns closes it and returns all that it has received.
func framesOf(h *markerHunt, v *viewer) func() string {
	dial := func(ctx context.Context, _, addr string) (net.Conn, error) { return h.net.Host(v.at).Dial(ctx, addr) }
	conn, _, err := (&websocket.Dialer{NetDialContext: dial}).DialContext(h.t.Context(), "ws://"+h.configs[v.at].HTTP+"/v1/live", nil)
	if err == nil {
		err = conn.WriteJSON(map[string]any{"type": "hello", "token": v.token, "device": "frames"})
	}
	if err != nil {
		h.t.Fatal(err)
	}
	s, all := &screen{conn: conn}, strings.Builder{}
	h.screens = append(h.screens, s)
	s.reading.Go(func() {
		for _, frame, err := conn.ReadMessage(); err == nil; _, frame, err = conn.ReadMessage() {
			all.Write(frame)
		}
	})
	return func() string { s.leave(); return all.String() }
}

// resolveMarked takes an incident to its verdict, with a marker in every text.
func resolveMarked(h *markerHunt, category, code string) {
	c := h.raise(category, villageReaders, "villager-ren", `{"category":"`+category+`"}`)
	c.handler, c.closed = "officer-wang", true
	h.play(c, talkSteps, referralSteps, []markerStep{
		{"assigned", "disp-li", `{"person":"HANDLER"}`}, {"accepted", byHandler, `{}`}, {"feedback", byHandler, `{"done":""}`},
		{"resolved", "disp-li", `{"code":"` + code + `"}`}, {"verified", "township-qi", `{"passed":true}`}, {"followed_up", "caller-bai", `{"reached":true}`},
		{"rated", byReporter, `{"party":"reporter","satisfaction":"partly"}`}, {"judged", "caller-bai", `{}`},
	})
	c.readers = readers{"card": "own box", "report": "own box", "thread": "own box", "work": "own box", "caller": "own box", "referral": "own box", "appointment": "own box"}
}
