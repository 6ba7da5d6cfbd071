package node

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
)

// markerPeople gives the group of each role: without an area or with 韩村镇, where all happens, and with 曹家务乡.
var markerPeople = []struct {
	roles        []alerts.Role
	group, other string
}{
	{[]alerts.Role{alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre}, "desk", "other desk"},
	{[]alerts.Role{alerts.Officer}, "officer", "other police"},
	{[]alerts.Role{alerts.Auditor}, "officer", "stranger"},
	{[]alerts.Role{alerts.AuxiliaryPolice}, "auxiliary", "other police"},
	{[]alerts.Role{alerts.Admin}, "admin", ""}, // an admin has no area
	{[]alerts.Role{alerts.FollowUpCaller}, "follow-up", "stranger"},
	{[]alerts.Role{"power"}, "department", "stranger"},
	{[]alerts.Role{alerts.Informant, alerts.GridWorker, alerts.GridLeader, alerts.VillageCadre, alerts.Mediator}, "village", "called"},
	{[]alerts.Role{alerts.Volunteer, alerts.Guard, alerts.EnterpriseMgr}, "called", "called"},
	{[]alerts.Role{alerts.Reporter, alerts.DepartmentDesk, alerts.ReviewGroup}, "stranger", "stranger"},
}

// readingRoutes are the routes that are searched, with their queries. The placeholders are filled in by requests.
var readingRoutes = []string{
	"/v1/incidents", "/v1/incidents?open=true", "/v1/incidents?waiting=true", "/v1/incidents/{id}", "/v1/incidents/{id}/roll",
	"/v1/incidents/{id}/candidates", "/v1/incidents/{id}/similar", "/v1/incidents/{id}/chase", "/v1/incidents/{id}/earlier", "/v1/incidents/{id}/earlier?list=thread", "/v1/similar", "/v1/due?until=2100-01-01T00:00:00Z",
	"/v1/incidents/{id}/test", "/v1/incidents/{id}/test.csv", "/v1/events/{hash}", "/v1/media/{hash}", "/v1/erasures", "/v1/reads", "/v1/held",
	"/v1/history", "/v1/history?q={word}", "/v1/history/{id}", "/v1/history.csv", "/v1/history.xlsx", "/v1/board", "/v1/reports/figures",
	"/v1/reports/villages", "/v1/reports/month.csv", "/v1/reports/month.xlsx",
	"/v1/reports/figures.csv", "/v1/reports/figures.xlsx", "/v1/reports/coverage.csv", "/v1/desks", "/v1/desks/{post}/handover", "/v1/roster",
	"/v1/roster/mine", "/v1/silence?category=missing", "/v1/forecast?category=missing&grid=xinzhuang", "/v1/people", "/v1/people/{person}",
	"/v1/changes", "/v1/rules/offers", "/v1/changes/waiting", "/v1/changes/{index}/undo",
	"/v1/mediators", "/v1/session", "/v1/mesh", "/v1/people/{person}/key", "/v1/way?from=116.5,39.32&to=116.52,39.33",
	"/v1/inputs", "/v1/phrases", "/v1/phrases/{phrase}", "/v1/announcement?category=fire&area=xinzhuang", "/v1/people/{person}/bell",
	"/v1/lists/people.csv", "/v1/lists/people.xlsx", "/v1/lists/stations.csv", "/v1/lists/stations.xlsx", "/v1/preparation",
	"/v1/slips", "/v1/unrung", "/v1/stations/{station}/retirement",
	"/v1/reviews", "/v1/areas",
	"/v1/ledger", "/v1/ledger.xlsx",
	"/v1/access-log",
	"/v1/incidents/{id}/division", "/v1/incidents?number={number}",
	"/v1/incidents/{id}/covered",
	"/v1/names?id={person}", "/v1/register", "/v1/staffing?home=xinzhuang",
	"/v1/stations/health", "/v1/incidents/{id}/offer",
	"/v1/incidents/{id}/nearby",
	"/v1/bulletins/{station}?manage=true",
	"/v1/stations/{station}/status", "/v1/stations/{station}/log", "/v1/stations/{station}/bundle", "/v1/stations/{station}/settings",
	"/v1/upgrade",
	"/v1/warnings", "/v1/warnings/villages", "/v1/warnings/{id}/roll", "/v1/warnings/{id}/roll.xlsx", "/v1/warnings/{id}/doors",
	"/v1/stations/{station}/line/test", "/v1/stations/{station}/modem/test",
}

// publicRoutes answer everybody alike, so that they are searched once at each station. The last ones are not part of the API.
var publicRoutes = []string{
	"/v1/rules", "/v1/rules/text", "/v1/grids", "/v1/territory", "/v1/stations", "/v1/stations/{station}/phones", "/v1/cells", "/v1/entry",
	"/v1/map", "/v1/map/{id}", "/board", "/metrics", "/healthz", "/readyz",
}

// invitedRoutes read with an invitation's code, or make slips. They are not searched: the demo county, whose sign-in this test uses, has none.
var invitedRoutes = []string{"/v1/held", "/v1/enrolments/look", "/v1/slips", "/v1/slips/void"}

// previewRoutes are the POSTs that say which incidents a new text would affect, with the route that has the present one.
var previewRoutes = map[string]string{"/v1/rules/check": "/v1/rules/text", "/v1/rules/form": "/v1/rules/text", "/v1/territory/check": "/v1/territory"}

// unansweredRoutes refuse everybody in this story, which has no map, recorded phrase, security key, slip, modem, line, warning or communication test.
var unansweredRoutes = []string{"/v1/changes/{index}/undo", "/v1/incidents/{id}/test", "/v1/incidents/{id}/test.csv", "/v1/map/{id}", "/v1/people/{person}/key", "/v1/phrases/{phrase}", "/v1/slips", "/v1/stations/{station}/line/test", "/v1/stations/{station}/modem/test",
	"/v1/warnings/{id}/roll", "/v1/warnings/{id}/roll.xlsx", "/v1/warnings/{id}/doors"}

// writingRoutes change something, and answer with no more than how that went.
var writingRoutes = []string{
	"/v1/incidents/{id}/surplus", "/v1/incidents/{id}/go-on",
	"/v1/alerts", "/v1/incidents/{id}/events", "/v1/media", "/v1/erasures", "/v1/desks/{post}/ask", "/v1/desks/{post}/take", "/v1/roster",
	"/v1/rules", "/v1/territory", "/v1/map", "/v1/cells", "/v1/cells/{cell}/merge", "/v1/stations/{station}/cell", "/v1/session", "/v1/session/key",
	"/v1/session/active",
	"/v1/enrolments", "/v1/enrolments/lost", "/v1/enrolments/kiosk", "/v1/people", "/v1/people/{person}", "/v1/people/{person}/key",
	"/v1/people/{person}/end", "/v1/people/{person}/invitation", "/v1/stations/{station}/people", "/v1/phrases/{phrase}",
	"/v1/inputs", "/v1/inputs/{input}",
	"/v1/people/{person}/bell", "/v1/people/{person}/bell/addresses", "/v1/people/{person}/bell/test",
	"/v1/people/{person}/bell/confirm", "/v1/people/{person}/unrung", // the second names people to an admin, who may list them anyway
	"/v1/stations", "/v1/areas", "/v1/changes/{index}/undo", "/v1/territory/preview",
	"/v1/rules/hearing",                          // counts of people, for an alarm that was never raised
	"/v1/lists/{kind}", "/v1/lists/{kind}/check", // an admin's own file, set against the people whom he may list anyway
	"/v1/map/check", "/v1/map/confirm", "/v1/pairings", "/v1/stations/{station}/retirement",
	"/v1/kiosk/heartbeat", "/v1/kiosk/visit", "/v1/incidents/{id}/unlock",
	"/v1/stations/{station}/line/test", "/v1/stations/{station}/modem/test",
	"/v1/reviews/{key}/reopen",
	"/v1/stations/{station}/restart", "/v1/stations/{station}/devices", "/v1/stations/{station}/settings",
	"/v1/bulletins/{station}/notices", "/v1/bulletins/{station}/items/{id}/withdrawal",
	"/v1/incidents/{id}/covered",
	"/v1/upgrade", "/v1/upgrade/release",
	"/v1/clock",
	"/v1/warnings", "/v1/warnings/forecast", "/v1/warnings/{id}", "/v1/warnings/{id}/steps", "/v1/warnings/{id}/answers", "/v1/warnings/{id}/numbers",
	"/v1/warnings/{id}/replies",
}

// finder is a person, a disk or a log.
type finder struct{ name, group, person string }

type finding struct {
	by     *finder
	marker string
}

// viewer is somebody who looks at a station.
type viewer struct {
	finder
	at     string
	form   map[string]any // to sign in; nil: signed out
	phone  string         // the reporter's device that signs in instead
	token  string
	client *http.Client
}

// invite registers somebody of every role, with and without an area, and connects all.
func (h *markerHunt) invite() {
	add := func(name, group, at string, form map[string]any) {
		person, _ := form["person"].(string)
		h.viewers = append(h.viewers, &viewer{finder: finder{name + " at " + at, group, person}, at: at, form: form})
	}
	hire := func(role alerts.Role, area, group, home, at string) {
		name := strings.TrimSpace(string(role) + " " + area)
		add(name, group, at, map[string]any{"person": h.hire(home, name, alerts.Grant{Role: role, Area: area})})
	}
	for _, row := range markerPeople {
		for _, role := range row.roles {
			if role.Valid() && alerts.PublicSide([]alerts.Role{role}) {
				hire(role, "", row.group, xinzhuang, []string{xinzhuang, post}[h.rng.IntN(2)])
				hire(role, "曹家务乡", row.other, works, []string{works, caojiawu}[h.rng.IntN(2)])
				continue
			}
			hire(role, "", row.group, post, []string{post, caojiawu}[h.rng.IntN(2)])
			if row.other != "" {
				hire(role, "曹家务乡", row.other, caojiawu, []string{post, caojiawu}[h.rng.IntN(2)])
			}
		}
	}
	hire(alerts.Dispatcher, "韩村镇", "desk", post, post)
	add("the reporter", "reporter", xinzhuang, map[string]any{"person": markerReporter})
	h.viewers[len(h.viewers)-1].phone = "hers"
	for _, at := range []string{xinzhuang, post} {
		h.viewers = append(h.viewers, &viewer{finder: finder{byImpostor + " at " + at, "impostor", byImpostor}, at: at, form: map[string]any{}, phone: "his"})
	}
	for _, officer := range markerHandlers[:2] {
		add(officer, "officer", post, map[string]any{"person": officer})
	}
	add("the kiosk", "kiosk", xinzhuang, map[string]any{"kiosk": true, "visit": strings.Repeat("n", 32)})
	add("the kiosk", "other kiosk", zhangyong, map[string]any{"kiosk": true})
	add("a resident's phone", "stranger", xinzhuang, map[string]any{"resident": strings.Repeat("r", 32)})
	for _, at := range allStations {
		add("somebody signed out", "stranger", at, nil)
	}
	for _, v := range h.viewers {
		h.connect(v)
	}
}

// connect opens a viewer's socket, whose frames are searched from then on.
func (h *markerHunt) connect(v *viewer) {
	dial := func(ctx context.Context, _, addr string) (net.Conn, error) { return h.net.Host(v.at).Dial(ctx, addr) }
	v.client = &http.Client{Transport: &http.Transport{DialContext: dial, DisableCompression: true, IdleConnTimeout: time.Second}}
	if v.form == nil {
		return
	}
	if v.phone != "" {
		v.token = h.phoneSession(v.at, v.phone)
	} else {
		v.token = h.signIn(v.at, v.form)
	}
	conn, _, err := (&websocket.Dialer{NetDialContext: dial}).DialContext(h.t.Context(), "ws://"+h.configs[v.at].HTTP+"/v1/live", nil)
	if err == nil {
		err = conn.WriteJSON(map[string]any{"type": "hello", "token": v.token, "device": fmt.Sprint("device-", len(h.screens))})
	}
	if err != nil {
		h.t.Fatalf("%s connects: %v", v.name, err)
	}
	s := &screen{conn: conn}
	h.screens = append(h.screens, s)
	s.reading.Go(func() {
		for {
			_, frame, err := conn.ReadMessage()
			if err != nil {
				return
			}
			h.scan(&v.finder, "a frame", frame)
		}
	})
}

func (h *markerHunt) note(by *finder, where, marker string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if f := (finding{by, marker}); !strings.Contains(h.found[f], where) {
		h.found[f] += ", " + where
	}
}

// scan notes the words in b.
func (h *markerHunt) scan(by *finder, where string, b []byte) {
	for {
		k := bytes.Index(b, []byte(markerPrefix))
		if k < 0 || k+markerLength > len(b) {
			return
		}
		h.note(by, where, string(b[k:k+markerLength]))
		b = b[k+len(markerPrefix):]
	}
}

// request asks as a viewer and searches the answer, which it returns if it is no refusal.
func (h *markerHunt) request(v *viewer, method, route, path, body string) []byte {
	req, err := http.NewRequestWithContext(h.t.Context(), method, "http://"+h.configs[v.at].HTTP+path, strings.NewReader(body))
	if err != nil {
		h.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	if v.token != "" {
		req.Header.Set("Authorization", "Bearer "+v.token)
	}
	resp, err := v.client.Do(req)
	if err != nil {
		h.t.Fatalf("%s asks %s: %v", v.name, path, err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if s := resp.StatusCode; err != nil || s == http.StatusTooManyRequests || s == http.StatusInternalServerError || s == http.StatusUnauthorized && v.token != "" {
		h.t.Fatalf("%s asks %s: %d %s %v", v.name, path, s, b, err)
	}
	h.scan(&v.finder, route, b)
	if bundle, err := gzip.NewReader(bytes.NewReader(b)); err == nil {
		b, _ = io.ReadAll(bundle)
	}
	if book, err := zip.NewReader(bytes.NewReader(b), int64(len(b))); err == nil {
		for _, f := range book.File {
			sheet, err := fs.ReadFile(book, f.Name)
			if err != nil {
				h.t.Fatal(err)
			}
			h.scan(&v.finder, route, sheet)
		}
	}
	if resp.StatusCode != http.StatusOK {
		return nil
	}
	h.answered[method+" "+route] = true
	return b
}

// get asks a route with all that its placeholders stand for.
func (h *markerHunt) get(v *viewer, route string) {
	path := strings.NewReplacer("{post}", post, "{station}", xinzhuang, "{person}", "villager-ren", "{phrase}", "closing", "{index}", "1").Replace(route)
	with := func(placeholder, value string) []byte {
		return h.request(v, "GET", route, strings.Replace(path, placeholder, value, 1), "")
	}
	switch {
	case strings.Contains(route, "{id}"):
		for _, c := range h.cases {
			with("{id}", c.id)
		}
	case strings.Contains(route, "{number}"):
		for _, c := range h.cases {
			if v.group == "kiosk" && (c.reporter == byKiosk || c.reporter == byResident) { // it may try only a few
				with("{number}", alerts.Number(incidentID(c.id)))
			}
		}
	case route == "/v1/media/{hash}":
		for _, hash := range h.sortedMarkers() {
			if h.markers[hash].hash != "" && with("{hash}", hash) != nil {
				h.note(&v.finder, route, hash)
			}
		}
	case strings.Contains(route, "{word}"): // whoever finds an incident by a word learns that it stands there
		for _, word := range h.sortedMarkers() {
			if k := h.markers[word]; k.field == "raised.note" && bytes.Contains(with("{word}", word), []byte(k.of.id)) {
				h.note(&v.finder, route, word)
			}
		}
	default:
		with("{hash}", h.event)
	}
}

func (h *markerHunt) searchRoutes() {
	for _, v := range h.viewers {
		routes := readingRoutes
		if v.form == nil {
			routes = slices.Concat(routes, publicRoutes)
		}
		for _, route := range routes {
			h.get(v, route)
		}
	}
	for route, present := range previewRoutes {
		_, text := h.ask(post, "admin-yu", present)
		var config struct{ Text string }
		if err := json.Unmarshal([]byte(text), &config); err != nil {
			h.t.Fatal(err)
		}
		body, _ := json.Marshal(map[string]string{"text": strings.NewReplacer("dispute", "quarrel", "_violence", "_abuse", "xinzhuang", "xintun").Replace(config.Text)})
		for _, v := range h.viewers {
			if v.group == "admin" || v.group == "other desk" {
				h.request(v, "POST", route, route, string(body))
			}
		}
	}
}

// search gives the stations time to pass on and delete what they must, and then looks everywhere.
func (h *markerHunt) search(when string) {
	h.t.Helper()
	time.Sleep(2 * time.Minute)
	h.searchRoutes()
	h.searchDisks()
	h.checkFound(when)
	h.check(when)
}

func (k *marker) allows(f *finder) bool {
	if f.group == "impostor" && k.author != byImpostor { // he is taken for her, except in what is confidential
		return !k.of.confidential && k.allows(&finder{group: "reporter", person: markerReporter})
	}
	topic := k.topic()
	listed := func(topic string) bool { return slices.Contains(strings.Split(k.of.readers[topic], ", "), f.group) }
	switch {
	case k.of.erased:
		return false
	case f.person != "" && f.person == k.of.handler:
		return topic != "caller" && topic != "complaint" && topic != "parties"
	case f.group == "desk", f.group == "post", f.person == k.author, k.of.closed && f.group == closedReaders, listed(topic):
		return true
	}
	return topic != "caller" && (f.group == "officer" || listed("*"))
}

// check reports who has found what he may not know since the last check.
func (h *markerHunt) check(when string) {
	h.t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	leaks := map[string][]string{}
	for f, where := range h.found {
		if k := h.markers[f.marker]; k != nil && (!k.allows(f.by) || k.exportedThoughSealed(where)) {
			what := fmt.Sprintf("%s (%s) gets of the incident %q through %s", f.by.name, f.by.group, k.of.name, where[2:])
			leaks[what] = append(leaks[what], k.field)
		}
	}
	for _, what := range slices.Sorted(maps.Keys(leaks)) {
		h.t.Errorf("%s: %s: %v", when, what, slices.Compact(slices.Sorted(slices.Values(leaks[what]))))
	}
	clear(h.found)
}

// checkFound reports what those who need it have not found: a search that finds nothing proves nothing.
func (h *markerHunt) checkFound(when string) {
	h.t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	has := map[[2]string]bool{}
	for f := range h.found {
		has[[2]string{f.by.name, f.marker}] = true
	}
	must := []finder{{name: "the disk of " + post, group: "post"}, {name: "the disk of " + caojiawu, group: "post"}}
	for _, v := range h.viewers {
		if v.group == "desk" || v.group == "officer" {
			must = append(must, v.finder)
		}
	}
	for _, f := range must {
		var lacks []string
		for word, k := range h.markers {
			// A description goes with the alarm. Of a merged report officers are not shown the desk's notes.
			if over := k.of.closed && (k.topic() == "description" || f.group == "officer" && k.field == "briefed.words"); !over && k.allows(&f) && !has[[2]string{f.name, word}] {
				lacks = append(lacks, k.of.name+" "+k.field)
			}
		}
		if slices.Sort(lacks); len(lacks) > 0 {
			h.t.Errorf("%s: %s lacks %q", when, f.name, lacks)
		}
	}
}

// checkRoutesAnswered fails for a route of the API that the test does not know, and for one that it asks in vain.
func (h *markerHunt) checkRoutesAnswered() {
	var api struct{ Paths map[string]map[string]any }
	if _, text := h.ask(post, "admin-yu", "/openapi.json"); json.Unmarshal([]byte(text), &api) != nil || len(api.Paths) == 0 {
		h.t.Fatalf("the description of the API: %.200s", text)
	}
	searched := map[string]bool{}
	for method, routes := range map[string][]string{"GET": slices.Concat(readingRoutes, publicRoutes), "POST": slices.Collect(maps.Keys(previewRoutes))} {
		for _, route := range routes {
			searched[method+" "+strings.Split(route, "?")[0]] = true
			if !h.answered[method+" "+route] && !slices.Contains(unansweredRoutes, route) {
				h.t.Errorf("%s %s has answered nobody", method, route)
			}
		}
	}
	for path, methods := range api.Paths {
		for method := range methods {
			if route := strings.ToUpper(method) + " " + path; !searched[route] && (method == "get" || !slices.Contains(slices.Concat(writingRoutes, invitedRoutes), path)) {
				h.t.Errorf("%s is not searched for markers: add it to readingRoutes, or to writingRoutes if it shows nothing", route)
			}
		}
	}
}
