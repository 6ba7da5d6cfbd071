package modemcheck

import (
	"context"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers/modem/modemsim"
)

func TestATestCallNamesTheStepThatFailed(t *testing.T) {
	for _, tc := range []struct {
		rings        bool
		result       sipline.State
		err          error
		want, advice string
	}{
		{false, sipline.KeyPressed, nil, "passed passed passed passed", ""},
		{true, sipline.HeardOut, nil, "passed passed passed failed", "DTMF"},
		{true, sipline.NoAnswer, nil, "passed passed failed skipped", "重测并接听"},
		{true, sipline.Busy, nil, "passed passed failed skipped", "拒接"},
		{false, sipline.WrongNumber, nil, "passed failed skipped skipped", "prefix"},
		{false, sipline.NoAnswer, alerts.Mistakef("密码不对", "wrong password"), "failed skipped skipped skipped", "密码不对"},
	} {
		inCounty(t, modemsim.Plain, func(c *county) {
			for id, modems := range c.testers {
				c.testers[id] = NewForLine(modems.cfg)
			}
			c.testers["box"].AttachLine(func(_ context.Context, _ string, onState func(sipline.State)) (sipline.State, error) {
				if tc.rings {
					onState(sipline.Ringing)
				}
				return tc.result, tc.err
			})
			c.starts("post", "other", adminsNumber, noLine)
			c.starts("other", "box", adminsNumber, noAnswer)
			c.starts("post", "box", "110", "invalid")
			c.starts("post", "box", adminsNumber, "")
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
