package node

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestRootResetsAnAdminsPassword(t *testing.T) {
	longTier(t)
	inOwnCounty(t, []string{post, caojiawu, xinzhuang}, func(m *mesh) {
		const fresh = "河边的第七棵老柳树发芽了"
		reset := func(at, who, refusal string) api.EnrolRequest {
			m.t.Helper()
			out, err := m.nodes[at].resetPassword(m.t.Context(), who)
			if err != nil || (out.Refused == nil) != (refusal == "") || out.Refused != nil && !strings.Contains(out.Refused.En, refusal) {
				m.t.Fatalf("%s at %s: %v, %v, want %q", who, at, out.Refused, err, refusal)
			}
			_, code, _ := strings.Cut(out.Link, "#")
			return api.EnrolRequest{Code: code, Login: out.Login, Password: fresh}
		}
		old, id := m.adminAtDesk()
		m.staffAtDesk(old, "li", alerts.Dispatcher)
		reset(post, "li", "yu  余管理")
		reset(xinzhuang, "yu", "at a post")

		late := reset(post, "138 0000 0001", "")
		time.Sleep(61 * time.Minute)
		m.must(http.StatusNotFound, post, "/v1/enrolments", "", late)

		for status := 0; status != http.StatusTooManyRequests; {
			status, _ = m.call(caojiawu, http.MethodPost, "/v1/session", "", api.SignInForm{Login: "yu", Password: "forgotten"})
		}
		form := reset(caojiawu, "余管理", "")
		if got := m.must(http.StatusOK, caojiawu, "/v1/enrolments/look", "", map[string]any{"code": form.Code})["login"]; got != "yu" {
			m.t.Errorf("the form begins with the login %v", got)
		}
		m.must(http.StatusUnprocessableEntity, caojiawu, "/v1/enrolments", "", api.EnrolRequest{Code: form.Code, Key: make([]byte, 65)})
		session := m.must(http.StatusOK, caojiawu, "/v1/enrolments", "", form)["session"].(map[string]any)
		if got := session["person"].(map[string]any)["id"]; got != id {
			m.t.Errorf("signed in as %s, want %s", got, id)
		}
		time.Sleep(2 * time.Minute)
		m.must(http.StatusNotFound, caojiawu, "/v1/enrolments", "", form)
		m.must(http.StatusUnauthorized, post, "/v1/people/"+id+"/invitation", old, nil)
		m.triesCode("wrong_password", post, "yu", "", "")
		admin := m.must(http.StatusOK, post, "/v1/session", "", api.SignInForm{Login: "yu", Password: fresh})["token"].(string)
		m.accessLogHas(admin, map[string]int{"people-reset-password": 2})

		link, _, _ := InviteFirstAdmin(m.configs[post].Dir)
		_, namesake := m.setsPassword(link, "yu2")
		time.Sleep(5 * time.Second)
		reset(post, "余管理", "several admins")
		form = reset(caojiawu, "yu2", "")
		m.must(http.StatusAccepted, post, "/v1/people/"+namesake+"/end", admin, map[string]any{})
		time.Sleep(5 * time.Second)
		m.must(http.StatusNotFound, caojiawu, "/v1/enrolments", "", form)
	})
}
