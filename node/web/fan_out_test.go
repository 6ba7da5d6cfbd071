package web

import (
	"strings"
	"testing"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

// The state of a new alarm waits for its record, and for no longer than live.WithholdFor. The alarm does not wait.
func TestANewAlarmIsShownOnceWhenItsRecordIsQuick(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p, kiosk := v.connect("xinzhuang", "volunteer", "d1"), v.signIn("xinzhuang", "kiosk")
		v.raise("xinzhuang", kiosk, abduction)
		p.count(t, "alarm", 1)
		v.record()
		time.Sleep(2 * live.WithholdFor)
		recorded := p.count(t, "incident", 1)[0]
		if recorded["incident"].(map[string]any)["provisional"] == true {
			t.Errorf("the only state is %v", recorded)
		}

		v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", "a2", 1))
		p.count(t, "alarm", 2)
		time.Sleep(live.WithholdFor)
		late := p.count(t, "incident", 2)[1]
		if late["incident"].(map[string]any)["provisional"] != true || late["cursor"] != recorded["cursor"] {
			t.Errorf("without a record the state is %v, after cursor %v", late, recorded["cursor"])
		}
	})
}

// An alert is answered while the hub is busy. Its maker is told afterwards how it is kept.
func TestAnAnswerDoesNotWaitForTheHub(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		screen, kiosk, h := v.connect("xinzhuang", "kiosk", "k1"), v.signIn("xinzhuang", "kiosk"), v.ports["xinzhuang"].server.hub
		var taken api.Submitted
		v.at("xinzhuang").whenWatched = func() { taken = v.raise("xinzhuang", kiosk, abduction) }
		h.WatchBriefly()
		if f := screen.last(t, "kept"); f["event"] != taken.Event.String() || f["here"] != true {
			t.Errorf("kept %v", f)
		}
	})
}
