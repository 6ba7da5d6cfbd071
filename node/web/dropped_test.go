package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// A phone that knew its position to 35 km only had its fire refused. The alarm is now at the station, and the answer says so.
func TestNoAlarmFailsOnItsPlace(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		senders := map[string]string{"resident": v.aPhone("xinzhuang", phoneSecret), "patrol": v.signIn("xinzhuang", "villager")}
		for source, token := range senders {
			for place, dropped := range map[string]*api.Dropped{
				`{"lon":116.7,"lat":39.4,"radius":35000}`:   {Position: true},
				`{"lon":116.7,"lat":39.4,"radius":3000000}`: {Position: true},
				`{"lon":0,"lat":0}`:                         {Position: true},
				`{"grid":"atlantis"}`:                       {Position: true},
				`{"lon":116.5,"lat":39.32,"grid":"gone"}`:   nil,
				`{"lon":116.5,"lat":39.32,"radius":3000}`:   nil,
				`{"words":"老地方"}`:                           nil,
				`{}`:                                        nil,
			} {
				taken := v.raise("xinzhuang", token, fmt.Sprintf(`{"category":"abduction","source":%q,"place":%s}`, source, place))
				i, _ := v.at("xinzhuang").Incident(taken.Incident)
				if at := i.Raised.Place; *at.Point != xinzhuang || !cmp.Equal(taken.Dropped, dropped) {
					t.Errorf("%s at %s: the alarm is at %+v, dropped %+v", source, place, at, taken.Dropped)
				}
			}
		}
	})
}

func TestAnAlertSaysWhichDetailsItLost(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		desk := v.signIn("hancun-post", "dispatcher")
		abduction := v.rules.Categories["abduction"]
		abduction.Asks = []alerts.Question{{ID: "way"}}
		v.rules.Categories["abduction"] = abduction
		for _, k := range []alerts.Kind{alerts.KindAsked, alerts.KindCallerGiven} {
			v.rules.Moves[k] = alerts.Move{By: []alerts.Role{alerts.Dispatcher}}
		}
		for _, c := range []struct {
			more, answer string
			want         *api.Dropped
		}{
			{`"caller":{"number":"１３８ 0013 转 8"}`, "", nil},
			{`"caller":{"number":"` + strings.Repeat("1", 100) + `"}`, "", &api.Dropped{Caller: true}},
			{`"answers":{"gone":"yes","way":"东"}`, "东", &api.Dropped{Answers: true}},
			{`"answers":{"way":"` + strings.Repeat("东", intake.MaxAnswer+1) + `"}`, strings.Repeat("东", intake.MaxAnswer), &api.Dropped{Text: true}},
		} {
			taken := v.raise("hancun-post", desk, `{"category":"abduction","place":{"grid":"xinzhuang-1"},`+c.more+`}`)
			i, _ := v.at("hancun-post").Incident(taken.Incident)
			if got := i.GuidedAnswers["way"]; got != c.answer || !cmp.Equal(taken.Dropped, c.want) {
				t.Errorf("%.40s: answer %q, dropped %+v, want %+v", c.more, got, taken.Dropped, c.want)
			}
		}
	})
}

// Sixty street lamps from a village's Wi-Fi once used up the limit of the next phone's fire.
func TestSmallMattersLeaveRoomForAlarms(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		token := v.aPhone("xinzhuang", phoneSecret)
		for _, c := range []struct{ category, limit string }{{"dispute", raiseID}, {"abduction", residentAlarms}} {
			taken := 0
			for taken < 100 && v.post("xinzhuang", "/v1/alerts", token, map[string]any{"category": c.category}).status == http.StatusAccepted {
				taken++
			}
			if want := residentLimits[c.limit].phone.Burst; taken != want {
				t.Errorf("%s: %d reports were taken, want %d", c.category, taken, want)
			}
		}
	})
}
