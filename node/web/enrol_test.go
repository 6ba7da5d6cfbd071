package web

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// Looking at an invitation does not use it. The digits work at the issuing station only, the same phone may repeat the
// request, and nobody else can.
func TestAnInvitation(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		code, digits := v.invite("xinzhuang", "admin", "volunteer")
		var look struct {
			Person                 api.PersonInfo
			Phone, Password, First bool
		}
		for _, c := range []string{code, digits, strings.ReplaceAll(digits, " ", "")} {
			a := v.post("xinzhuang", "/v1/enrolments/look", "", map[string]string{"code": c})
			a.json(t, &look)
			if a.status != 200 || look.Person.Name != "姓名-volunteer" || !look.Phone || look.Password || look.First {
				t.Fatalf("look: %d %s", a.status, a.body)
			}
		}
		if a := v.post("zhangyong", "/v1/enrolments/look", "", map[string]string{"code": digits}); a.status != 404 {
			t.Errorf("digits at another station: %d", a.status)
		}
		enrol := func(h *handset) (answer, string) {
			a := v.post("xinzhuang", "/v1/enrolments", "", map[string]any{"code": digits, "key": h.spki})
			var out struct{ Card string }
			a.json(t, &out)
			return a, out.Card
		}
		mine, other := newHandset(t), newHandset(t)
		bad := v.post("xinzhuang", "/v1/enrolments", "", map[string]any{"code": digits, "key": []byte("no key")})
		if bad.status != 422 || bad.problem(t).Code != "bad_key" {
			t.Errorf("no key: %d %s", bad.status, bad.body)
		}
		_, first := enrol(mine)
		time.Sleep(20 * time.Second)
		if a, again := enrol(mine); again != first || first == "" {
			t.Errorf("asked again: %d, another card: %s", a.status, a.body)
		}
		if a, _ := enrol(other); a.status != 404 {
			t.Errorf("somebody else with the same code: %d", a.status)
		}
		time.Sleep(time.Minute)
		if a, _ := enrol(mine); a.status != 404 {
			t.Errorf("after a minute: %d", a.status)
		}
		late, _ := v.invite("xinzhuang", "admin", "worker")
		time.Sleep(access.InvitationLife)
		if a := v.post("xinzhuang", "/v1/enrolments/look", "", map[string]string{"code": late}); a.status != 404 {
			t.Errorf("after a day: %d", a.status)
		}
	})
}

// Guessing is slowed down at once. If many clients guess, digits stop working for a while, but links do not.
func TestGuessedDigits(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		code, digits := v.invite("xinzhuang", "admin", "volunteer")
		look := func(code, from string) answer {
			return v.post("xinzhuang", "/v1/enrolments/look", "", map[string]string{"code": code}, map[string]string{"X-Forwarded-For": from})
		}
		guess := func(n int) string {
			g := fmt.Sprintf("%08d", n)
			if g == strings.ReplaceAll(digits, " ", "") {
				return "99999999"
			}
			return g
		}
		held := 0
		for n := range 8 {
			if a := look(guess(n), "10.0.0.1"); a.status == 429 {
				held++
			}
		}
		if held != 3 {
			t.Errorf("one who guessed 8 times was held back %d times", held)
		}
		if a := look(digits, "10.0.0.2"); a.status != 200 {
			t.Errorf("the digits, after one address guessed: %d %s", a.status, a.body)
		}
		for n := range 6 {
			look(guess(100+n), fmt.Sprintf("10.0.1.%d", n))
		}
		if a := look(digits, "10.0.0.2"); a.status != 404 {
			t.Errorf("the digits, after many guessed: %d", a.status)
		}
		if a := look(code, "10.0.0.2"); a.status != 200 {
			t.Errorf("the link: %d %s", a.status, a.body)
		}
		_, more := v.invite("xinzhuang", "admin", "worker")
		if a := look(more, "10.0.0.3"); a.status != 200 {
			t.Errorf("digits made since: %d %s", a.status, a.body)
		}
	})
}

// Whoever can write to a post's data directory can create one invitation for the first admin.
func TestTheFirstAdmin(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		dir := t.TempDir()
		door, err := access.Open(dir, writeFile)
		if err != nil {
			t.Fatal(err)
		}
		*v.ports["hancun-post"].server.enrolment.access = *door
		codes, err := access.InviteFirstAdmin(dir, writeFile, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		if a := v.post("hancun-post", "/v1/enrolments/look", "", map[string]string{"code": codes.Link}); a.status != 200 || !strings.Contains(a.body, `"first":true`) {
			t.Fatalf("look: %d %s", a.status, a.body)
		}
		form := map[string]any{"code": codes.Link, "login": "yu", "password": "yu", "name": "余管理", "phone": "13800001111"}
		if a := v.post("hancun-post", "/v1/enrolments", "", form); a.status != 422 || a.problem(t).Code != "weak_password" {
			t.Errorf("a weak password: %d %s", a.status, a.body)
		}
		form["password"], form["phone"] = goodPassword, "1380000111"
		if a := v.post("hancun-post", "/v1/enrolments", "", form); a.status != 422 || a.problem(t).Where != "body.phone" {
			t.Errorf("a digit too few: %d %s", a.status, a.body)
		}
		form["phone"] = "13800001111"
		v.county.registry.older = []alerts.StationID{"xinzhuang"} // destroyed before it was upgraded
		if a := v.post("hancun-post", "/v1/enrolments", "", form); a.status != 409 || a.problem(t).Code != "older_stations" {
			t.Errorf("with a station of an older program: %d %s", a.status, a.body)
		}
		form["pass_over"] = []string{"xinzhuang"}
		a := v.post("hancun-post", "/v1/enrolments", "", form)
		v.county.registry.older = nil
		var out struct{ Session api.SessionBody }
		a.json(t, &out)
		if a.status != 200 || out.Session.Method != api.AuthPassword {
			t.Fatalf("enrol: %d %s", a.status, a.body)
		}
		if a := v.post("hancun-post", "/v1/enrolments", "", form); a.status != 200 {
			t.Errorf("the same again: %d %s", a.status, a.body)
		}
		form["login"] = "thief"
		if a := v.post("hancun-post", "/v1/enrolments", "", form); a.status != 404 {
			t.Errorf("somebody else: %d %s", a.status, a.body)
		}
		if a := v.post("hancun-post", "/v1/session", "", api.SignInForm{Login: "yu", Password: goodPassword}); a.status != 200 {
			t.Errorf("signs in: %d %s", a.status, a.body)
		}
		add := map[string]any{"id": "one", "home": "xinzhuang", "name": "新人", "phone": "13800002222", "grants": []alerts.Grant{{Role: alerts.Volunteer}}}
		one, two := v.post("hancun-post", "/v1/people", out.Session.Token, add), v.post("hancun-post", "/v1/people", out.Session.Token, add)
		if one.status != 202 || one.body != two.body {
			t.Errorf("added twice: %d %s, %d %s", one.status, one.body, two.status, two.body)
		}
	})
}

// Only a password that the record may still take is said to be stored.
func TestAPasswordThatIsNotInForce(t *testing.T) {
	for want, kept := range map[string]*api.Kept{"not_in_force": {Here: true}, "password_not_set": {Recorded: true, Refused: alerts.Stale}} {
		inOwnCounty(t, func(t *testing.T, v *town) {
			v.register()
			code, _ := v.invite("hancun-post", "admin", "dispatcher")
			v.ports["hancun-post"].server.enrolment.registers.tracker.station = &contestedRecord{outcomes: []*api.Kept{kept}, tries: 1}
			a := v.post("hancun-post", "/v1/enrolments", "", map[string]any{"code": code, "login": "li", "password": goodPassword})
			if got := a.problem(t).Code; got != want {
				t.Errorf("%s, want %s", got, want)
			}
		})
	}
}

// The answer does not reveal whether a number is known. The public side gets an SMS; a kiosk gives no invitation for a
// number, as it once did to anybody who typed it.
func TestALostKey(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		phone := func(id string) string {
			c, _ := v.at("hancun-post").Contact(alerts.PersonID(id))
			return c.Phone
		}
		ask := func(path, number, from string) answer {
			return v.post("hancun-post", path, "", map[string]string{"phone": number}, map[string]string{"X-Forwarded-For": from})
		}
		unknown, officer, known := ask("/v1/enrolments/lost", "13999999999", "10.0.0.1"), ask("/v1/enrolments/lost", phone("officer"), "10.0.0.2"), ask("/v1/enrolments/lost", "＋８６ "+strings.Replace(phone("volunteer"), "138", "１３８－", 1), "10.0.0.3")
		if unknown.status != 202 || unknown.body != known.body || known.status != 202 || officer.status != 202 {
			t.Errorf("got %+v, %+v, %+v", unknown, officer, known)
		}
		synctest.Wait()
		v.mu.Lock()
		texts := v.texts
		v.mu.Unlock()
		if len(texts) != 2 || texts[0] != phone("volunteer") {
			t.Fatalf("sent %v", texts)
		}
		code := regexp.MustCompile(`#(\w+)`).FindStringSubmatch(texts[1])[1]
		if a := v.post("hancun-post", "/v1/enrolments/look", "", map[string]string{"code": code}); a.status != 200 || !strings.Contains(a.body, "姓名-volunteer") {
			t.Errorf("the link of the text: %d %s", a.status, a.body)
		}
		if a := v.post("xinzhuang", "/v1/enrolments/kiosk", "", map[string]string{"phone": phone("volunteer")}); a.status != 403 {
			t.Errorf("from the network: %d", a.status)
		}
		v.atKiosk("xinzhuang", func() {
			here := func(number string) answer {
				return v.post("xinzhuang", "/v1/enrolments/kiosk", "", map[string]string{"phone": number})
			}
			known, unknown := here(phone("volunteer")), here("13900000000")
			if known.status != 200 || known.body != unknown.body || !strings.Contains(known.body, recoveryRemedy) || strings.Contains(known.body, `"link"`) {
				t.Errorf("at the kiosk: %+v, and for nobody's number %+v", known, unknown)
			}
		})
		if a := v.post("hancun-post", "/v1/enrolments", "", map[string]string{"code": code, "login": "he", "password": goodPassword}); a.status != 403 {
			t.Errorf("the text sets a password: %d %s", a.status, a.body)
		}
	})
}

// An invitation is worth what its maker may invite when it is used.
func TestAnInvitationDiesWithTheRightToMakeIt(t *testing.T) {
	grants := func(r alerts.Role) map[string]any { return map[string]any{"grants": []alerts.Grant{{Role: r}}} }
	for name, c := range map[string]struct {
		path string
		body map[string]any
		want int
	}{
		"the maker has a new name":       {"worker", map[string]any{"name": "新名"}, 200},
		"the maker was ended":            {"worker/end", map[string]any{}, 404},
		"the maker was signed out":       {"worker/end", map[string]any{"sign_out": true}, 404},
		"the maker was removed":          {"worker", map[string]any{"remove": true}, 404},
		"the maker's role is over":       {"worker", grants(alerts.Volunteer), 404},
		"the maker moved":                {"worker", map[string]any{"home": "zhangyong"}, 404},
		"the person is police now":       {"volunteer", grants(alerts.Officer), 404},
		"the person is a guard now":      {"volunteer", grants(alerts.Guard), 200},
		"she was signed out at one post": {"volunteer/end", map[string]any{"sign_out": true}, 404},
	} {
		t.Run(name, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.register()
				admin := v.deskToken("caojiawu-post", "admin")
				v.post("caojiawu-post", "/v1/people/worker", admin, grants(alerts.GridLeader))
				if a := v.ask("hancun-post", request{method: "GET", path: "/v1/people", token: v.deskToken("hancun-post", "worker")}); !strings.Contains(a.body, "姓名-volunteer") || strings.Contains(a.body, "姓名-neighbour") {
					t.Errorf("at a post, the leader chooses among %s", a.body)
				}
				code, _ := v.invite("hancun-post", "worker", "volunteer")
				if a := v.post("caojiawu-post", "/v1/people/"+c.path, admin, c.body); a.status != 202 {
					t.Fatalf("change: %d %s", a.status, a.body)
				}
				for _, path := range []string{"/v1/enrolments/look", "/v1/held"} {
					if a := v.post("hancun-post", path, "", map[string]string{"code": code}); a.status != c.want {
						t.Errorf("%s: %d %s", path, a.status, a.body)
					}
				}
				if a := v.post("hancun-post", "/v1/enrolments", "", map[string]any{"code": code, "key": newHandset(t).spki}); a.status != c.want {
					t.Errorf("enrol: %d %s", a.status, a.body)
				}
			})
		})
	}
}

// An older program gave invitations for a telephone number at its kiosk. Those that are still open are void.
func TestAnInvitationOfTheKioskIsVoid(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		codes, err := v.ports["xinzhuang"].server.enrolment.access.Invitations.Invite("volunteer", "kiosk", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		if a := v.post("xinzhuang", "/v1/enrolments", "", map[string]any{"code": codes.Link, "key": newHandset(t).spki}); a.status != 404 {
			t.Errorf("got %d %s", a.status, a.body)
		}
	})
}
