package push

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

// restores marks incidents as a restore does.
func (p *post) restores(ids ...alerts.IncidentID) {
	p.t.Helper()
	synctest.Wait()
	for _, in := range ids {
		i, _ := p.View.Shown(in)
		for _, mark := range i.HoldMarks(time.Now()) {
			p.Record(roomtest.Post, "", mark.Incident, mark.Body)
		}
	}
}

func (p *post) holds(in alerts.IncidentID, alarm bool, timers int) {
	p.t.Helper()
	synctest.Wait()
	i, _ := p.View.Shown(in)
	h := i.Hold()
	if h == nil {
		h = &alerts.Hold{}
	}
	if h.Alarm != alarm || h.Timers != timers {
		p.t.Errorf("held is %+v, want alarm %v and %d timers", h, alarm, timers)
	}
}

func (p *post) setsTimer(in alerts.IncidentID, number int) {
	p.Record(roomtest.Post, "officer-wang", in, &alerts.CheckedIn{Minutes: 30, Number: number})
}

func TestOnlyADispatcherLetsAHeldAlarmGoOn(t *testing.T) {
	for name, b := range map[string]alerts.Body{"he confirms it": &alerts.Confirmed{}, "he calls a ring": &alerts.WaveCalled{Number: 4, Ring: 3000}} {
		t.Run(name, func(t *testing.T) {
			atThePost(t, func(p *post) {
				in := p.Raise(alerts.Raised{Category: "fire"})
				p.desk(in, &alerts.Confirmed{}) // in the backup
				p.restores(in)
				p.Record(roomtest.Post, "officer-wang", in, &alerts.Confirmed{})
				p.Record(roomtest.Box, "", in, &alerts.WaveCalled{Number: 2, Ring: 3000, To: []alerts.PersonID{"vol-gao"}}) // an older program
				p.desk(in, &alerts.WaveCalled{Number: 3, Ring: 3000, To: []alerts.PersonID{"vol-lin"}})
				p.shows()
				if i, _ := p.View.Shown(in); !slices.Equal(i.Hold().Waves, []int{1, 2}) {
					t.Errorf("pages are to silence the waves %v", i.Hold().Waves)
				}
				p.desk(in, b)
				p.shows("【蜂巢报警】点名请你：")
			})
		})
	}
}

func TestNeitherABoxNorAPersonCanHoldAnAlarm(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "fire"})
		i, _ := p.View.Shown(in)
		mark := i.HoldMarks(time.Now())[0].Body
		p.Judge(p.Event(roomtest.Box, "", in, mark))
		p.Judge(p.Event(roomtest.Post, "officer-wang", in, mark))
		p.shows(fire)
	})
}

func TestWhatIsNewInAHeldIncidentRings(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.setsTimer(in, 1)
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.restores(in)
		p.shows()
		p.holds(in, true, 1)
		p.setsTimer(in, 2)
		p.holds(in, true, 0)
		time.Sleep(time.Second)
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.shows("【蜂巢报警】同事请求支援：")
	})
}

func TestAMergeNeverHoldsANewAlarm(t *testing.T) {
	for name, intoOld := range map[string]bool{"into the held one": true, "the held one into it": false} {
		t.Run(name, func(t *testing.T) {
			atThePost(t, func(p *post) {
				old, twin, later := p.Raise(alerts.Raised{Category: "fire"}), p.Raise(alerts.Raised{Category: "emergency"}), p.Raise(alerts.Raised{Category: "violence"})
				p.setsTimer(twin, 1)
				p.desk(twin, &alerts.Merged{Into: old})
				p.restores(old, later)
				p.desk(later, &alerts.Merged{Into: old})
				p.holds(old, true, 1)

				gone, kept := old, p.Raise(alerts.Raised{Category: "missing"})
				if intoOld {
					gone, kept = kept, gone
				}
				time.Sleep(time.Second)
				p.desk(gone, &alerts.Merged{Into: kept})
				p.holds(kept, false, 1)
				p.shows("【蜂巢报警】")
				p.desk(kept, &alerts.Confirmed{})
				p.holds(kept, false, 0)
			})
		})
	}
}
