package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// undoOf returns what a token's holder is offered to take back.
func (m *mesh) undoOf(at, token, id string) []alerts.ShownUndo {
	_, out := m.call(at, http.MethodGet, "/v1/incidents/"+id, token, nil)
	var undo []alerts.ShownUndo
	text, _ := json.Marshal(out["undo"])
	_ = json.Unmarshal(text, &undo) // null leaves it empty
	return undo
}

// takesBack presses 按错了 once the person is offered it for a kind, and returns the offer.
func (m *mesh) takesBack(at, person, id string, kind alerts.Kind) (u alerts.ShownUndo) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": person})
	m.eventually(20*time.Second, fmt.Sprint(person, " can take back ", kind), func() bool {
		undo := m.undoOf(at, token, id)
		k := slices.IndexFunc(undo, func(u alerts.ShownUndo) bool { return u.Kind == kind })
		if k >= 0 {
			u = undo[k]
		}
		return k >= 0
	})
	for range 2 { // the answer to the first was lost
		m.must(http.StatusAccepted, at, "/v1/incidents/"+id+"/events", token, map[string]any{"kind": "taken_back", "event": u.Event, "id": "back-" + u.Event.Short()})
	}
	return u
}

func (m *mesh) cannotTakeBack(at, person, id string, event any) {
	m.t.Helper()
	if status, out := m.do(at, person, id, map[string]any{"kind": "taken_back", "event": event}); status != http.StatusConflict {
		m.t.Errorf("%s takes it back: %d %v", person, status, out)
	}
}

// made returns the event that a person's action has made.
func (m *mesh) made(at, person, id string, action map[string]any) any {
	m.t.Helper()
	return m.must(http.StatusAccepted, at, "/v1/incidents/"+id+"/events", m.signIn(at, map[string]any{"person": person}), action)["event"]
}

var lampRepaired = map[string]any{"kind": "feedback", "words": "修好了", "done": "repaired", "evidence": []map[string]any{{"kind": "words", "words": "换了灯泡"}}}

var endings = map[alerts.Kind]map[string]any{
	alerts.KindResolved:  {"kind": "resolved", "code": "dealt_with", "words": "火已灭"},
	alerts.KindCancelled: {"kind": "cancelled", "reason": "误报"},
	alerts.KindStoodDown: {"kind": "stood_down"},
}

func TestAnEndingIsUndoneWithItsPeople(t *testing.T) {
	for name, formats := range map[string]older{"today": {}, "older leader": {post: 15}, "older box": {xinzhuang: 15}} {
		t.Run(name, func(t *testing.T) {
			inOlderCounty(t, postAndBox, formats, func(m *mesh) {
				lin, gao := m.screen("vol-lin", post, somewhere), m.screen("vol-gao", post, somewhere)
				for _, kind := range []alerts.Kind{alerts.KindResolved, alerts.KindCancelled, alerts.KindStoodDown} {
					fire := m.atKiosk(map[string]any{"category": "fire"})
					m.known(post, fire.id)
					for _, who := range []string{"vol-lin", "vol-gao"} {
						m.decides(post, who, fire.id, map[string]any{"kind": "accepted"})
					}
					m.decide(fire.id, endings[kind])
					other := m.atKiosk(map[string]any{"category": "traffic"})
					m.known(post, other.id)
					m.decides(post, "vol-gao", other.id, map[string]any{"kind": "accepted"})

					rung, spared := len(lin.heard(fire.id)), len(gao.heard(fire.id))
					if u := m.takesBack(post, "disp-li", fire.id, kind); u.Ring == 0 || !slices.Contains(u.Asks, "vol-lin") {
						m.t.Errorf("%s: the desk is told %+v", kind, u)
					}
					fire.shows(map[string]string{"alarm": "map[open:true]", "round": absent, "coming": "0", "undo": absent})
					m.eventually(5*time.Second, "she is asked again", func() bool { return len(lin.heard(fire.id)) > rung })
					if len(gao.heard(fire.id)) > spared {
						m.t.Errorf("%s: he is called away from the accident", kind)
					}
					m.eventually(20*time.Second, "the box rings", func() bool { return fire.at(xinzhuang).AlarmOpen() && m.agreed() })
					if n := m.nodes[post].Rules().Summary(fire.at(post), alerts.Locality{}).Rounds; n != 0 {
						m.t.Errorf("%s: the figures count it as done again %d times", kind, n)
					}
					m.decide(other.id, endings[alerts.KindCancelled])
					m.decide(fire.id, endings[alerts.KindCancelled])
				}
			})
		})
	}
}

// TestAStandDownIsNoSlipAfterALaterEnding: without it the alarm would still have ended, so its undo could ring nobody.
func TestAStandDownIsNoSlipAfterALaterEnding(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		fire := m.atKiosk(map[string]any{"category": "fire"})
		m.known(post, fire.id)
		m.decide(fire.id, endings[alerts.KindStoodDown])
		m.decide(fire.id, endings[alerts.KindResolved])
		m.takesBack(post, "disp-li", fire.id, alerts.KindResolved)
		m.takesBack(post, "disp-li", fire.id, alerts.KindStoodDown)
		fire.shows(map[string]string{"alarm": "map[open:true]"})

		m.decide(fire.id, endings[alerts.KindStoodDown])
		stoodDown := fire.at(post).Ended.Event
		m.decide(fire.id, endings[alerts.KindResolved])
		m.decide(fire.id, map[string]any{"kind": "reopened", "reason": "又着了"})
		m.cannotTakeBack(post, "disp-li", fire.id, stoodDown)
	})
}

func TestAnOfficerUndoesHisOwnEndingUntilItIsChecked(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		lin, fire := m.screen("vol-lin", xinzhuang, nil), m.atKiosk(map[string]any{"category": "fire"})
		m.known(post, fire.id)
		m.decides(post, "officer-wang", fire.id, map[string]any{"kind": "on_scene"})
		m.decides(post, "officer-wang", fire.id, endings[alerts.KindResolved])
		rung := len(lin.heard(fire.id))
		m.takesBack(post, "officer-wang", fire.id, alerts.KindResolved)
		fire.shows(map[string]string{"status": "handling", "on_scene": "1", "timeline": "verdict:undone…"})
		m.eventually(5*time.Second, "the village hears it again", func() bool { return len(lin.heard(fire.id)) > rung })

		end := m.made(post, "officer-wang", fire.id, endings[alerts.KindResolved])
		m.cannotTakeBack(post, "officer-sun", fire.id, end)
		m.decide(fire.id, map[string]any{"kind": "verified", "passed": true})
		m.cannotTakeBack(post, "officer-wang", fire.id, end)
	})
}

func TestAWorkerTakesBackHerSlipsWhileTheVillageIsCutOff(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		lamp := m.atKiosk(map[string]any{"category": "public_facility", "note": "村口路灯不亮"})
		refer := func(to string) any {
			return m.made(xinzhuang, "grid-zhou", lamp.id, map[string]any{"kind": "referred", "department": to, "reason": "请查看"})
		}
		knows := func(who string) bool {
			return strings.Contains(m.readAs(who, "/v1/incidents/"+lamp.id), "村口路灯")
		}
		m.does(xinzhuang, "grid-zhou", lamp.id, map[string]any{"kind": "accepted"})
		refer("court")
		m.eventually(10*time.Second, "the court has it", func() bool { return knows("court-fang") })
		m.net.Isolate(xinzhuang)
		refer("power")
		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "the power company has it instead", func() bool { return knows("power-shi") && !knows("court-fang") })
		m.takesBack(xinzhuang, "grid-zhou", lamp.id, alerts.KindReferred)
		lamp.shows(map[string]string{"departments": absent, "in_village": "true"})

		m.does(xinzhuang, "grid-zhou", lamp.id, lampRepaired)
		m.eventually(time.Minute, "a post resolves it", func() bool { return lamp.at(xinzhuang).Status == alerts.StatusResolved && m.agreed() })
		m.net.Isolate(xinzhuang)
		m.takesBack(xinzhuang, "grid-zhou", lamp.id, alerts.KindFeedback)
		time.Sleep(time.Minute)
		m.shownWith(xinzhuang, m.signIn(xinzhuang, map[string]any{"person": "grid-zhou"}), lamp.id, `"undoing":true`)
		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "a post opens it", func() bool { return !lamp.at(xinzhuang).Status.Closed() })
		lamp.shows(map[string]string{"status": "handling", "in_village": "true", "claimed": absent, "round": absent})

		accepted := refer("power")
		m.decides(post, "power-shi", lamp.id, map[string]any{"kind": "replied", "department": "power", "step": "accepted"})
		m.eventually(10*time.Second, "the box knows", func() bool { return lamp.at(xinzhuang).Referrals[0].Reply != nil })
		m.cannotTakeBack(xinzhuang, "grid-zhou", lamp.id, accepted)
	})
}

func TestAnEntryIsTakenBackByItsAuthor(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		request, _ := m.firstAsked("court-fang", "xinzhuang")
		m.takesBack(post, "court-fang", request, alerts.KindRaised)
		kioskReport{mesh: m, id: request}.shows(map[string]string{"status": "cancelled"})

		token := m.signIn(xinzhuang, map[string]any{"person": "grid-zhou"})
		entry := kioskReport{mesh: m, id: m.must(http.StatusAccepted, xinzhuang, "/v1/alerts", token, scene("public_facility", xinzhuang, "own"))["incident"].(string)}
		m.known(xinzhuang, entry.id)
		m.does(xinzhuang, "grid-zhou", entry.id, lampRepaired)
		entry.shows(map[string]string{"status": "resolved"})
		m.takesBack(xinzhuang, "grid-zhou", entry.id, alerts.KindRaised)
		entry.shows(map[string]string{"status": "cancelled"})
		m.decide(entry.id, map[string]any{"kind": "reopened", "reason": "确有其事"})
		time.Sleep(time.Minute)
		entry.shows(map[string]string{"status": "reopened"})

		taken, _ := m.firstAsked("court-fang", "xinzhuang")
		m.decides(post, "grid-zhou", taken, map[string]any{"kind": "accepted"})
		m.cannotTakeBack(post, "court-fang", taken, kioskReport{mesh: m, id: taken}.at(post).First)
	})
}

func TestAnOutcomeIsTakenBackWithItsOwnStepsAlone(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		quarrel := m.atKiosk(map[string]any{"category": "dispute", "answers": map[string]string{"blows": "no", "first": "village"}})
		mediator := m.hire(xinzhuang, "辛调解", alerts.Grant{Role: alerts.Mediator})
		m.known(post, quarrel.id)
		m.decide(quarrel.id, map[string]any{"kind": "assigned", "person": mediator})
		for _, action := range []map[string]any{
			{"kind": "accepted"}, {"kind": "stepped", "step": "hear", "words": "两家都问过了"},
			{"kind": "stepped", "step": "mediate", "result": "failed", "id": "end.0"}, {"kind": "feedback", "words": "调解不成", "done": "court", "id": "end"},
		} {
			m.decides(post, mediator, quarrel.id, action)
		}
		m.takesBack(post, mediator, quarrel.id, alerts.KindFeedback)
		quarrel.shows(map[string]string{"status": "handling", "claimed": absent, "timeline": "调解不成…"})
		if steps := quarrel.at(post).Steps; len(steps) != 1 || steps[0].Words != "两家都问过了" {
			m.t.Errorf("the steps are %+v", steps)
		}
	})
}

func TestAVerdictIsLoweredAndNeverRaised(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		kept, twin := m.atKiosk(map[string]any{"category": "public_facility"}), m.atKiosk(map[string]any{"category": "public_facility"})
		m.known(post, twin.id)
		m.decide(twin.id, map[string]any{"kind": "merged", "into": kept.id})
		m.decide(kept.id, map[string]any{"kind": "resolved", "code": "repaired", "words": "修好了"})
		m.decides(post, "officer-wang", kept.id, map[string]any{"kind": "verified", "passed": true})
		for _, r := range []kioskReport{kept, twin} {
			says := func(want int, action map[string]any) {
				m.t.Helper()
				m.must(want, xinzhuang, "/v1/incidents/"+r.id+"/events", r.kiosk, action)
				time.Sleep(10 * time.Second) // a station counts
			}
			verdict := func(is string) map[string]any {
				return map[string]any{"kind": "rated", "party": "reporter", "satisfaction": is}
			}
			says(http.StatusAccepted, verdict("no_opinion"))
			undo := m.undoOf(xinzhuang, r.kiosk, r.id)
			if next := m.undoOf(xinzhuang, m.newVisit(), r.id); len(undo) != 1 || len(next) > 0 {
				m.t.Fatalf("the reporter can take back %v, and the next visitor %v", undo, next)
			}
			says(http.StatusAccepted, map[string]any{"kind": "taken_back", "event": undo[0].Event})
			m.shownWith(xinzhuang, r.kiosk, r.id, `"rated_before":"no_opinion"`)
			says(http.StatusConflict, verdict("satisfied"))
			says(http.StatusAccepted, verdict("partly"))
		}
		kept.shows(map[string]string{"status": "judged", "judgement": "no_opinion:0 partly:2…"})
	})
}

func TestASlipIsTakenBackForADay(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		id, _, _ := m.raise(post, scene("public_facility", xinzhuang, "lamp"))
		m.known(post, id)
		first := m.made(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "grid-zhou"})
		m.decide(id, map[string]any{"kind": "assigned", "person": "officer-wang"})
		m.decide(id, map[string]any{"kind": "taken_back", "event": first})
		r := kioskReport{mesh: m, id: id}
		if i := r.at(post); i.Expects("grid-zhou") || !i.Expects("officer-wang") {
			m.t.Errorf("sent are %+v", i.Assigned)
		}
		second := r.at(post).Assigned[0].Event
		m.powerCut(alerts.UndoFor)
		m.cannotTakeBack(post, "disp-li", id, second)
	})
}
