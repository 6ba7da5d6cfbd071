package node

import (
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const deskPassword = "四个互不相干的词语放在一起"

// setsPassword uses an invitation at the post, and returns the session's token and person.
func (m *mesh) setsPassword(link, login string) (token, person string) {
	m.t.Helper()
	_, code, _ := strings.Cut(link, "#")
	form := api.EnrolRequest{Code: code, Login: login, Password: deskPassword, Name: "余管理", Phone: "13800000001"}
	s := m.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)
	return s["token"].(string), s["person"].(map[string]any)["id"].(string)
}

func (m *mesh) adminAtDesk() (token, person string) {
	link, _, err := InviteFirstAdmin(m.configs[post].Dir)
	if err != nil {
		m.t.Fatal(err)
	}
	return m.setsPassword(link, "yu")
}

func (m *mesh) staffAtDesk(admin, login string, role alerts.Role) (token, person string) {
	id := m.add(admin, post, login, role)
	return m.setsPassword(m.must(http.StatusOK, post, "/v1/people/"+id+"/invitation", admin, nil)["link"].(string), login)
}

// setsSignInRule changes a rule by the form, and returns what the admin was told that it takes away.
func (m *mesh) setsSignInRule(admin, field, value string) string {
	m.t.Helper()
	edits := []api.RuleEdit{{Do: "set", Section: "sign_in", Row: "sign_in", Field: field, Value: value}}
	text := m.must(http.StatusOK, post, "/v1/rules/form", admin, map[string]any{"edits": edits})["text"]
	told := m.must(http.StatusConflict, post, "/v1/rules", admin, map[string]any{"text": text})
	m.must(http.StatusAccepted, post, "/v1/rules", admin, map[string]any{"text": text, "confirm": told["confirm"]})
	time.Sleep(5 * time.Second)
	return told["detail"].(string)
}

// appShows returns oathtool's code for a time that is so far from now.
func (m *mesh) appShows(secret string, off time.Duration) string {
	out, err := exec.Command("oathtool", "--totp", "-b", "--now", fmt.Sprint("@", time.Now().Add(off).Unix()), secret).Output()
	if err != nil {
		m.t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

// triesCode signs in with the right password, and expects a problem's code, or none. It returns the token or the offered secret.
func (m *mesh) triesCode(want, at, login, code, secret string) string {
	m.t.Helper()
	_, out := m.call(at, http.MethodPost, "/v1/session", "", api.SignInForm{Login: login, Password: deskPassword, OTP: code, OTPSecret: secret})
	if got, _ := out["code"].(string); got != want {
		m.t.Fatalf("%s at %s: %v, want %q", login, at, out, want)
	}
	if factor, offered := out["factor"].(map[string]any); offered {
		return factor["secret"].(string)
	}
	token, _ := out["token"].(string)
	return token
}

// accessLogHas checks how often each text occurs in the posts' logs of access.
func (m *mesh) accessLogHas(admin string, want map[string]int) {
	m.t.Helper()
	time.Sleep(10 * time.Second)
	_, _, lines := m.fetch(post, http.MethodGet, "/v1/access-log", admin, nil)
	for text, n := range want {
		if got := strings.Count(string(lines), text); got != n {
			m.t.Errorf("the log of access has %s %d times, want %d", text, got, n)
		}
	}
}

func TestASecondFactorAtEveryDoor(t *testing.T) {
	longTier(t)
	if _, err := exec.LookPath("oathtool"); err != nil {
		t.Skip("needs oathtool: make oathtool")
	}
	inOwnCounty(t, []string{post, caojiawu, xinzhuang}, func(m *mesh) {
		admin, _ := m.adminAtDesk()
		_, li := m.staffAtDesk(admin, "li", alerts.Dispatcher)
		if told := m.setsSignInRule(admin, "second_factor", "是"); !strings.Contains(told, "余管理") {
			m.t.Errorf("the admin is not told who needs an app: %s", told)
		}
		secret := m.triesCode("otp_setup", post, "yu", "", "")
		m.triesCode("wrong_otp", post, "yu", m.appShows(secret, -time.Minute), secret)
		code := m.appShows(secret, 0)
		m.triesCode("", post, "yu", code[:3]+"　"+code[3:], secret)
		time.Sleep(15 * time.Second)
		m.triesCode("otp_needed", caojiawu, "yu", "", "")
		m.triesCode("used_otp", post, "yu", code, "")
		m.triesCode("used_otp", caojiawu, "yu", code, "")
		m.triesCode("", caojiawu, "yu", m.appShows(secret, 30*time.Second), "")

		lost := m.setsFactorCutOff()
		m.triesCode("wrong_otp", post, "yu", m.appShows(lost, 0), lost) // a password alone replaces no factor
		for range 10 {
			m.triesCode("wrong_otp", post, "li", "12345", "")
		}
		m.triesCode("too_many_tries", post, "li", m.appShows(lost, 30*time.Second), "")
		m.replacesLostPhone(admin, li, lost)

		for _, path := range []string{"/v1/changes", "/v1/people", "/v1/people/" + li} {
			if status, _, body := m.fetch(post, http.MethodGet, path, admin, nil); status != http.StatusOK || strings.Contains(string(body), secret) {
				m.t.Errorf("%s: %d, or it has the secret", path, status)
			}
		}
		if box, held := m.holds(xinzhuang, secret), m.holds(post, secret); len(box) > 0 || len(held) != 1 {
			m.t.Errorf("the secret is in %v and %v, want the post's register alone", box, held)
		}
		m.liftsFactor()
		m.accessLogHas(admin, map[string]int{`"new-factor"`: 3, `"lift-factor"`: 1, "used_otp": 3, "otp_needed": 0, secret: 0})
		office := loggedOffice{mesh: m}
		for _, c := range []struct {
			query, line string
			want        int
		}{
			{"kind=command", "people-lift-factor 余管理", 1},
			{"kind=sign_in", "password code_asked 余管理", 5},
			{"kind=credentials", "new-password code_asked li", 1},
			{"failed=true", "code_asked", 0},
		} {
			if lines, _ := office.search(admin, c.query); strings.Count(fmt.Sprint(lines), c.line) != c.want {
				m.t.Errorf("%s: %q, want %q %d times", c.query, lines, c.line, c.want)
			}
		}
	})
}

// setsFactorCutOff has li meet the rule at a post that is cut off and restarts.
func (m *mesh) setsFactorCutOff() (secret string) {
	m.net.Isolate(caojiawu)
	time.Sleep(30 * time.Second)
	secret = m.triesCode("otp_setup", caojiawu, "li", "", "")
	code := m.appShows(secret, 30*time.Second)
	m.triesCode("", caojiawu, "li", code, secret)
	m.stop(caojiawu)
	m.start(caojiawu)
	m.triesCode("used_otp", caojiawu, "li", code, "")
	time.Sleep(time.Minute)
	m.triesCode("", caojiawu, "li", m.appShows(secret, 0), "")
	m.net.Heal()
	time.Sleep(90 * time.Second)
	m.triesCode("", post, "li", m.appShows(secret, 0), "")
	return secret
}

// replacesLostPhone invites li again. She then changes her password, and keeps the new factor.
func (m *mesh) replacesLostPhone(admin, li, lost string) {
	_, code, _ := strings.Cut(m.must(http.StatusOK, post, "/v1/people/"+li+"/invitation", admin, nil)["link"].(string), "#")
	form := api.EnrolRequest{Code: code, Login: "li", Password: deskPassword}
	secret := m.must(http.StatusUnauthorized, post, "/v1/enrolments", "", form)["factor"].(map[string]any)["secret"].(string)
	form.OTP, form.OTPSecret = m.appShows(secret, -30*time.Second), secret
	token := m.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)["token"].(string)
	m.must(http.StatusUnauthorized, post, "/v1/enrolments", "", api.EnrolRequest{Code: code, Login: "li", Password: deskPassword})
	m.triesCode("wrong_otp", post, "li", m.appShows(lost, 30*time.Second), "")

	change := api.ChangePersonRequest{Current: deskPassword, Password: deskPassword}
	m.must(http.StatusUnauthorized, post, "/v1/people/"+li, token, change)
	change.OTP = m.appShows(secret, 0)
	m.must(http.StatusAccepted, post, "/v1/people/"+li, token, change)
	time.Sleep(30 * time.Second)
	m.triesCode("", caojiawu, "li", m.appShows(secret, 0), "")
}

func (m *mesh) liftsFactor() {
	for login, lifts := range map[string]bool{"li": false, "nobody": false, "yu": true} {
		if out, _ := m.nodes[post].liftFactor(m.t.Context(), login); lifts != (out.Refused == nil) {
			m.t.Errorf("lifting it for %s: %v", login, out.Refused)
		}
	}
	m.triesCode("otp_needed", caojiawu, "yu", "", "")
	m.triesCode("", post, "yu", "", "")
	m.triesCode("otp_setup", post, "yu", "", "")
	time.Sleep(15 * time.Second)
	m.triesCode("otp_setup", caojiawu, "yu", "", "")
}

func TestIdlenessSparesWhoIsOnDuty(t *testing.T) {
	inOwnCounty(t, []string{post, caojiawu}, func(m *mesh) {
		admin, _ := m.adminAtDesk()
		desk, _ := m.staffAtDesk(admin, "li", alerts.Dispatcher)
		officer, wang := m.staffAtDesk(admin, "wang", alerts.Officer)
		phone, reader, left := m.phoneOf(admin, wang, post), m.triesCode("", post, "li", "", ""), m.triesCode("", post, "yu", "", "")
		m.setsSignInRule(admin, "idle_minutes", "2 分钟")
		is := func(want any, at string, tokens ...string) {
			m.t.Helper()
			for k, token := range tokens {
				if _, out := m.call(at, http.MethodGet, "/v1/session", token, nil); out["code"] != want {
					m.t.Errorf("session %d: %v, want %v", k, out["code"], want)
				}
			}
		}
		for _, token := range []string{desk, officer, left} {
			m.listen(post, token)
		}
		for range 2 {
			is(nil, post, left, reader)
			m.must(http.StatusOK, post, "/v1/session/active", admin, nil)
			time.Sleep(70 * time.Second)
		}
		m.must(http.StatusUnauthorized, post, "/v1/session/active", left, nil)
		is(nil, post, admin, desk, officer, phone)
		is("locked", post, left, reader)

		m.stop(caojiawu)
		m.start(caojiawu)
		m.listen(caojiawu, desk)
		is(nil, caojiawu, desk)
		is("locked", caojiawu, left)

		m.accessLogHas(admin, map[string]int{`"idle"`: 3})

		m.must(http.StatusAccepted, post, "/v1/alerts", reader, map[string]any{"id": "fire", "category": "fire", "place": map[string]any{"grid": xinzhuang}})
		time.Sleep(time.Second)
		is(nil, post, reader)
		is("locked", post, left)
		m.setsSignInRule(admin, "idle_minutes", "")
		if text, _ := m.nodes[post].ConfigText(alerts.KindRulesSet); strings.Contains(string(text), "\nsign_in") {
			m.t.Error("the key stays, which older programs refuse")
		}
	})
}

func TestNobodyChangesHisOwnRoles(t *testing.T) {
	inOwnCounty(t, []string{post, caojiawu}, func(m *mesh) {
		admin, me := m.adminAtDesk()
		other, _ := m.staffAtDesk(admin, "li", alerts.Admin)
		type body = map[string]any
		own, with := "/v1/people/"+me, func(g alerts.Grant) []alerts.Grant { return []alerts.Grant{{Role: alerts.Admin}, g} }
		m.setsSignInRule(admin, "no_own_roles", "是")
		m.must(http.StatusAccepted, post, own, other, body{"grants": with(alerts.Grant{Role: "lawyer"})})
		time.Sleep(5 * time.Second)
		edits := []api.RuleEdit{{Do: "set", Section: "roles", Row: "lawyer", Field: "as", Value: "grid_leader"}}
		rules := m.must(http.StatusOK, post, "/v1/rules/form", admin, body{"edits": edits})["text"]
		for door, c := range map[string]struct {
			path string
			body body
		}{
			"a role":    {own, body{"grants": with(alerts.Grant{Role: alerts.Auditor})}},
			"an area":   {own, body{"grants": with(alerts.Grant{Role: "lawyer", Area: xinzhuang})}},
			"a time":    {own, body{"grants": with(alerts.Grant{Role: "lawyer", Until: time.Now().Add(time.Hour)})}},
			"a move":    {own, body{"home": caojiawu}},
			"removal":   {own, body{"remove": true}},
			"an end":    {own + "/end", body{"roles": []string{"lawyer"}}},
			"in bulk":   {"/v1/stations/" + post + "/people", body{"people": []body{{"person": me, "grants": with(alerts.Grant{Role: alerts.Auditor})}}}},
			"the rules": {"/v1/rules", body{"text": rules}},
		} {
			if status, out := m.call(post, http.MethodPost, c.path, admin, c.body); !strings.Contains(fmt.Sprint(out["zh"]), "另一位管理员") {
				m.t.Errorf("%s: %d %v", door, status, out)
			}
		}
		m.must(http.StatusAccepted, post, own, admin, body{"name": "余主任", "grants": with(alerts.Grant{Role: "lawyer"})})
	})
}
