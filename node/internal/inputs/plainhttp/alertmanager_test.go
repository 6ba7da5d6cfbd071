package plainhttp

import (
	"os"
	"slices"
	"strings"
	"testing"

	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
)

// captured returns what Alertmanager 0.25 posted when, in one group, an alert began, a second began, and each ended.
func captured(t *testing.T) (one, two, oneEnds, bothEnded string) {
	b, err := os.ReadFile("testdata/alertmanager.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(b), "\n")
	return lines[0], lines[1], lines[2], lines[3]
}

const store, dorm = "一号库房烟感报警（alertname=Smoke room=store）", "三号宿舍楼有人被困（alertname=Smoke room=dorm）"

// post fails unless the body raises with the note, or ("") is only a sign of life.
func (s *station) post(t *testing.T, body, note string) {
	t.Helper()
	want, status := signal.Signal{}, 200
	if note != "" {
		want, status = signal.Signal{Alarm: signal.Once, Note: note}, 202
	}
	w := s.send("POST", "/in/S", "application/json", strings.NewReader(body))
	if got := s.taken[len(s.taken)-1]; got != want || w.Code != status {
		t.Errorf("%.80s: %d; took %+v, want %+v", body, w.Code, got, want)
	}
}

func TestAlertmanagersAlertsReachTheDeskAndTheirEndsRaiseNothing(t *testing.T) {
	one, two, oneEnds, bothEnded := captured(t)
	var s station
	s.post(t, one, store)
	s.post(t, two, dorm+"\n"+store)
	s.post(t, oneEnds, "")
	s.post(t, bothEnded, "")
	if !slices.Equal(s.dropped, []string{"all_clear", "all_clear"}) {
		t.Errorf("counted %q", s.dropped)
	}
	s.post(t, `{"status":"firing","commonAnnotations":{"summary":"库房着火"}}`, "库房着火")
	s.post(t, `{"note":"x","status":"resolved"}`, "")
}

func TestAnAlertThatBeginsAsAnotherEndsIsRaised(t *testing.T) {
	one, two, oneEnds, _ := captured(t)
	var s station
	s.post(t, one, store)
	s.err = api.NewProblem(429, "too_many", "", "")
	s.send("POST", "/in/S", "", strings.NewReader(two))
	s.err = nil
	s.post(t, oneEnds, dorm)
	s.post(t, strings.Replace(oneEnds, `"truncatedAlerts":0`, `"truncatedAlerts":1`, 1), dorm)
}

func TestAGroupThatIsTooLongIsReadAsFarAsItGoes(t *testing.T) {
	one, _, _, bothEnded := captured(t)
	long := strings.NewReplacer(`}],"groupLabels"`, `},{"generatorURL":"`+strings.Repeat("x", maxText)+`"}],"groupLabels"`)
	var s station
	s.post(t, long.Replace(one), store)
	s.post(t, long.Replace(bothEnded), "")
}
