package node

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"maps"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
)

const (
	markerPrefix = "zqmk"
	markerLength = len(markerPrefix) + 8
	byReporter   = "the reporter"
	byHandler    = "the officer who is sent"
	byKiosk      = "the kiosk"
	byResident   = "a resident"
	byImpostor   = "a phone that another person enrolled in her name"
)

// markerReporter reports from her enrolled phone.
const markerReporter = "villager-ren"

// markerHandlers are the officers who are sent, each to one incident.
var markerHandlers = []string{"officer-wang", "officer-ma", "aux-chen"}

// markerStep is an event: its kind, who makes it, and the fields that are no free text, as JSON.
type markerStep struct{ kind, by, given string }

// markedCase is an incident with markers in it.
type markedCase struct {
	name, id, reporter, handler string
	readers                     readers
	closed, erased              bool
	confidential                bool   // a report of the reporter that only her own phone may show
	visit                       string // the kiosk's session in which it was raised
}

// marker is a word, a photo or a voice message that was written once.
type marker struct {
	of            *markedCase
	field, author string
	hash          string // of a photo or voice message
	sample        []byte // a part of its file
}

func (k *marker) topic() string {
	for prefix, topic := range topics {
		if strings.HasPrefix(k.field+".", prefix+".") {
			return topic
		}
	}
	return "work"
}

// markerHunt plants markers and searches for them.
type markerHunt struct {
	*mesh
	rng      *rand.Rand
	cases    []*markedCase
	viewers  []*viewer
	markers  map[string]*marker // by word or hash
	planted  map[alerts.Kind]bool
	answered map[string]bool // routes that somebody has got an answer from
	event    string          // the latest
	log      *finder

	mu    sync.Mutex
	found map[finding]string // where, since the last check
}

func newMarkerHunt(m *mesh, seed uint64) *markerHunt {
	h := &markerHunt{
		mesh: m, rng: rand.New(rand.NewPCG(seed, 0)), markers: map[string]*marker{}, planted: map[alerts.Kind]bool{},
		answered: map[string]bool{}, found: map[finding]string{},
	}
	h.log = &finder{name: "a station's log", group: "log"}
	m.logs = zap.New(zapcore.NewCore(zapcore.NewJSONEncoder(zap.NewProductionEncoderConfig()), zapcore.AddSync(h), zap.DebugLevel))
	return h
}

// Write takes a line of the stations' logs.
func (h *markerHunt) Write(line []byte) (int, error) {
	h.scan(h.log, "a line", line)
	return len(line), nil
}

// writer is somebody who writes about an incident.
type writer struct {
	*markerHunt
	of             *markedCase
	who, at, token string
}

// as signs a writer in: villagers and the kiosk at their box, all others at the post.
func (h *markerHunt) as(c *markedCase, who string) writer {
	if who == byHandler {
		who = c.handler
	}
	w, form := writer{markerHunt: h, of: c, who: who, at: post}, map[string]any{"person": who}
	if who == byReporter {
		w.who, w.at, form["person"] = c.reporter, xinzhuang, c.reporter
	}
	if w.who == byKiosk {
		form = map[string]any{"kiosk": true}
	}
	if w.who == byResident {
		form = map[string]any{"resident": strings.Repeat("w", 32)}
	}
	switch w.who {
	case markerReporter:
		w.token = h.phoneSession(w.at, "hers")
	case byImpostor:
		w.token = h.phoneSession(w.at, "his")
	default:
		w.token = h.signIn(w.at, form)
	}
	if w.who == byKiosk {
		c.visit = cmp.Or(c.visit, w.token)
		w.token = c.visit
	}
	return w
}

// phoneSession returns the token that a card of the reporter would get: the demo county enrols no phones. Both were let in
// before any report.
func (h *markerHunt) phoneSession(at, device string) string {
	now := time.Now()
	claims, _ := json.Marshal(map[string]any{
		"v": 1, "person": markerReporter, "way": "card", "device": device, "since": 1, "card": at,
		"iat": now.Unix(), "exp": now.Add(12 * time.Hour).Unix(), "jti": now.String(),
	})
	token, err := h.nodes[at].Sign(claims)
	if err != nil {
		h.t.Fatal(err)
	}
	return token
}

func (w writer) word(field string) string {
	word := markerPrefix
	for len(word) < markerLength {
		word += string(rune('a' + w.rng.IntN(26)))
	}
	w.markers[word] = &marker{of: w.of, field: field, author: w.who}
	return word
}

// upload sends noise as a photo or a voice message.
func (w writer) upload(field string) string {
	noise := image.NewGray(image.Rect(0, 0, 48, 48))
	for k := range noise.Pix {
		noise.Pix[k] = byte(w.rng.Uint32())
	}
	var file bytes.Buffer
	if strings.HasSuffix(field, "voice") {
		size := uint32(len(noise.Pix))
		for _, part := range []any{
			[]byte("RIFF"), 36 + size, []byte("WAVEfmt "), uint32(16), []uint16{1, 1}, []uint32{8000, 16000}, []uint16{2, 16}, []byte("data"), size, noise.Pix,
		} {
			if err := binary.Write(&file, binary.LittleEndian, part); err != nil {
				w.t.Fatal(err)
			}
		}
	} else if err := jpeg.Encode(&file, noise, nil); err != nil {
		w.t.Fatal(err)
	}
	stored, err := media.Prepare(file.Bytes())
	if err != nil {
		w.t.Fatal(err)
	}
	hash := w.send(w.at, w.token, file.Bytes())
	w.markers[hash] = &marker{of: w.of, field: field, author: w.who, hash: hash, sample: stored[len(stored)-64 : len(stored)-32]}
	return hash
}

// fill puts markers into all fields of t that the form does not have. It goes by the fields' types, not by their tag `held`,
// which a new field may lack. Codes have types of their own, or a step gives them.
func (w writer) fill(form map[string]any, t reflect.Type, in string) map[string]any {
	for k := range t.NumField() {
		f := t.Field(k)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if _, given := form[name]; given || name == "-" || name == "upon" { // a station names the answer that it follows
			continue
		}
		switch field := in + "." + name; f.Type {
		case reflect.TypeFor[string]():
			form[name] = w.word(field)
		case reflect.TypeFor[*alerts.Hash]():
			form[name] = w.upload(field)
		case reflect.TypeFor[alerts.Place](), reflect.TypeFor[*alerts.Place]():
			form[name] = map[string]any{"grid": "xinzhuang", "words": w.word(field)}
		case reflect.TypeFor[alerts.Card]():
			form[name] = w.fill(map[string]any{}, f.Type, field)
		case reflect.TypeFor[[]alerts.Evidence]():
			form[name] = []map[string]any{{"kind": "words", "words": w.word(field)}, {"kind": "photo", "sha256": w.upload(field + ".photo")}}
		}
	}
	return form
}

func (w writer) form(kind, given string) (form map[string]any) {
	if before, after, found := strings.Cut(given, "MARKER"); found {
		given = before + w.word(kind+".answers") + after
	}
	given = strings.Replace(given, "HANDLER", w.of.handler, 1)
	given = strings.Replace(given, "TOMORROW", time.Now().Add(24*time.Hour).UTC().Format(time.RFC3339), 1)
	given = strings.Replace(given, "NOW", time.Now().UTC().Format(time.RFC3339), 1)
	if err := json.Unmarshal([]byte(given), &form); err != nil {
		w.t.Fatal(err)
	}
	return form
}

// submit sends an event and waits for its verdict.
func (w writer) submit(kind, path string, form map[string]any) map[string]any {
	w.t.Helper()
	status, out := w.call(w.at, "POST", path, w.token, form)
	if status != http.StatusAccepted {
		w.t.Errorf("%s: %s by %s: %d %v", w.of.name, kind, w.who, status, out)
		return out
	}
	w.planted[alerts.Kind(kind)], w.event = true, out["event"].(string)
	time.Sleep(300 * time.Millisecond)
	return out
}

// raise reports an incident in 辛屯村.
func (h *markerHunt) raise(name string, may readers, by, given string) *markedCase {
	c := &markedCase{name: name, reporter: by, readers: may}
	w := h.as(c, byReporter)
	form := w.form("raised", given)
	form["note"], form["place"] = w.word("raised.note"), map[string]any{"grid": "xinzhuang", "words": w.word("raised.place")}
	c.id = w.submit("raised", "/v1/alerts", form)["incident"].(string)
	h.known(post, c.id)
	h.cases = append(h.cases, c)
	return c
}

func (h *markerHunt) play(c *markedCase, steps ...[]markerStep) {
	h.t.Helper()
	for _, s := range slices.Concat(steps...) {
		w := h.as(c, s.by)
		body, _ := alerts.NewInputBody(alerts.Kind(s.kind))
		form := w.fill(w.form(s.kind, s.given), reflect.TypeOf(body).Elem(), s.kind)
		form["kind"] = s.kind
		w.submit(s.kind, "/v1/incidents/"+c.id+"/events", form)
	}
}

// handOver has a dispatcher take over the desk of 韩村镇.
func (h *markerHunt) handOver() {
	w := h.as(&markedCase{name: "shift", readers: shiftReaders}, "disp-zhao")
	taking := w.submit("desk_asked", "/v1/desks/hancun-post/ask", map[string]any{})["event"]
	for _, c := range h.cases {
		h.play(c, []markerStep{{"taken_on", "disp-zhao", fmt.Sprintf(`{"taking":%q}`, taking)}})
	}
	h.searchRoutes() // notes are on the sheet until the desk is taken
	w.submit("desk_taken", "/v1/desks/hancun-post/take", map[string]any{"taking": taking, "words": w.word("desk_taken.words")})
}

// checkKinds fails for a kind of event, or a text field, that the test does not know.
func (h *markerHunt) checkKinds() {
	for _, kind := range alerts.Kinds() {
		known, listed := unmarkedKinds[kind]
		if !listed {
			if !h.planted[kind] {
				h.t.Errorf("no marker is written into events of kind %s: add a step, or list it in unmarkedKinds", kind)
			}
			continue
		}
		body, _ := alerts.NewBody(kind)
		var texts []string
		for _, f := range reflect.VisibleFields(reflect.TypeOf(body).Elem()) {
			if f.Type == reflect.TypeFor[string]() || f.Tag.Get("held") != "" {
				texts = append(texts, strings.Split(f.Tag.Get("json"), ",")[0])
			}
		}
		if got := strings.Join(texts, " "); got != known {
			h.t.Errorf("events of kind %s have the text fields %q, unmarkedKinds knows %q: add a step that writes them", kind, got, known)
		}
	}
}

func (h *markerHunt) sortedMarkers() []string { return slices.Sorted(maps.Keys(h.markers)) }
