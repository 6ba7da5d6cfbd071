package node

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// A post's token is valid at every post. Signing out once counted at one of them, and a new password at none.
func TestASessionEndsAtEveryPost(t *testing.T) {
	inOwnCounty(t, []string{post, caojiawu}, func(m *mesh) {
		passwords := []string{"四个互不相干的词语放在一起", "another four unrelated words", "and a third time lucky"}
		enrol := func(link, password string) map[string]any {
			_, code, _ := strings.Cut(link, "#")
			form := map[string]any{"code": code, "login": "yu", "password": password, "name": "余管理", "phone": "＋８６ １３８-0000-0001"}
			return m.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)
		}
		signIn := func(password string) string { // by the number, in another spelling
			return m.must(http.StatusOK, post, "/v1/session", "", map[string]any{"login": "138 0000 0001", "password": password})["token"].(string)
		}
		valid := func(at, token string) bool {
			status, _ := m.call(at, http.MethodGet, "/v1/session", token, nil)
			return status == http.StatusOK
		}
		ends := func(what, token string, by func()) {
			m.t.Helper()
			m.eventually(30*time.Second, "valid at the other post before "+what, func() bool { return valid(caojiawu, token) })
			closed := m.listen(caojiawu, token)
			by()
			select {
			case code := <-closed:
				if code != 4001 || valid(post, token) || valid(caojiawu, token) {
					m.t.Errorf("%s: closed with %d, or the token is still valid", what, code)
				}
			case <-time.After(20 * time.Second):
				m.t.Fatalf("%s: the socket at the other post stays open", what)
			}
		}
		link, _, err := InviteFirstAdmin(m.configs[post].Dir)
		if err != nil {
			m.t.Fatal(err)
		}
		first := enrol(link, passwords[0])
		admin, me := first["token"].(string), first["person"].(map[string]any)["id"].(string)
		if c, _ := m.nodes[post].Contact(alerts.PersonID(me)); c.Phone != "13800000001" {
			m.t.Errorf("the number is %q", c.Phone)
		}
		invite := func(token string) string {
			return m.must(http.StatusOK, post, "/v1/people/"+me+"/invitation", token, nil)["link"].(string)
		}
		phone := m.enrol(post, invite(admin))
		_, carded := phone.signIn(post)
		desk := signIn(passwords[0])
		for what, token := range map[string]string{"a desk signs out": desk, "a phone signs out": carded} {
			ends(what, token, func() { m.call(post, http.MethodDelete, "/v1/session", token, nil) })
		}
		m.stop(caojiawu)
		m.start(caojiawu)
		ends("a new password", admin, func() {
			if valid(caojiawu, desk) {
				m.t.Error("a restart undoes signing out")
			}
			m.must(http.StatusAccepted, post, "/v1/people/"+me, admin, map[string]any{"current_password": passwords[0], "password": passwords[1]})
		})
		admin = signIn(passwords[1])
		ends("a reset", admin, func() { enrol(invite(admin), passwords[2]) })
		if status, _ := phone.signIn(caojiawu); status != http.StatusOK {
			m.t.Errorf("the phone's card is no longer taken: %d", status)
		}
	})
}
