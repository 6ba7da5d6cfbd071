package client_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// post is a real station, with the sessions of its kiosk, a dispatcher and a volunteer.
type post struct{ nobody, kiosk, desk, lin *client.Client }

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func TestAgainstAStation(t *testing.T) {
	url, stop, err := startStation()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	c := client.New(url+"/", client.Options{}).WithWait(10 * time.Second).WithTimeout(20 * time.Second)
	as := func(form api.SignInForm) *client.Client { return must(c.As(t.Context(), form))(t) }
	p := post{c, as(api.SignInForm{Kiosk: true}), as(api.SignInForm{Person: "disp-li"}), as(api.SignInForm{Person: "vol-lin"})}
	t.Run("the county is listed", p.countyIsListed)
	t.Run("refusals are problems", p.refusalsAreProblems)
	t.Run("an incident is decoded whole", p.incidentIsDecodedWhole)
	t.Run("pages have every incident once", p.pagesHaveEveryIncident)
	t.Run("a feed resumes", p.feedResumes)
	t.Run("a feed ends with its session", p.feedEndsWithSession)
}

func (p post) raise(t *testing.T, category string) client.Answer {
	t.Helper()
	return must(p.kiosk.Raise(t.Context(), api.RaiseRequest{Category: category}))(t)
}

// published asks until a station shows something: it answers a change when that is recorded, and publishes it a moment later.
func published(t *testing.T, what string, shown func() bool) {
	t.Helper()
	for end := time.Now().Add(10 * time.Second); !shown(); {
		if time.Now().After(end) {
			t.Fatalf("the station does not show %s", what)
		}
	}
}

func (p post) countyIsListed(t *testing.T) {
	stations, cells, people := must(p.desk.Stations(t.Context()))(t), must(p.desk.Cells(t.Context()))(t), must(p.desk.People(t.Context()))(t)
	if len(stations) != 1 || !stations[0].Self || len(cells) != 1 || len(people) != 2 {
		t.Errorf("stations %+v, cells %+v, people %+v", stations, cells, people)
	}
}

func (p post) refusalsAreProblems(t *testing.T) {
	in, none := p.raise(t, "fire").Incident, &alerts.Hash{}
	must(p.desk.Do(t.Context(), in, client.Action{Saw: none, Body: &alerts.Graded{Grade: 2}}))(t)
	late, err := p.desk.Do(t.Context(), in, client.Action{Saw: none, Body: &alerts.Graded{Grade: 3}})
	if no, ok := errors.AsType[*api.Problem](err); !ok || no.Lost == nil || late.Status != http.StatusConflict {
		t.Errorf("a decision that did not see the first: %d, %v", late.Status, err)
	}
	_, err = p.nobody.Incident(t.Context(), in)
	if no, ok := errors.AsType[*api.Problem](err); !ok || no.Status != http.StatusUnauthorized {
		t.Errorf("without a session: %v", err)
	}
	if _, err := p.desk.Do(t.Context(), in, client.Action{}); err == nil {
		t.Error("an action without a body was sent")
	}
}

func (p post) incidentIsDecodedWhole(t *testing.T) {
	ctx := t.Context()
	alert := api.RaiseRequest{ID: "whole", Category: "abduction", Note: "at the gate", Called: api.Called110{Yes: true, Number: "J7"}, Caller: &alerts.CallerGiven{Number: "13800138000"}}
	raised := must(p.kiosk.Raise(ctx, alert))(t)
	if again := must(p.kiosk.Raise(ctx, alert))(t); !again.Again || !must(p.kiosk.Kept(ctx, raised.Event))(t).Recorded {
		t.Errorf("raised %+v, and again %+v", raised, again)
	}
	var file bytes.Buffer
	if err := png.Encode(&file, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}
	photo := must(p.desk.UploadMedia(ctx, "image/png", file.Bytes()))(t)
	note := &alerts.Note{Words: "seen", Photo: &photo}
	for _, b := range []alerts.Body{&alerts.Registered{}, &alerts.Described{Photo: &photo}, &alerts.WaveCalled{Ring: alerts.CountyRing}, &alerts.Assigned{Person: "vol-lin"}, note} {
		must(p.desk.Do(ctx, raised.Incident, client.Action{Body: b}))(t)
	}
	if len(must(p.desk.Media(ctx, photo))(t)) == 0 {
		t.Error("the photo is empty")
	}
	published(t, "the note", func() bool {
		got := must(p.desk.Incident(ctx, raised.Incident))(t)
		return slices.ContainsFunc(got.Timeline, func(l alerts.ShownLine) bool { return cmp.Equal(l.Body, alerts.Body(note)) })
	})

	var (
		raw        []byte
		detail     api.IncidentDetail
		sent, kept any
	)
	must(0, p.desk.Get(ctx, client.IncidentPath(raised.Incident), &raw))(t)
	must(0, errors.Join(json.Unmarshal(raw, &detail), json.Unmarshal(raw, &sent)))(t)
	must(0, json.Unmarshal(must(json.Marshal(detail))(t), &kept))(t)
	if diff := cmp.Diff(sent, kept); diff != "" {
		t.Errorf("decoding changes the incident (-sent +kept):\n%s", diff)
	}
}

func (p post) pagesHaveEveryIncident(t *testing.T) {
	var want, got []alerts.IncidentID
	for range 3 {
		want = slices.Insert(want, 0, p.raise(t, "dispute").Incident)
	}
	published(t, "three disputes", func() bool {
		return len(must(p.desk.Incidents(t.Context(), client.IncidentQuery{Category: "dispute"}))(t).Incidents) == len(want)
	})
	q := client.IncidentQuery{Category: "dispute", Limit: 2}
	if first := must(p.desk.Incidents(t.Context(), q))(t); len(first.Incidents) != 2 || !first.More {
		t.Errorf("the first page has %d, more: %v", len(first.Incidents), first.More)
	}
	for page, err := range client.Pages[alerts.Shown](t.Context(), p.desk, q) {
		for _, i := range must(page, err)(t) {
			got = append(got, i.ID)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// The network breaks under a phone that has heard an alarm. It comes back, and sounds only for the next one.
func (p post) feedResumes(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	var line net.Conn // the feed dials and handles in one goroutine
	lin := client.New(p.nobody.URL(), client.Options{
		Token: must(p.nobody.SignIn(ctx, api.SignInForm{Person: "vol-lin"}))(t).Token,
		HTTP: &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, network, addr string) (c net.Conn, err error) {
			line, err = new(net.Dialer).DialContext(ctx, network, addr)
			return line, err
		}}},
	})
	feed := client.NewFeed("phone", client.FeedOptions{Joined: true})
	if err := feed.Move(alerts.Point{Lon: 116.5, Lat: 39.32}); !errors.Is(err, client.ErrNotConnected) {
		t.Errorf("before the first connection: %v", err)
	}
	var raised, sounded []alerts.IncidentID
	done := errors.New("done")
	err := feed.Run(ctx, lin, func(f client.Frame) error {
		switch {
		case f.Type == "" || f.Type == "error" || !json.Valid(f.Raw):
			return fmt.Errorf("frame %s", f.Raw)
		case f.Type == "welcome":
			raised = append(raised, p.raise(t, "fire").Incident)
		case f.Type == "alarm" && slices.Contains(raised, f.Incident):
			sounded = append(sounded, f.Incident)
			return feed.Acknowledge(f)
		case f.Type == "incident" && len(raised) == 1 && slices.Contains(sounded, f.Incident):
			line.Close()
		case f.Type == "incident" && len(raised) == 2 && f.Incident == raised[1] && slices.Contains(sounded, f.Incident):
			return done
		}
		return nil
	})
	if !errors.Is(err, done) || !slices.Equal(sounded, raised) {
		t.Errorf("raised %v, sounded %v: %v", raised, sounded, err)
	}
}

func (p post) feedEndsWithSession(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	err := client.NewFeed("tablet", client.FeedOptions{}).Run(ctx, p.lin, func(f client.Frame) (err error) {
		if f.Type == "welcome" {
			_, err = p.lin.Call(ctx, http.MethodDelete, "/v1/session", nil, nil)
		}
		return err
	})
	if !errors.Is(err, client.ErrSessionEnded) {
		t.Errorf("signed out: %v", err)
	}
	err = client.NewFeed("tablet", client.FeedOptions{}).Run(ctx, p.nobody.WithToken("forged"), func(client.Frame) error { return nil })
	if !errors.Is(err, client.ErrSessionEnded) {
		t.Errorf("with a forged token: %v", err)
	}
}

func serve(t *testing.T, h http.HandlerFunc) *client.Client {
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return client.New(s.URL, client.Options{})
}

func TestAnswersOfOtherServers(t *testing.T) {
	c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/moved":
			http.Redirect(w, r, "/text", http.StatusTemporaryRedirect)
		case "/text":
			fmt.Fprint(w, "hello")
		default:
			http.Error(w, "{}", http.StatusBadGateway)
		}
	})
	for path, want := range map[string]string{"/moved": "redirects to", "/text": "invalid character", "/proxy": "502 Bad Gateway"} {
		err := c.Get(t.Context(), path, &struct{}{})
		if _, problem := errors.AsType[*api.Problem](err); err == nil || problem || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", path, err, want)
		}
	}
	if err := client.NewFeed("phone", client.FeedOptions{}).Listen(t.Context(), c, nil); err == nil || !strings.Contains(err.Error(), "502 Bad Gateway") {
		t.Errorf("the feed: %v", err)
	}
}

func TestAnIncompletePageIsAskedForAgain(t *testing.T) {
	var once sync.Once
	c := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		page := `{"incidents":[{"id":"b"},{"id":"a"}]}`
		once.Do(func() { page = `{"incidents":[{"id":"b"}],"incomplete":true}` })
		fmt.Fprint(w, page)
	})
	var got []struct{ ID string }
	for page, err := range client.Pages[struct{ ID string }](t.Context(), c, client.IncidentQuery{}) {
		got = append(got, must(page, err)(t)...)
	}
	if len(got) != 2 {
		t.Errorf("got %v", got)
	}
}

// A server sends what no station does, and falls silent.
func TestAFeedHidesNothingAndKeepsItsCursor(t *testing.T) {
	sent := []string{`{"type":"incident","cell":"north","incident":{"id":"a","leak":1},"cursor":"1.5"}`, `{"type":"alarm","wave":"x"}`, `{ "type":"later"}`, `?`}
	hellos := make(chan api.HelloFrame, 2)
	c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		ws, err := new(websocket.Upgrader).Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer ws.Close()
		var hello api.HelloFrame
		err = ws.ReadJSON(&hello)
		hellos <- hello
		for _, frame := range sent {
			err = errors.Join(err, ws.WriteMessage(websocket.TextMessage, []byte(frame)))
		}
		for err == nil {
			_, _, err = ws.ReadMessage()
		}
	})
	feed := client.NewFeed("phone", client.FeedOptions{Silence: 500 * time.Millisecond})
	var raw, types []string
	err := feed.Listen(t.Context(), c, func(f client.Frame) error {
		raw, types = append(raw, string(f.Raw)), append(types, f.Type)
		return nil
	})
	if timeout, ok := errors.AsType[net.Error](err); !ok || !timeout.Timeout() {
		t.Errorf("the silence ended with %v", err)
	}
	if !slices.Equal(raw, sent) || !slices.Equal(types, []string{"incident", "", "later", ""}) {
		t.Errorf("got %q of types %q", raw, types)
	}
	ctx, cancel := context.WithCancel(t.Context())
	if err := feed.Listen(ctx, c, func(client.Frame) error { cancel(); return nil }); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled: %v", err)
	}
	cancel()
	if first, second := <-hellos, <-hellos; len(first.After) != 0 || second.After["north"] != "1.5" {
		t.Errorf("hellos %+v and %+v", first, second)
	}
}

// Who works on an incident without full access gets a thread in place of the timeline; its bodies once failed to decode.
func TestAThreadIsDecoded(t *testing.T) {
	c := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"id":"a","thread":[{"kind":"note","body":{"words":"settled"}},{"kind":"later","body":{}}]}`)
	})
	got := must(c.Incident(t.Context(), "a"))(t).Thread
	if len(got) != 2 || !cmp.Equal(got[0].Body, alerts.Body(&alerts.Note{Words: "settled"})) || got[1].Body != nil {
		t.Errorf("got %+v", got)
	}
}

// The wait was sent only with a body, so hive upgrade withdraw got its answer at once and reported a failure.
func TestAChangeWithoutABodyWaitsToo(t *testing.T) {
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(r.Header.Get("Prefer"))
	}))
	defer station.Close()
	c := client.New(station.URL, client.Options{}).WithWait(10 * time.Second)
	for method, want := range map[string]string{http.MethodDelete: "wait=10", http.MethodGet: ""} {
		var got string
		if _, err := c.Call(t.Context(), method, "/v1/upgrade/release", nil, &got); err != nil || got != want {
			t.Errorf("%s: Prefer is %q, want %q: %v", method, got, want, err)
		}
	}
}
