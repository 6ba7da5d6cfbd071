package alerts

import "slices"

// DeliveryStatus is how far an alarm got with one person, from receipts. Answers are separate events and rank above
// it.
type DeliveryStatus string

// The delivery statuses, in order.
const (
	DeliveryUnreachable DeliveryStatus = "unreachable" // 未送达, shown with the reason
	DeliverySent        DeliveryStatus = "sent"        // 已发送
	DeliveryReached     DeliveryStatus = "reached"     // 已送达
	DeliveryOpened      DeliveryStatus = "opened"      // 已查看
	DeliveryReleased    DeliveryStatus = "released"    // 已解除: the device confirmed the stand-down
)

// Rank orders the statuses; 0 is none.
func (r DeliveryStatus) Rank() int {
	switch r {
	case DeliveryUnreachable:
		return 1
	case DeliverySent:
		return 2
	case DeliveryReached:
		return 3
	case DeliveryOpened:
		return 4
	case DeliveryReleased:
		return 5
	}
	return 0
}

// OwedWave returns the first wave meant for the listener, or the latest "search continues", whatever the device has
// heard; 0: none. It tells who should have been reached. Dispatchers are left out: they hear every alarm.
func (r *Rules) OwedWave(i *Incident, who Listener) int {
	if hasAnyRole(who.Roles, dispatchRoles) || i.mutedFor(&who) {
		return 0
	}
	for _, w := range slices.Backward(i.Waves) {
		if w.Continues && r.reaches(i, &w, &who) {
			return w.Number // replaces all earlier waves
		}
	}
	for k := range i.Waves {
		if w := &i.Waves[k]; r.reaches(i, w, &who) { // by ring or by name
			return w.Number
		}
	}
	return 0
}
