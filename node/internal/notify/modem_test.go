package notify

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/notifiers/modem/modemsim"
)

const adminsNumber = "13700000009"

func (p *post) testModem(number string) (refusal string) {
	_, err := p.notifier.tester.Start(p.t.Context(), roomtest.Post, number)
	if problem := (*api.Problem)(nil); errors.As(err, &problem) {
		return problem.Code
	}
	return ""
}

func TestAnAlarmEndsATestOfTheModem(t *testing.T) {
	atThePost(t, func(p *post) {
		admin := p.network.Phone(adminsNumber)
		p.testModem(adminsNumber)
		p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade1})
		if p.wait(5 * time.Second); admin.Status().State != modemsim.Ringing {
			t.Fatalf("the admin's phone is %v", admin.Status())
		}
		p.gets("vol-gao", 10*time.Second, fire)
		test, _ := p.notifier.tester.Latest(context.Background(), roomtest.Post)
		if call := test.Steps[4]; test.Running || !strings.Contains(call.Text.En, "gave way") || admin.Status().State != modemsim.Idle {
			t.Errorf("after the alarm's text the test is %+v, and the admin's phone %v", test, admin.Status())
		}
		for n := 0; n < 120 && p.phone("vol-gao").Calls() == 0; n++ {
			p.wait(time.Second)
		}
		if refusal := p.testModem(adminsNumber); refusal != "modem_in_use" {
			t.Errorf("a test during the alarm's call, while the phone is %v: %q", p.phone("vol-gao").Status(), refusal)
		}
	})
}

func TestALifelinesNumberTestsNoModem(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "villager-ren", Phone: new(adminsNumber), Lifeline: new("东街12号")})
		if refusal := p.testModem("+86 " + adminsNumber); refusal != "is_lifeline" {
			t.Errorf("refusal %q", refusal)
		}
	})
}

func TestAModemThatCannotCallShowsAsFailingAndStillTexts(t *testing.T) {
	atThePost(t, func(p *post) {
		p.module.SetVoLTE(false)
		p.wait(time.Minute + time.Second)
		state, _ := p.notifier.Devices()
		troubles := p.notifier.troubles()
		if state != api.DeviceFails || len(troubles) != 1 || !strings.Contains(troubles[0].Text.Zh, `发送 AT+QCFG="ims",1`) {
			t.Errorf("the modem %s, with %+v", state, troubles)
		}
		p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets("vol-gao", 15*time.Second, fire)
	})
}
