package node

import (
	"errors"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

// firstYear is the earliest year that an admin may confirm. An earlier one is a typing mistake.
const firstYear = 2000

// countyClock is the agreed time for the API, whose errors are problems.
type countyClock struct{ peerClock }

type peerClock interface {
	KnownTime() (time.Time, bool)
	ConfirmTime(time.Time) error
}

func (c countyClock) ConfirmTime(t time.Time) error {
	if t.UTC().Year() < firstYear {
		return api.ProblemOf(http.StatusUnprocessableEntity, "too_early",
			alerts.Mistakef("这个时间太早了，请核对年份。全县的时间没有改。", "this time is too early; check the year. The county's time has not changed"))
	}
	err := c.peerClock.ConfirmTime(t)
	if errors.Is(err, trust.ErrExpired) {
		return api.ProblemOf(http.StatusUnprocessableEntity, "after_certificate", alerts.Mistakef(
			"到这个时间，本站的证书已经到期，各站会互相断开，所以全县的时间没有改。请核对年份；如果没有填错，请技术人员先更换证书。",
			"by this time the station's certificate has ended and the stations would part, so the county's time has not changed. "+
				"Check the year; if it is right, have a technician replace the certificate first"))
	}
	return err
}

// lacksTimeServer returns a function that reports whether this is a post or centre whose machine says that no time server steers
// its clock. A demo runs on anybody's machine, and lacks nothing.
func (n *Node) lacksTimeServer(env Environment) func() bool {
	machine, tells := env.Network.(interface{ Synchronised() bool })
	needs := n.identity.Kind.Trusted() && !n.cfg.Demo
	return func() bool { return needs && tells && !machine.Synchronised() }
}
