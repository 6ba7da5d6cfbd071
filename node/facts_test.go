package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// kioskReport is an incident of the kiosk in 辛屯村, whose reporter goes on answering.
type kioskReport struct {
	*mesh
	id, kiosk string
}

func (m *mesh) atKiosk(alert map[string]any) kioskReport {
	m.t.Helper()
	r := kioskReport{mesh: m, kiosk: m.signIn(xinzhuang, map[string]any{"kiosk": true})}
	status, out := m.call(xinzhuang, "POST", "/v1/alerts", r.kiosk, alert)
	if status != http.StatusAccepted {
		m.t.Fatalf("%v: %d %v", alert, status, out)
	}
	r.id = out["incident"].(string)
	m.known(xinzhuang, r.id)
	return r
}

func (r kioskReport) tells(question, answer string) {
	r.t.Helper()
	kind := "asked"
	if question == "where" {
		kind = "described"
	}
	if status, out := r.call(xinzhuang, "POST", "/v1/incidents/"+r.id+"/events", r.kiosk, map[string]any{"kind": kind, "answers": map[string]string{question: answer}}); status != http.StatusAccepted {
		r.t.Fatalf("%s: %s: %d %v", question, answer, status, out)
	}
}

// shows waits until the desk reads these values, given by field as fmt prints them. A value that ends in … is a part.
func (r kioskReport) shows(want map[string]string) {
	r.t.Helper()
	token, wrong := r.signIn(post, map[string]any{"person": "disp-li"}), ""
	defer func() {
		if r.t.Failed() {
			r.t.Log(wrong)
		}
	}()
	r.eventually(20*time.Second, fmt.Sprint("the desk reads ", want), func() bool {
		_, out := r.call(post, "GET", "/v1/incidents/"+r.id, token, nil)
		for field, value := range want {
			got := fmt.Sprint(out[field])
			if part, isPart := strings.CutSuffix(value, "…"); got != value && !(isPart && strings.Contains(got, part)) {
				wrong = field + " is " + got
				return false
			}
		}
		return true
	})
}

// signed returns the verdicts on the corrections that stations have made by themselves.
func (r kioskReport) signed() (out []alerts.Code) {
	for _, e := range r.entries(r.nodes[post], r.nodes[post].identity.Cell) {
		if string(e.Event.Incident) == r.id && e.Event.Kind == alerts.KindConcluded {
			out = append(out, e.Verdict.Code)
		}
	}
	return out
}

func (r kioskReport) at(station string) *alerts.Incident {
	i, _ := r.nodes[station].Incident(incidentID(r.id))
	return i
}

const absent = "<nil>"

var inNanshi = []float64{116.51045, 39.33712}

func TestAnAccidentFollowsWhatIsToldLater(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		m.screen("disp-li", post, nil) // stations say who is connected only while a desk looks
		officer, neighbour := m.screen("officer-wang", post, nil), m.screen("vol-guo", zhangyong, inNanshi)
		r := m.atKiosk(map[string]any{"category": "traffic"})
		for _, who := range []string{"vol-gao", "grid-zhou"} {
			m.do(xinzhuang, who, r.id, map[string]any{"kind": "accepted"})
		}
		r.tells("where", "老王家门口")
		r.shows(map[string]string{"place_unsure": "true", "conclusions": "question:where…"})
		neighbour.silent(r.id)

		r.tells("where", "东营村大桥")
		r.shows(map[string]string{"place": "grid:dongying…", "moved_from": "grid:xinzhuang…", "place_unsure": absent})
		r.tells("where", "")
		r.shows(map[string]string{"place": "grid:xinzhuang…", "moved_from": absent, "conclusions": absent})
		r.tells("where", "南石村后街")
		neighbour.hears(r.id, 5*time.Second)

		m.eventually(time.Minute, "the post knows that the officer's page is open", func() bool {
			return slices.ContainsFunc(m.nodes[post].presence.Candidates(r.at(post)), func(c alerts.Candidate) bool { return c.Person == "officer-wang" && c.Online })
		})
		r.tells("hurt", "yes")
		r.shows(map[string]string{"grade": "1", "unfilled": "first_aid…", "coming": "2", "status": "handling"})
		m.eventually(20*time.Second, "a first-aider is called by name", func() bool { return r.at(post).CalledByName("vol-lin") > 0 })
		officer.hears(r.id, 5*time.Second)
		r.tells("hurt", "unknown") // only a no takes an injury back
		r.shows(map[string]string{"description": "hurt:unknown…", "unfilled": "first_aid…"})
		for _, who := range []string{"officer-wang", "vol-lin"} {
			m.do(post, who, r.id, map[string]any{"kind": "accepted"})
		}
		for _, who := range []string{"vol-gao", "grid-zhou"} {
			m.do(xinzhuang, who, r.id, map[string]any{"kind": "on_scene"})
		}
		r.tells("where", "张永村口") // those on scene know better
		r.shows(map[string]string{"place": "grid:nanshi…", "place_unsure": "true", "conclusions": "张永村口…", "coming": "4", "surplus": absent})
		m.decide(r.id, map[string]any{"kind": "corrected", "place": r.at(post).Raised.Place})
		r.shows(map[string]string{"place_unsure": absent, "conclusions": absent, "unfilled": absent, "surplus": absent})
		if got := fmt.Sprint(r.signed()); got != "[accepted accepted accepted accepted]" {
			t.Errorf("three moves and one grade were signed as %s", got)
		}
	})
}

func TestAQuarrelBecomesWhatItsAnswersSay(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		officer, villager := m.screen("officer-wang", post, nil), m.screen("grid-zhou", xinzhuang, nil)
		home := map[string]string{"blows": "home", "about": "family"}

		r := m.atKiosk(map[string]any{"category": "dispute", "answers": home, "note": "龘他在打我"})
		officer.hears(r.id, 5*time.Second)
		r.shows(map[string]string{"category": "domestic_violence", "sealed": "true", "note": "家庭婚姻…", "corrected_at": absent})
		m.keptBy("龘他在打我", post)
		villager.silent(r.id)

		r = m.atKiosk(map[string]any{"category": "dispute", "answers": home, "over": true})
		r.shows(map[string]string{"category": "domestic_violence", "sealed": "true", "waves": "[]", "conclusions": "over:true…"})
		m.decide(r.id, map[string]any{"kind": "registered"})
		r.shows(map[string]string{"conclusions": absent})
		officer.silent(r.id)

		r = m.atKiosk(map[string]any{"category": "dispute", "answers": map[string]string{"blows": "yes"}})
		r.shows(map[string]string{"category": "dispute", "conclusions": "answer:yes…"})
		r.tells("blows", "hurt")
		officer.hears(r.id, 5*time.Second)
		r.shows(map[string]string{"category": "violence", "grade": "1", "conclusions": "ambulance:true…"})
		if unfilled := m.nodes[post].county.Rules().OutOfReach(r.at(post), nil); len(unfilled) != 1 || len(unfilled[0].Skills) > 0 {
			t.Errorf("an alarm for the police alone needs %+v", unfilled)
		}
		m.decide(r.id, map[string]any{"kind": "emergency_called", "service": "120"})
		r.shows(map[string]string{"conclusions": absent})
		villager.silent(r.id)

		m.decide(r.id, map[string]any{"kind": "corrected", "category": "dispute"})
		r.tells("blows", "hurt")
		r.shows(map[string]string{"conclusions": "category:violence…"})
		time.Sleep(time.Minute)
		if r.shows(map[string]string{"category": "dispute"}); len(r.signed()) != 1 {
			t.Errorf("an answer overrules the desk: %v", r.signed())
		}
	})
}

func TestAnAnswerOverrulesNoGradeAndNoPlaceOfTheDesk(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		r := m.atKiosk(map[string]any{"category": "traffic"})
		m.known(post, r.id)
		m.decide(r.id, map[string]any{"kind": "graded", "grade": 2})
		m.decide(r.id, map[string]any{"kind": "corrected", "place": map[string]any{"grid": zhangyong}})
		r.tells("hurt", "yes")
		r.tells("where", "南石村")
		time.Sleep(time.Minute)
		r.shows(map[string]string{"grade": "2", "place": "grid:zhangyong…", "conclusions": "grade:1…", "place_unsure": "true", "unfilled": "first_aid…"})
		if len(r.signed()) > 0 {
			t.Errorf("signed: %v", r.signed())
		}
	})
}

func TestABoxThatIsCutOffRingsByTheAnswerAndSignsNothing(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		neighbour, officer := m.screen("vol-gao", xinzhuang, inNanshi), m.screen("officer-wang", xinzhuang, []float64{116.54, 39.32})
		m.net.Isolate(xinzhuang)
		accident, quarrel := m.atKiosk(map[string]any{"category": "traffic"}), m.atKiosk(map[string]any{"category": "dispute"})
		accident.tells("where", "南石村")
		accident.tells("hurt", "yes")
		quarrel.tells("blows", "hurt")
		neighbour.hears(accident.id, time.Second)
		officer.hears(quarrel.id, time.Second)
		if status, out := m.do(xinzhuang, "vol-gao", accident.id, map[string]any{"kind": "accepted"}); status != http.StatusAccepted {
			t.Errorf("%d %v", status, out)
		}
		time.Sleep(2 * time.Minute)
		for _, e := range m.nodes[xinzhuang].peer.PendingOf(accident.at(xinzhuang).Cell) {
			if e.Kind == alerts.KindConcluded {
				t.Errorf("the box has signed %+v", e.Body)
			}
		}
		if i := accident.at(xinzhuang); i.Grade != alerts.Grade1 || i.LatestRingWave() < 2 {
			t.Errorf("the box has grade %d, and the waves %+v", i.Grade, i.Waves)
		}

		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "a post has signed", func() bool { return len(accident.signed()) == 2 && len(quarrel.signed()) == 1 && m.agreed() })
		accident.shows(map[string]string{"grade": "1", "place": "grid:nanshi…", "coming": "1"})
		m.eventually(10*time.Second, "the box shows the record", func() bool { return !quarrel.at(xinzhuang).Provisional() })
		neighbour.once(accident.id)
		if officer.onceAWave(quarrel.id); officer.frame("stood_down") != nil {
			t.Errorf("the officer is sent home when the link returns: %v", officer.frame("stood_down"))
		}
	})
}

func TestAnswersWaitAtTheDeskWhileAStationHasFormat15(t *testing.T) {
	for role, s := range map[string]string{"leader": post, "box": xinzhuang} {
		t.Run(role, func(t *testing.T) {
			inOlderCounty(t, postAndBox, older{s: 15}, func(m *mesh) {
				confirmed, waiting := m.atKiosk(map[string]any{"category": "traffic"}), m.atKiosk(map[string]any{"category": "dispute"})
				confirmed.tells("hurt", "yes")
				confirmed.tells("where", "南石村后街")
				waiting.tells("blows", "home")
				time.Sleep(time.Minute)
				confirmed.shows(map[string]string{"grade": "3", "conclusions": "grade:1…", "place": "grid:xinzhuang…", "place_unsure": "true"})
				confirmed.shows(map[string]string{"conclusions": "grid:nanshi…"})
				waiting.shows(map[string]string{"category": "dispute", "conclusions": "category:domestic_violence…"})
				if i := confirmed.at(xinzhuang); i.Grade != alerts.Grade3 || len(confirmed.signed())+len(waiting.signed()) > 0 {
					m.t.Errorf("the box shows grade %d; signed: %v, %v", i.Grade, confirmed.signed(), waiting.signed())
				}

				m.decide(confirmed.id, map[string]any{"kind": "graded", "grade": 1})
				m.decide(confirmed.id, map[string]any{"kind": "corrected", "place": map[string]any{"grid": "nanshi"}})
				confirmed.shows(map[string]string{"grade": "1", "conclusions": absent, "unfilled": "first_aid…"})

				m.upgrade(s)
				waiting.shows(map[string]string{"category": "domestic_violence", "sealed": "true", "conclusions": absent})
			})
		})
	}
}

func TestNoMarkOutlivesItsReason(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		lin := m.screen("vol-lin", xinzhuang, nil)
		r, twin := m.atKiosk(map[string]any{"category": "fire", "place": map[string]any{"grid": "dongying"}}), m.atKiosk(map[string]any{"category": "fire"})
		m.known(post, twin.id)
		m.decides(post, "grid-zhou", twin.id, map[string]any{"kind": "accepted"})
		m.decide(twin.id, map[string]any{"kind": "merged", "into": r.id})
		m.decides(post, "vol-lin", r.id, map[string]any{"kind": "declined", "reason": "far"})
		m.decides(post, "vol-gao", r.id, map[string]any{"kind": "declined", "reason": "busy"})
		m.decide(r.id, map[string]any{"kind": "acknowledged"})
		r.shows(map[string]string{"acknowledged": "disp-li…", "answers": "vol-lin…"})

		heard := len(lin.heard(r.id))
		m.decide(r.id, map[string]any{"kind": "corrected", "place": map[string]any{"grid": xinzhuang}})
		r.shows(map[string]string{"acknowledged": absent, "answers": "vol-gao…"})
		m.eventually(time.Minute, "she is called to her own street", func() bool { return len(lin.heard(r.id)) > heard })
		m.decide(r.id, map[string]any{"kind": "acknowledged"})
		r.shows(map[string]string{"acknowledged": "disp-li…"})

		m.decide(r.id, map[string]any{"kind": "assigned", "person": "officer-wang"})
		m.decide(r.id, map[string]any{"kind": "assigned", "person": "officer-sun"})
		m.decides(post, "officer-wang", r.id, map[string]any{"kind": "en_route"})
		m.decide(r.id, map[string]any{"kind": "stood_down"})
		r.shows(map[string]string{"coming": "0", "responders": absent})
		if busy := alerts.BusyOnAlarms([]*alerts.Incident{r.at(post)}); len(busy) > 0 {
			t.Errorf("busy after the stand-down: %v", busy)
		}
		next := m.atKiosk(map[string]any{"category": "fire"})
		m.known(post, next.id)
		m.decide(next.id, map[string]any{"kind": "assigned", "person": "officer-wang"})

		zhou := m.screen("grid-zhou", xinzhuang, []float64{116.6, 39.4})
		m.decide(r.id, map[string]any{"kind": "wave", "ring": 1000, "continues": true})
		zhou.hears(r.id, 5*time.Second)
		r.shows(map[string]string{"coming": "0"})
	})
}
