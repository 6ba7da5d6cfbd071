package alerts

import (
	"slices"
	"time"
)

// An end request is a CancelRequested or a FoundReported. It ends nothing: it stands until the desk closes the incident or
// declines it, or its maker withdraws it. Answers name requests by hash, so they may arrive in any order, and never hit a
// request that their maker has not seen.

// maxEndRequests limits the requests that are shown, and that one answer names.
const maxEndRequests = 32

// FoundReported (找到了) says that the person looked for is with a responder.
type FoundReported struct{}

// Kind names the body's kind.
func (*FoundReported) Kind() Kind { return KindFoundReported }

func (*FoundReported) check(*problems) {}

func (*FoundReported) contents() contents { return contents{} }

func (*FoundReported) apply(*Incident, Line, Ref) {} // endRequests reads it from the history

// EndWithdrawn (按错了) takes back its maker's own end requests. It has no effect on those of others.
type EndWithdrawn struct {
	Requests []Hash `cbor:"1,keyasint" json:"requests" doc:"events of end_requests"`
}

// Kind names the body's kind.
func (*EndWithdrawn) Kind() Kind { return KindEndWithdrawn }

func (b *EndWithdrawn) check(p *problems) { p.endRequests(b.Requests) }

func (*EndWithdrawn) contents() contents { return contents{} }

func (*EndWithdrawn) apply(*Incident, Line, Ref) {}

// EndDeclined (没找到，继续找) is the desk's answer to end requests: the work goes on.
type EndDeclined struct {
	Requests []Hash `cbor:"1,keyasint" json:"requests" doc:"events of end_requests"`
}

// Kind names the body's kind.
func (*EndDeclined) Kind() Kind { return KindEndDeclined }

func (b *EndDeclined) check(p *problems) { p.endRequests(b.Requests) }

func (*EndDeclined) contents() contents { return contents{} }

func (*EndDeclined) apply(*Incident, Line, Ref) {}

func (p *problems) endRequests(events []Hash) {
	p.bad(len(events) == 0 || len(events) > maxEndRequests, "requests must name 1 to %d events", maxEndRequests)
}

type endRequest struct {
	*Line
	in       *Incident // whose history has it
	declined bool
}

func (q endRequest) fromField() bool { return q.Event.Kind == KindFoundReported }

func (q endRequest) reason() string {
	if b, ok := q.Event.Body.(*CancelRequested); ok {
		return b.Reason
	}
	return ReasonFound
}

// sighting returns the clue that says where a find was made, or nil. A phone sends the two together, as separate events.
func (q endRequest) sighting() *Hash {
	for k := range slices.Backward(q.in.Log) {
		l := &q.in.Log[k]
		together := l.Event.Actor == q.Event.Actor && l.At.Sub(q.At).Abs() < time.Minute
		if together && l.isSighting() && q.fromField() {
			return new(l.Event.ID)
		}
	}
	return nil
}

// belongsTo reports whether p may withdraw the request. A resident's phone and the kiosk of its station speak for one reporter.
func (q endRequest) belongsTo(p PersonID) bool {
	reporter := p == q.in.RaisedBy || q.in.RaisedBy.Resident() && p == PersonID(kioskPrefix+q.in.Home())
	return p == q.Event.Actor || reporter && !q.fromField()
}

// among reports whether events name the request, or its repetition through another station.
func (q endRequest) among(events []Hash) bool {
	return slices.ContainsFunc(events, func(e Hash) bool { return decisionOf(e, q.in.Line(e)) == q.Event.ID })
}

// before reports whether the request came before an event of i. Across a merge only the times can be compared.
func (q endRequest) before(i *Incident, event Hash, at time.Time) bool {
	if q.in == i {
		return i.after(event, q.Event.ID)
	}
	return at.After(q.At)
}

// endRequests returns the requests of the present round that are not withdrawn, those of merged incidents first.
func (i *Incident) endRequests() (out []endRequest) {
	if i.beforeMerge().Status.Closed() {
		return nil
	}
	var answers []*Line
	collect := func(in *Incident) {
		for k := range in.Log {
			l := &in.Log[k]
			switch l.Event.Body.(type) {
			case *CancelRequested, *FoundReported:
				if q := (endRequest{Line: l, in: in}); l.Verdict.Accepted() && !q.predatesRound(i) && !q.predatesRound(in) {
					out = append(out, q)
				}
			case *EndWithdrawn, *EndDeclined:
				if l.Verdict.Accepted() {
					answers = append(answers, l)
				}
			}
		}
	}
	for _, m := range i.MergedIncidents {
		collect(m)
	}
	collect(i)
	out = slices.DeleteFunc(out, func(q endRequest) bool { return slices.ContainsFunc(answers, q.withdrawnBy) })
	for k, q := range out {
		restarts := func(w Wave) bool { return w.Continues && w.By != "" && q.before(i, w.Event, w.At) }
		out[k].declined = slices.ContainsFunc(answers, q.declinedBy) || slices.ContainsFunc(i.Waves, restarts)
	}
	return out
}

func (q endRequest) predatesRound(i *Incident) bool {
	return slices.ContainsFunc(i.Reopened, func(ref Ref) bool { return q.before(i, ref.Event, ref.At) })
}

func (q endRequest) withdrawnBy(l *Line) bool {
	b, ok := l.Event.Body.(*EndWithdrawn)
	return ok && q.belongsTo(l.Event.Actor) && q.among(b.Requests)
}

func (q endRequest) declinedBy(l *Line) bool {
	b, ok := l.Event.Body.(*EndDeclined)
	return ok && q.among(b.Requests)
}

// openEndRequest returns the latest request that fits and waits for the desk, or false.
func (i *Incident) openEndRequest(fits func(endRequest) bool) (endRequest, bool) {
	for _, q := range slices.Backward(i.endRequests()) {
		if !q.declined && fits(q) {
			return q, true
		}
	}
	return endRequest{}, false
}

// saidFound reports whether somebody says that the person was found, and the desk has not answered.
func (i *Incident) saidFound() bool {
	_, said := i.openEndRequest(func(q endRequest) bool { return q.reason() == ReasonFound })
	return said
}

// offersEndAnswer reports whether a screen offers KindEndWithdrawn or KindEndDeclined: there is a request to answer. Viewers
// share what they are offered unless they have a request, see NextClass.
func (i *Incident) offersEndAnswer(p PersonID, k Kind) bool {
	_, waits := i.openEndRequest(func(q endRequest) bool { return k == KindEndDeclined || q.belongsTo(p) })
	return waits
}

// ShownEndRequest is somebody's word that the person was found, or that the incident can be cancelled.
type ShownEndRequest struct {
	Event    Hash     `json:"event"`
	By       PersonID `json:"by,omitempty" doc:"with full access; of a responder's find, for the leader too"`
	Clue     *Hash    `json:"clue,omitempty" doc:"the sighting that its maker sent with a find; only beside by"`
	Found    bool     `json:"found,omitempty"`
	Field    bool     `json:"field,omitempty" doc:"a responder said it, not a reporter"`
	Declined bool     `json:"declined,omitempty" doc:"the desk has answered that the work goes on"`
}

// shownEndRequests returns the requests that fit, the declined ones first, so that the limit never hides one that waits.
func (i *Incident) shownEndRequests(named bool, fits func(endRequest) bool) []ShownEndRequest {
	var declined, open []ShownEndRequest
	for _, q := range i.endRequests() {
		s := ShownEndRequest{Event: q.Event.ID, Found: q.reason() == ReasonFound, Field: q.fromField(), Declined: q.declined}
		if named {
			s.By, s.Clue = q.Event.Actor, q.sighting()
		}
		switch {
		case !fits(q):
		case q.declined:
			declined = append(declined, s)
		default:
			open = append(open, s)
		}
	}
	all := slices.Concat(declined, open)
	return all[max(0, len(all)-maxEndRequests):]
}

// EndRequestsOf returns the requests of whoever reported m, which was merged into i.
func (i *Incident) EndRequestsOf(m *Incident) []ShownEndRequest {
	return i.shownEndRequests(false, func(q endRequest) bool { return q.in.ID == m.ID && !q.fromField() })
}
