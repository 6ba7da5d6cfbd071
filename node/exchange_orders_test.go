package node

import (
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The villages, by number, to which more happens than the flood warning. Some have all three of the first.
var (
	rainVillages  = villageRange{40, 60}
	drillVillages = villageRange{50, 70}
	outVillages   = villageRange{55, 75}
)

const (
	// The register has wrongNumber for the only person of misnumbered, until an admin corrects it. A stranger gets its texts.
	misnumbered = 110
	wrongNumber = "13999999110"
	// ownTownship has a desk that calls its own villages again.
	ownTownship = "乡0"
)

type villageRange struct{ from, to int }

func (r villageRange) has(village string) bool {
	k := lastDigits(village)
	return k >= r.from && k < r.to
}

func hasOneWarning(p *inhabitant) bool {
	return p.village != floodVillage(misnumbered) && !villageRange{rainVillages.from, outVillages.to}.has(p.village)
}

// plainCadre returns somebody without a box, whose texts can only mean the flood warning.
func (n *night) plainCadre() *inhabitant {
	for {
		if p := n.people[floodNumber(floodBoxes+n.rng.IntN(floodPeople-floodBoxes))]; hasOneWarning(p) {
			return p
		}
	}
}

// nightWarning is a warning as its desk knows it. Each wording has an advice of its own.
type nightWarning struct {
	id       string
	name     string // of its hazard, in a text
	draft    api.WarningDraft
	villages villageRange
	open     bool
	sent     time.Time
	ended    time.Time
	takenOut time.Time   // of outVillages
	asked    time.Time   // when the tries last began anew
	askedAll time.Time   // when all answers were last set aside
	changed  []time.Time // by the desk, in any way

	woken   map[*inhabitant]bool // the roll has shown his 收到
	checked map[string]bool      // rows, since the last change
}

// endFor returns when a warning has ended for a village; zero: it has not.
func (w *nightWarning) endFor(village string) time.Time {
	if !w.takenOut.IsZero() && outVillages.has(village) {
		return w.takenOut
	}
	return w.ended
}

func (w *nightWarning) holdsFor(village string, at time.Time) bool {
	end := w.endFor(village)
	return w.villages.has(village) && !w.sent.IsZero() && !at.Before(w.sent) && (end.IsZero() || at.Before(end))
}

// orders is what the desks have said in a night, and what pages have shown.
type orders struct {
	warnings    []*nightWarning
	recordings  map[time.Duration]string // the advice that each says
	pages       map[*inhabitant][]pageAnswer
	township    alerts.Subject
	responsible map[string][]*inhabitant // by village
	checked     map[string]int           // how many cases each check has met
}

type pageAnswer struct {
	advice string
	at     time.Time
}

func (n *night) prepareOrders() {
	n.orders = orders{recordings: map[time.Duration]string{}, pages: map[*inhabitant][]pageAnswer{}, checked: map[string]int{}}
	n.responsible = map[string][]*inhabitant{}
	for _, p := range n.people {
		n.responsible[p.village] = append(n.responsible[p.village], p)
	}
	delete(n.responsible, "")
	n.people[wrongNumber] = &inhabitant{id: "stranger", number: wrongNumber, home: post, village: floodVillage(misnumbered)}
	n.change(post, alerts.StationID(post),
		api.PersonChange{ID: n.people[floodNumber(misnumbered)].id, Phone: new(wrongNumber)},
		api.PersonChange{ID: "township", Name: new("曹主任"), Grants: &[]alerts.Grant{{Role: alerts.TownshipCentre, Area: n.townshipID(ownTownship)}}},
	)
	time.Sleep(10 * time.Second)
	n.township = n.subject(post, "township")
	n.warning = n.newWarning("flood", "洪水", []string{"orange", "red"}[n.seed%2], villageRange{0, floodVillages})
}

func (n *night) newWarning(hazard, name, level string, villages villageRange) *nightWarning {
	w := &nightWarning{name: name, draft: n.floodDraft(post, "centre", level), villages: villages, woken: map[*inhabitant]bool{}}
	w.draft.Terms.Hazard, w.draft.Terms.Villages = hazard, n.idsOf(villages)
	n.warnings = append(n.warnings, w)
	return w
}

func (n *night) idsOf(villages villageRange) (ids []string) {
	for _, v := range must(n.post.warnings.Villages(n.desk)) {
		if villages.has(villageOf(api.WarningRow{Village: v})) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

func (n *night) warningOf(hazard string) *nightWarning {
	return n.warnings[slices.IndexFunc(n.warnings, func(w *nightWarning) bool { return w.draft.Terms.Hazard == hazard })]
}

func (n *night) rollOf(w *nightWarning) api.WarningRoll {
	return must(n.post.warnings.Roll(n.desk, w.id))
}

func (n *night) roll() api.WarningRoll { return n.rollOf(n.warning) }

func (n *night) rowIn(w *nightWarning, village string) api.WarningRow {
	rows := n.rollOf(w).Rows
	return rows[slices.IndexFunc(rows, func(r api.WarningRow) bool { return villageOf(r) == village })]
}

// planOrders has the flood warning corrected twice, once without asking again. Each night has wordings with and without a recording.
func (n *night) planOrders(changed, again, ended time.Time) {
	flood, spoken := n.warning, n.rng.Perm(3)
	rain, drill := n.newWarning("rainstorm", "暴雨", "red", rainVillages), n.newWarning("gale", "大风", "red", drillVillages)
	rain.draft.Terms.Move, drill.draft.Terms.Drill = n.rng.IntN(2) == 0, true
	third, rainSpoken := n.rng.IntN(2), n.rng.IntN(2) == 0
	n.at(n.began, func() { n.send(flood, spoken[0] <= third) })
	n.at(changed, func() { n.correct(true, spoken[1] <= third) })
	n.at(oneOf(n.rng, n.between(9*time.Minute, 13*time.Minute), n.between(49*time.Minute, 52*time.Minute)), func() { n.correct(false, spoken[2] <= third) })
	n.at(n.between(29*time.Minute, 32*time.Minute), func() { n.send(rain, rainSpoken) })
	n.at(n.between(29*time.Minute, 34*time.Minute), func() { n.send(drill, false) })
	n.at(n.between(34*time.Minute, 36*time.Minute), n.correctNumber)
	n.at(n.between(36*time.Minute, 40*time.Minute), n.takeOut)
	n.at(n.between(37*time.Minute, 39*time.Minute), n.townshipCallsAgain)
	n.at(n.between(40*time.Minute, 44*time.Minute), func() { n.step(drill, "end") })
	n.at(again, func() { n.step(flood, "call_again") })
	n.at(oneOf(n.rng, n.between(49*time.Minute, 53*time.Minute), ended.Add(6*time.Minute)), func() { n.step(rain, "end") })
	n.at(ended, func() { n.step(flood, "end") })
	for range 12 {
		p, opened := n.plainCadre(), n.between(time.Minute, 50*time.Minute)
		reads := time.Until(n.between(time.Second, 8*time.Minute))
		n.at(opened, func() { n.opensPage(p, reads) })
	}
}

// word gives a warning's draft a new advice.
func (n *night) word(w *nightWarning, spoken bool) string {
	n.checked["wordings"]++
	k := n.checked["wordings"]
	w.draft.Terms.Advice, w.draft.Voice = fmt.Sprintf("去%d号安置点", k), alerts.Hash{}
	if !spoken {
		return w.draft.Terms.Advice
	}
	length := shortestOrder + time.Duration(k)*time.Second
	w.draft.Voice, n.recordings[length] = n.record(length), w.draft.Terms.Advice
	return w.draft.Terms.Advice + ", with a recording"
}

func (n *night) send(w *nightWarning, spoken bool) {
	words := n.word(w, spoken)
	w.id, w.open = must(n.post.warnings.Send(n.t.Context(), n.desk, w.draft)).ID, true
	w.sent, w.asked, w.askedAll, w.checked = time.Now(), time.Now(), time.Now(), map[string]bool{}
	n.tell("the desk sends a %s warning of %s: %s", w.draft.Terms.Level, w.draft.Terms.Hazard, words)
}

func (n *night) update(w *nightWarning) {
	w.draft.Version = n.rollOf(w).Warning.Version
	must(n.post.warnings.Change(n.t.Context(), n.desk, w.id, w.draft))
	w.draft.AskAgain, w.draft.Remove, w.changed, w.checked = false, nil, append(w.changed, time.Now()), map[string]bool{}
	n.checkRoll(w)
}

// correct changes the flood warning's words. Some who had the earlier ones answer those only now.
func (n *night) correct(askAgain, spoken bool) {
	w := n.warning
	n.checkRoll(w)
	for _, row := range n.roll().Rows {
		p := n.people[floodNumber(lastDigits(villageOf(row)))]
		if p.home == post && hasOneWarning(p) && lastDigits(p.number)%8 == 0 && n.textedSince(p, w.sent) {
			n.at(time.Now().Add(3*time.Second), func() { n.sendsText(p.number, "收到") })
			n.checked["late replies"]++
		}
	}
	if w.draft.AskAgain, w.asked = askAgain, time.Now(); askAgain {
		w.askedAll = time.Now()
	}
	if askAgain && n.seed%4 == 0 {
		w.draft.Terms.Level = "red"
	}
	n.tell("the desk changes the warning (%s; asks again: %v): %s", w.draft.Terms.Level, askAgain, n.word(w, spoken))
	n.update(w)
}

func (n *night) takeOut() {
	w := n.warning
	n.checkRoll(w)
	w.draft.Remove, w.takenOut = n.idsOf(outVillages), time.Now()
	w.draft.Terms.Villages = slices.DeleteFunc(w.draft.Terms.Villages, func(id string) bool { return slices.Contains(w.draft.Remove, id) })
	n.tell("the desk takes the villages %v out", outVillages)
	n.update(w)
}

func (n *night) step(w *nightWarning, step string) {
	n.checkRoll(w)
	must(n.post.warnings.Step(n.t.Context(), n.desk, w.id, api.WarningStep{Version: n.rollOf(w).Warning.Version, Step: step}))
	if w.open, w.asked, w.changed = step != "end", time.Now(), append(w.changed, time.Now()); !w.open {
		w.ended = time.Now()
	}
	n.tell("the desk takes the step %s of the %s warning", step, w.draft.Terms.Hazard)
}

func (n *night) townshipCallsAgain() {
	before := n.roll()
	must(n.post.warnings.Step(n.t.Context(), n.township, n.warning.id, api.WarningStep{Version: before.Warning.Version, Step: "call_again"}))
	n.tell("the township calls its villages again")
	if version := n.roll().Warning.Version; version != before.Warning.Version {
		n.broke(triedAnew, "the township has made version %d", version)
	}
	for _, row := range before.Rows {
		if row.State == "silent" && row.Village.Township == ownTownship {
			n.expectTry(villageOf(row), "that the township has called again")
		} else if row.State == "silent" && n.rowOf(villageOf(row)).State != "silent" {
			n.broke(triedAnew, "the township has called %s again, which is not its own", villageOf(row))
		}
	}
}

func (n *night) correctNumber() {
	p := n.people[floodNumber(misnumbered)]
	n.change(post, alerts.StationID(post), api.PersonChange{ID: p.id, Phone: &p.number})
	n.tell("an admin corrects the number of %s", p)
	n.expectTry(p.village, "whose number was corrected")
}

// opensPage has somebody press 收到 after a while, on a page that has lost its link meanwhile.
func (n *night) opensPage(p *inhabitant, reads time.Duration) {
	who := n.subject(post, p.id)
	shown := n.post.warnings.List(who).Warnings[0]
	n.at(time.Now().Add(reads), func() {
		n.pages[p] = append(n.pages[p], pageAnswer{shown.Terms.Advice, time.Now()})
		_, err := n.post.warnings.Answer(n.t.Context(), who, shown.ID, api.WarningAnswerRequest{Version: shown.Version, Answer: "got_it"}, "page")
		n.tell("%s answers %q on his page: %v", p, shown.Terms.Advice, err)
	})
}
