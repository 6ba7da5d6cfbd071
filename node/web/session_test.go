package web

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
	"hivemesh/node/web/internal/session"
)

// An invitation becomes a card, and the card works at any station, also at one that did not know of it.
func TestAPhoneGetsIn(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		h, token := v.enrolled("xinzhuang", "admin", "volunteer")
		if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/session", token: token}); a.status != 200 || !strings.Contains(a.body, `"way":"card"`) {
			t.Errorf("the session of the enrolment: %d %s", a.status, a.body)
		}
		for _, at := range []alerts.StationID{"xinzhuang", "zhangyong", "hancun-post"} {
			a := v.signInCard(at, h, "")
			var in api.SessionBody
			a.json(t, &in)
			if a.status != 200 || in.Person.ID != "volunteer" || in.Method != api.AuthCard {
				t.Fatalf("at %s: %d %s", at, a.status, a.body)
			}
			if a := v.ask(at, request{method: "GET", path: "/v1/incidents", token: in.Token}); a.status != 200 {
				t.Errorf("at %s: %d", at, a.status)
			}
		}
	})
}

// A relayed challenge is useless: the phone's answer is only valid for the station that the phone connected to, and
// only once.
func TestARelayedChallenge(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		h, _ := v.enrolled("hancun-post", "admin", "officer")
		wanted := v.challenge("caojiawu-post")
		answered := h.sign(t, "zhangyong", wanted)
		form := api.SignInForm{Card: h.card, Challenge: wanted, Signature: answered}
		if a := v.post("caojiawu-post", "/v1/session", "", form); a.status != 401 || a.problem(t).Code != "wrong_signature" {
			t.Errorf("relayed: %d %s", a.status, a.body)
		}
		form.Signature = h.sign(t, "caojiawu-post", wanted)
		if a := v.post("caojiawu-post", "/v1/session", "", form); a.status != 200 {
			t.Fatalf("its own answer: %d %s", a.status, a.body)
		}
		if a := v.post("caojiawu-post", "/v1/session", "", form); a.status != 401 || a.problem(t).Code != "wrong_challenge" {
			t.Errorf("the same once more: %d %s", a.status, a.body)
		}
		late := v.challenge("caojiawu-post")
		time.Sleep(time.Minute)
		if a := v.post("caojiawu-post", "/v1/session", "", api.SignInForm{Card: h.card, Challenge: late, Signature: h.sign(t, "caojiawu-post", late)}); a.status != 401 {
			t.Errorf("after a minute: %d %s", a.status, a.body)
		}
		other := v.challenge("hancun-post")
		if a := v.post("caojiawu-post", "/v1/session", "", api.SignInForm{Card: h.card, Challenge: other, Signature: h.sign(t, "caojiawu-post", other)}); a.status != 401 {
			t.Errorf("another station's challenge: %d %s", a.status, a.body)
		}
	})
}

// A stolen village station can sign anything. Its sessions are not valid at a post, and its cards only for its own
// people of the public side.
func TestAStolenBoxsWord(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		for _, person := range []string{"admin", "dispatcher", "officer", "volunteer"} {
			token := v.deskToken("xinzhuang", person)
			for _, at := range []alerts.StationID{"hancun-post", "zhangyong"} {
				if a := v.ask(at, request{method: "GET", path: "/v1/session", token: token}); a.status != 401 {
					t.Errorf("a village's token for %s at %s: %d %s", person, at, a.status, a.body)
				}
			}
		}
		post := v.deskToken("hancun-post", "dispatcher")
		for at, want := range map[alerts.StationID]int{"hancun-post": 200, "caojiawu-post": 200, "xinzhuang": 401} {
			if a := v.ask(at, request{method: "GET", path: "/v1/session", token: post}); a.status != want {
				t.Errorf("a post's token at %s: %d, want %d: %s", at, a.status, want, a.body)
			}
		}
		thief := v.ports["xinzhuang"].server
		for person, want := range map[string]int{"admin": 401, "officer": 401, "neighbour": 401, "volunteer": 200} {
			h := newHandset(t)
			var err error
			if _, h.card, err = thief.enrolment.cards.newCard(alerts.PersonID(person), "", h.spki, time.Now()); err != nil {
				t.Fatal(err)
			}
			if a := v.signInCard("hancun-post", h, ""); a.status != want {
				t.Errorf("a village's card for %s: %d, want %d: %s", person, a.status, want, a.body)
			}
		}
		h := newHandset(t)
		var err error
		if _, h.card, err = thief.enrolment.cards.newCard("", "zhangyong", h.spki, time.Now()); err != nil {
			t.Fatal(err)
		}
		if a := v.signInCard("hancun-post", h, ""); a.status != 401 {
			t.Errorf("a village's card for another's kiosk: %d", a.status)
		}
	})
}

// A card is no longer valid once its person became an officer, or the issuing station was expelled.
func TestWhatACardWasWorth(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		for _, c := range []struct {
			name, person string
			change       func()
		}{ // in this order: an expelled station cannot invite
			{"promoted", "volunteer", func() {
				grants := []alerts.Grant{{Role: alerts.Officer}}
				if _, err := v.at("hancun-post").ChangePeople(t.Context(), alerts.Subject{}, "", "xinzhuang", []api.PersonChange{{ID: "volunteer", Grants: &grants}}); err != nil {
					t.Fatal(err)
				}
			}},
			{"expelled", "worker", func() {
				v.mu.Lock()
				defer v.mu.Unlock()
				v.expelled = map[alerts.StationID]bool{"xinzhuang": true}
			}},
		} {
			h, _ := v.enrolled("xinzhuang", "admin", c.person)
			var in api.SessionBody
			v.signInCard("hancun-post", h, "").json(t, &in)
			p := v.listenWith("hancun-post", in.Token, "d-"+c.person)
			p.count(t, "welcome", 1)
			c.change()
			within(t, 2*time.Second, func() {
				if code := p.closedWith(t); code != live.CloseEnded.Code {
					t.Errorf("%s: closed with %d", c.name, code)
				}
			})
			if a := v.ask("hancun-post", request{method: "GET", path: "/v1/session", token: in.Token}); a.status != 401 || a.problem(t).Code != "access_ended" {
				t.Errorf("%s: %d %s", c.name, a.status, a.body)
			}
		}
	})
}

// listenWith opens a websocket with a token.
func (v *town) listenWith(at alerts.StationID, token, device string) *phone {
	v.t.Helper()
	p := v.dial(at, nil)
	p.say(jsonOf(v.t, api.HelloFrame{Type: "hello", Token: token, Device: device}))
	synctest.Wait()
	return p
}

// A desk's websocket stays open for alarms after four unused hours and after the end of the shift. Only the password is
// needed to continue, and none while an alarm is open.
func TestADeskIsNeverSilenced(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("dispatcher", "li")
		a := v.post("hancun-post", "/v1/session", "", api.SignInForm{Login: "li", Password: goodPassword})
		var in api.SessionBody
		a.json(t, &in)
		if a.status != 200 || in.Method != api.AuthPassword || in.Idle != int(session.IdleLimit.Seconds()) {
			t.Fatalf("got %d %s", a.status, a.body)
		}
		p := v.listenWith("hancun-post", in.Token, "desk")
		get := func(token string) answer {
			return v.ask("hancun-post", request{method: "GET", path: "/v1/incidents", token: token})
		}
		time.Sleep(session.IdleLimit + time.Second)
		if a := get(in.Token); a.status != 401 || a.problem(t).Code != "idle" {
			t.Fatalf("after quiet hours: %d %s", a.status, a.body)
		}
		villager := v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk})
		taken := v.raise("xinzhuang", villager, abduction)
		p.count(t, "alarm", 1)
		if a := v.ask("hancun-post", request{method: "GET", path: "/v1/incidents/" + string(taken.Incident), token: in.Token}); a.status != 200 {
			t.Errorf("while it rings: %d %s", a.status, a.body)
		}
		if a := v.act("hancun-post", in.Token, taken.Incident, `{"kind":"stood_down"}`); a.status != 202 {
			t.Fatalf("while it rings: %d %s", a.status, a.body)
		}
		if a := v.ask("hancun-post", request{method: "GET", path: "/v1/incidents/" + string(taken.Incident), token: in.Token}); a.status != 401 {
			t.Errorf("when it is over: %d", a.status)
		}
		again := v.post("hancun-post", "/v1/session", in.Token, api.SignInForm{Login: "li", Password: goodPassword})
		var renewed api.SessionBody
		again.json(t, &renewed)
		if again.status != 200 || get(renewed.Token).status != 200 {
			t.Fatalf("renewed: %d %s", again.status, again.body)
		}
		time.Sleep(session.Life + time.Hour)
		if a := get(renewed.Token); a.status != 401 || a.problem(t).Code != "expired" {
			t.Errorf("after a shift: %d %s", a.status, a.body)
		}
		v.raise("xinzhuang", v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk}), strings.Replace(abduction, `"a1"`, `"a2"`, 1))
		p.count(t, "alarm", 2)
		v.ask("hancun-post", request{method: http.MethodDelete, path: "/v1/session", token: renewed.Token})
		if code := p.closedWith(t); code != live.CloseEnded.Code {
			t.Errorf("signed out: closed with %d", code)
		}
		v.ask("hancun-post", request{method: http.MethodDelete, path: "/v1/session", token: v.deskToken("hancun-post", "officer")}) // which also drops old ones
		if again := v.listenWith("hancun-post", renewed.Token, "desk"); len(again.got("welcome")) > 0 {
			t.Error("who signed out hears again")
			again.hangUp()
		}
	})
}

// A browser used at a desk is known for the next shift as well, but each person's failures are counted separately.
func TestADeskIsFamiliarToEveryShift(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("dispatcher", "li")
		a := v.post("hancun-post", "/v1/session", "", api.SignInForm{Login: "li", Password: goodPassword})
		if a.status != 200 {
			t.Fatalf("got %d %s", a.status, a.body)
		}
		var sent []string
		for _, c := range a.header.Values("Set-Cookie") {
			name, _, _ := strings.Cut(c, ";")
			sent = append(sent, name)
		}
		cookies := strings.Join(sent, "; ")
		s := v.ports["hancun-post"].server.enrolment.passwords
		if s.anyKnownBrowser(cookies) == "" || s.knownBrowserOf(cookies, "dispatcher") == "" || s.knownBrowserOf(cookies, "far") != "" || v.ports["caojiawu-post"].server.enrolment.passwords.anyKnownBrowser(cookies) != "" {
			t.Errorf("familiar by %q to %q, %q", cookies, s.knownBrowserOf(cookies, "dispatcher"), s.knownBrowserOf(cookies, "far"))
		}
	})
}

// A role granted just before a new sign-in applies to the websocket that continues.
func TestANewRoleCountsWhereTheLiveLinkGoesOn(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("far", "far")
		token := v.deskToken("hancun-post", "far")
		p := v.listenWith("hancun-post", token, "desk")
		v.raise("xinzhuang", v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk}), `{"category":"panic","id":"p1"}`)
		p.count(t, "alarm", 0) // panic calls police only
		v.mu.Lock()
		for n := range v.people {
			if v.people[n].ID == "far" {
				v.people[n].Roles = []alerts.Role{alerts.Dispatcher}
			}
		}
		v.mu.Unlock()
		if a := v.post("hancun-post", "/v1/session", token, api.SignInForm{Login: "far", Password: goodPassword}); a.status != 200 {
			t.Fatalf("signed in again: %d %s", a.status, a.body)
		}
		time.Sleep(2 * live.Tick)
		p.count(t, "alarm", 1)
	})
}

func (v *town) setPassword(person, login string) {
	v.t.Helper()
	hash, err := v.ports["hancun-post"].server.enrolment.access.Passwords.Hash(v.t.Context(), goodPassword)
	if err != nil {
		v.t.Fatal(err)
	}
	p, _ := v.at("hancun-post").Person(alerts.PersonID(person))
	change := []api.PersonChange{{ID: p.ID, Login: &login, Password: &hash}}
	if _, err := v.at("hancun-post").ChangePeople(v.t.Context(), alerts.Subject{}, "", p.Home, change); err != nil {
		v.t.Fatal(err)
	}
}

// Unknown logins and wrong passwords get the same answer. Guessing is slowed down, but not for a dispatcher at another
// address or in a known browser.
func TestGuessedPasswords(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("dispatcher", "li")
		sign := func(login, password, from, cookie string) answer {
			return v.post("hancun-post", "/v1/session", "", api.SignInForm{Login: login, Password: password}, map[string]string{"X-Forwarded-For": from, "Cookie": cookie})
		}
		first := sign("li", goodPassword, "10.1.1.1", "")
		var known string
		for _, c := range first.header.Values("Set-Cookie") {
			if strings.HasPrefix(c, "hive_hancun-post_browser=") {
				known, _, _ = strings.Cut(c, ";")
				if !strings.Contains(c, "Path=/v1/session") || !strings.Contains(c, "HttpOnly") {
					t.Errorf("cookie %q", c)
				}
			}
		}
		if known == "" {
			t.Fatalf("no cookie of the browser: %v", first.header)
		}
		nobody, wrong := sign("nobody", "guess guess guess", "10.1.1.9", ""), sign("li", "guess guess guess", "10.1.1.9", "")
		if nobody.body != wrong.body || wrong.status != 401 {
			t.Errorf("who has no login is told something else: %s and %s", nobody.body, wrong.body)
		}
		var last answer
		for range 12 {
			last = sign("li", "guess guess guess", "10.1.1.1", "")
		}
		if last.status != 429 || last.header.Get("Retry-After") == "" {
			t.Errorf("the guesser: %d %s", last.status, last.body)
		}
		if a := sign("li", goodPassword, "10.1.1.1", ""); a.status != 429 {
			t.Errorf("the guesser with the right one: %d", a.status)
		}
		if a := sign("li", goodPassword, "10.1.1.1", known); a.status != 200 {
			t.Errorf("the dispatcher at the same address: %d %s", a.status, a.body)
		}
		if a := sign("li", goodPassword, "10.1.1.2", ""); a.status != 200 {
			t.Errorf("the dispatcher at another one: %d %s", a.status, a.body)
		}
		if a := v.post("xinzhuang", "/v1/session", "", api.SignInForm{Login: "li", Password: goodPassword}); a.status != 403 || a.problem(t).Code != "not_here" {
			t.Errorf("at a village: %d %s", a.status, a.body)
		}
	})
}

// The kiosk's session can only be opened at its own address. Its page gets a card, and can use another station with it.
func TestTheKiosk(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		if a := v.post("xinzhuang", "/v1/session", "", api.SignInForm{Kiosk: true}); a.status != 403 || a.problem(t).Code != "not_the_kiosk" {
			t.Fatalf("at the station's own address: %d %s", a.status, a.body)
		}
		h := newHandset(t)
		var in api.SessionBody
		v.atKiosk("xinzhuang", func() { v.post("xinzhuang", "/v1/session", "", api.SignInForm{Kiosk: true, Key: h.spki}).json(t, &in) })
		if !in.Kiosk || in.Card == "" {
			t.Fatalf("got %+v", in)
		}
		v.raise("xinzhuang", in.Token, abduction)
		h.card = in.Card
		var there api.SessionBody
		v.signInCard("hancun-post", h, "").json(t, &there)
		if !there.Kiosk || there.Person.ID != api.KioskPerson("xinzhuang") {
			t.Fatalf("at the neighbour's: %+v", there)
		}
		again := v.raise("hancun-post", there.Token, abduction)
		if !again.Again {
			t.Error("the kiosk's alert was raised twice")
		}
		tablet, _ := v.enrolled("xinzhuang", "admin", "kiosk:xinzhuang")
		if a := v.signInCard("xinzhuang", tablet, ""); a.status != 200 || !strings.Contains(a.body, `"kiosk":true`) {
			t.Errorf("a tablet: %d %s", a.status, a.body)
		}
		admin := v.deskToken("hancun-post", "admin")
		if a := v.post("hancun-post", "/v1/people/kiosk:xinzhuang/end", admin, map[string]any{}); a.status != 422 {
			t.Errorf("a kiosk is ended: %d %s", a.status, a.body)
		}
		if a := v.post("hancun-post", "/v1/people/kiosk:xinzhuang/end", admin, map[string]any{"sign_out": true}); a.status != 202 {
			t.Errorf("its tablets are: %d %s", a.status, a.body)
		}
		if a := v.signInCard("xinzhuang", tablet, ""); a.status != 401 {
			t.Errorf("the tablet since: %d %s", a.status, a.body)
		}
	})
}

// An old card is renewed automatically, if the station may issue one.
func TestAnOldCard(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		h := newHandset(t)
		for _, c := range []struct {
			age       time.Duration
			at        alerts.StationID
			status    int
			renewed   bool
			otherwise string
		}{
			{access.CardLife / 3, "xinzhuang", 200, false, "a young card is left alone"},
			{access.CardLife * 2 / 3, "zhangyong", 200, false, "another village's word is not enough"},
			{access.CardLife * 2 / 3, "xinzhuang", 200, true, "her own village's is"},
			{3 * access.CardLife, "xinzhuang", 200, true, "age does not end it"},
		} {
			var err error
			if _, h.card, err = v.ports["hancun-post"].server.enrolment.cards.newCard("volunteer", "", h.spki, time.Now().Add(-c.age)); err != nil {
				t.Fatal(err)
			}
			a := v.signInCard(c.at, h, "")
			var in api.SessionBody
			a.json(t, &in)
			if a.status != c.status || (in.Card != "") != c.renewed {
				t.Errorf("%s: %d %s", c.otherwise, a.status, a.body)
			}
			if c.renewed {
				h.card = in.Card
				if a := v.signInCard("hancun-post", h, ""); a.status != 200 {
					t.Errorf("the new card: %d %s", a.status, a.body)
				}
			}
		}
	})
}

func TestWhatAPagePostsByItselfIsNoActivity(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.rules.SignIn = &alerts.SignInRules{IdleMinutes: 2}
		page := map[string]string{"Origin": v.at("hancun-post").Self().URL}
		for path, want := range map[string]int{"/v1/rules/form": 401, "/v1/session/active": 200} {
			token := v.deskToken("hancun-post", "dispatcher")
			time.Sleep(90 * time.Second)
			v.post("hancun-post", path, token, struct{}{}, page)
			time.Sleep(90 * time.Second)
			if a := v.ask("hancun-post", request{method: "GET", path: "/v1/session", token: token}); a.status != want {
				t.Errorf("after %s: %d %s", path, a.status, a.body)
			}
		}
	})
}
