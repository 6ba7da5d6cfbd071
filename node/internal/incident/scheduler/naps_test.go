package scheduler

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
)

// plainSteps are the steps of a tick without naps, shortlists or anything remembered but timers: each looks at every open
// incident and at everybody.
func plainSteps(s *Scheduler) []func() {
	idsOf := func(list []*alerts.Incident) map[alerts.IncidentID]bool {
		out := map[alerts.IncidentID]bool{}
		for _, i := range list {
			out[i.ID] = true
		}
		return out
	}
	waves := func() {
		now, rules := time.Now(), s.county.Rules()
		countyTime, _ := s.peer.AgreedTime()
		alarms := slices.DeleteFunc(s.open(), func(i *alerts.Incident) bool { return !i.AlarmOpen() })
		s.timers.keepOnly(idsOf(alarms), ringSeen, waveDue)
		for _, i := range alarms {
			next, ok := rules.DueWave(i, s.ringAge(i, now))
			if !ok {
				next, ok = rules.DueChaseWave(i, countyTime)
			}
			if ok && s.timers.age(waveDue, subject{i.ID, ringsCalled(i)}, now) >= s.fallbackDelay(i) {
				s.decide(i, next)
			}
		}
	}
	escalations := func() {
		now, rules, open := time.Now(), s.county.Rules(), s.open()
		candidates := s.presence.NewCandidatePool(open).For
		s.conflicts = conflicts{}
		s.release(open, nil)
		short := slices.DeleteFunc(open, func(i *alerts.Incident) bool {
			return !rules.Escalates(i) || !slices.Contains(s.records.Cells(), i.Cell)
		})
		s.timers.keepOnly(idsOf(short), callSeen, callDue, levelSeen, escalationDue)
		for _, i := range short {
			s.callByName(rules, i, candidates, now)
			s.raiseLevel(rules, i, now)
		}
	}
	return []func(){waves, escalations, func() { clear(s.transferNaps); s.migrateIncidents() }}
}

// history is what happens to one station, by chance.
type history struct {
	*station
	*rand.Rand
	raised []alerts.IncidentID
	cut    bool // nothing is recorded that this station makes
}

func pick[T any](h *history, of ...T) T { return of[h.IntN(len(of))] }

func (h *history) try(by alerts.PersonID, in alerts.IncidentID, b alerts.Body) {
	h.Judge(h.Event(roomtest.Post, by, in, b))
}

func (h *history) raise() {
	in := alerts.IncidentID(fmt.Sprintf("00000000-0000-4000-8000-%012d", len(h.raised)))
	h.Record(pick(h, roomtest.Box, roomtest.OtherPost), "grid-zhou", in, h.Alert("grid-zhou", pick(h, "fire", "abduction", "missing", "panic", "security", "dispute")))
	h.raised = append(h.raised, in)
}

func (h *history) changeAnIncident() {
	in := pick(h, h.raised...)
	if h.IntN(2) == 0 {
		for range 1 + h.IntN(6) {
			h.try(pick(h, h.File.People...).ID, in, &alerts.Responded{Step: pick(h, alerts.KindAccepted, alerts.KindAccepted, alerts.KindDeclined, alerts.KindReleased)})
		}
		return
	}
	seen := &alerts.Clue{Seen: true, SeenAt: time.Now().UTC(), Travel: alerts.SlowFoot, Place: alerts.Place{Point: &alerts.Point{Lon: 116.501, Lat: 39.32}}}
	if h.IntN(3) == 0 {
		h.try("grid-zhou", in, seen)
		return
	}
	h.try("disp-li", in, pick[alerts.Body](h,
		&alerts.Graded{Grade: pick(h, alerts.Grade1, alerts.Grade2)}, &alerts.StoodDown{}, &alerts.Cancelled{Reason: "x"}, &alerts.Acknowledged{},
		&alerts.Merged{Into: h.raised[0]}, &alerts.Unmerged{Reason: "x"}, &alerts.Unmerged{Reason: "x"}, &alerts.Assigned{Person: pick(h, h.File.People...).ID},
		&alerts.WaveCalled{Number: 2 + h.IntN(4), Ring: 1000, Continues: true},
	))
}

// changeRules gives all alarms other rings, and chases another lead.
func (h *history) changeRules() {
	version := h.County.Rules().Version + 1
	text := strings.ReplaceAll(string(h.RulesText), "ahead: 10m", pick(h, "ahead: 0s", "ahead: 10m"))
	text = strings.ReplaceAll(text, "rings: [1000, 3000,", pick(h, "rings: [1000, 3000,", "rings: [1000, 4000,", "rings: [1000, 4500,"))
	digest, parts, err := alerts.SplitConfig(config.WithVersion([]byte(text), version))
	if err != nil {
		h.t.Fatal(err)
	}
	for k, b := range parts {
		h.try("admin-yu", alerts.DirectoryID, &alerts.ConfigPart{Digest: digest, Part: k, Bytes: b})
	}
	h.try("admin-yu", alerts.DirectoryID, &alerts.ConfigSet{Config: alerts.KindRulesSet, Version: version, Digest: digest, Parts: len(parts)})
	if h.County.Rules().Version != version {
		h.t.Fatal("the rules have not changed")
	}
}

// splitCell founds a cell, or gives it another township.
func (h *history) splitCell(township string) {
	b := &alerts.CellChanged{Cell: "east", Townships: []string{township}}
	if _, known := h.Directory().Cell(b.Cell); !known {
		b.Founders = []alerts.StationID{roomtest.OtherPost}
	}
	h.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, b)
}

// decisions returns what a scheduler decides, and when, during a seeded history.
func decisions(t *testing.T, seed uint64, stepsOf func(*Scheduler) []func()) (made []string) {
	const seconds = 900
	synctest.Test(t, func(t *testing.T) {
		h := &history{Rand: rand.New(rand.NewPCG(seed, 38))}
		h.station = open(t, pick(h, roomtest.Post, roomtest.OtherPost, roomtest.Box))
		h.raise()
		synctest.Wait()
		steps, noted := stepsOf(h.scheduler()), map[alerts.Hash]bool{}
		for second := range seconds {
			switch n := h.IntN(400); {
			case second == seconds-200:
				h.splitCell("elsewhere")
			case second == seconds-90:
				h.splitCell(h.County.Territory().Township(h.Alert("grid-zhou", "fire").Place))
			case n < 5:
				h.raise()
			case n < 25:
				h.changeAnIncident()
			case n == 25:
				h.changeRules()
			case n < 28:
				h.leader = pick(h, roomtest.Post, roomtest.OtherPost, h.Identity.Station, "")
			case n < 31:
				h.clockError = pick(h, 0, -time.Hour, time.Hour)
			case n == 31 || h.cut && n < 40:
				h.cut = !h.cut
			case n == 40 || h.abroad && n < 60:
				h.abroad = !h.abroad
			case n == 60:
				steps = stepsOf(h.scheduler()) // a restart
			}
			time.Sleep(interval)
			for _, step := range steps {
				step()
				synctest.Wait()
			}
			for _, e := range h.PendingOf(roomtest.Cell) {
				if body, _ := json.Marshal(e.Body); !noted[e.ID] && e.Kind != alerts.KindMigrationAcked {
					noted[e.ID], made = true, append(made, fmt.Sprintf("%s at %d s: %s %s %s", e.Kind, second, e.Incident, e.Actor, body))
				}
			}
			if !h.cut {
				h.Commit()
			}
			synctest.Wait()
		}
	})
	return made
}

func TestNapsChangeNoDecisionAndDelayNone(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	kinds := map[string]bool{}
	for seed := range uint64(8) {
		want := decisions(t, seed, plainSteps)
		got := decisions(t, seed, func(s *Scheduler) []func() { return []func(){s.decideWaves, s.escalate, s.migrateIncidents} })
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("seed %d (-plain +with naps):\n%s", seed, diff)
		}
		for _, line := range got {
			kinds[strings.Fields(line)[0]] = true
		}
	}
	for _, kind := range []alerts.Kind{alerts.KindWave, alerts.KindEscalated, alerts.KindReleased, alerts.KindTransferred} {
		if !kinds[string(kind)] {
			t.Errorf("no history led to %s, only to %v", kind, slices.Sorted(maps.Keys(kinds)))
		}
	}
}

func TestAnAlarmNapsUntilSomethingIsDue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t, roomtest.Post)
		one := s.scheduler()
		s.Raise(alerts.Raised{Category: "fire"})
		one.tick()
		for name, c := range map[string]struct {
			naps
			due time.Duration
		}{"wave": {one.waveNaps, alerts.WidenAfter}, "call": {one.escalationNaps, alerts.CallAfter}} {
			if got := time.Until(c.of[s.View.Open()[0]].until); got != c.due-interval {
				t.Errorf("it naps for %v, and its %s is due in %v", got, name, c.due)
			}
		}
	})
}
