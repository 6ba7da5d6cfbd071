package web

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Everybody who sees the clue card sees whom to look for while the alarm is open. The reporter's phone number is for
// dispatchers. Only they and the reporter can enter either.
func TestWhoIsToldOfWhom(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.staffed("hancun")
		kiosk := v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk})
		in := v.raise("xinzhuang", kiosk, `{"id":"a1","category":"abduction","place":{"grid":"xinzhuang-1"},"answers":{"person":"红棉袄","seen_by":"seen"},"caller":{"number":"13900001234"}}`)
		v.record()
		told := func() (description, caller roleSet) {
			for _, r := range append([]alerts.Role{alerts.KioskRole}, personRoles...) {
				a := v.ask("hancun-post", request{method: http.MethodGet, path: "/v1/incidents/" + string(in.Incident), token: v.roleToken(r)})
				if strings.Contains(a.body, "红棉袄") {
					description += " " + roleSet(r)
				}
				if strings.Contains(a.body, "13900001234") {
					caller += " " + roleSet(r)
				}
			}
			return description, caller
		}
		description, caller := told()
		if diff := cmp.Diff((called + " auditor admin").fields(), description.fields()); diff != "" {
			t.Errorf("the description (-want +got): %s", diff)
		}
		if diff := cmp.Diff(atDesk.fields(), caller.fields()); diff != "" {
			t.Errorf("the caller (-want +got): %s", diff)
		}
		for kind, send := range map[alerts.Kind]string{
			alerts.KindDescribed: `{"kind":"described","answers":{"vehicle":"三轮"}}`, alerts.KindCallerGiven: `{"kind":"caller_given","name":"李"}`,
		} {
			if diff := cmp.Diff(atDesk.fields(), v.rolesLetIn(http.MethodPost, "/v1/incidents/"+string(in.Incident)+"/events", send).fields()); diff != "" {
				t.Errorf("%s (-want +got): %s", kind, diff)
			}
		}
		v.record()
		if a := v.act("hancun-post", v.roleToken(alerts.Dispatcher), in.Incident, `{"kind":"stood_down"}`); a.status != http.StatusAccepted {
			t.Fatal(a.body)
		}
		v.record()
		if description, _ := told(); len(description.fields()) > 0 {
			t.Errorf("after the end it is told to %s", description)
		}
	})
}

// The alarm does not wait for a description. Devices that heard it get the description with the incident, later ones
// with the alarm.
func TestADescriptionComesAfterItsAlarm(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.public("abduction")
		first := v.connect("xinzhuang", "volunteer", "first")
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		synctest.Wait()
		if len(first.got("alarm")) != 1 {
			t.Fatal("no alarm")
		}
		if a := v.act("hancun-post", v.signIn("hancun-post", "dispatcher"), in.Incident, `{"kind":"asked","answers":{"person":"红棉袄"}}`); a.status != http.StatusAccepted {
			t.Fatal(a.body)
		}
		synctest.Wait()
		if n := len(first.got("alarm")); n != 1 {
			t.Errorf("the device sounded %d times", n)
		}
		last := func(p *phone, kind string) string {
			frames := p.got(kind)
			if len(frames) == 0 {
				return ""
			}
			b, _ := json.Marshal(frames[len(frames)-1])
			return string(b)
		}
		if f := last(first, "incident"); !strings.Contains(f, "红棉袄") {
			t.Errorf("whoever searches is not told: %s", f)
		}
		late := v.connect("xinzhuang", "worker", "late")
		synctest.Wait()
		if f := last(late, "alarm"); !strings.Contains(f, "红棉袄") {
			t.Errorf("the alarm of who comes later lacks it: %s", f)
		}
	})
}

// public adds public questions to a category.
func (v *town) public(category string) {
	c := v.rules.Categories[category]
	c.Asks = []alerts.Question{{ID: "person", Name: alerts.Text{Zh: "谁", En: "who"}, Public: true}, {ID: "seen_by", Name: alerts.Text{Zh: "如何", En: "how"}}}
	v.rules.Categories[category] = c
	v.rules.Moves[alerts.KindAsked] = alerts.Move{By: []alerts.Role{alerts.Dispatcher}, Own: true}
}

// Descriptions that nobody could see, or that are too long, are refused.
func TestADescriptionThatNobodyCanBeTold(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.public("abduction")
		desk := v.signIn("hancun-post", "dispatcher")
		raise := func(id, category string) alerts.IncidentID {
			return v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), fmt.Sprintf(`{"id":%q,"category":%q,"place":{"lon":116.5,"lat":39.32}}`, id, category)).Incident
		}
		open, police, over := raise("1", "abduction"), raise("2", "domestic_violence"), raise("3", "abduction")
		if a := v.act("hancun-post", desk, over, `{"kind":"stood_down"}`); a.status != http.StatusAccepted {
			t.Fatal(a.body)
		}
		for _, c := range []struct {
			in     alerts.IncidentID
			send   string
			status int
			code   string
		}{
			{open, `{"kind":"described","answers":{"seen_by":"x"}}`, 422, "invalid"},
			{open, `{"kind":"described","answers":{"height":"x"}}`, 422, "invalid"},
			{open, `{"kind":"described"}`, 422, "invalid"},
			{open, `{"kind":"described","sha256":"00"}`, 422, "invalid"},
			{open, `{"kind":"described","photo":"no hash"}`, 422, "invalid"},
			{open, fmt.Sprintf(`{"kind":"described","answers":{"person":%q}}`, strings.Repeat("长", 201)), 422, "invalid"},
			{open, fmt.Sprintf(`{"kind":"caller_given","number":%q}`, strings.Repeat("1", 97)), 422, "invalid"},
			{police, `{"kind":"described","answers":{"person":"x"}}`, 422, "not_public"},
			{over, `{"kind":"described","answers":{"person":"x"}}`, 409, "alarm_over"},
			{over, `{"kind":"asked","answers":{"person":"x"}}`, 409, "alarm_over"},
			{over, `{"kind":"asked","answers":{"seen_by":"x"}}`, 202, ""},
			{open, `{"kind":"described","answers":{"person":"红棉袄"}}`, 202, ""},
			{open, `{"kind":"described","answers":{"person":""}}`, 202, ""},
		} {
			a := v.act("hancun-post", desk, c.in, c.send)
			if a.status != c.status || c.code != "" && a.problem(t).Code != c.code {
				t.Errorf("%.80s: %d %s", c.send, a.status, a.body)
			}
		}
	})
}
