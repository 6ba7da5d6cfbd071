package warning

import (
	"strings"
	"time"

	"hivemesh/alerts"
)

// thankedWithin is how long after a warning's end a 收到 is taken to acknowledge that: one that ends at night is read in the morning.
const thankedWithin = 12 * time.Hour

// Question is a warning about which somebody was texted or called.
type Question struct {
	Try
	Open    bool      // it takes his answer
	Awaited bool      // and has none yet
	Heard   time.Time // by this station's clock, when he last got a text or picked up; zero: not since the words are what they are
	Names   []string  // his own, his villages' and the warning's, each before its short form
}

// Fit returns how well a text names the warning: more for each of its names, and less than 0 if it names another level.
func (q Question) Fit(text string) (fit int) {
	for _, level := range levels {
		if level != q.Terms.Level && strings.Contains(text, nameOf(level)) && !strings.Contains(text, nameOf(q.Terms.Level)) {
			return -1
		}
	}
	for _, named := range []bool{
		strings.Contains(text, nameOf(q.Terms.Hazard)), strings.Contains(text, nameOf(q.Terms.Level)), strings.Contains(text, "演练") && q.Terms.Drill,
	} {
		if named {
			fit++
		}
	}
	return fit
}

// Questions returns the warnings about which a person was texted or called, the gravest first, until thankedWithin after their end.
func (r *Room) Questions(who alerts.PersonID) (out []Question) {
	now, open := r.bell.Now(), r.openRolls()
	for _, b := range r.all() {
		c := b.contacts[who]
		if now.Sub(b.end()) > thankedWithin || !b.hasRung(who) && !c.texted && !c.woken {
			continue
		}
		one := r.rollOf(b)
		d, called := one.dutyOf(who)
		q := Question{Try: one.tryFor(who, open, 0, now), Open: called && b.open(now)}
		q.ForTownship, q.Awaited = len(d.own) == 0, q.Open && d.answer == ""
		if r.caller.justReached(b, who) {
			q.Heard = time.Now()
		} else if !c.at.IsZero() {
			q.Heard = time.Now().Add(c.at.Sub(now))
		}
		hazard, level := nameOf(b.Terms.Hazard), nameOf(b.Terms.Level)
		q.Names = []string{hazard + level, hazard + "预警", level}
		for _, e := range d.own {
			q.Names = append(q.Names, e.Name, one.plan.people[who].name)
			if short := strings.TrimSuffix(e.Name, "村"); strings.Trim(short, "0123456789") != "" {
				q.Names = append(q.Names, short)
			}
		}
		out = append(out, q)
	}
	return out
}
