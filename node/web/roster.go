package web

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
)

// maxRosterSpan bounds the period of one answer.
const maxRosterSpan = 62 * 24 * time.Hour

// ownSlotsAhead is how far ahead people see their own shifts.
const ownSlotsAhead = 48 * time.Hour

const rosterDoc = "Shifts of a post, and gaps in the plan: times without anybody, without a dispatcher, " +
	"and people planned twice. For dispatchers, police, auditors and admins. The roster " +
	"does not put anybody on duty: people do that themselves."

const planDoc = "Requires a dispatcher or admin, at a police post or centre. Replaces every shift that starts between `from` and `until`. " +
	"If another plan for the post was recorded first, the answer is 409, and `lost` names it."

// ShownFlaw is a gap or conflict in a roster.
type ShownFlaw struct {
	What   alerts.FlawKind  `json:"what" enum:"unmanned,no_dispatcher,twice"`
	Post   alerts.StationID `json:"post"`
	Other  alerts.StationID `json:"other,omitempty" doc:"for twice: the other post, if different"`
	Person alerts.PersonID  `json:"person,omitempty" doc:"for twice: the person"`
	From   alerts.Stamp     `json:"from"`
	Until  alerts.Stamp     `json:"until"`
}

type rosterInput struct {
	Post  alerts.StationID `query:"post" maxLength:"64" doc:"default: all posts"`
	From  time.Time        `query:"from" doc:"default: midnight today, China time"`
	Until time.Time        `query:"until" doc:"default: seven days after from"`
}

type rosterOutput struct {
	Body struct {
		From  alerts.Stamp       `json:"from"`
		Until alerts.Stamp       `json:"until"`
		Posts []alerts.StationID `json:"posts" doc:"posts, centres, and other stations with a roster"`
		Slots []api.ShownSlot    `json:"slots"`
		Flaws []ShownFlaw        `json:"flaws"`
	}
}

func (s *dutyServer) roster(_ context.Context, c *call, in *rosterInput) (*rosterOutput, error) {
	if err := alerts.MayReadRoster(c.who.Subject); err != nil {
		return nil, err
	}
	if in.From.IsZero() {
		now := s.now().In(alerts.ChinaTime)
		in.From = time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, alerts.ChinaTime)
	}
	if in.Until.IsZero() {
		in.Until = in.From.AddDate(0, 0, 7)
	}
	if !in.Until.After(in.From) || in.Until.Sub(in.From) > maxRosterSpan {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "until must be within 62 days after from", "ask for a shorter period").At("query.until")
	}
	d := s.county.Directory()
	out := &rosterOutput{}
	out.Body.From, out.Body.Until = alerts.Stamp(in.From), alerts.Stamp(in.Until)
	out.Body.Slots, out.Body.Flaws = []api.ShownSlot{}, []ShownFlaw{}
	o := s.views.OutlookOf(c.who.Subject)
	out.Body.Posts = slices.DeleteFunc(s.views.Posts(), func(post alerts.StationID) bool { return alerts.MayReadRoster(o.Among(post)) != nil })
	for _, post := range out.Body.Posts {
		if in.Post != "" && post != in.Post {
			continue
		}
		out.Body.Slots = append(out.Body.Slots, disclose.Slots(d, post, in.From, in.Until)...)
		for _, f := range d.Flaws(post, in.From, in.Until) {
			out.Body.Flaws = append(out.Body.Flaws, ShownFlaw{f.What, f.Post, f.Other, f.Person, alerts.Stamp(f.From), alerts.Stamp(f.Until)})
		}
	}
	return out, nil
}

type mySlotsOutput struct {
	Body struct {
		Slots []api.ShownSlot `json:"slots"`
	}
}

// mySlots are the asker's shifts from now on.
func (s *dutyServer) mySlots(_ context.Context, c *call, _ *struct{}) (*mySlotsOutput, error) {
	out := &mySlotsOutput{}
	out.Body.Slots = []api.ShownSlot{}
	now, d := s.now(), s.county.Directory()
	for _, post := range s.views.Posts() {
		for _, slot := range disclose.Slots(d, post, now, now.Add(ownSlotsAhead)) {
			if slot.Person == c.who.Person {
				out.Body.Slots = append(out.Body.Slots, slot)
			}
		}
	}
	slices.SortFunc(out.Body.Slots, func(a, b api.ShownSlot) int {
		return cmp.Or(time.Time(a.From).Compare(time.Time(b.From)), cmp.Compare(a.Post, b.Post))
	})
	return out, nil
}

type planRosterInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   struct {
		ID    string           `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second plan"`
		Post  alerts.StationID `json:"post" minLength:"1" maxLength:"64"`
		From  time.Time        `json:"from"`
		Until time.Time        `json:"until"`
		Slots []struct {
			Person alerts.PersonID `json:"person" minLength:"1" maxLength:"96"`
			Duty   alerts.Duty     `json:"duty" enum:"dispatcher,duty_officer,patrol"`
			From   time.Time       `json:"from"`
			Until  time.Time       `json:"until"`
		} `json:"slots" maxItems:"100"`
	}
}

func (s *dutyServer) planRoster(ctx context.Context, c *call, in *planRosterInput) (*submittedOutput, error) {
	at := func(t time.Time) time.Time { return t.UTC().Truncate(time.Second) }
	b := &alerts.RosterPlanned{Post: in.Body.Post, From: at(in.Body.From), Until: at(in.Body.Until)}
	if !slices.ContainsFunc(s.members.Stations(), func(st api.StationInfo) bool { return st.ID == b.Post }) {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "unknown_station", "the county has no station "+string(b.Post), "see GET /v1/stations").At("body.post")
	}
	for _, slot := range in.Body.Slots {
		planned := alerts.Slot{Person: slot.Person, Duty: slot.Duty, From: at(slot.From), Until: at(slot.Until)}
		b.Slots = append(b.Slots, planned)
		if d := s.county.Directory(); d != nil && slices.ContainsFunc(d.Rosters[b.Post], planned.Equal) {
			continue // he may have worked it before he left
		}
		p, known := s.county.Person(slot.Person)
		if known && len(p.Roles) == 0 && len(planned.During(s.county.Rules().Effective(s.registry.Grants(p.ID)))) == 0 {
			return nil, hasLeft("body.slots")
		}
		if known && !slot.Duty.Suits(p) {
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "no_dispatcher", p.Name+" is not a dispatcher, so the desk would be unattended",
				"plan a dispatcher, or somebody of a centre; or another duty for this person").At("body.slots").
				InChinese(p.Name + "不是调度员，排上去就没有人值守。请改排调度员，或给此人换一种班")
		}
		if !known {
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "unknown_person", "the county has no person "+string(slot.Person), "see GET /v1/people").At("body.slots")
		}
	}
	return s.decisions.govern(ctx, c, in.Prefer, in.Body.ID, b)
}
