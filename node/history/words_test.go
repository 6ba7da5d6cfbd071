package history

import (
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// A long incident is indexed in parts, of which only some are written again. Whenever its texts arrive or are erased, it is found by
// exactly the words that it has, also by two from different parts.
func TestLongIncidentIsFoundByAllItsWords(t *testing.T) { synctest.Test(t, longIncidentIsFound) }

func longIncidentIsFound(t *testing.T) {
	c := newCounty(t, 1)
	var here sync.Map // attachments by their hash
	tables := c.tables()
	tables.Texts = func(_ alerts.IncidentID, h alerts.Hash) *alerts.Attachment {
		a, _ := here.Load(h)
		found, _ := a.(*alerts.Attachment)
		return found
	}
	path := filepath.Join(t.TempDir(), "history.db")
	start := func() *Projection {
		k := New(path, c, func() Tables { return tables }, zap.NewNop())
		c.tell = k.Recorded
		go k.Run()
		return k
	}
	k := start()
	defer func() { shut(t, k) }()
	in := c.raise(home, alerts.Raised{Category: "missing", Note: "老人走失", Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang"}})
	word := func(n int) string { return fmt.Sprintf("w%dx", n) }
	var arrived []bool
	set := func(n int, a *alerts.Attachment) {
		here.Store(alerts.Hash{byte(n)}, a)
		arrived[n] = !a.Erased
	}
	for step := range 100 {
		n := len(arrived)
		if arrived = append(arrived, false); c.rng.IntN(8) > 0 {
			set(n, &alerts.Attachment{Texts: []string{word(n)}})
		}
		c.record(home, in, "post", "officer", &alerts.Note{Words: alerts.TextRef{Attachment: alerts.Hash{byte(n)}}.String()})
		wait(t, k)
		i, _ := c.states[home].Incident(in)
		switch other := c.rng.IntN(len(arrived)); {
		case step%20 == 19:
			set(other, &alerts.Attachment{Erased: true})
			k.Forget(in)
			k.TextsArrived(home, i)
		case step == 50:
			shut(t, k)
			k = start()
		case tables.Texts(in, alerts.Hash{byte(other)}) == nil:
			set(other, &alerts.Attachment{Texts: []string{word(other)}})
			k.TextsArrived(home, i)
		}
		wait(t, k)
		for n := 0; n < len(arrived) && step%5 == 4; n++ {
			other := c.rng.IntN(len(arrived))
			text := "走失，" + word(n) + "，" + word(other)
			found, _, err := k.Find(t.Context(), alerts.Search{Text: text, Limit: 5})
			if want := arrived[n] && arrived[other]; err != nil || len(found) > 1 || (len(found) == 1) != want {
				t.Fatalf("step %d: %q finds %d incidents (%v); should find it: %t", step, text, len(found), err, want)
			}
		}
	}
}

// BenchmarkNewAlerts measures what indexing a new alert with a note of 400 bytes costs, when they come in bursts.
func BenchmarkNewAlerts(b *testing.B) {
	const burst = 200
	c := newCounty(b, 1)
	note := strings.Repeat("村东头的老人早上出门至今未归，穿蓝色外套，", 6) + "电话 138-0013-8000"
	k := New(filepath.Join(b.TempDir(), "history.db"), c, c.tables, zap.NewNop())
	defer k.file.close()
	c.tell = k.Recorded
	version := ""
	for b.Loop() {
		b.StopTimer()
		for range burst {
			c.raise(home, alerts.Raised{Category: "other", Note: note, Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang"}})
		}
		b.StartTimer()
		if err := k.sync(&version); err != nil {
			b.Fatal(err)
		}
	}
}
