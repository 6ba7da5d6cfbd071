package alerts

import (
	"slices"
	"time"
)

// ShownCourse is the handling of an incident, visible with full access.
type ShownCourse struct {
	Level         Level             `json:"level,omitempty" enum:"village,township,county" doc:"who handles it"`
	InVillage     bool              `json:"in_village,omitempty" doc:"its own village settles it first; it goes to the township by itself if nobody there takes it"`
	Turns         []ShownTurn       `json:"turns,omitempty" doc:"whose turn in the village it was, and will be if nobody takes it"`
	GuidedAnswers map[string]string `json:"told,omitempty" doc:"answers to the guided questions, by question"`
	ForPost       []ShownForPost    `json:"for_post,omitempty" doc:"answers that leave it to a police post, also those of merged reports"`
	Steps         []ShownStep       `json:"steps,omitempty" doc:"steps done in this round, in order"`
	Lacks         []string          `json:"lacks,omitempty" doc:"what the category requires before it can be resolved"`
	Evidence      []Evidence        `json:"evidence,omitempty"`
	Claimed       string            `json:"claimed,omitempty" doc:"the resolution code proposed by a handler"`
	Wish          *ShownAppointment `json:"wish,omitempty"`
	Appointment   *ShownAppointment `json:"appointment,omitempty"`
	Supervision   *ShownSupervision `json:"supervision,omitempty"`
	Handlers      []PersonID        `json:"handlers,omitempty" doc:"people who handled it and may not check it or follow up"`
	Checkers      []PersonID        `json:"checkers,omitempty" doc:"people who checked it and may not check it again"`
	Calls         int               `json:"calls,omitempty" doc:"follow-up calls in this round that reached nobody"`
	Parties       []string          `json:"parties,omitempty" doc:"parties that may give a verdict besides the reporter"`
	Ratings       []ShownRating     `json:"ratings,omitempty" doc:"hidden from handlers until they are counted"`
	Unrated       []string          `json:"unrated,omitzero" required:"false" doc:"parties that have given no verdict yet; from the check until the count, and hidden like ratings"`
	ToCall        []string          `json:"to_call,omitzero" required:"false" doc:"those of unrated who can be called"`
	Ceilings      []ShownCeiling    `json:"ceilings,omitempty" doc:"those of unrated whose verdict was taken back"`
	Judgement     *ShownJudgement   `json:"judgement,omitempty"`
	Round         int               `json:"round,omitempty" doc:"how often it was reopened"`
	Redo          *ShownRedo        `json:"redo,omitempty" doc:"why it is open again"`
	MergedInto    IncidentID        `json:"merged_into,omitempty"`
	Clocks        []ShownClock      `json:"clocks,omitempty" doc:"the clocks that have started"`

	MediatorAsked *ShownMediatorRequest `json:"mediator_asked,omitempty" doc:"mediators were asked to join, and none has yet"`

	AssigneeCloses bool `json:"assignee_closes,omitempty" doc:"somebody works on it, and an assigned person's feedback with an outcome closes it once every station has format 15"`
}

// ShownTurn is the turn of some of the village's people to take the incident. The latest that has begun counts.
type ShownTurn struct {
	Roles  []Role   `json:"roles"`
	Person PersonID `json:"person,omitempty" doc:"the mediator whom the reporter chose, who is asked alone"`
	At     Stamp    `json:"at" doc:"from when on they are asked"`
	First  bool     `json:"first,omitempty" doc:"the village was told then; every other turn follows one in which nobody took it"`

	Street     string     `json:"street,omitempty" doc:"name of the street whose informants are asked; other informants are not"`
	Informants []PersonID `json:"informants,omitempty" doc:"who they are; with full access only"`
}

// ShownForPost is an answer after which the village is not told.
type ShownForPost struct {
	Category string `json:"category" doc:"of the report that gave the answer"`
	Question string `json:"question"`
	Answer   string `json:"answer"`
}

// forPost returns such answers of the incident and of those merged into it, each once.
func (r *Rules) forPost(i *Incident) (out []ShownForPost) {
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for _, q := range r.CategoryOf(m).Asks {
			a := ShownForPost{m.Raised.Category, q.ID, m.GuidedAnswers[q.ID]}
			if slices.Contains(q.Post, a.Answer) && !slices.Contains(out, a) {
				out = append(out, a)
			}
		}
	}
	return out
}

// ShownStep is a completed step.
type ShownStep struct {
	Step        string     `json:"step"`
	Result      string     `json:"result,omitempty"`
	Words       string     `json:"words,omitempty"`
	Evidence    []Evidence `json:"evidence,omitempty"`
	Due         *Stamp     `json:"due,omitempty"`
	By          PersonID   `json:"by,omitempty"`
	At          Stamp      `json:"at"`
	Provisional bool       `json:"provisional,omitempty"`
}

// ShownAppointment is an agreed or requested time.
type ShownAppointment struct {
	At    Stamp  `json:"at"`
	Until *Stamp `json:"until,omitempty"`
	Words string `json:"words,omitempty"`
}

// ShownSupervision says why the incident is under supervision.
type ShownSupervision struct {
	Reason string   `json:"reason"`
	Due    *Stamp   `json:"due,omitempty"`
	By     PersonID `json:"by,omitempty" doc:"absent: automatic"`
	At     Stamp    `json:"at"`
}

// ShownRating is one party's verdict.
type ShownRating struct {
	Party        string       `json:"party"`
	Satisfaction Satisfaction `json:"satisfaction" enum:"satisfied,partly,unsatisfied,no_opinion"`
	Words        string       `json:"words,omitempty"`
	At           Stamp        `json:"at"`
}

// ShownJudgement is the count of a round's verdicts.
type ShownJudgement struct {
	Round       int   `json:"round"`
	Satisfied   int   `json:"satisfied"`
	Partly      int   `json:"partly"`
	Unsatisfied int   `json:"unsatisfied"`
	NoOpinion   int   `json:"no_opinion"`
	At          Stamp `json:"at"`
}

// ShownClock is a clock with its limit in seconds.
type ShownClock struct {
	Name    ClockName `json:"name" enum:"answer,dispatch,arrive,feedback,department,close,due,verify,follow_up"`
	Began   Stamp     `json:"began"`
	Limit   float64   `json:"limit" doc:"seconds"`
	Stopped *Stamp    `json:"stopped,omitempty" doc:"absent: still running"`
}

// LevelOf returns the level that handles the incident: the one set by an event, otherwise the category's. That of a merged
// incident counts if it is higher, until a level is set for both.
func (r *Rules) LevelOf(i *Incident) Level {
	level := r.ownLevel(i)
	for _, m := range i.MergedIncidents {
		if !i.overruled(m, FieldLevel) {
			level = level.higher(r.ownLevel(m))
		}
	}
	return level
}

func (r *Rules) ownLevel(i *Incident) Level {
	switch own := r.Categories[i.Raised.Category].Level; {
	case i.Level != "":
		return i.Level
	case own != "":
		return own
	}
	return LevelTownship
}

// MissingForResolution returns what the category requires before the incident can be resolved, in the format of
// Verdict.Missing.
func (r *Rules) MissingForResolution(i *Incident) []string {
	t := r.Categories[i.Raised.Category].Template
	t.Codes = nil // the code is chosen when resolving
	return t.missingOutcome(i, &Resolved{})
}

func (r *Rules) course(i *Incident, blind bool) *ShownCourse {
	b := bookingOf(i)
	c := &ShownCourse{
		Level: r.LevelOf(i), InVillage: r.offered(i), GuidedAnswers: i.guidedAnswers(), Evidence: i.Evidence, Claimed: i.Claimed, Wish: b.wish.shown(),
		Appointment: b.agreed.shown(), Calls: i.Calls, Parties: i.Parties, Round: redone(i), MergedInto: i.MergedInto,
		Handlers: persons(i.Handlers), Checkers: persons(i.Checkers), ForPost: r.forPost(i), MediatorAsked: r.shownMediatorRequest(i), Redo: shownRedo(i),
	}
	if !i.Status.Closed() {
		c.Lacks = r.MissingForResolution(i)
		c.AssigneeCloses = r.assigneeCloses(i) && i.working()
	}
	for _, t := range r.VillageTurns(i) {
		turn := ShownTurn{Roles: t.Roles, Person: t.Person, At: Stamp(t.At), First: t.First}
		if t.Street != nil {
			turn.Street, turn.Informants = t.Street.Name, t.Street.People
		}
		c.Turns = append(c.Turns, turn)
	}
	for _, s := range i.Steps {
		c.Steps = append(c.Steps, ShownStep{s.Step, s.Result, s.Words, s.Evidence, stamp(s.Due), s.Ref.By, Stamp(s.Ref.At), s.Provisional})
	}
	if s := i.Supervision; s != nil {
		c.Supervision = &ShownSupervision{s.Reason, stamp(s.Due), s.Ref.By, Stamp(s.Ref.At)}
	}
	if !blind {
		if i.Status == StatusVerified || i.Status == StatusFollowedUp {
			c.Unrated, c.ToCall, c.Ceilings = i.unrated(), i.toCall(), ceilingsOf(i)
		}
		for _, v := range i.Ratings {
			c.Ratings = append(c.Ratings, ShownRating{v.Party, v.Satisfaction, v.Words, Stamp(v.Ref.At)})
		}
	}
	if j := i.Judgement; j != nil {
		c.Judgement = &ShownJudgement{j.Round, j.Satisfied, j.Partly, j.Unsatisfied, j.NoOpinion, Stamp(j.Ref.At)}
	}
	for _, k := range r.Clocks(i) {
		c.Clocks = append(c.Clocks, ShownClock{k.Name, Stamp(k.Began), k.Limit.Seconds(), stamp(k.Stopped)})
	}
	return c
}

// ShownCeiling is the highest verdict that can still be written down for a party.
type ShownCeiling struct {
	Party        string       `json:"party"`
	Satisfaction Satisfaction `json:"satisfaction"`
}

func ceilingsOf(i *Incident) (out []ShownCeiling) {
	for _, party := range i.unrated() {
		if before := RatedBefore(i, party, ""); before != "" {
			out = append(out, ShownCeiling{party, before})
		}
	}
	return out
}

// forHandler removes the other people involved and the public's verdicts.
func (c *ShownCourse) forHandler() *ShownCourse {
	c.Handlers, c.Checkers, c.Parties, c.Ratings, c.Judgement, c.InVillage = nil, nil, nil, nil, nil, false
	c.Unrated, c.ToCall, c.Ceilings = nil, nil, nil
	c.ForPost = nil // it may be what another reporter said
	for k := range c.Turns {
		c.Turns[k].Informants = nil
	}
	for k := range c.Steps {
		c.Steps[k].By = ""
	}
	if c.Supervision != nil {
		c.Supervision.By = ""
	}
	return c
}

// uncounted reports whether the event is a verdict of this round that has not been counted.
func (i *Incident) uncounted(id Hash) bool {
	return slices.ContainsFunc(i.Ratings, func(v Rating) bool { return v.Ref.Event == id })
}

func persons(parts []Participation) (out []PersonID) {
	for _, p := range parts {
		out = append(out, p.Person)
	}
	return out
}

func (a *Appointed) shown() *ShownAppointment {
	if a == nil {
		return nil
	}
	return &ShownAppointment{Stamp(a.At), stamp(a.Until), a.Words}
}

func (w *Wished) shown() *ShownAppointment {
	if w == nil {
		return nil
	}
	return &ShownAppointment{At: Stamp(w.At), Until: stamp(w.Until), Words: w.Words}
}

func stamp(t *time.Time) *Stamp {
	if t == nil {
		return nil
	}
	s := Stamp(*t)
	return &s
}
