package plainhttp

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/memnet"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
)

const (
	form, gbkFire = "application/x-www-form-urlencoded", "\xd7\xc5\xbb\xf0\xc1\xcb" // 着火了
	heartbeat     = `<EventNotificationAlert><eventType>videoloss</eventType><eventState>inactive</eventState></EventNotificationAlert>`
)

// station has one input, whose secret is S.
type station struct {
	taken   []signal.Signal
	asked   string
	answer  *api.InputAnswer // nil: an alarm is raised and kept
	err     error
	dropped []string
	serves  *Handler
}

func (s *station) Drop(reason string) { s.dropped = append(s.dropped, reason) }

func (s *station) BySecret(secret string) (alerts.InputID, error) {
	if secret != "S" {
		return "", api.NewProblem(404, "unknown_input", "", "")
	}
	return "gate", nil
}

func (s *station) Take(_ context.Context, _ alerts.InputID, said signal.Signal) (api.InputAnswer, error) {
	s.taken = append(s.taken, said)
	switch {
	case s.answer != nil:
		return *s.answer, s.err
	case said.Alarm == signal.Once:
		return api.InputAnswer{Result: api.SignalRaised, Incident: "i1", Kept: &api.Kept{Here: true}}, s.err
	}
	return api.InputAnswer{Result: api.SignalHeard}, s.err
}

func (s *station) Outcome(_ context.Context, _ alerts.InputID, ref string) (api.InputOutcome, error) {
	s.asked = ref
	return api.InputOutcome{State: "open"}, nil
}

func (s *station) handler() *Handler {
	if s.serves == nil {
		s.serves = &Handler{Inputs: s, Problem: func(err error) (p *api.Problem) { errors.As(err, &p); return p }}
	}
	return s.serves
}

func (s *station) send(method, path, kind string, body io.Reader) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest(method, path, body), httptest.NewRecorder()
	r.Header.Set("Content-Type", kind)
	s.handler().ServeHTTP(w, r)
	return w
}

func TestRoutes(t *testing.T) {
	raises := []signal.Signal{{Alarm: signal.Once}}
	for _, c := range []struct {
		method, path string
		status       int
		says         string
		want         []signal.Signal
	}{
		{"POST", "/in/S", 202, `"raised"`, raises},
		{"POST", "/in/S/?channel=1;x", 202, `"raised"`, raises},
		{"POST", "/in/S?zone=2&token=t", 202, `"raised"`, []signal.Signal{{Alarm: signal.Once, Note: "zone=2", Foreign: true}}},
		{"POST", "/in/S/alive/", 200, `"heard"`, []signal.Signal{{}}},
		{"POST", "/in/S/tamper", 200, `"heard"`, []signal.Signal{{Tamper: signal.Once}}},
		{"POST", "/in/S/low-battery", 200, `"heard"`, []signal.Signal{{LowBattery: signal.Once}}},
		{"GET", "/in/S/alerts/7", 200, `"open"`, nil},
		{"GET", "/in/S", 405, "地址有效", nil},
		{"HEAD", "/in/S/", 405, "This URL works", nil},
		{"GET", "/in/S/alive", 405, "wrong_method", nil},
		{"DELETE", "/in/S", 405, "wrong_method", nil},
		{"POST", "/in/S/alerts/7", 405, "wrong_method", nil},
		{"POST", "/in/S/aliv", 404, "no_route", nil},
		{"POST", "/S", 404, "no_route", nil},
		{"GET", "/in/T", 404, "unknown_input", nil},
		{"POST", "/in/", 404, "unknown_input", nil},
	} {
		var s station
		if w := s.send(c.method, c.path, "", nil); w.Code != c.status || !strings.Contains(w.Body.String(), c.says) || !cmp.Equal(s.taken, c.want) {
			t.Errorf("%s %s: %d %s; took %+v", c.method, c.path, w.Code, w.Body, s.taken)
		}
	}
}

func TestNoAlarmFailsOnItsBody(t *testing.T) {
	text, position := &api.Dropped{Text: true}, &api.Dropped{Position: true}
	gate := &alerts.Place{Words: "东门"}
	foreign := func(note string) signal.Signal { return signal.Signal{Note: note, Foreign: true} }
	for _, c := range []struct {
		kind, body string
		want       signal.Signal
		dropped    *api.Dropped
	}{
		{kind: "application/json"},
		{kind: "multipart/form-data; boundary=b"},
		{body: `[1]`, want: foreign("1")},
		{body: `<alarm/>`, want: foreign("<alarm/>")},
		{kind: form, body: `<?xml version="1.0" encoding="GBK"?><a xmlns="x" zone="2"><pwd>p</pwd><text>` + gbkFire + `</text></a>`, want: foreign("zone=2 text=着火了")},
		{body: `{"zone":2,"seq":7,"timestamp":1798700000,"data":{"text":["有人被困"],"apiKey":"k"},"auth":{"user":"u"}}`, want: foreign("zone=2 text=有人被困")},
		{body: `{"picture":"` + strings.Repeat("A", 4000) + `","zone":2}`, want: foreign("picture=" + strings.Repeat("A", maxField-8) + " zone=2"), dropped: text},
		{kind: form, body: "温度=80，着火了", want: foreign("温度=80，着火了")},
		{body: `{"eventType":"press","id":null,"note":null,"place":{}}`, want: foreign("eventType=press")},
		{kind: form, body: "id=3&state=on", want: foreign("id=3 state=on")},
		{kind: form, body: "a=%zz&note=" + url.QueryEscape(gbkFire), want: signal.Signal{Note: "着火了"}, dropped: text},
		{kind: form, body: "[1楼]\x1b着火了\r\n", want: signal.Signal{Note: "[1楼] 着火了", Foreign: true}},
		{kind: "multipart/form-data; boundary=b", body: "--b\r\nContent-Disposition: form-data; name=note\r\n\r\n着火了\r\n--b--", want: signal.Signal{Note: "着火了"}},
		{body: gbkFire, want: signal.Signal{Note: "着火了", Foreign: true}},
		{body: "\x00\x01\xff", dropped: text},
		{body: strings.Repeat("长", maxText), want: foreign(strings.Repeat("长", (maxText+1)/3)), dropped: text},
		{kind: form, body: `{"id":12345678901234567890,"note":"` + gbkFire + `"}`, want: signal.Signal{ID: "12345678901234567890", Note: "着火了"}},
		{body: "\uFEFF" + `{"place":{"lon":116.5,"lat":39.3}}`, want: signal.Signal{Place: &alerts.Place{Point: &alerts.Point{Lon: 116.5, Lat: 39.3}}}},
		{body: `{"place":"东门"}`, want: signal.Signal{Place: gate}},
		{body: `{"place":{"lon":39,"lat":116,"words":"东门"}}`, want: signal.Signal{Place: gate}, dropped: position},
		{body: `{"place":{"lon":"east","words":"东门"}}`, want: signal.Signal{Place: gate}, dropped: position},
		{body: `{"place":{"radius":-1}}`, dropped: position},
		{body: `{"place":7}`, dropped: position},
		{body: `{"place":{"grid":"` + strings.Repeat("g", maxGrid+1) + `"}}`, dropped: position},
		{body: `{"place":"` + strings.Repeat("东", alerts.MaxPlaceWords+1) + `"}`, want: signal.Signal{Place: &alerts.Place{Words: strings.Repeat("东", alerts.MaxPlaceWords)}}, dropped: text},
		{body: `{"note":5,"id":"a"}`, want: signal.Signal{ID: "a", Note: "note=5"}},
		{body: `{"id":[],"note":"n"}`, want: signal.Signal{Note: "n"}, dropped: text},
		{body: `{"id":"a",note:着火了}`, want: signal.Signal{ID: "a", Note: "note:着火了}"}, dropped: text},
		{body: `{"id":"a",token:t}`, want: signal.Signal{ID: "a"}, dropped: text},
		{body: `{"id":"a","note":"着火了","log":"` + strings.Repeat("长", maxText) + `"}`, want: signal.Signal{ID: "a", Note: `着火了 "log":"` + strings.Repeat("长", maxField-7)}, dropped: text},
	} {
		var (
			s      station
			answer api.InputAnswer
		)
		w := s.send("POST", "/in/S", c.kind, strings.NewReader(c.body))
		c.want.Alarm = signal.Once
		if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil || w.Code != 202 || !cmp.Equal(answer.Dropped, c.dropped) {
			t.Errorf("%.60q: %d %s", c.body, w.Code, w.Body)
		}
		if counted := len(s.dropped) == 1; counted != (c.dropped != nil) {
			t.Errorf("%.60q: counted %q", c.body, s.dropped)
		}
		if diff := cmp.Diff([]signal.Signal{c.want}, s.taken); diff != "" {
			t.Errorf("%.60q (-want +got): %s", c.body, diff)
		}
	}
}

func TestEveryIDCanBeAskedFor(t *testing.T) {
	seen := map[string]string{}
	for _, id := range []string{"A-7", "@post", "bell:sms:1", "..", "a/b/", "50% ?#", "热线1", gbkFire, "\xff\x81", "\xff\x82", strings.Repeat("x", 97), strings.Repeat("x", 98)} {
		var s station
		location := s.send("POST", "/in/S", "", strings.NewReader(`{"id":"`+id+`"}`)).Header().Get("Location")
		got := s.taken[0].ID
		if other, twice := seen[got]; twice || got == "" || len(got) > 96 || strings.ContainsAny(got, "@:/") || !isText(got) {
			t.Errorf("%q is raised as %q (as is %q)", id, got, other)
		}
		seen[got] = id
		for _, path := range []string{location, "/in/S/alerts/" + url.PathEscape(id)} {
			if s.asked = ""; s.send("GET", path, "", nil).Code != 200 || s.asked != got {
				t.Errorf("%q is raised as %q, but %s asks for %q", id, got, path, s.asked)
			}
		}
	}
}

func TestOnlyWhatIsKeptOrSentOnLooksLikeSuccess(t *testing.T) {
	busy := api.NewProblem(429, "too_many", "", "")
	busy.Header = http.Header{"Retry-After": {"30"}}
	for name, c := range map[string]struct {
		station
		body, retry string
		status      int
	}{
		"in memory only": {station{answer: &api.InputAnswer{Incident: "i1", Kept: &api.Kept{}}}, "", "1", 503},
		"sent on":        {station{answer: &api.InputAnswer{Incident: "i1", Kept: &api.Kept{}, Sent: 2}}, "", "", 202},
		"at a neighbour": {station{answer: &api.InputAnswer{Incident: "i1", Kept: &api.Kept{Near: 1}}}, "", "", 202},
		"paused":         {station{answer: &api.InputAnswer{Result: api.SignalPaused}}, "", "", 200},
		"too many":       {station{err: busy}, "", "30", 429},
		"a camera's":     {station{}, `{"eventType":"IO","eventState":"active"}`, "", 200},
	} {
		if w := c.send("POST", "/in/S", "", strings.NewReader(c.body)); w.Code != c.status || w.Header().Get("Retry-After") != c.retry {
			t.Errorf("%s: %d %v", name, w.Code, w.Header())
		}
	}
}

func TestWhatMayBeACamerasHeartbeatRaisesNothing(t *testing.T) {
	cut := func(s string) io.Reader {
		return io.MultiReader(strings.NewReader(s), iotest.ErrReader(io.ErrUnexpectedEOF))
	}
	for n, c := range []struct {
		kind    string
		body    io.Reader
		status  int
		counted string
	}{
		{form, strings.NewReader(heartbeat), 200, ""},
		{form, strings.NewReader(`{"eventType":"VMD","eventState":"active"}`), 200, "other_event"},
		{"text/xml", strings.NewReader(heartbeat[:40]), 200, "unreadable"},
		{"multipart/form-data", strings.NewReader("--b\r\n\r\n\xff\xd8\r\n--b--"), 200, "unreadable"},
		{"multipart/form-data; boundary=b", strings.NewReader("--b\r\nContent-Type: image/jpeg\r\n\r\nx\r\n--b--"), 200, "unreadable"},
		{`application/xml; charset="UTF-8"`, cut(""), 408, "too_slow"},
		{"application/json", cut(`{"ipAddress":`), 408, "too_slow"},
	} {
		var s station
		w := s.send("POST", "/in/S", c.kind, c.body)
		want := signal.Signal{Usable: signal.On}
		if c.counted == "unreadable" {
			want.Usable = signal.Off
		}
		if w.Code != c.status || len(s.taken) > 0 && s.taken[0] != want {
			t.Errorf("case %d: %d; took %+v", n, w.Code, s.taken)
		}
		if told := strings.Contains(w.Body.String(), `"dropped"`); told != (c.counted == "unreadable") || strings.Join(s.dropped, " ") != c.counted {
			t.Errorf("case %d: counted %q, and answered %s", n, s.dropped, w.Body)
		}
	}
}

func TestAButtonThatAnnouncesMoreThanItSendsRaisesInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box := memnet.New(1).Host("xinzhuang")
		l, err := box.Listen(":80")
		if err != nil {
			t.Fatal(err)
		}
		server := &http.Server{Handler: new(station).handler()}
		go func() { _ = server.Serve(l) }()
		defer server.Close()
		c, err := box.Dial(t.Context(), box.Addr(80))
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		began := time.Now()
		fmt.Fprint(c, "POST /in/S HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nhelp")
		line, err := bufio.NewReader(c).ReadString('\n')
		if took := time.Since(began).Round(time.Second); err != nil || !strings.Contains(line, "202") || took != bodyTime {
			t.Errorf("%q (%v) after %v", line, err, took)
		}
		time.Sleep(time.Second) // net/http lingers before it closes a connection whose body is unread
	})
}

func FuzzBody(f *testing.F) {
	for _, seed := range []string{`{"id":1,"note":"n","place":{"lon":1,"lat":2,"words":"w","radius":3}}`, "note=" + gbkFire, heartbeat} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, body string) {
		var s station
		if w := s.send("POST", "/in/S", form, strings.NewReader(body)); w.Code > 202 || len(s.taken) != 1 {
			t.Fatalf("%d %s", w.Code, w.Body)
		}
		got := s.taken[0]
		if err := (alerts.InputSettings{Name: "n", Station: "post", Category: "fire", Place: got.Place}).Check(); err != nil || pathID(got.ID) != got.ID {
			t.Fatalf("no event holds %+v: %v", got, err)
		}
	})
}
