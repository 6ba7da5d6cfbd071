package web

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"hivemesh/node/web/internal/live"
	"hivemesh/node/web/internal/session"
)

// A session that exceeds its limit is told how long to wait. It can still raise alerts, and other sessions of the same
// kiosk are not affected.
func TestASessionThatAsksTooMuchWaitsAndStillRaises(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		wild, calm := v.signIn("xinzhuang", "kiosk"), v.signIn("xinzhuang", "kiosk")
		look := func(token string) answer {
			return v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents", token: token})
		}
		asked := 0
		for ; asked < 10*int(session.RequestRate.Burst) && look(wild).status == 200; asked++ {
		}
		if asked < int(session.RequestRate.Burst) {
			t.Errorf("refused after %d requests, %v at once are allowed", asked, session.RequestRate.Burst)
		}
		a := look(wild)
		if a.status != 429 || a.problem(t).Code != "too_many" {
			t.Fatalf("after %d requests in a moment: %d %s", asked, a.status, a.body)
		}
		seconds, err := strconv.Atoi(a.header.Get("Retry-After"))
		if err != nil || seconds < 1 || seconds > 10 {
			t.Errorf("Retry-After %q", a.header.Get("Retry-After"))
		}
		v.raise("xinzhuang", wild, abduction)
		if a := look(calm); a.status != 200 {
			t.Errorf("the kiosk's other session: %d %s", a.status, a.body)
		}
		time.Sleep(time.Duration(seconds) * time.Second)
		if a := look(wild); a.status != 200 {
			t.Errorf("after the wait: %d %s", a.status, a.body)
		}
	})
}

// Alerts are limited far above what any person does. A refused one can be sent again with the same id; others are not
// affected.
func TestAlertsAreBoundedFarAboveWhatPeopleDo(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		wild, calm := v.signIn("xinzhuang", "kiosk"), v.signIn("xinzhuang", "kiosk")
		alert := func(n int) string {
			return fmt.Sprintf(`{"id":"flood-%d","category":"dispute","place":{"grid":"xinzhuang-1"}}`, n)
		}
		for n := range int(session.AlertRate.Burst) {
			v.raise("xinzhuang", wild, alert(n))
		}
		over := request{method: "POST", path: "/v1/alerts", token: wild, body: alert(-1)}
		for a := v.ask("xinzhuang", over); ; a = v.ask("xinzhuang", over) {
			if a.status == 202 { // the bucket refills while 400 are raised
				over.body = alert(int(time.Now().UnixNano()))
				continue
			}
			if p := a.problem(t); a.status != 429 || p.Code != "too_many" || a.header.Get("Retry-After") != "1" || p.Do[:8] != "call 110" {
				t.Fatalf("the alert beyond the bound: %d %v %s", a.status, a.header, a.body)
			}
			break
		}
		v.raise("xinzhuang", calm, alert(-2))
		time.Sleep(time.Second)
		v.raise("xinzhuang", wild, over.body)
	})
}

func TestHellosOfASessionAreBounded(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		token := v.signIn("xinzhuang", "volunteer")
		hello := func() *phone {
			p := v.dial("xinzhuang", nil)
			p.say(fmt.Sprintf(`{"type":"hello","device":"flaps","token":%q}`, token))
			return p
		}
		for n := range int(session.HelloRate.Burst) {
			p := hello()
			if len(p.got("welcome")) != 1 {
				t.Fatalf("hello %d was refused: %s", n, p.everything())
			}
			p.hangUp()
		}
		for n := 0; ; n++ {
			p := hello()
			if len(p.got("welcome")) == 1 && n < 100 {
				p.hangUp()
				continue
			}
			if p.last(t, "error")["code"] != "too_many" || p.closedWith(t) != live.CloseMany.Code {
				t.Fatalf("the hello beyond the bound: %s", p.everything())
			}
			break
		}
		v.connect("xinzhuang", "volunteer", "another").count(t, "welcome", 1)
		time.Sleep(2 * time.Second)
		hello().count(t, "welcome", 1)
	})
}

func TestAFloodOfFramesIsToldAndClosed(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		mad := v.connect("xinzhuang", "volunteer", "mad")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		mad.count(t, "alarm", 1)
		receipt := fmt.Sprintf(`{"type":"receipt","incident":%q,"wave":1,"state":"reached"}`, taken.Incident)
		for range int(live.FrameRate.Burst) {
			mad.say(receipt)
		}
		if got := mad.got("error"); len(got) != 0 {
			t.Fatalf("as many receipts as are allowed at once: %v", got)
		}
		mad.say(receipt)
		if mad.last(t, "error")["code"] != "too_many" || mad.closedWith(t) != live.CloseMany.Code {
			t.Errorf("beyond it: %s", mad.everything())
		}
	})
}

func TestPingsBeyondTheBoundAreSaid(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p := v.connect("xinzhuang", "volunteer", "d")
		for range int(live.PingRate.Burst) + 3 {
			p.say(`{"type":"ping"}`)
		}
		p.count(t, "pong", int(live.PingRate.Burst))
		if errs := p.count(t, "error", 3); errs[0]["code"] != "too_many" {
			t.Errorf("errors %v", errs)
		}
		time.Sleep(time.Second)
		p.say(`{"type":"ping"}`)
		p.count(t, "pong", int(live.PingRate.Burst)+1)
	})
}
