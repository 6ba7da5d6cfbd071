package alerts

import "slices"

// unansweredOrder returns the event of the assignment that the person still has to answer, or nil. Somebody who is coming
// already need not answer; somebody who declined or was released before it must.
func (i *Incident) unansweredOrder(who PersonID) *Hash {
	if a := i.lastAssignment(who); a != nil && !i.Answers[who].Coming() && i.assignmentActive(who) {
		return &a.Event
	}
	return nil
}

// SentAfterAlarm reports whether the person was assigned after the alarm had ended, and is still expected: that end is not his.
func (i *Incident) SentAfterAlarm(who PersonID) bool {
	a := i.lastAssignment(who)
	return a != nil && i.Ended != nil && i.keepsAssigned(who) && i.after(a.Event, i.Ended.Event)
}

func (i *Incident) lastAssignment(who PersonID) *Assignment {
	for _, a := range slices.Backward(i.Assigned) {
		if a.Person == who {
			return &a
		}
	}
	return nil
}
