package promises

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

// step is one thing that somebody does. It can be played in any county, where it may be refused: so steps can be left out.
type step struct {
	do   alerts.Kind // an event's kind, or one of the county's changes
	who  alerts.PersonID
	on   int             // slot of the incident
	n    int             // picks the details
	whom alerts.PersonID // is assigned, or leaves
}

// wait is no event: time passes.
const wait alerts.Kind = "wait"

// play is a step in its county.
type play struct {
	*county
	step
	words []word // count once the event is accepted
	about string // the details, for whoever reads a failure
}

func pick[T any](p *play, from ...T) T {
	v := from[p.n%len(from)]
	p.n /= len(from)
	p.about += fmt.Sprint(" ", v)
	return v
}

func (p *play) write(public bool) string {
	w := word{text: fmt.Sprintf("«%d»", len(p.county.words)+len(p.words)), slot: p.on, by: p.who, kind: p.do, public: public}
	p.words = append(p.words, w)
	return w.text
}

func (p *play) word() string { return p.write(false) }

func (p *play) evidence() []alerts.Evidence {
	return []alerts.Evidence{{Kind: alerts.EvidenceWords, Words: p.word()}}
}

func (p *play) category() alerts.Category { return p.rules.Categories[p.reports[p.on].category] }

// code returns an outcome that needs no steps.
func (p *play) code() string {
	for _, o := range p.category().Codes {
		if len(o.Needs) == 0 {
			return o.ID
		}
	}
	return "done"
}

func responds(p *play) alerts.Body { return &alerts.Responded{Step: p.do, Reason: p.word()} }

// bodies has what people add to an incident.
var bodies = map[alerts.Kind]func(p *play) alerts.Body{
	alerts.KindAccepted: responds, alerts.KindDeclined: responds, alerts.KindEnRoute: responds, alerts.KindOnScene: responds, alerts.KindReleased: responds,
	alerts.KindEmergencyCalled: func(p *play) alerts.Body { return &alerts.EmergencyCalled{Service: "110", Number: p.word()} },
	alerts.KindRegistered: func(p *play) alerts.Body {
		return &alerts.Registered{Void: pick(p, false, false, true), Reason: p.word()}
	},
	alerts.KindGraded: func(p *play) alerts.Body { return &alerts.Graded{Grade: pick[alerts.Grade](p, 1, 2, 3, 4)} },
	alerts.KindCorrected: func(p *play) alerts.Body {
		b := &alerts.Corrected{Category: pick(p, "", "dispute", "public_facility", "domestic_violence", "violence", "fire", "security", "service", "service", "abduction"), Reason: p.word()}
		if _, known := p.rules.Categories[b.Category]; !known {
			b.Category, b.Place = "", &alerts.Place{Point: new(points[pick(p, villages...)]), Words: p.write(true)}
		}
		p.rules.CompleteCorrected(b, p.views[p.on])
		return b
	},
	alerts.KindWave: func(p *play) alerts.Body {
		return &alerts.WaveCalled{Number: p.views[p.on].NextWave(), Ring: alerts.CountyRing, Continues: true, Wide: pick(p, false, true), Reason: p.word()}
	},
	alerts.KindSupportRequested: func(p *play) alerts.Body { return &alerts.SupportRequested{Words: p.word()} },
	alerts.KindSupportSettled: func(p *play) alerts.Body {
		b := &alerts.SupportSettled{Call: p.views[p.on].First}
		for _, s := range p.views[p.on].Support {
			if s.Fine == nil && (s.By == p.who || b.Call == p.views[p.on].First) {
				b.Call = s.Event
			}
		}
		return b
	},
	alerts.KindCheckedIn: func(p *play) alerts.Body {
		return alerts.CheckedIn{Minutes: pick(p, 0.0, 30)}.Numbered(p.views[p.on], p.who)
	},
	alerts.KindClue: func(p *play) alerts.Body {
		at := points[p.reports[p.on].village]
		at.Lon += pick(p, 0.001, 0.02, 0.1)
		return &alerts.Clue{Seen: pick(p, true, true, false), SeenAt: p.now, Place: alerts.Place{Point: &at}, Travel: pick(p, "", alerts.ByCar), Words: p.word()}
	},
	alerts.KindLastSeen: func(p *play) alerts.Body {
		return &alerts.LastSeen{At: p.now.Add(-time.Hour), Place: &alerts.Place{Point: new(points[pick(p, villages...)])}}
	},
	alerts.KindTravelChosen:    func(*play) alerts.Body { return &alerts.TravelChosen{Travel: alerts.ByETrike} },
	alerts.KindCardUpdated:     func(p *play) alerts.Body { return &alerts.CardUpdated{Card: alerts.Card{What: p.write(true)}} },
	alerts.KindAssigned:        func(p *play) alerts.Body { return &alerts.Assigned{Person: pick(p, p.whom), Words: p.word()} },
	alerts.KindNote:            func(p *play) alerts.Body { return &alerts.Note{Words: p.word()} },
	alerts.KindCancelRequested: func(p *play) alerts.Body { return &alerts.CancelRequested{Reason: p.word()} },
	alerts.KindResolved:        func(p *play) alerts.Body { return &alerts.Resolved{Code: p.code(), Words: p.word()} },
	alerts.KindCancelled:       func(p *play) alerts.Body { return &alerts.Cancelled{Reason: p.word()} },
	alerts.KindStoodDown:       func(p *play) alerts.Body { return &alerts.StoodDown{Reason: p.word()} },
	alerts.KindAcknowledged:    func(p *play) alerts.Body { return &alerts.Acknowledged{Words: p.word()} },
	alerts.KindAsked: func(p *play) alerts.Body {
		return &alerts.Asked{Answers: map[string]string{"blows": pick(p, "no", "no", "no", "hurt", "home", "unknown"), "first": "village"}}
	},
	alerts.KindReturned: func(p *play) alerts.Body { return &alerts.Returned{Reason: p.word()} },
	alerts.KindLevelChanged: func(p *play) alerts.Body {
		return &alerts.LevelChanged{Level: pick(p, alerts.LevelVillage, alerts.LevelTownship), Reason: p.word()}
	},
	alerts.KindFeedback: func(p *play) alerts.Body {
		return &alerts.Feedback{Words: p.word(), Evidence: p.evidence(), Done: pick(p, "", p.code())}
	},
	alerts.KindReferred: func(p *play) alerts.Body { return &alerts.Referred{Department: "power", Reason: p.word()} },
	alerts.KindReplied: func(p *play) alerts.Body {
		b := &alerts.Replied{Department: "power", Step: pick(p, alerts.ReplyAccepted, alerts.ReplyAnswered, alerts.ReplyReturned), Words: p.word()}
		if b.Step == alerts.ReplyAnswered {
			b.Done = pick(p, "", p.code())
		}
		return b
	},
	alerts.KindStepped:    func(p *play) alerts.Body { return &alerts.Stepped{Step: "hear", Words: p.word()} },
	alerts.KindWished:     func(p *play) alerts.Body { return &alerts.Wished{At: p.now.Add(time.Hour), Words: p.word()} },
	alerts.KindAppointed:  func(p *play) alerts.Body { return &alerts.Appointed{At: p.now.Add(time.Hour), Words: p.word()} },
	alerts.KindSupervised: func(p *play) alerts.Body { return &alerts.Supervised{Reason: p.word()} },
	alerts.KindVerified: func(p *play) alerts.Body {
		return &alerts.Verified{Passed: pick(p, true, true, false), Words: p.word()}
	},
	alerts.KindFollowedUp: func(p *play) alerts.Body { return &alerts.FollowedUp{Reached: true, Words: p.word()} },
	alerts.KindCallWaived: func(*play) alerts.Body { return &alerts.CallWaived{} },
	alerts.KindAffected:   func(p *play) alerts.Body { return &alerts.Affected{Party: p.word()} },
	alerts.KindRated: func(p *play) alerts.Body {
		return &alerts.Rated{Party: alerts.ReporterParty, Satisfaction: pick(p, alerts.Satisfied, alerts.Unsatisfied), Words: p.word()}
	},
	alerts.KindTakenBack: func(p *play) alerts.Body {
		b := &alerts.TakenBack{Event: p.views[p.on].First, What: alerts.KindRaised}
		if undo := p.rules.Next(p.subject(p.who), p.views[p.on]).Undo; len(undo) > 0 {
			b.Event, b.What = undo[len(undo)-1].Event, undo[len(undo)-1].Kind
		}
		return b
	},
	alerts.KindJudged:   func(*play) alerts.Body { return &alerts.Judged{} },
	alerts.KindReopened: func(p *play) alerts.Body { return &alerts.Reopened{Reason: p.word()} },
	alerts.KindArchived: func(*play) alerts.Body { return &alerts.Archived{} },
	alerts.KindMerged: func(p *play) alerts.Body {
		return &alerts.Merged{Into: incidentID(pick(p, 0, 1, 2, 3)), Reason: p.word()}
	},
	alerts.KindUnmerged: func(p *play) alerts.Body { return &alerts.Unmerged{Reason: p.word()} },
	alerts.KindTransferred: func(p *play) alerts.Body {
		return &alerts.Transferred{To: cells[1-slices.Index(cells, p.views[p.on].Cell)], Reason: p.word()}
	},
	alerts.KindLed:          func(p *play) alerts.Body { return &alerts.Led{Person: p.who} },
	alerts.KindMeetingSet:   func(p *play) alerts.Body { return &alerts.MeetingSet{Place: &alerts.Place{Words: p.write(true)}} },
	alerts.KindAnnounced:    func(p *play) alerts.Body { return &alerts.Announced{Words: p.write(true)} },
	alerts.KindReportedBack: func(p *play) alerts.Body { return &alerts.ReportedBack{Words: p.word()} },
	alerts.KindMessaged:     func(p *play) alerts.Body { return &alerts.Messaged{Words: p.word()} },
	alerts.KindMediatorAsked: func(*play) alerts.Body {
		return &alerts.MediatorAsked{People: []alerts.PersonID{alerts.PersonID(alerts.Mediator)}}
	},
	alerts.KindConfirmed: func(*play) alerts.Body { return &alerts.Confirmed{} },
	alerts.KindBriefed:   func(p *play) alerts.Body { return &alerts.Briefed{Post: post, Words: p.word()} },
	alerts.KindTakenOn:   func(p *play) alerts.Body { return &alerts.TakenOn{Taking: alerts.Hash{1}, Words: p.word()} },
}

// changes has the other steps. Each checks what is promised of itself.
var changes = map[alerts.Kind]func(p *play) error{
	alerts.KindRaised:       (*play).raise,
	alerts.KindRulesSet:     (*play).changeRules,
	alerts.KindTerritorySet: (*play).changeTerritory,
	alerts.KindTextsErased:  (*play).erase,
	alerts.KindAccessEnded: func(p *play) error {
		if p.whom != centre && p.whom != kiosk && p.whom != "admin" {
			p.grants[pick(p, p.whom)] = nil
		}
		return nil
	},
	alerts.KindRegisterSet: func(p *play) error { // his role is over, and he stays a resident
		if p.whom != centre && p.whom != kiosk && p.whom != "admin" {
			p.grants[pick(p, p.whom)] = []alerts.Grant{{Role: alerts.Reporter}}
		}
		return nil
	},
	wait: func(p *play) error {
		p.now = p.now.Add(pick(p, time.Hour, 5*time.Hour, 31*24*time.Hour))
		return nil
	},
}

var (
	// byStations are made by county.settle.
	byStations = []alerts.Kind{alerts.KindConcluded, alerts.KindRelieved, alerts.KindMigrated, alerts.KindMigrationAcked}
	// notPlayed change neither who may know of an incident nor who has it. The markers of package node follow their words.
	notPlayed = []alerts.Kind{
		alerts.KindReceipts, alerts.KindEscalated, alerts.KindTestHeard, alerts.KindDescribed, alerts.KindCallerGiven, alerts.KindIncidentRead,
		alerts.KindFoundReported, alerts.KindEndWithdrawn, alerts.KindEndDeclined,
		alerts.KindCellChanged, alerts.KindStationPlaced, alerts.KindStationExpelled, alerts.KindKeyChanged, alerts.KindSealed, alerts.KindConfigPart,
		alerts.KindRosterPlanned, alerts.KindDeskAsked, alerts.KindDeskTaken, alerts.KindMapSet, alerts.KindEntryRead, alerts.KindListsRead,
		alerts.KindPhraseSet, alerts.KindInputSet, alerts.KindStationsSet, alerts.KindListWordsSet, alerts.KindCardsSigned,
		alerts.KindReleaseSet, alerts.KindRolloutOrdered, alerts.KindRolloutStepped, alerts.KindMaintenanceAsked, alerts.KindSettingsSet, alerts.KindSettingsWritten,
		alerts.KindWarningSet, alerts.KindWarningAnswered, alerts.KindWarningCounted, alerts.KindWarningTried,
		alerts.KindWarningReplied, alerts.KindWarningRead,
		alerts.KindSectorsDrawn, alerts.KindSectorMarked, alerts.KindSectorGiven, alerts.KindWayGiven, alerts.KindStruckOut,
	}
	// testedApart need streets, a review group or a bulletin, which this county has not. Packages alerts and node test who learns what.
	testedApart = []alerts.Kind{alerts.KindStreetFound, alerts.KindVillageFound, alerts.KindReopenAsked, alerts.KindReopenDeclined, alerts.KindPublished}
)

func incidentID(slot int) alerts.IncidentID {
	return alerts.IncidentID(fmt.Sprintf("00000000-0000-5000-8000-%012d", slot))
}

// play plays a step, lets the stations do their part, and returns what it was and the promise that it broke.
func (c *county) play(s step) (string, error) {
	p, do := &play{county: c, step: s}, changes[s.do]
	switch {
	case s.do == finish:
		do = (*play).finish
	case do == nil:
		do = (*play).act
	}
	err := do(p)
	if err == nil {
		err = c.settle()
	}
	if err == nil {
		err = c.check()
	}
	if bodies[s.do] == nil && s.do != alerts.KindRaised && s.do != alerts.KindTextsErased {
		return fmt.Sprint(s.do, p.about), err
	}
	return fmt.Sprintf("%s: %s #%d%s", s.who, s.do, s.on, p.about), err
}

func (p *play) raise() error {
	who := p.subject(p.who)
	category := pick(p, "dispute", "dispute", "dispute", "public_facility", "public_facility", "domestic_violence", "fire", "fraud", "security", "service", "service", "abduction", "abduction")
	if _, known := p.rules.Categories[category]; !known || p.reports[p.on] != nil || len(who.Roles) == 0 || p.rules.May(who, "raised", nil) != nil {
		return nil
	}
	r := &report{
		id: incidentID(p.on), category: category, village: pick(p, villages[0], villages[0], villages[0], villages[1], villages[2]), by: p.who,
		version: p.rules.Version, sealed: p.rules.Categories[category].Sealed, silent: pick(p, "", "", "", "", "", "", "silent") != "",
		assigned: map[alerts.PersonID]bool{}, answered: map[alerts.PersonID]bool{}, departments: map[alerts.Role]bool{},
	}
	at := points[r.village]
	b := &alerts.Raised{Category: category, Place: alerts.Place{Point: &at, Words: p.write(true)}, Note: p.word(), Silent: r.silent}
	b.Source = map[alerts.PersonID]alerts.Source{sensor: alerts.FromInput, flatSensor: alerts.FromInputFault, "dispatcher": alerts.FromPhone}[p.who]
	if p.who.Resident() {
		b.Source, b.Unconfirmed = alerts.FromResident, true
	}
	p.rules.CompleteRaised(b, who)
	if v := p.add(r.id, p.who, b); !v.Accepted() {
		return fmt.Errorf("no alarm fails on a detail: the report is %s", v.Code)
	}
	p.reports[p.on], p.county.words = r, append(p.county.words, p.words...)
	if category != "dispute" || pick(p, "answers", "answers", "answers", "") == "" {
		return nil
	}
	p.look()
	p.do, p.words = alerts.KindAsked, nil
	return p.act()
}

// act adds an event as a station does for a person.
func (p *play) act() error {
	who, i, r := p.subject(p.who), p.views[p.on], p.reports[p.on]
	if i == nil || len(who.Roles) == 0 || p.rules.ClassOf(who, i) == "" || p.do == alerts.KindAssigned && len(p.subject(p.whom).Roles) == 0 {
		return nil
	}
	offered := slices.Contains(p.rules.Next(who, i).May, p.do)
	b, in, v := bodies[p.do](p), i.ID, alerts.Verdict{Code: alerts.Forbidden}
	if reply, ok := b.(*alerts.Replied); ok {
		in = p.rules.ReplyTarget(i, reply)
	}
	if c, ok := b.(*alerts.CheckedIn); ok && p.rules.MayCheckIn(who, c, i) != nil && !offered {
		return nil
	}
	if letter, ok := b.(*alerts.Messaged); ok {
		if shown, _ := p.rules.Redact(who, i); len(shown.Conversations) > 0 {
			letter.To = shown.Conversations[len(shown.Conversations)-1].Report
		}
		m, err := p.rules.ConversationFor(who, letter, i)
		if err != nil && !offered {
			return nil
		}
		if err != nil {
			return fmt.Errorf("offered means accepted: %w", err)
		}
		in, letter.To = m.ID, ""
	}
	if p.rules.May(who, alerts.Action(p.do), i) == nil && p.rules.MayInTeam(who, b, i) == nil && (p.do != alerts.KindReturned || p.rules.MayReturn(who, i)) {
		v = p.add(in, p.who, b)
	}
	// These depend on what is entered, which a screen does not know when it offers the action.
	if offered && !slices.Contains([]alerts.Code{alerts.Accepted, alerts.Lacking, alerts.Unsuited, alerts.Busy, alerts.Stands}, v.Code) {
		return fmt.Errorf("offered means accepted: it is offered, and the verdict is %s %v", v.Code, v.Missing)
	}
	if !v.Accepted() {
		p.about += " (refused)"
		return nil
	}
	for _, w := range p.words {
		w.slot = slices.IndexFunc(p.reports[:], func(r *report) bool { return r != nil && r.id == in })
		p.county.words = append(p.county.words, w)
	}
	switch b := b.(type) {
	case *alerts.Assigned:
		r.assigned[b.Person] = true
	case *alerts.Responded, *alerts.Feedback, *alerts.Stepped, *alerts.Resolved, *alerts.Replied:
		r.answered[p.who] = true
	case *alerts.CheckedIn:
		r.answered[p.who] = r.answered[p.who] || b.Minutes > 0
	case *alerts.MediatorAsked:
		r.mediator = b.People[0]
	case *alerts.Referred:
		r.departments[b.Department] = true
	case *alerts.Corrected:
		if b.Place != nil {
			r.village = villages[slices.IndexFunc(villages, func(v string) bool { return points[v] == *b.Place.Point })]
			r.lay = append(r.lay, r.village)
			break
		}
		p.noteCategory(r, b.Category)
	case *alerts.Graded:
		r.regraded = r.regraded || len(i.MergedIncidents) > 0
	case *alerts.Asked:
		blows := b.Answers["blows"]
		r.notForVillage = r.notForVillage || blows != "unknown" && slices.ContainsFunc(p.category().Asks, func(q alerts.Question) bool {
			return q.ID == "blows" && slices.Contains(q.Post, blows)
		})
	}
	return nil
}

func (p *play) erase() error {
	i := p.views[p.on]
	if i == nil || !i.Status.Closed() {
		return nil
	}
	order := &alerts.TextsErased{Of: i.ID, Reason: "asked for"}
	for h, a := range p.attachments {
		if a.Incident == i.ID {
			order.Names = append(order.Names, h)
		}
	}
	if v := p.add(alerts.DirectoryID, "admin", order); !v.Accepted() {
		return fmt.Errorf("the order to erase is %s", v.Code)
	}
	for k := range p.county.words {
		w := &p.county.words[k]
		w.erased = w.erased || w.slot == p.on
	}
	return nil
}

func (p *play) changeRules() error {
	before, next := p.rules, *p.rules
	next.Version, next.Categories, next.Alike, next.Tallies = before.Version+1, maps.Clone(before.Categories), nil, nil
	edit := func(id string, change func(c *alerts.Category)) {
		if c, has := next.Categories[id]; has {
			change(&c)
			next.Categories[id] = c
		}
	}
	switch pick(p, "rename", "rename", "unseal", "seal", "tell the village", "drop the department", "go back") {
	case "rename":
		id := pick(p, "domestic_violence", "dispute", "public_facility", "fire")
		edit(id, func(c *alerts.Category) { next.Categories[id+"_2"] = *c })
		delete(next.Categories, id)
	case "unseal":
		edit("domestic_violence", func(c *alerts.Category) { *c = p.shipped.Categories["help"] })
	case "seal":
		edit(pick(p, "fire", "public_facility"), func(c *alerts.Category) { *c = p.shipped.Categories["domestic_violence"] })
	case "tell the village":
		edit(pick(p, "dispute", "fraud"), func(c *alerts.Category) { *c = p.shipped.Categories["public_facility"] })
	case "drop the department":
		next.Roles = maps.Clone(next.Roles)
		delete(next.Roles, "power")
		edit("service", func(c *alerts.Category) { c.Refers = nil })
	case "go back":
		next.Categories, next.Roles = p.shipped.Categories, p.shipped.Roles
	}
	for id, c := range next.Categories { // an answer cannot lead to a category that is gone
		c.Raises = slices.DeleteFunc(slices.Clone(c.Raises), func(row alerts.Raise) bool {
			return row.Category != "" && len(next.Categories[row.Category].Rings) == 0
		})
		if len(c.Raises) < len(next.Categories[id].Raises) {
			next.Categories[id] = c
		}
	}
	if err := next.Check(); err != nil {
		return fmt.Errorf("the test's rules are wrong: %w", err)
	}
	for _, r := range p.reports {
		if r != nil {
			r.sealed = r.sealed || slices.ContainsFunc(append(r.former, r.category), func(id string) bool { return next.Categories[id].Sealed })
		}
	}
	return p.putInForce(next.After(func() *alerts.Rules { return before }), p.township)
}

func (p *play) changeTerritory() error {
	township := maps.Clone(p.township)
	switch pick(p, "another id", "move the village", "drop the village", "go back") {
	case "another id":
		township["upper"] = cmp.Or(township["upper"], "east") + "_2"
	case "move the village":
		township["upper"] = "west"
	case "drop the village":
		delete(township, "upper")
	case "go back":
		township["upper"] = "east"
	}
	return p.putInForce(p.rules, township)
}
