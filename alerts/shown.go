package alerts

import (
	"cmp"
	"slices"
	"time"
)

// Redact is the single place that decides what who may see of i. It returns false if they may not know that the
// incident exists.
func (r *Rules) Redact(who Subject, i *Incident) (Shown, bool) {
	switch class := r.ClassOf(who, i); class {
	case classHidden:
		return Shown{}, false
	case classVeiled:
		s := r.shownAs(classCard, who, i)
		s.veil(i.veiled(who.Bounds.territory))
		return s, true
	case classOnlooker: // it differs in what Show adds
		return r.shownAs(classFull, who, i), true
	default:
		return r.shownAs(class, who, i), true
	}
}

func (r *Rules) shownAs(class string, who Subject, i *Incident) Shown {
	who = r.asVisitor(who, i)
	_, coarse := i.Raised.Place.Coarse()
	s := Shown{
		ID: i.ID, Cell: i.Cell, Category: i.Raised.Category, Grade: i.Grade, Status: i.Status,
		Place: i.Raised.Place, Card: i.Card, Drill: i.Raised.Drill, Unconfirmed: i.Unconfirmed() && !i.Status.Closed(), RaisedAt: Stamp(i.ShownRaisedAt()),
		Provisional: i.Provisional() && !i.KnownRecorded, Alarm: ShownAlarm{Open: i.AlarmOpen()}, Waves: []ShownWave{},
		Wanted: i.Raised.Wanted, Coming: i.Coming(), OnScene: i.OnScene(), FoundReported: i.AlarmOpen() && i.saidFound(),
		VillageOnly: coarse && !i.Status.Closed(),
	}
	if i.Ended != nil {
		at := Stamp(i.Ended.At)
		s.Alarm.EndedAt, s.Alarm.EndedKind = &at, i.Ended.Kind
	}
	for _, w := range i.Waves {
		s.Waves = append(s.Waves, ShownWave{w.Number, w.Ring, Stamp(w.At), w.Continues, w.Wide, w.Provisional, len(w.To) > 0, w.Skills, w.Repeat, w.Around})
	}
	own := r.Departments(who, i)
	if class != classCard && len(i.Referrals) > 0 {
		var worker PersonID
		if !Full(class) && class != classVillage && r.sent(who, i) {
			worker = who.Person
		}
		s.Departments = i.shownReferrals(Full(class), worker, own, r.limits(i).Department)
		i.markClosing(s.Departments, who.Kind)
	}
	s.Conversations = r.shownConversations(who, class, i)
	if c := r.ChaseOf(i); c != nil {
		s.Chase, s.LastSeen = c.shown(r.seesTeam(who, class, i), inTeam(who, class, i)), r.shownLastSeen(i)
		s.Chase.Unplaced = c.unplacedSince(r.withPublicMerged(i))
		if !Full(class) {
			s.Chase.Towards = "" // an officer may have written it
		}
	}
	s.Uptake = i.uptake()
	s.Proposal = r.shownProposal(who, class, i)
	s.Team = r.shownTeam(who, class, i)
	s.CheckIns = i.shownCheckIns(who.Person, class)
	s.SettledCalls = i.settledCalls()
	if i.AlarmOpen() && (Full(class) || !r.CategoryOf(i).Sealed) {
		s.Description, s.Danger = i.Description, Dangerous(i)
		s.MovedFrom = movedByAnswer(i)
		s.PlaceUnsure = slices.ContainsFunc(i.Facts.conclusions, func(c Conclusion) bool { return c.Question == askWhere })
	}
	if b := i.Original; r.hidesCorrection(who, i) {
		s.Category, s.Grade, s.Place, s.Card = b.Category, b.Grade, b.Place, b.Card
		s.Chase, s.LastSeen, s.Team = nil, nil, nil
	} else if b != nil {
		last := lastCorrection(i.Log)
		s.CorrectedAt, s.Correction = new(Stamp(last.At)), new(last.Event.ID)
	}
	if Full(class) {
		s.ShownFull = i.full(class == classBlind)
		s.EndRequests = i.shownEndRequests(true, func(endRequest) bool { return i.MergedInto == "" })
		s.Sealed, s.WordsLost = r.Sealed(i), len(i.WordsLost) > 0
		s.Conclusions = i.Facts.conclusions
		s.Short, s.Acked, s.MigratedTo = r.shownShort(i), i.Acked.shown(), i.MigratedTo
		s.ShownCourse, s.Thread = r.course(i, class != classFull), i.mergedThread("", i.MergedIncidents)
		r.addMergedCourse(s.ShownCourse, i, i.MergedIncidents)
		if class != classDiscreet {
			s.ReopenAsked, s.News = i.shownReopenRequest(), i.shownNews()
		} else {
			s.Timeline, s.Parties = i.withoutComplaints(s.Timeline), nil
		}
	} else if class == classVillage {
		if s.Offered = r.offered(i); s.Offered {
			s.Mine, s.ShownCourse = &ShownMine{Note: i.Raised.Note}, r.course(i, true).forHandler()
			r.addWords(&s, who, "", i)
		}
	} else if class != classCard {
		s.Mine, s.Offered = i.mine(who.Person, r.reports(who.Person, i)), r.toldVillage(who, i) && r.offered(i)
		s.Mine.SayAgain, s.Mine.Closes = r.asksAgain(who.Person, i), r.closesReferral(who.Person, i) && !slices.ContainsFunc(i.Log, refusedOfStation)
		if s.Chase != nil {
			s.Mine.Sightings = r.sightingsBy(who.Person, i)
		}
		leads := s.Team != nil && s.Team.Whole
		s.EndRequests = i.shownEndRequests(leads, func(q endRequest) bool {
			if leads && q.fromField() && slices.Contains(r.withPublicMerged(i), q.in) {
				return true
			}
			return q.belongsTo(who.Person) && (q.fromField() || q.in == i && s.Mine.Raised)
		})
		if r.asks(who, i) && i.Status.Closed() && (who.Has(courtRole) || len(r.liaisonAnswers(i)) == 0) {
			s.Mine.Outcome = resolvedWith(i)
		} else if s.Mine.Raised {
			s.Mine.Outcome = r.OutcomeFor(i, i)
		}
		if s.Offered {
			s.Mine.Street, s.Mine.PassedOver = r.inOwnStreet(who, i), r.passedOver(who, i)
		}
		if who.Person == i.RaisedBy && !who.Person.isKiosk() { // the next visitor would read it there
			s.Mine.Note = i.Raised.Note
		}
		if i.callsSupport(who.Roles) {
			s.Mine.SaidFine = (*Stamp)(i.AllSaidFine())
		}
		if r.sent(who, i) || r.asks(who, i) || len(own) > 0 && r.tellsDepartment(i) {
			s.Mine.Note, s.ShownCourse = i.Raised.Note, r.course(i, true).forHandler()
		}
		if a := i.lastAssignment(who.Person); a != nil && r.sent(who, i) {
			s.Mine.Instructions = a.Words
		}
		if len(own) > 0 && r.tellsDepartment(i) {
			s.Photos, _ = i.mediaBy(i.RaisedBy)
		}
		// Appointments are not for a department that is not told what was reported, nor for whoever no longer works on it.
		if s.ShownCourse == nil && !s.Mine.Raised && !i.Expects(who.Person) {
			s.Mine.Wish, s.Mine.Appointment = nil, nil
		}
		r.addWords(&s, who, who.Person, i)
	}
	if Full(class) {
		s.Held = i.Hold()
	} else {
		s.Held = i.shownHold(s.Mine)
		r.discloseAnswers(&s, who, class, i)
	}
	return s
}

func (i *Incident) mine(p PersonID, raised bool) *ShownMine {
	b := bookingOf(i)
	m := ShownMine{Raised: raised, Appointment: b.agreed.shown(), Wish: b.wish.shown(), MergedInto: i.MergedInto}
	m.Photos, m.Voices = i.mediaBy(p)
	m.Rated = m.Raised && i.rated(ReporterParty) != nil && !i.MayRateAgain(p, i)
	if m.Raised {
		m.Called, m.RatedBefore = i.Called, RatedBefore(i, ReporterParty, p)
		if q, ok := i.openEndRequest(func(q endRequest) bool { return q.in == i && !q.fromField() }); ok && i.MergedInto == "" { // not that of a merged incident's reporter
			m.CancelReason = q.reason()
		}
	}
	if a := i.lastAssignment(p); a != nil {
		m.Assigned, m.Routine = true, a.By == ""
	}
	m.Order, m.AfterAlarm = i.unansweredOrder(p), i.SentAfterAlarm(p)
	m.Support = i.shownSupport(func(c Support) bool { return c.By == p })
	m.Helps = i.shownCallFor(p)
	if a, ok := i.Answers[p]; ok {
		at := Stamp(a.At)
		m.Step, m.Reason, m.At = a.Step, a.Reason, &at
	}
	return &m
}

func (i *Incident) shownSupport(of func(Support) bool) (out []ShownSupport) {
	for _, c := range i.Support {
		if of(c) {
			out = append(out, ShownSupport{
				Event: c.Event, By: c.By, Words: c.Words, Place: c.Place, At: Stamp(c.At), Provisional: c.Provisional,
				Missed: c.Missed > 0, Fine: (*Stamp)(c.Fine), SettledBy: c.SettledBy,
			})
		}
	}
	return out
}

func (i *Incident) full(blind bool) *ShownFull {
	f := &ShownFull{
		Silent: i.Raised.Silent, Note: i.Raised.Note, Source: i.Raised.Source, Outside: i.Raised.Outside, FoundDuring: i.Raised.FoundDuring,
		RaisedBy: i.RaisedBy, Station: i.Home(), Called: i.Called,
		Continuing: len(i.Refused) > 0, Unattended: i.Unattended(), Latest: map[Field]Hash{},
	}
	if q, ok := i.openEndRequest(func(q endRequest) bool { return !q.fromField() }); ok && i.MergedInto == "" {
		f.CancelRequest, f.CancelReason = new(refOf(*q.Line)).shown(), q.reason()
	}
	for field, ref := range i.Latest {
		f.Latest[field] = ref.Event
	}
	ways := i.AnswerWays()
	for who, a := range i.Answers {
		f.Answers = append(f.Answers, ShownAnswer{who, a.Step, a.Reason, Stamp(a.At), a.Provisional, ways[a.Event]})
	}
	slices.SortFunc(f.Answers, func(a, b ShownAnswer) int {
		return cmp.Or(time.Time(a.At).Compare(time.Time(b.At)), cmp.Compare(a.Person, b.Person))
	})
	for _, a := range i.Assigned {
		f.Assigned = append(f.Assigned, ShownAssignment{a.Person, a.Words, a.By, Stamp(a.At), a.Provisional, i.unansweredOrder(a.Person)})
	}
	f.Support = i.shownSupport(func(Support) bool { return true })
	f.Timeline = i.timeline(blind)
	return f
}

// timeline returns the history; blind leaves out verdicts that are not counted yet.
func (i *Incident) timeline(blind bool) []ShownLine {
	out := slices.Grow([]ShownLine(nil), len(i.Log))
	blind = blind && len(i.Ratings) > 0
	for k := range i.Log {
		l := &i.Log[k]
		withheld := blind && (i.uncounted(decisionOf(l.Event.ID, l)) || i.isReplacedRating(l))
		if withheld || undoneVerdict(i, l) || l.Event.Kind == KindTestHeard { // who received a test is visible in its results only
			continue
		}
		verdict := l.Verdict.Code
		if l.Verdict.Undone {
			verdict = undone
		}
		var from CellID
		if l.Origin != nil {
			from = l.Origin.Cell
		}
		out = append(out, ShownLine{
			From: from, Event: l.Event.ID, Index: l.Index, Kind: l.Event.Kind, By: l.Event.Actor, Station: l.Event.Station,
			At: Stamp(l.At), MadeAt: Stamp(l.madeAt()), Provisional: l.Provisional,
			Verdict: verdict, Lost: l.Verdict.Lost.shown(), Missing: l.Verdict.Missing, Body: l.Event.Body,
			Missed: l.Event.MissedCheckIn() > 0,
		})
	}
	return out
}

func (r *Ref) shown() *ShownRef {
	if r == nil {
		return nil
	}
	return &ShownRef{r.Event, r.By, Stamp(r.At), r.Kind}
}
