package relay

import (
	"testing"
	"time"
)

// Whenever the router forgets, a link is tried within routerEvery, and the other one at once after it.
func TestABoxSoonFindsThatItsRouterRefusesItsLinks(t *testing.T) {
	for _, relays := range [][]string{{"east"}, {"east", "west"}} {
		t.Run(relays[len(relays)-1], func(t *testing.T) {
			inCounty(t, func(c *county) {
				c.post("east")
				c.post("west")
				box := c.box("box", relays...)
				for phase := time.Duration(0); phase < heartbeat; phase += 300 * time.Millisecond {
					time.Sleep(4*heartbeat + phase)
					before := box.dialledLinks()
					c.net.ForgetMappings("box", true)
					time.Sleep(routerEvery + 200*time.Millisecond)
					for _, l := range before {
						if l.pipe.ctx.Err() == nil {
							c.t.Fatalf("at phase %v the link to %s still stands", phase, l.peer)
						}
					}
					if len(before) != len(relays) {
						c.t.Fatalf("the box had %d links", len(before))
					}
				}
			})
		})
	}
}
