package health

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
)

func TestTheCentreFollowsAPostsLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCounty(t, 0)
		centre, post := c.start("centre", t.TempDir()), c.start("near-post", t.TempDir())
		c.run(time.Minute)
		if got := centre.row(post.id).Report.Line; got != nil {
			t.Errorf("a post without a line shows %+v", got)
		}
		for _, left := range []uint32{300, 270} {
			post.line = api.LineReport{State: api.DeviceWorks, Lines: 30, LeftToday: left}
			c.run(time.Minute)
			if err := centre.save(); err != nil {
				t.Fatal(err)
			}
			got := map[string]float64{}
			samples(centre.row(post.id), func(name string, value float64, _ ...string) { got[name] = value })
			if got["line_works"] != 1 || got["line_calls_left"] != float64(left) {
				t.Errorf("with %d calls left, the metrics are %v", left, got)
			}
		}
	})
}
