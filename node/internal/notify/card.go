package notify

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/node/internal/host/config"
)

// sparePercent of a card's limits is for all but alarms, lifelines and the duty telephone.
const sparePercent = 80

// card has when the SIM card sent its texts of the last day, in Unix seconds and in order. The operator suspends one that sends
// like an advertiser.
type card []int64

// renew forgets what is older than a day. What lies ahead, after the time was set back, counts from now.
func (c *card) renew(now time.Time) {
	for k := len(*c) - 1; k >= 0 && (*c)[k] > now.Unix(); k-- {
		(*c)[k] = now.Unix()
	}
	*c = (*c)[len(*c)-c.since(now.Add(-24*time.Hour)):]
}

func (c *card) since(t time.Time) int {
	k, _ := slices.BinarySearch(*c, t.Unix())
	return len(*c) - k
}

// cardLeftLocked returns how many more texts the card may send after a wait, within so many percent of its limits.
func (n *Notifier) cardLeftLocked(percent int, after time.Duration) int {
	perHour := *cmp.Or(n.cfg.InForce().CardPerHour, new(config.DefaultCardPerHour))
	return max(min(perHour*percent/100-n.card.since(n.bell.Now().Add(after-time.Hour)), n.cardDayLocked(percent, after)), 0)
}

// cardDayLocked is cardLeftLocked without the limit of an hour.
func (n *Notifier) cardDayLocked(percent int, after time.Duration) int {
	set := n.cfg.InForce()
	perDay := *cmp.Or(set.CardPerDay, new(max(config.DefaultCardPerDay, *cmp.Or(set.SMSPerDay, new(0)))))
	return max(perDay*percent/100-n.card.since(n.bell.Now().Add(after-24*time.Hour)), 0)
}
