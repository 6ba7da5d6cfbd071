package modemcheck

import (
	"context"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers/modem/modemsim"
)

func TestATestCallNamesTheStepThatFailed(t *testing.T) {
	for _, tc := range []struct {
		rings        bool
		answersAfter time.Duration
		result       sipline.State
		err          error
		want, advice string
	}{
		{false, 18 * time.Second, sipline.KeyPressed, nil, "passed passed passed passed", ""},
		{true, 18 * time.Second, sipline.HeardOut, nil, "passed passed passed failed", "DTMF"},
		{false, 3 * time.Second, sipline.KeyPressed, nil, "passed passed failed passed", "应答检测"},
		{false, 3 * time.Second, sipline.HeardOut, nil, "passed passed failed failed", "应答检测"},
		{true, 10 * time.Second, sipline.KeyPressed, nil, "passed passed unsure passed", "开通反极信号。"},
		{true, 0, sipline.NoAnswer, nil, "passed passed failed skipped", "重测并接听"},
		{true, 0, sipline.Busy, nil, "passed passed failed skipped", "拒接"},
		{false, 0, sipline.WrongNumber, nil, "passed failed skipped skipped", "prefix"},
		{false, 0, sipline.NoAnswer, alerts.Mistakef("密码不对", "wrong password"), "failed skipped skipped skipped", "密码不对"},
	} {
		inCounty(t, modemsim.Plain, func(c *county) {
			for id, modems := range c.testers {
				c.testers[id] = NewForLine(modems.cfg)
			}
			c.testers["box"].AttachLine(func(_ context.Context, _ string, onState func(sipline.State)) (sipline.State, error) {
				if tc.rings {
					onState(sipline.Ringing)
				}
				if tc.answersAfter > 0 {
					time.Sleep(tc.answersAfter)
					onState(sipline.PickedUp)
				}
				return tc.result, tc.err
			})
			c.starts("post", "other", adminsNumber, noLine)
			c.starts("other", "box", adminsNumber, noAnswer)
			c.starts("post", "box", "110", "invalid")
			c.starts("post", "box", adminsNumber, "")
			time.Sleep(time.Minute)
			var states, advice string
			for _, s := range c.latest().Steps {
				states, advice = states+" "+s.State, advice+s.Text.Zh
			}
			if states != " "+tc.want || !strings.Contains(advice, tc.advice) {
				c.t.Errorf("%+v: got%s, %q", tc, states, advice)
			}
		})
	}
}
