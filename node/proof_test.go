package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Whoever finds an admin's page open, or holds his phone, does not get round the second factor.
func TestAnOpenPageIsNotThePerson(t *testing.T) {
	if _, err := exec.LookPath("oathtool"); err != nil {
		t.Skip("needs oathtool: make oathtool")
	}
	inOwnCounty(t, []string{post}, func(m *mesh) {
		type body = map[string]any
		page, me := m.adminAtDesk()
		_, other := m.staffAtDesk(page, "li", alerts.Admin)
		clerk, admins := m.add(page, post, "王文书", alerts.Dispatcher), []alerts.Grant{{Role: alerts.Admin}}
		future := m.must(http.StatusAccepted, post, "/v1/people", page, body{
			"home": post, "name": "接班人", "grants": []alerts.Grant{{Role: alerts.Volunteer}, {Role: alerts.Admin, From: time.Now().Add(time.Hour)}},
		})["person"].(string)
		time.Sleep(11 * time.Minute)
		phone := m.phoneOf(page, me, post) // without the rule, nothing is asked
		m.setsSignInRule(page, "second_factor", "是")
		secret := m.triesCode("otp_setup", post, "yu", "", "")
		page = m.triesCode("", post, "yu", m.appShows(secret, 0), secret)
		signedInAt := time.Now()
		time.Sleep(11 * time.Minute)

		edits := []api.RuleEdit{{Do: "set", Section: "sign_in", Row: "sign_in", Field: "second_factor", Value: "否"}}
		rules := m.must(http.StatusOK, post, "/v1/rules/form", page, body{"edits": edits})["text"]
		confirm := m.must(http.StatusOK, post, "/v1/rules/check", page, body{"text": rules})["confirm"]
		steps := []struct {
			path string
			body body
		}{
			{"/v1/people/" + other + "/invitation", nil},
			{"/v1/people/" + future + "/invitation", nil},
			{"/v1/people", body{"home": post, "name": "新人", "grants": admins}},
			{"/v1/stations/" + post + "/people", body{"people": []body{{"person": clerk, "grants": admins}}}},
			{"/v1/people/" + future, body{"grants": admins}},
			{"/v1/rules", body{"text": rules, "confirm": confirm}},
		}
		refused := func(how, token string) {
			m.t.Helper()
			for _, s := range steps {
				if _, out := m.call(post, http.MethodPost, s.path, token, s.body); out["code"] != "sign_in_again" {
					t.Errorf("%s, %s: %v", how, s.path, out)
				}
			}
		}
		refused("the open page", page)
		refused("his phone", phone)
		list := func(path, choices string) []byte {
			const part = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n"
			form := fmt.Sprintf(part+part+"--b--", "file", "name,home,roles\n名单甲,"+post+",admin\n", "choices", choices)
			return (&loggedOffice{mesh: m}).send(http.MethodPost, path, page, "multipart/form-data; boundary=b", form)
		}
		var preview api.ListPreview
		_ = json.Unmarshal(list("/v1/lists/people/check", "{}"), &preview) // without it, the next answer is another refusal
		if answer := list("/v1/lists/people", `{"accept":true,"confirm":"`+preview.Confirm+`"}`); !strings.Contains(string(answer), "sign_in_again") {
			t.Errorf("a list that makes an admin: %s", answer)
		}
		m.must(http.StatusNoContent, post, "/v1/clock", page, body{"time": signedInAt})
		refused("with the time set back", page)
		m.must(http.StatusNoContent, post, "/v1/clock", page, body{"time": time.Now()})

		m.must(http.StatusOK, post, "/v1/people/"+clerk+"/invitation", phone, nil)
		m.must(http.StatusAccepted, post, "/v1/people/"+other, page, body{"name": "李主任", "grants": []alerts.Grant{{Role: alerts.Admin, Until: time.Now().Add(time.Hour)}}})
		m.setsSignInRule(page, "idle_minutes", "60")

		page = m.triesCode("", post, "yu", m.appShows(secret, 0), "")
		for _, c := range []struct {
			proof api.InvitationRequest
			want  any
		}{
			{api.InvitationRequest{}, "proof_needed"}, // however fresh the session
			{api.InvitationRequest{Current: deskPassword}, "otp_needed"},
			{api.InvitationRequest{Current: "a guess", OTP: m.appShows(secret, 30*time.Second)}, "wrong_password"},
			{api.InvitationRequest{Current: deskPassword, OTP: m.appShows(secret, 30*time.Second)}, nil},
		} {
			if _, out := m.call(post, http.MethodPost, "/v1/people/"+me+"/invitation", page, c.proof); out["code"] != c.want {
				t.Errorf("he invites himself with %+v: %v, want %v", c.proof, out, c.want)
			}
		}
		rules = m.must(http.StatusOK, post, "/v1/rules/form", page, body{"edits": edits})["text"]
		steps[len(steps)-1].body = body{"text": rules, "confirm": m.must(http.StatusOK, post, "/v1/rules/check", page, body{"text": rules})["confirm"]}
		for _, s := range steps {
			if status, out := m.call(post, http.MethodPost, s.path, page, s.body); status >= http.StatusMultipleChoices {
				t.Errorf("just signed in, %s: %s", s.path, fmt.Sprint(status, out))
			}
			time.Sleep(5 * time.Second)
		}
	})
}
