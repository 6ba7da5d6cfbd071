package disclose

import (
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Field decides whose position a phone shows. The station that sends a position and the one that shows it both ask. It serves
// one tick.
type Field struct {
	rules  *alerts.Rules
	views  *Views
	alarms []fieldAlarm
	people map[alerts.PersonID]alerts.Subject
}

type fieldAlarm struct {
	*alerts.Incident
	leader   alerts.PersonID
	followed bool // this station has all its answers
}

// FieldOf returns the field of the open alarms. followed are the cells whose records this station has.
func (v *Views) FieldOf(open []*alerts.Incident, followed []alerts.CellID) *Field {
	f := &Field{rules: v.station.Rules(), views: v, people: map[alerts.PersonID]alerts.Subject{}}
	for _, i := range open {
		if !i.AlarmOpen() {
			continue
		}
		a := fieldAlarm{i, f.rules.LeaderOf(i), slices.Contains(followed, i.Cell)}
		if a.leader != "" && !f.subject(a.leader).Has(f.rules.MoveOf(alerts.KindLed).By...) {
			a.leader = "" // the role in which he led has ended
		}
		f.alarms = append(f.alarms, a)
	}
	slices.SortFunc(f.alarms, func(a, b fieldAlarm) int { return strings.Compare(string(a.ID), string(b.ID)) })
	return f
}

// subject returns a person as the register has him today; without roles if he has left.
func (f *Field) subject(id alerts.PersonID) alerts.Subject {
	who, known := f.people[id]
	if !known {
		p, _ := f.views.station.Person(id)
		who = alerts.Subject{Person: id, Roles: p.Roles, Home: p.Home, Grids: p.Grids, Bounds: p.Bounds}
		f.people[id] = who
	}
	return who
}

// IsPolice reports whether who is an officer or of the auxiliary police.
func IsPolice(who alerts.Subject) bool { return alerts.OnBoard(alerts.Person{Roles: who.Roles}) }

// takesPart reports whether somebody works on an alarm. Answers do not travel to other cells, so there his station's word counts.
func (f *Field) takesPart(p api.Participant, a fieldAlarm) bool {
	answer, known := a.Answers[p.Person]
	if known && !answer.Coming() || !known && (a.followed || !slices.Contains(p.Alarms, a.ID)) {
		return false
	}
	who := f.subject(p.Person)
	return len(who.Roles) > 0 && f.rules.ClassOf(who, a.Incident) != ""
}

// Checked returns p with the duty and the alarms that this station knows of or may believe.
func (f *Field) Checked(p api.Participant) api.Participant {
	out := api.Participant{Person: p.Person, OnDuty: p.OnDuty && IsPolice(f.subject(p.Person))}
	for _, a := range f.alarms {
		if f.takesPart(p, a) {
			out.Alarms = append(out.Alarms, a.ID)
		}
	}
	return out
}

// Sight is whom one person sees.
type Sight struct {
	field   *Field
	viewer  alerts.PersonID
	police  *Outlook            // set for police on duty
	teams   []alerts.IncidentID // he sees all who accepted these
	beside  []alerts.IncidentID // he sees the police who accepted these
	leaders []alerts.PersonID
}

// SightOf returns the sight of a viewer who was Checked. Others with full access, such as auditors, see no positions.
func (f *Field) SightOf(p api.Participant) *Sight {
	who := f.subject(p.Person)
	s, police := &Sight{field: f, viewer: p.Person}, IsPolice(who)
	if p.OnDuty {
		s.police = f.views.OutlookOf(who)
	}
	for _, a := range f.alarms {
		joined := slices.Contains(p.Alarms, a.ID)
		switch {
		case joined && a.leader == p.Person, police && (joined || p.OnDuty) && f.rules.SeesTeam(who, a.Incident):
			s.teams = append(s.teams, a.ID)
		case !joined:
			continue
		case police:
			s.beside = append(s.beside, a.ID)
		}
		if a.leader != "" {
			s.leaders = append(s.leaders, a.leader)
		}
	}
	return s
}

// Wide reports whether he may see more than the leaders of his alarms.
func (s *Sight) Wide() bool { return s.police != nil || len(s.teams)+len(s.beside) > 0 }

// Sees reports whether he may know where somebody is who was Checked. Nobody is shown to himself.
func (s *Sight) Sees(p api.Participant) bool {
	if p.Person == s.viewer || !p.OnDuty && len(p.Alarms) == 0 {
		return false
	}
	if slices.Contains(s.leaders, p.Person) || slices.ContainsFunc(p.Alarms, func(in alerts.IncidentID) bool { return slices.Contains(s.teams, in) }) {
		return true
	}
	if s.police == nil && len(s.beside) == 0 {
		return false
	}
	other := s.field.subject(p.Person)
	if s.police != nil && p.OnDuty && IsPolice(s.police.Among(other.Home)) {
		return true
	}
	return IsPolice(other) && slices.ContainsFunc(p.Alarms, func(in alerts.IncidentID) bool { return slices.Contains(s.beside, in) })
}
