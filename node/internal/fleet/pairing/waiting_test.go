package pairing

import (
	"fmt"
	"net"
	"testing"
	"time"
)

var start = time.Unix(1_800_000_000, 0)

func TestCodesAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]bool{
		"012345678": true, " 012 345 678\n": true, "012-345—678": true, "０１２　３４５－６７８": true,
		"": false, "01234567": false, "0123456789": false, "0123x5678": false, "O12345678": false, "一二三": false,
	} {
		if code, ok := parseCode(typed); ok != want || ok && code != "012345678" {
			t.Errorf("%q: %q, %v", typed, code, ok)
		}
	}
}

func TestACodeOutlivesItsDisplayAndThenExpires(t *testing.T) {
	w := newWaiting()
	b := w.visit("key", "source", start)
	first := b.code
	for passed := time.Minute; passed <= codeLife; passed += time.Minute {
		now := start.Add(passed)
		w.visit("key", "source", now)
		if shown, valid := b.code == first, w.find(first, now) == b; shown != (passed < codeShown) || valid != (passed < codeLife) {
			t.Fatalf("after %v the first code is shown: %v, valid: %v", passed, shown, valid)
		}
	}
	silent := start.Add(codeLife + absentAfter + time.Second)
	if w.find(b.code, silent) != nil {
		t.Error("the code of a box that is off is valid")
	}
	if w.sweep(silent); len(w.boxes)+len(w.codes)+len(w.bySource) > 0 {
		t.Errorf("left behind: %+v", w)
	}
}

func TestNoTwoBoxesGetOneCode(t *testing.T) {
	w, drawn := newWaiting(), []string{"1", "1", "1", "2"}
	w.draw = func() (code string) {
		code, drawn = drawn[0], drawn[1:]
		return code
	}
	first, second := w.visit("a", "source", start), w.visit("b", "source", start)
	if w.find("1", start) != first || w.find("2", start) != second {
		t.Errorf("the codes are %s and %s", first.code, second.code)
	}
}

// All 400 come from one address, as on an office's bench, after three others have filled the table.
func TestAFewSourcesCannotKeepTheCountysBoxesOut(t *testing.T) {
	w, made := newWaiting(), 0
	crowd := func(n int) {
		for range n {
			made++
			w.visit(fmt.Sprint("crowd", made), fmt.Sprint("source", made%3), start)
		}
	}
	crowd(maxWaiting + 10)
	codes := map[string]*box{}
	for k := range 400 {
		b := w.visit(fmt.Sprint("box", k), "bench", start)
		if b == nil {
			t.Fatalf("no room for box %d", k)
		}
		codes[b.code] = b
		crowd(5)
	}
	for code, b := range codes {
		if w.find(code, start) != b {
			t.Fatalf("%s was displaced", b.key)
		}
	}
	if len(w.boxes) != maxWaiting || len(w.codes) != maxWaiting {
		t.Errorf("%d boxes and %d codes are kept", len(w.boxes), len(w.codes))
	}
}

func TestTheGateBoundsEachSourceAndItself(t *testing.T) {
	g, held, served := newGate(), 0, 0
	for range 10 * sourceBurst {
		if g.enter("slow", start) {
			held++
		}
		if g.enter("fast", start) {
			served++
			g.leave("fast")
		}
	}
	if held != maxOpenPerSource || served != sourceBurst || !g.enter("fast", start.Add(time.Second)) {
		t.Errorf("%d connections are held, %d served at once, or none a second later", held, served)
	}
	for k := range 2 * maxSources {
		if source := fmt.Sprint(k); g.enter(source, start) {
			g.leave(source)
		} else {
			t.Fatalf("source %d is kept out", k)
		}
	}
	for k := range 2 * maxOpen {
		g.enter(fmt.Sprint(k), start)
	}
	if len(g.sources) > maxSources || g.open != maxOpen || g.sources["slow"].open != held {
		t.Errorf("%d sources, %d connections", len(g.sources), g.open)
	}
	if at := func(ip string) string { return sourceOf(&net.TCPAddr{IP: net.ParseIP(ip), Port: 1}) }; at("2001:db8:0:1::1") != at("2001:db8:0:2::1") || at("192.0.2.1") == at("192.0.2.2") {
		t.Error("one IPv6 customer is many sources, or two IPv4 addresses are one")
	}
}
