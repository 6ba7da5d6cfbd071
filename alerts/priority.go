package alerts

// Priority decides what comes first when not everything can be sent, judged or shown at once. Lower values never wait
// for higher ones. Under overload the highest values are delayed or dropped first; alarms never are.
type Priority uint8

// The priorities, most urgent first.
const (
	PriorityAlarm     Priority = iota // starts, extends or ends an alarm
	PriorityDecision                  // what people act on: decisions, answers, clues
	PriorityNote                      // what people read later
	PriorityPosition                  // positions of people
	PriorityStatistic                 // receipt counts and station lists
	PriorityCount                     // the number of priorities
)

// PriorityOf returns the priority of events of kind k. Unknown kinds are not urgent.
func PriorityOf(k Kind) Priority {
	switch row, known := rowOf(k); {
	case row.countywide && !row.calm:
		return PriorityAlarm
	case k == KindReceipts:
		return PriorityStatistic
	case k == KindNote, k == KindConfigPart, !known:
		return PriorityNote
	}
	return PriorityDecision
}

// Priority returns the priority of e. A migrated event has that of the event it contains.
func (e Event) Priority() Priority { return PriorityOf(unwrapMigrated(e).Kind) }
