package agreedtime

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAMomentKeepsItsAgeWhenTheAgreedTimeSteps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ahead := 20 * 24 * time.Hour
		now := func() time.Time { return time.Now().Add(ahead) }
		c, moment := New(now), time.Now()
		first := c.At(moment)
		time.Sleep(time.Minute)
		ahead += 30 * time.Millisecond
		if again := c.At(moment); !again.Equal(first) {
			t.Errorf("a small correction moved %v to %v", first, again)
		}
		ahead = -10 * 365 * 24 * time.Hour
		if age := now().Sub(c.At(moment)); age != time.Minute {
			t.Errorf("after the step a moment of a minute ago is %v old", age)
		}
		if back := c.Local(c.At(moment)); !back.Equal(moment) || !c.At(time.Time{}).IsZero() {
			t.Errorf("%v came back as %v, and no time as %v", moment, back, c.At(time.Time{}))
		}
	})
}
