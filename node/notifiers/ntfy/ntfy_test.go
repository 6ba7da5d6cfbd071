package ntfy

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/gorilla/websocket"
)

var (
	alarm = Message{ID: "alarm", Time: time.Unix(1000, 0), Title: "火灾", Text: "辛庄村\n东头", Priority: 5}
	end   = Message{ID: "end", Time: time.Unix(2000, 0), Text: "已结束", Priority: 2}
)

func TestAPhoneHearsWhatIsCurrentAndThenEachNewMessageOnce(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		s.set(keyA, alarm)
		p := s.subscribe("bell-a")
		p.hears("bell-a/alarm")
		if !s.Deliver(keyA, alarm, end, end) || s.Deliver(keyB, alarm) {
			t.Error("Deliver is wrong about who listens")
		}
		p.hears("bell-a/end")
		p.hears()
		p.hangUp()
		if synctest.Wait(); len(s.Keys()) > 0 || s.Deliver(keyA, alarm) || s.open != 0 {
			t.Error("a phone that hung up still listens")
		}
	})
}

func TestAnEndDeliveredWhileAPhoneConnectsFollowsItsAlarm(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		s.set(keyA, alarm)
		s.onMessages = func() { s.Deliver(keyA, end) }
		s.subscribe("bell-a").hears("bell-a/alarm", "bell-a/end")
	})
}

func TestAnOldOrForeignTopicDoesNotSilenceTheOthers(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		p := s.subscribe("news,bell-old,bell-a,bell-b,bell-a")
		if len(s.Keys()) != 2 || s.Deliver(KeyOf("bell-old"), alarm) {
			t.Errorf("%d topics listen", len(s.Keys()))
		}
		s.Deliver(keyB, alarm)
		s.Deliver(keyA, end)
		p.hears("bell-b/alarm", "bell-a/end")
	})
}

func TestAStreamEndsWhenOneOfItsTopicsAppearsOrGoes(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		gone, early := s.subscribe("bell-a"), s.subscribe("bell-b,bell-new")
		s.forget(keyA)
		s.set(KeyOf("bell-new"), alarm)
		gone.isCutOff(keepaliveEvery)
		early.isCutOff(0)
		if status := s.dial("bell-a").status; status != http.StatusNotFound {
			t.Errorf("an address that has ended gets %d", status)
		}
		s.subscribe("bell-b,bell-new").hears("bell-new/alarm")
	})
}

func TestDropAndCloseBreakTheConnection(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		a, b := s.subscribe("bell-a"), s.subscribe("bell-b")
		s.Drop(keyA)
		a.isCutOff(0)
		b.hears()
		s.Close()
		b.isCutOff(0)
		if status := s.dial("bell-a").status; status != http.StatusServiceUnavailable {
			t.Errorf("a closed server answers %d", status)
		}
	})
}

func TestTheNewestStreamsOfATopicWinEvenAtAFullStation(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		s.maxStreams = maxPerKey
		oldest := s.subscribe("bell-a")
		for range maxPerKey - 1 {
			s.subscribe("bell-a")
		}
		if status := s.dial("bell-b").status; status != http.StatusServiceUnavailable {
			t.Errorf("a full station answers %d", status)
		}
		newest := s.subscribe("bell-a")
		oldest.isCutOff(0)
		s.Deliver(keyA, alarm)
		newest.hears("bell-a/alarm")
	})
}

func TestAPhoneThatDoesNotReadHoldsNothingUp(t *testing.T) {
	large := Message{ID: "large", Text: strings.Repeat("x", 256<<10)} // more than HTTP/2 buffers
	for name, goesBy := range map[string]func(*station) time.Duration{
		"the write's deadline": func(*station) time.Duration { time.Sleep(writeTimeout); return writeTimeout },
		"Close":                func(s *station) time.Duration { s.Close(); return 0 },
		"its backlog": func(s *station) time.Duration {
			for k := range maxBacklog + 1 {
				s.Deliver(keyA, Message{ID: fmt.Sprint(k)})
			}
			return 0
		},
	} {
		t.Run(name, func(t *testing.T) {
			overEach(t, func(t *testing.T, s *station) {
				s.subscribe("bell-a")
				s.Deliver(keyA, large)
				synctest.Wait()
				start, listened := time.Now(), len(s.Keys()) == 1
				want := goesBy(s)
				if s.handlers.Wait(); !listened || len(s.Keys()) > 0 || time.Since(start) != want {
					t.Errorf("listened: %t; %d topics listen after %v", listened, len(s.Keys()), time.Since(start))
				}
			})
		})
	}
}

func TestAWebsocketAnswersPingsButNoCloseFrame(t *testing.T) {
	overEach(t, func(t *testing.T, s *station) {
		s.over = "websocket"
		p, pongs := s.subscribe("bell-a"), 0
		p.socket.SetPongHandler(func(string) error { pongs++; return nil })
		_ = p.socket.WriteMessage(websocket.PingMessage, nil)
		if p.hears(); pongs != 1 {
			t.Errorf("%d pongs", pongs)
		}
		_ = p.socket.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
		p.isCutOff(0)
	})
}

func TestAStreamRemembersWhatIsStillOfferedInBoundedMemory(t *testing.T) {
	var st stream
	st.remember(0)
	for id := range uint64(3 * maxRemembered) {
		if !st.remember(id+1) || st.remember(0) || len(st.seen) > maxRemembered {
			t.Fatalf("after %d ids it remembers %d", id, len(st.seen))
		}
	}
}

func TestAPollGetsAllThatIsCurrentWithButtonsThatLeadBack(t *testing.T) {
	s, m := newStation(t), alarm
	m.Actions = []Action{{Label: "我去", Path: "/bell-answer", Body: "token"}, {Label: "详情", Path: "/#/a", View: true}, {Label: "110", Path: "tel:110", View: true}, {Label: "fourth"}}
	s.set(keyA, m, Message{ID: "empty", Time: end.Time})
	const want = `{"id":"alarm","time":1000,"event":"message","topic":"bell-a","title":"火灾","message":"辛庄村\n东头","priority":5,"actions":[` +
		`{"id":"alarm-0","action":"http","label":"我去","url":"ORIGIN/bell-answer","method":"POST","body":"token"},` +
		`{"id":"alarm-1","action":"view","label":"详情","url":"ORIGIN/#/a"},{"id":"alarm-2","action":"view","label":"110","url":"tel:110"}]}` + "\n" +
		`{"id":"empty","time":2000,"event":"message","topic":"bell-a","message":""}` + "\n"
	for _, c := range [][]string{
		{"http://127.0.0.1:8080", "http://127.0.0.1:8080"},
		{"https://post.example:8443", "https://post.example:8443"},
		{"https://post.example", "http://post.example", "X-Forwarded-Proto", "https"},
		{"https://post.example", "http://127.0.0.1:8080", "X-Forwarded-Proto", "https, http", "X-Forwarded-Host", "post.example"},
	} {
		got := s.ask("GET", c[1]+"/bell-a/json?poll=1&since=alarm", c[2:]...).Body.String()
		if diff := cmp.Diff(strings.ReplaceAll(want, "ORIGIN", c[0]), got); diff != "" {
			t.Errorf("%v: %s", c, diff)
		}
	}
}

func TestRefusalsAreStatusCodesAndTellNoTopic(t *testing.T) {
	s := newStation(t)
	for request, want := range map[string]int{
		"GET /bell-a/auth": 200, "GET /bell-x/auth": 404, "GET /bell-x/json": 404, "GET /bell-x/json?poll=1": 404, "GET /bell-x/ws": 404,
		"GET /bell-a/ws": 400, "PUT /bell-a/json": 405, "GET /bell-a/sse": 404,
	} {
		method, target, _ := strings.Cut(request, " ")
		if w := s.ask(method, target); w.Code != want || strings.Contains(w.Body.String(), Prefix) || want != 400 && !json.Valid(w.Body.Bytes()) {
			t.Errorf("%s: %d %s", request, w.Code, w.Body)
		}
	}
}

func TestTopicsAndLinksAreWhatTheAppTakes(t *testing.T) {
	topic := NewTopic()
	if !regexp.MustCompile(`^bell-[A-Z2-7]{26,59}$`).MatchString(topic) || topic == NewTopic() {
		t.Errorf("topic %q", topic)
	}
	for got, want := range map[string]string{
		Link("https://post.example/", "bell-a", "辛 a&b"): "ntfy://post.example/bell-a?display=%E8%BE%9B%20a%26b",
		Link("http://[::1]:8080", "bell-a", ""):          "ntfy://[::1]:8080/bell-a?secure=false",
	} {
		if got != want {
			t.Errorf("link %s, expected %s", got, want)
		}
	}
	for path, want := range map[string]bool{
		"/" + topic + "/json": true, "/bell-a,bell-b/ws": true, "/news,bell-a/auth": true,
		"/bell-answer": false, "/bell-a": false, "/news/json": false, "/v1/bell-a/json": false, "/bell-a/json/x": false, "": false,
	} {
		if Handles(path) != want {
			t.Errorf("Handles(%q) is not %t", path, want)
		}
	}
}

func FuzzPath(f *testing.F) {
	f.Add("/news,bell-a,bell-a,bell-b/json")
	f.Fuzz(func(t *testing.T, path string) {
		topics, endpoint, ok := parsePath(path)
		if !ok {
			return
		}
		if again, _, _ := parsePath("/" + strings.Join(topics, ",") + "/" + endpoint); len(topics) > maxTopics || !cmp.Equal(topics, again) {
			t.Errorf("%q has the topics %q, and then %q", path, topics, again)
		}
	})
}
