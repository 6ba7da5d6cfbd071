package alerts

import (
	"cmp"
	"slices"
	"time"
)

// A communication test (通信测试) is a drill that asks people only to confirm that they heard it. It is sent like an
// alarm, ends by itself, and produces a list by station of who was reached and who answered. Results are never added
// up per person.

// TestDuration is how long a test waits for answers: long enough for people who are busy when it sounds.
const TestDuration = 10 * time.Minute

// maxHeard limits the people named in one event: with the longest ids it still fits an envelope.
const maxHeard = 100

// TestHeard lists the people a test reached at one station, each in one of the two lists. Further events add to it.
type TestHeard struct {
	Reached  []PersonID `cbor:"1,keyasint,omitempty" json:"reached,omitempty"`  // one of their devices received it
	Answered []PersonID `cbor:"2,keyasint,omitempty" json:"answered,omitempty"` // they confirmed it
}

// Kind names the body's kind.
func (*TestHeard) Kind() Kind { return KindTestHeard }

func (b *TestHeard) check(p *problems) {
	n := len(b.Reached) + len(b.Answered)
	p.bad(n == 0 || n > maxHeard, "it names %d people, 1 to %d are taken", n, maxHeard)
	for _, who := range slices.Concat(b.Reached, b.Answered) {
		p.required("reached, answered", string(who), maxID)
	}
}

func (*TestHeard) contents() contents { return contents{} }

// apply adds one station's results. An answer at any station outweighs a mere receipt at another.
func (b *TestHeard) apply(i *Incident, _ Line, _ Ref) {
	i.Heard = cloned(i.Heard)
	for _, p := range b.Reached {
		if !i.Heard[p] {
			i.Heard[p] = false
		}
	}
	for _, p := range b.Answered {
		i.Heard[p] = true
	}
}

// TestReceipt is the test result of one person.
type TestReceipt struct {
	Person   PersonID
	Answered bool
}

// NewTestHeard returns the event bodies that hold a station's results.
func NewTestHeard(list []TestReceipt) (out []*TestHeard) {
	list = slices.Clone(list)
	slices.SortFunc(list, func(a, b TestReceipt) int { return cmp.Compare(a.Person, b.Person) })
	for part := range slices.Chunk(list, maxHeard) {
		b := &TestHeard{}
		for _, h := range part {
			if h.Answered {
				b.Answered = append(b.Answered, h.Person)
			} else {
				b.Reached = append(b.Reached, h.Person)
			}
		}
		out = append(out, b)
	}
	return out
}

// IsTest reports whether the incident is a communication test.
func (r *Rules) IsTest(i *Incident) bool { return r.Categories[i.Raised.Category].Test }

// dueTestEnd returns the event with which a station ends an expired test, or nil.
func (r *Rules) dueTestEnd(i *Incident, now time.Time) Body {
	if !r.IsTest(i) || i.Status.Closed() || len(i.Log) == 0 || now.Sub(i.Log[0].At) < TestDuration {
		return nil
	}
	return &Resolved{Code: r.Categories[i.Raised.Category].Codes[0].ID} // Check requires at least one code
}

// mayTest reports whether this incident is allowed if it is a test: only dispatchers may start one, since it
// interrupts the whole county, and only as a drill.
func (r *Rules) mayTest(b *Raised, by ActorContext) bool {
	return !r.Categories[b.Category].Test || b.Drill && hasAnyRole(by.Roles, dispatchRoles)
}

// TestRow is one line of a test's results.
type TestRow struct {
	Person   PersonID
	Home     StationID
	Reached  bool
	Answered bool
}

// TestSheet returns the test results of everybody who was called or heard it, by station and then by person, never
// ranked by speed. of are the county's people and kiosks, each with the home station as Station; fresh are results
// that are not in the record yet.
func (r *Rules) TestSheet(i *Incident, of []Listener, fresh []TestReceipt) []TestRow {
	answered := cloned(i.Heard)
	for _, h := range fresh {
		answered[h.Person] = answered[h.Person] || h.Answered
	}
	out := []TestRow{}
	for _, who := range of {
		said, reached := answered[who.Person]
		if _, acted := i.Answers[who.Person]; acted {
			said, reached = true, true
		}
		row := TestRow{Person: who.Person, Home: who.Station, Reached: reached, Answered: said}
		if row.Reached || slices.ContainsFunc(i.Waves, func(w Wave) bool { return r.reaches(i, &w, &who) }) {
			out = append(out, row)
		}
	}
	slices.SortFunc(out, func(a, b TestRow) int { return cmp.Or(cmp.Compare(a.Home, b.Home), cmp.Compare(a.Person, b.Person)) })
	return out
}

// test refuses a test category that could not end by itself or would keep calling people.
func (p *problems) test(id string, c Category) {
	if !c.Test {
		return
	}
	p.refuse(len(c.Rings) == 0, "通信测试必须有报警范围",
		"categories.%s.rings: a communication test needs an alarm", id)
	p.refuse(c.Grade < Grade3, "通信测试只能是三级或四级：一、二级报警会反复点名呼叫",
		"categories.%s.grade: alarms of grade 1 and 2 call people again and by name; give a communication test 3 or 4", id)
	p.refuse(len(c.Codes) == 0 || len(c.Codes[0].Needs) > 0, "通信测试会以第一个办结结果自动结束，所以要有办结结果，且第一个不能要求先完成步骤",
		"categories.%s.codes: a communication test ends by itself with the first one, which may need no step", id)
	p.refuse(len(c.Evidence) > 0 || slices.ContainsFunc(c.Steps, func(s StepRow) bool { return s.Needed }), "通信测试会自动结束，不能有必做的步骤，也不能要求凭证",
		"categories.%s: a communication test ends by itself, and can need no step and no evidence", id)
}
