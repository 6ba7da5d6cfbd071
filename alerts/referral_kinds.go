package alerts

import "slices"

// A department (供电所, 供水公司 …) is a role of the county's own that counts as department_desk; role_rows.go. An incident is
// referred to it with a reason. Its people see just those incidents, accept, and answer with the result, or hand it back.
// Several may work on one incident. One of them leads (主办): its answer is proposed as the outcome.

// Referred (转交部门) asks a department to deal with the incident.
type Referred struct {
	Department Role   `cbor:"1,keyasint" json:"department" doc:"a role of the county's own that counts as department_desk"`
	Reason     string `cbor:"2,keyasint" json:"reason" held:"village"`
	Lead       bool   `cbor:"3,keyasint,omitempty" json:"lead,omitempty" doc:"it leads from now on; without it, the first department leads"`
}

// Kind names the body's kind.
func (*Referred) Kind() Kind { return KindReferred }

func (b *Referred) check(p *problems) {
	p.bad(!b.Department.WellFormed(), "department %.40q is no role", b.Department)
	p.required("reason", b.Reason, maxLine)
}

func (b *Referred) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Referred) apply(i *Incident, _ Line, ref Ref) {
	leads := b.Lead || i.leading() == nil
	list := slices.DeleteFunc(slices.Clone(i.Referrals), func(r Referral) bool { return r.Department == b.Department && r.asked() })
	for k := range list {
		list[k].Leads = list[k].Leads && !leads
	}
	i.Referrals = append(list, Referral{Referred: *b, Leads: leads, Ref: ref})
	i.advanceStatus(StatusDispatched)
}

// ReplyStep is what a department says.
type ReplyStep string

// The steps of a department's reply.
const (
	ReplyAccepted ReplyStep = "accepted" // 接单
	ReplyAnswered ReplyStep = "answered" // 答复: the result
	ReplyReturned ReplyStep = "returned" // 不属本部门
)

// Replied is what a department says to an incident that was referred to it.
type Replied struct {
	Department Role       `cbor:"1,keyasint" json:"department"`
	Step       ReplyStep  `cbor:"2,keyasint" json:"step" enum:"accepted,answered,returned"`
	Words      string     `cbor:"3,keyasint,omitempty" json:"words,omitempty" held:"village" doc:"the result, or why it is not the department's"`
	Evidence   []Evidence `cbor:"4,keyasint,omitempty" json:"evidence,omitempty"`
	Done       string     `cbor:"5,keyasint,omitempty" json:"done,omitempty" doc:"the outcome of the category that the answer proposes"`
}

// Kind names the body's kind.
func (*Replied) Kind() Kind { return KindReplied }

func (b *Replied) check(p *problems) {
	p.bad(!b.Department.WellFormed(), "department %.40q is no role", b.Department)
	p.bad(b.Step != ReplyAccepted && b.Step != ReplyAnswered && b.Step != ReplyReturned, "step %.20q is not accepted, answered or returned", b.Step)
	p.bad(b.Words == "" && b.Step != ReplyAccepted, "words are empty: say what was done, or why it is not the department's")
	p.text("words", b.Words, maxWords)
	p.text("done", b.Done, maxID)
	p.bad(b.Step != ReplyAnswered && (b.Done != "" || len(b.Evidence) > 0), "only an answer has an outcome and evidence")
	p.evidence(b.Evidence)
}

func (b *Replied) contents() contents {
	return contents{words: []string{b.Words}, evidence: b.Evidence}
}

func (b *Replied) apply(i *Incident, _ Line, ref Ref) {
	k := i.referral(b.Department)
	if k < 0 {
		return
	}
	i.Referrals = slices.Clone(i.Referrals)
	r := &i.Referrals[k]
	r.Reply, r.ReplyRef = b, &ref
	switch b.Step {
	case ReplyAccepted:
		i.handled(ref, nil)
	case ReplyAnswered:
		i.handled(ref, b.Evidence)
		if r.Leads {
			i.Claimed = b.Done
		}
	case ReplyReturned:
		i.handBack(r)
	}
}

// handBack gives the lead to the next department. If nobody is left who works on the incident, it waits to be dispatched again.
func (i *Incident) handBack(r *Referral) {
	if r.Leads {
		r.Leads = false
		for k := range i.Referrals {
			if i.Referrals[k].current() {
				i.Referrals[k].Leads = true
				break
			}
		}
	}
	busy := i.leading() != nil || i.Coming() > 0 || slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return i.keepsAssigned(a.Person) })
	if !busy && !i.Status.Closed() {
		i.Status = StatusReturned
	}
}

// Referral is an incident's being with a department, with its latest reply.
type Referral struct {
	Referred
	Leads    bool     `json:",omitempty"`
	Ref      Ref      // by whom, and when
	Reply    *Replied `json:",omitempty"`
	ReplyRef *Ref     `json:",omitempty"`
	Past     bool     `json:",omitempty"` // of a round before the incident was opened again
}

// step returns the department's latest step; empty: it has not reacted yet.
func (r *Referral) step() ReplyStep {
	if r.Reply == nil {
		return ""
	}
	return r.Reply.Step
}

// current reports whether the department has part in this round.
func (r *Referral) current() bool { return !r.Past && r.step() != ReplyReturned }

// asked reports whether the department still owes an answer.
func (r *Referral) asked() bool { return r.current() && r.step() != ReplyAnswered }

// referral returns the index of the latest referral to a department in which it has part, or -1.
func (i *Incident) referral(to Role) int {
	for k := range slices.Backward(i.Referrals) {
		if r := &i.Referrals[k]; r.Department == to && r.current() {
			return k
		}
	}
	return -1
}

// leading returns the referral to the department that leads, or nil.
func (i *Incident) leading() *Referral {
	for k := range i.Referrals {
		if r := &i.Referrals[k]; r.Leads && r.current() {
			return r
		}
	}
	return nil
}
