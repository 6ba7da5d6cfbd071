package node

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// wired is a county in which xinzhuang has an input, and a listener on its own network.
type wired struct {
	*mesh
	input api.InputChanged
}

func withWiredInput(t *testing.T, f func(w wired)) {
	inVirtualTime(t, func(t *testing.T) {
		w := wired{mesh: newMesh(t)}
		w.found(LinksMixed)
		defer w.end()
		cfg := w.configs[xinzhuang]
		cfg.Inputs.Listen, cfg.Kiosk = w.net.Host(xinzhuang).Addr(8071), DefaultKiosk
		w.configs[xinzhuang] = cfg
		w.startCounty(postAndBox)
		status, out := w.call(post, "POST", "/v1/inputs", w.signIn(post, map[string]any{"person": "admin-yu"}),
			alerts.InputSettings{Name: "校门", Station: alerts.StationID(xinzhuang), Category: "fire"})
		b, _ := json.Marshal(out)
		if err := json.Unmarshal(b, &w.input); err != nil || status != http.StatusCreated || !strings.HasPrefix(w.input.LANURL, "http://"+cfg.Inputs.Listen+"/in/") {
			t.Fatalf("add an input: %d %s (%v)", status, b, err)
		}
		f(w)
	})
}

// send makes a request from a device beside xinzhuang, and returns the Location and body of the answer. header has names and values.
func (w wired) send(want int, method, url, body string, header ...string) (location, answer string) {
	w.t.Helper()
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) {
			return w.net.Host(xinzhuang).Dial(ctx, addr)
		},
	}}
	req, err := http.NewRequestWithContext(w.t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		w.t.Fatal(err)
	}
	for k := 0; k < len(header); k += 2 {
		req.Header.Set(header[k], header[k+1])
	}
	resp, err := client.Do(req)
	if err != nil {
		w.t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != want {
		w.t.Fatalf("%s %s with %.60q: %d %.300s (%v), want %d", method, url, body, resp.StatusCode, b, err, want)
	}
	return resp.Header.Get("Location"), string(b)
}

func (w wired) hasRaised(want int) (all []*alerts.Incident) {
	w.t.Helper()
	synctest.Wait() // the view is published after the answer
	for _, i := range w.nodes[xinzhuang].view.Open() {
		if i.RaisedBy == w.input.ID.Person() {
			all = append(all, i)
		}
	}
	if len(all) != want {
		w.t.Fatalf("the input has %d open incidents, want %d", len(all), want)
	}
	return all
}

func cameraPush(event, state string) string {
	return fmt.Sprintf(`<EventNotificationAlert version="2.0" xmlns="http://www.hikvision.com/ver20/XMLSchema"><eventType>%s</eventType>`+
		`<eventState>%s</eventState><inputIOPortID>1</inputIOPortID></EventNotificationAlert>`, event, state)
}

func TestACameraThatRepeatsEachSecondIsOneIncidentAndItsHeartbeatsAreNone(t *testing.T) {
	withWiredInput(t, func(w wired) {
		w.send(200, "POST", w.input.LANURL, cameraPush("videoloss", "inactive"))
		w.send(200, "POST", w.input.LANURL, cameraPush("VMD", "active"))
		w.hasRaised(0)
		// The picture comes first, and is larger than the station's address allows for other routes.
		w.send(200, "POST", w.input.URL, "--b\r\nContent-Type: image/jpeg\r\n\r\n"+strings.Repeat("\xff", 100<<10)+"\r\n--b\r\n\r\n"+cameraPush("IO", "active")+"\r\n--b--\r\n",
			"Content-Type", "multipart/form-data; boundary=b")
		first := w.hasRaised(1)[0]
		for range 30 {
			time.Sleep(time.Second)
			w.send(200, "POST", w.input.LANURL, cameraPush("IO", "active"))
		}
		w.send(200, "POST", w.input.LANURL, cameraPush("IO", "inactive"))
		if i := w.hasRaised(1)[0]; i.ID != first.ID || !i.AlarmOpen() {
			w.t.Errorf("the alarm of %s did not last: %s is %s", first.ID, i.ID, i.Status)
		}
		w.known(post, string(first.ID))
	})
}

func TestTheListenerForInputsServesNothingElseAndIsOffByDefault(t *testing.T) {
	withWiredInput(t, func(w wired) {
		lan, secret, _ := strings.Cut(w.input.LANURL, api.InputPath)
		for _, path := range []string{"/", "/kiosk", "/v1/mesh", "/v1/session", "/v1/alerts", "/v1/live", "/metrics", "/docs", "/control/leave", "/in/../metrics", "/in/mistyped"} {
			w.send(404, "GET", lan+path, "")
			w.send(404, "POST", lan+path, "{}")
		}
		w.send(405, "GET", w.input.LANURL, "")
		w.send(403, "POST", w.input.URL, "", "X-Forwarded-Proto", "http")
		w.send(421, "POST", "http://"+w.configs[post].HTTP+api.InputPath+secret, "")
		w.hasRaised(0)
		w.send(202, "POST", w.input.LANURL, "")
		w.send(202, "POST", "http://"+w.net.Host(xinzhuang).Addr(8070)+api.InputPath+secret, "") // the kiosk's listener
		if _, metrics := w.send(200, "GET", "http://"+w.configs[xinzhuang].HTTP+"/metrics", ""); strings.Contains(metrics, secret) || !strings.Contains(metrics, `"/in/"`) {
			w.t.Errorf("the metrics have the secret, or do not count signals:\n%s", metrics)
		}
		if url := w.nodes[post].lan.URL(); url != "" {
			w.t.Errorf("a station without inputs.listen listens at %s", url)
		}
		w.stop(xinzhuang)
		if c, err := w.net.Host(xinzhuang).Dial(w.t.Context(), w.configs[xinzhuang].Inputs.Listen); err == nil {
			c.Close()
			w.t.Error("the listener outlasts its station")
		}
	})
}

func TestAProgramSendsItsIDTwiceAndAsksHowTheAlertEnded(t *testing.T) {
	withWiredInput(t, func(w wired) {
		for n, c := range []struct{ body, ref string }{
			{`{"id":20261230001,"note":"仓库冒烟"}`, "20261230001"},
			{`{"id":"@post/热线 7","place":{"lon":39.3,"lat":116.5,"words":"` + strings.Repeat("东", 300) + `"}}`, "@post%2F%E7%83%AD%E7%BA%BF%207"},
			{`{"id":"` + strings.Repeat("x", 500) + `","note":"` + strings.Repeat("长", 5000) + `","place":{"grid":"nowhere"}}`, strings.Repeat("x", 500)},
		} {
			location, first := w.send(202, "POST", w.input.URL, c.body)
			_, again := w.send(202, "POST", w.input.URL, c.body)
			var a api.InputAnswer
			if err := json.Unmarshal([]byte(first), &a); err != nil || a.Result != api.SignalRaised || (a.Dropped != nil) != (n > 0) ||
				!strings.Contains(again, `"repeated","incident":"`+string(a.Incident)) {
				w.t.Fatalf("alert %d: first %s, then %s", n, first, again)
			}
			w.hasRaised(1)
			if _, got := w.send(200, "GET", "http://"+w.configs[xinzhuang].HTTP+location, ""); !strings.Contains(got, `"state":"open"`) {
				w.t.Errorf("alert %d at its Location: %s", n, got)
			}
			w.known(post, string(a.Incident))
			if status, out := w.do(post, "disp-li", string(a.Incident), map[string]any{"kind": "cancelled", "reason": "误报"}); status != http.StatusAccepted {
				w.t.Fatalf("cancel: %d %v", status, out)
			}
			w.eventually(5*time.Second, "the program learns of the end", func() bool {
				_, got := w.send(200, "GET", w.input.URL+"/alerts/"+c.ref, "")
				return strings.Contains(got, `"state":"cancelled"`)
			})
		}
		w.send(404, "GET", w.input.URL+"/alerts/never-sent", "")
	})
}
