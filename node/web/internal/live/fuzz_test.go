package live

import (
	"encoding/json"
	"reflect"
	"testing"

	"hivemesh/node/web/internal/session"
)

func FuzzHello(f *testing.F) {
	for _, s := range []string{
		`{"type":"hello","device":"d","token":"x","after":{"c":"1.a"},"heard":[{"incident":"i","wave":1}],"position":{"lon":1,"lat":2},"duty":true}`,
		`{"type":"hello","device":"d","position":{"lon":1}}`, `{"type":"hello","device":""}`, `null`, `{}`, `[]`, "\xff",
	} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		h, err := parseHello(b)
		if err != nil {
			return
		}
		if h.Device == "" || len(h.Device) > 64 || len(h.Heard) > maxHeard {
			t.Errorf("passed: %+v", h)
		}
		said, err := json.Marshal(h)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := parseHello(said); err != nil || !reflect.DeepEqual(again, h) {
			t.Errorf("%+v became %+v, %v", h, again, err)
		}
		if h.Position != nil {
			if p, err := h.Position.Point(); err != nil || p.Check() != nil {
				t.Errorf("passed position %v", h.Position)
			}
		}
	})
}

// FuzzFrame sends arbitrary frames after a hello.
func FuzzFrame(f *testing.F) {
	for _, s := range []string{
		`{"type":"position","place":{"lon":116.5,"lat":39.3}}`, `{"type":"duty","duty":false}`, `{"type":"receipt","incident":"x","wave":1,"state":"opened"}`,
		`{"type":"ping"}`, `{"type":"hello"}`, `{}`, `{"type":"position","place":{"lon":null}}`, "\x00", `{"type":"receipt","support":"zz"}`,
	} {
		f.Add([]byte(s))
	}
	h := New(newStubStation().config())
	f.Cleanup(h.Close)
	f.Fuzz(func(t *testing.T, b []byte) {
		sock := &socket{hub: h, slot: 0, who: &session.Principal{}, device: &device{}, conn: swallow{}, writing: true}
		sock.who.Person = "volunteer"
		code, err := sock.handleFrame(b)
		if (err == nil) != (code == "") {
			t.Errorf("code %q, error %v", code, err)
		}
		if sock.position != nil && sock.position.Check() != nil {
			t.Errorf("took position %v", sock.position)
		}
	})
}
