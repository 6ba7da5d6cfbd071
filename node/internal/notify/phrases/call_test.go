package phrases

import (
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/formats/speech"
	"hivemesh/node/internal/harness/roomtest"
)

// notes has the pitch at which each phrase is hummed, in hertz.
var notes = map[string]float64{
	"police": 200, "keys": 250, "end": 300, "drill": 350, "support": 400, "said_fine": 450, "fire": 500, "village": 550, "closing": 600,
	"warning_keys": 650, "warning_red": 700, "warning_blue": 750, "warning_flood": 800, "warning_hail": 850, "warning_move": 900,
	"warning_silent": 950, "warning_noted": 1050, "warning_changed": 1100, "warning_over": 1150, "warning_holds": 1200, "order": 1250,
}

var (
	inVillage = alerts.Place{Grid: "xinzhuang"}
	fireCall  = Call{Category: "fire", Place: inVillage, Then: Keys}
)

func (s *station) recordWords(words ...Word) {
	for _, w := range words {
		if err := s.take(w.ID(), hum(notes[string(w)])); err != nil {
			s.t.Fatal(err)
		}
	}
	s.settle()
}

func (s *station) recordFire() {
	s.set(fire, "火情", s.offer(hum(notes["fire"])))
	s.set(village, "辛屯村", s.offer(hum(notes["village"])))
	s.set(alerts.ClosingPhrase, "", s.offer(hum(notes["closing"])))
}

// calls listens to a call, and tells its phrases by their pitch.
func (s *station) calls(c Call, want string) {
	s.t.Helper()
	if got := s.hear(s.Say(c)); got != want || s.CanSay(c) != (want != "") {
		s.t.Errorf("%+v says %q (can: %v), want %q", c, got, s.CanSay(c), want)
	}
}

func (s *station) hear(call []int16) string {
	s.t.Helper()
	var heard []string
	for sound := range slices.Chunk(call, speech.Rate+callPause) {
		waves := 0.0
		for k := 1; k < len(sound); k++ {
			if sound[k-1] < 0 && sound[k] >= 0 {
				waves++
			}
		}
		for name, hertz := range notes {
			if math.Abs(waves-hertz) < 5 {
				heard = append(heard, name)
			}
		}
		if peak := slices.Max(sound); peak < 4300 || peak > 4900 {
			s.t.Errorf("a hum peaks at %d, which is not -20 dB", peak)
		}
	}
	return strings.Join(heard, " ")
}

func TestWhatACallSays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		s.recordFire()
		s.recordWords(neededWords...)
		s.calls(fireCall, "fire village closing keys")
		s.calls(Call{Category: "fire", Place: inVillage, Then: End}, "fire village end")
		s.calls(Call{Category: "abduction", Place: inVillage, Then: End}, "police village end")
		s.calls(Call{Place: inVillage, Then: Keys}, "police keys")
		s.calls(Call{Support: true, Then: Keys}, "police keys")
		s.calls(Call{Drill: true, Then: Keys}, "")
		s.calls(Call{Then: SaidFine}, "")

		s.recordWords(Drill, Support, SaidFine)
		s.calls(Call{Category: "fire", Place: inVillage, Drill: true, Then: Keys}, "drill fire village keys")
		s.calls(Call{Category: "fire", Place: inVillage, Support: true, Then: Keys}, "support fire village keys")
		s.calls(Call{Then: SaidFine}, "police said_fine")
		s.set(village, "旧名村", hum(notes["village"]))
		s.calls(fireCall, "fire closing keys")
	})
}

func TestCallsFollowTheRecordings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		lacks := func(want string) {
			t.Helper()
			s.calls(fireCall, "")
			if err := s.LacksForCalls(); err == nil || !strings.Contains(alerts.TextOf(err).Zh, want) {
				t.Errorf("lacks %v, want %s", err, want)
			}
		}
		arrives := func(wav []byte) {
			s.offer(wav)
			time.Sleep(refetch.Longest)
			synctest.Wait()
		}
		s.recordWords(Police)
		lacks("还缺录音：按键提示、不用去了。")
		s.recordWords(End)
		keys := s.set(Keys.ID(), Keys.phrase().name, hum(notes["keys"]))
		lacks("还没有取到这些录音：按键提示。")
		arrives(keys)
		if err := s.LacksForCalls(); err != nil {
			t.Error(err)
		}

		what, retake := s.set(fire, "火情", hum(notes["fire"])), s.set(Keys.ID(), Keys.phrase().name, hum(notes["drill"]))
		s.calls(fireCall, "police keys")
		arrives(what)
		arrives(retake)
		s.calls(fireCall, "fire drill")

		if _, err := s.Remove(t.Context(), s.Subject(admin), End.ID()); err != nil {
			t.Fatal(err)
		}
		s.settle()
		lacks("还缺录音：不用去了。")
	})
}

func TestEightyCallsShareTheirReadsAndOutlastAHangingDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		s.recordFire()
		s.recordWords(neededWords...)
		var reads atomic.Int64
		hang := func(disk.Op) bool { return reads.Add(1) > 0 }
		s.Faults.Hang(hang)
		begin := time.Now()
		var calls sync.WaitGroup
		for range 80 {
			calls.Go(func() { s.calls(fireCall, "police keys") })
		}
		calls.Wait()
		synctest.Wait()
		if took := time.Since(begin); took > callReadTimeout || reads.Load() != 3 {
			t.Errorf("waited %v, and read %d files", took, reads.Load())
		}
		s.Faults.Heal()
		synctest.Wait()
		s.Faults.Hang(hang)
		defer s.Faults.Heal()
		s.calls(fireCall, "fire village closing keys")
	})
}

func TestWhatOnlyCallsSayStaysApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, true)
		s.set(Keys.ID(), Keys.phrase().name, s.offer(hum(200)))
		if s.asked > 0 || len(s.troubles()) > 0 {
			t.Errorf("a village fetched %d words, and warns %q", s.asked, s.troubles())
		}
		s.is(Keys.ID(), "")

		rules := s.cfg.County.Rules()
		quiet := rules.Categories["fire"]
		quiet.Wakes = slices.DeleteFunc(slices.Clone(quiet.Wakes), func(r alerts.Role) bool { return r == alerts.KioskRole })
		changed := *rules
		changed.Categories = map[string]alerts.Category{"fire": quiet}
		if p := script(&changed, s.cfg.County.Territory())[0]; p.id != fire || !p.callsOnly {
			t.Errorf("a category that wakes no kiosk: %+v", p)
		}
		if !slices.ContainsFunc(s.List().Calls, func(p api.PhraseView) bool { return p.Word == "keys" && p.Needed }) {
			t.Error("the keys are not listed for calls")
		}
		_, id := End.ID().Split()
		changed.Categories[id] = quiet
		if err := changed.Check(); err == nil || !strings.Contains(err.Error(), "characters, at most") {
			t.Errorf("a category may have a word's id: %v", err)
		}
	})
}
