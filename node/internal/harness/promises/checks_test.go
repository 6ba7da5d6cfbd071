package promises

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/office/losses"
)

// check returns the first promise that does not hold.
func (c *county) check() error {
	present := c.present()
	for slot, i := range c.views {
		if i == nil {
			continue
		}
		for _, who := range present {
			if err := c.knowsNoMore(who, slot); err != nil {
				return fmt.Errorf("sealed stays sealed: #%d: %s %w", slot, who.Person, err)
			}
		}
		if err := c.heldClosely(slot); err != nil {
			return fmt.Errorf("sealed stays sealed: #%d: %w", slot, err)
		}
		if err := c.nextVisitorHasNoPart(slot); err != nil {
			return fmt.Errorf("a right ends with its source: #%d: %w", slot, err)
		}
		if i.Status.Closed() {
			continue
		}
		if err := c.notOrphaned(present, i); err != nil {
			return fmt.Errorf("never orphaned: #%d: %w", slot, err)
		}
		if err := c.rightPeopleCalled(slot); err != nil {
			return fmt.Errorf("the right people: #%d: %w", slot, err)
		}
		if err := c.routedByCategory(slot); err != nil {
			return fmt.Errorf("a correction takes back: #%d: %w", slot, err)
		}
		for _, m := range c.mergedInto(slot) {
			if err := c.nothingLost(present, slot, m); err != nil {
				return fmt.Errorf("a merge loses nothing: #%d in #%d: %w", m, slot, err)
			}
		}
	}
	return nil
}

// screen returns all that somebody is sent of an incident; empty: he does not know of it.
func (c *county) screen(who alerts.Subject, i *alerts.Incident) (alerts.Shown, string) {
	shown, ok := c.rules.Redact(who, i)
	if !ok {
		return shown, ""
	}
	text, _ := json.Marshal(shown)
	return shown, string(text)
}

// inCharge reports whether somebody's office lets him read all of an incident.
func (c *county) inCharge(who alerts.Subject, r *report) bool {
	g, township := c.grants[who.Person][0], c.township[r.village]
	return (g.Area == "" || g.Area == township || township == "") && slices.Contains([]alerts.Role{
		alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre, alerts.Officer, alerts.AuxiliaryPolice, alerts.Auditor, alerts.FollowUpCaller,
	}, g.Role)
}

// group returns an incident with those merged into it.
func (c *county) group(slot int) []*report {
	out := []*report{c.reports[slot]}
	for _, k := range c.mergedInto(slot) {
		out = append(out, c.reports[k])
	}
	return out
}

func (c *county) knowsNoMore(who alerts.Subject, slot int) error {
	i, r, group := c.views[slot], c.reports[slot], c.group(slot)
	sealed := slices.ContainsFunc(group, func(r *report) bool { return r.sealed })
	allowed := c.inCharge(who, r) || who.Has(alerts.Admin) && !sealed
	if allowed && !slices.ContainsFunc(c.words, func(w word) bool { return w.erased }) {
		return nil
	}
	shown, text := c.screen(who, i)
	for _, w := range c.words {
		if strings.Contains(text, w.text) && (w.erased || !allowed && !c.mayRead(who, slot, w)) {
			return fmt.Errorf("reads %s of #%d by %s (erased: %v)", w.kind, w.slot, w.by, w.erased)
		}
	}
	if allowed {
		return nil
	}
	at := points[r.village]
	rings := len(c.rules.AlarmsFor(i, alerts.Listener{Subject: who, At: &at, Duty: true}, alerts.Heard{})) > 0
	sent := !who.Has(alerts.Reporter) && slices.ContainsFunc(group, func(r *report) bool { return r.assigned[who.Person] })
	hidden := r.sealed || sealed && len(i.Waves) == 0 // an alarm keeps its clue card, whatever is merged into it
	if hidden && !who.Dispatches() && (text != "" && r.by != who.Person || rings) && !sent {
		return fmt.Errorf("knows of it (his device rings: %v)", rings)
	}
	if r.sealed && text != "" && !c.hasPart(who, slot) {
		placed := slices.ContainsFunc(c.words, func(w word) bool { return w.public && strings.Contains(text, w.text) })
		if placed || shown.Category == i.Raised.Category || c.rules.KnownAs(who, i).Category == i.Raised.Category {
			return fmt.Errorf("is of another area, and learns its category or address")
		}
	}
	var area alerts.Locality
	if a := c.territory.AreaOf(i.Raised.Place); a != nil {
		area.Area = a.ID
	}
	summary, span := c.rules.Summary(i, area), alerts.Span{Sealed: c.rules.MayCountSealed(who), Scope: c.rules.ScopeOf(who)}
	if c.rules.MayReadReports(who) == nil && span.Shows(&summary) {
		return fmt.Errorf("finds it in history")
	}
	if alerts.MayReadHandover(who.Within(i.Raised.Place)) == nil {
		return fmt.Errorf("is handed it over")
	}
	return nil
}

// hasPart reports whether somebody reported an incident, was sent or called to it by name, or has answered.
func (c *county) hasPart(who alerts.Subject, slot int) bool {
	p := who.Person
	return c.views[slot].CalledByName(p) > 0 || slices.ContainsFunc(c.group(slot), func(r *report) bool { return r.by == p || r.assigned[p] || r.answered[p] })
}

// mayRead reports whether somebody who is not in charge of an incident may read a word on its screen.
func (c *county) mayRead(who alerts.Subject, slot int, w word) bool {
	shown, of, group := c.reports[slot], c.reports[w.slot], c.group(slot)
	inGroup := func(is func(*report) bool) bool { return slices.ContainsFunc(group, is) }
	sent := inGroup(func(r *report) bool { return r.assigned[who.Person] })
	tookPart := sent || shown.isOf(who.Person) || inGroup(func(r *report) bool { return r.answered[who.Person] })
	switch {
	case w.by == who.Person, w.public && w.slot == slot:
		return true
	case tookPart && w.slot == slot && (w.kind == alerts.KindAppointed || w.kind == alerts.KindWished):
		return true
	case of.isOf(who.Person) && (w.kind == alerts.KindEmergencyCalled || w.kind == alerts.KindCancelRequested):
		return true
	case of.isOf(who.Person) && w.kind == alerts.KindMessaged:
		return w.slot == slot && !of.confidential()
	case of.sealed, who.Has(alerts.Reporter):
		return false
	case w.kind == alerts.KindMessaged && !tookPart && !who.Has("power"):
		return false
	case w.kind == alerts.KindAnnounced, w.kind == alerts.KindMeetingSet:
		return tookPart
	case w.kind == alerts.KindReportedBack:
		return c.rules.LeaderOf(c.views[slot]) == who.Person
	case w.kind == alerts.KindClue && c.rules.LeaderOf(c.views[slot]) == who.Person && !c.ofStaff(w.by):
		return true
	case w.kind == alerts.KindRated, w.kind == alerts.KindFollowedUp, w.kind == alerts.KindBriefed, w.kind == alerts.KindAffected:
		return false
	case sent, shown.wasClosed && shown.answered[who.Person]: // whoever worked on it knows it when it is opened again
		return true
	case who.Has("power"):
		referred := inGroup(func(r *report) bool { return r.departments["power"] })
		return referred && !of.silent && (!of.notForVillage || w.kind == alerts.KindReferred || w.kind == alerts.KindReplied)
	}
	villager := who.Has(c.shipped.Categories["dispute"].Villagers()...) && inGroup(func(r *report) bool {
		return who.Home == c.home[r.by] || slices.Contains(r.lay, string(who.Home)) || r.mediator == who.Person
	})
	return villager && !of.confidential()
}

// ofStaff reports whether somebody was given a role that is not of the public side.
func (c *county) ofStaff(p alerts.PersonID) bool {
	return slices.ContainsFunc(c.grants[p], func(g alerts.Grant) bool { return !alerts.PublicSide([]alerts.Role{g.Role}) })
}

func (c *county) heldClosely(slot int) error {
	i, group := c.views[slot], c.group(slot)
	if !slices.ContainsFunc(group, (*report).confidential) {
		return nil
	}
	for _, r := range group {
		folded := c.folded(r.id)
		for _, l := range folded.Log {
			for h, held := range c.rules.AttachmentsOf(folded, l.Event) {
				private := slices.ContainsFunc(c.words, func(w word) bool { return !w.public && slices.Contains(c.attachments[h].Texts, w.text) })
				if held = c.rules.HoldersOf(i, held); held != alerts.HeldByPosts && (r.sealed || private) {
					return fmt.Errorf("the words of %s are held by: %s", l.Event.Kind, held)
				}
			}
		}
	}
	return nil
}

func (c *county) may(who alerts.Subject, i *alerts.Incident, kinds ...alerts.Kind) bool {
	return c.rules.ClassOf(who, i) != "" && slices.ContainsFunc(c.rules.Next(who, i).May, func(k alerts.Kind) bool { return slices.Contains(kinds, k) })
}

func (c *county) notOrphaned(present []alerts.Subject, i *alerts.Incident) error {
	desk, working := c.subject(centre), false
	if !c.may(desk, i, alerts.KindAssigned) || !c.may(desk, i, alerts.KindResolved) {
		return fmt.Errorf("the county's desk can neither send anybody nor resolve it")
	}
	if i.AlarmOpen() && len(c.rules.AlarmsFor(i, alerts.Listener{Subject: desk, Duty: true}, alerts.Heard{})) == 0 && !i.InHand(centre) && i.Answers[centre].Step == "" && i.RaisedBy != centre {
		return fmt.Errorf("the desk does not hear its alarm")
	}
	for _, p := range c.everybody {
		if who := c.subject(p); i.Expects(p) && !c.may(who, i, alerts.KindFeedback, alerts.KindReleased) {
			return fmt.Errorf("it waits for %s, who has the roles %v and can do nothing", p, who.Roles)
		}
		if who := c.subject(p); i.Expects(p) && len(i.Corrections) > 0 && alerts.PublicSide(who.Roles) && i.Raised.Category == "violence" {
			return fmt.Errorf("%s of the public side is on his way to violence", p)
		}
		working = working || i.Expects(p)
	}
	shown, _ := c.rules.Redact(desk, i)
	for _, d := range shown.Departments {
		waits := !d.Past && (d.Step == "" || d.Step == alerts.ReplyAccepted)
		if waits && !slices.ContainsFunc(present, func(who alerts.Subject) bool { return who.Has(d.Department) && c.may(who, i, alerts.KindReplied) }) {
			return fmt.Errorf("it waits for the department %s, of which nobody can reply", d.Department)
		}
	}
	if _, due := c.rules.DueCourseEvent(i, c.now.Add(30*24*time.Hour)); shown.InVillage && !working && !due && shown.Supervision == nil {
		return fmt.Errorf("it is left to the village for good, where nobody has it")
	}
	return nil
}

func (c *county) nothingLost(present []alerts.Subject, slot, merged int) error {
	i, m, r, from := c.views[slot], c.views[merged], c.reports[slot], c.reports[merged]
	desk, _ := c.rules.Redact(c.subject(centre), i)
	if from.confidential() && desk.InVillage {
		return fmt.Errorf("it is still the village's to settle")
	}
	if desk.Grade > m.Grade && !slices.ContainsFunc(c.group(slot), func(r *report) bool { return r.regraded }) {
		return fmt.Errorf("grade %d has become %d", m.Grade, desk.Grade)
	}
	if len(desk.Departments) < len(c.folded(from.id).Referrals) {
		return fmt.Errorf("a referral is gone")
	}
	if reporter := c.subject(from.by); len(reporter.Roles) > 0 && c.rules.ClassOf(reporter, m) == "" {
		return fmt.Errorf("its reporter has lost sight of it")
	}
	// Of two reports that are alike, whoever reads the one reads the other, with all that its reporter has added.
	alike := r.category == "public_facility" && from.category == r.category && from.version == r.version && !from.confidential() && len(m.Waves) == 0
	for _, who := range present {
		if r.wasClosed || from.wasClosed || who.Person != centre && (!alike || r.isOf(who.Person) || !alerts.PublicSide(who.Roles)) {
			continue
		}
		shown, text := c.screen(who, i)
		if text == "" || shown.ShownCourse == nil {
			continue
		}
		for _, w := range c.words {
			if w.slot == merged && w.by == from.by && !w.public && !w.erased && (w.kind == alerts.KindRaised || w.kind == alerts.KindNote) && !strings.Contains(text, w.text) {
				return fmt.Errorf("%s works on it and cannot read the reporter's %s", who.Person, w.kind)
			}
		}
	}
	return nil
}

// putInForce changes the rules or the territory, and checks that the admin was warned if somebody loses an open incident by it.
func (c *county) putInForce(rules *alerts.Rules, township map[string]string) error {
	before := losses.County{Rules: c.rules, Territory: c.territory, Admin: c.subject("admin"), Now: c.now}
	type sight struct {
		who  alerts.PersonID
		slot int
	}
	var had []sight
	for _, who := range c.present() {
		if who.Person != kiosk {
			before.People = append(before.People, losses.Person{ID: who.Person, Grants: c.grants[who.Person]})
		}
	}
	works := func(who alerts.Subject, i *alerts.Incident) bool {
		return c.may(who, i, alerts.KindAssigned, alerts.KindReplied) || i.Expects(who.Person) && c.may(who, i, alerts.KindFeedback)
	}
	for slot, i := range c.views {
		if i == nil || i.Status.Closed() {
			continue
		}
		before.Incidents = append(before.Incidents, i)
		for _, who := range c.present() {
			if works(who, i) && c.township[c.reports[slot].village] != "" { // a place on no map is everybody's only until it is on one
				had = append(had, sight{who.Person, slot})
			}
		}
	}
	territory, told := territoryOf(township), losses.OfRules(before, rules)
	if rules == c.rules {
		told = losses.OfTerritory(before, territory)
	}
	c.rules, c.township, c.territory = rules, township, territory
	for _, s := range had {
		if !works(c.subject(s.who), c.views[s.slot]) && len(told) == 0 {
			return fmt.Errorf("a change says what it takes away: %s can no longer work on #%d, and the admin is told nothing", s.who, s.slot)
		}
	}
	return nil
}
