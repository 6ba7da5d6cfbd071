package api

import "hivemesh/alerts"

// RuleEdit is one change in the form of the rules.
type RuleEdit struct {
	Do      string `json:"do" enum:"set,add,remove,take,decline" doc:"take and decline are for the section offers"`
	Section string `json:"section" enum:"categories,clocks,rounds,roles,retention,controller,sign_in,offers"`
	Row     string `json:"row" maxLength:"96" doc:"id of the row; add: the new one's, in small letters, digits and _"`
	Field   string `json:"field,omitempty" maxLength:"300" doc:"set: id or Chinese label of the field; for a list its id with .add, .remove or .up, and an item as the value"`
	Value   string `json:"value,omitempty" maxLength:"8000" doc:"set: as RuleField.value, or as people write it: 1.5公里, 15秒, 网格员; add: the name"`
	From    string `json:"from,omitempty" maxLength:"96" doc:"add: the category that is copied"`
}

// RulesFormRequest is the body of POST /v1/rules/form.
type RulesFormRequest struct {
	Text  string     `json:"text,omitempty" maxLength:"4194304" doc:"the YAML to edit; absent: the rules in force"`
	Edits []RuleEdit `json:"edits,omitempty" doc:"applied in this order"`
}

// RulesForm is the rules as a form, after some edits.
type RulesForm struct {
	Text        string                    `json:"text" doc:"the YAML with the edits, for POST /v1/rules"`
	Version     uint64                    `json:"version" doc:"the version that the text was made from"`
	InForce     uint64                    `json:"in_force" doc:"if it is another version, the text cannot be saved: send the edits again without a text"`
	Rows        []RuleRow                 `json:"rows"`
	Choices     map[string][]alerts.Coded `json:"choices" doc:"by RuleField.choices"`
	Mistakes    []RuleMistake             `json:"mistakes" doc:"while there are any, the text must not be saved: it may lack an edit"`
	Differences []alerts.Text             `json:"differences" doc:"from the rules in force"`
	Offers      []RuleOffer               `json:"offers,omitempty" doc:"as GET /v1/rules/offers, after the edits"`
}

// RuleOffers is the answer of GET /v1/rules/offers.
type RuleOffers struct {
	Offers []RuleOffer `json:"offers"`
}

// The states of a RuleOffer.
const (
	OfferOpen     = "open"
	OfferDeclined = "declined"
	OfferTaken    = "taken"
)

// RuleOffer is a change that this release offers, and the county's rules lack.
type RuleOffer struct {
	ID      string        `json:"id" doc:"the row of an edit that takes or declines it"`
	State   string        `json:"state" enum:"open,declined,taken" doc:"a declined one can still be taken; taken: by an edit that is not saved yet"`
	Title   alerts.Text   `json:"title"`
	Does    []alerts.Text `json:"does"`
	Warning *alerts.Text  `json:"warning,omitempty" doc:"why it would not work yet"`
}

// RuleRow is one page of the form: a category, a round, the clocks of a grade.
type RuleRow struct {
	Section string        `json:"section"`
	ID      string        `json:"id"`
	Title   alerts.Text   `json:"title"`
	Notes   []alerts.Text `json:"notes,omitempty" doc:"what the row has besides its fields"`
	Fields  []RuleField   `json:"fields"`

	Goes     []alerts.Text `json:"goes,omitempty" doc:"of a round: who would go, a line for each of its places"`
	Warnings []alerts.Text `json:"warnings,omitempty" doc:"of a round: where it would not work yet; it can be saved all the same"`
}

// RuleField is one value of a row.
type RuleField struct {
	ID       string      `json:"id" doc:"an item's fields begin with the ids of its list and itself: asks.where.name.zh"`
	Kind     string      `json:"kind" enum:"text,number,duration,time,rings,one,several,flag,list"`
	Group    string      `json:"group,omitempty" enum:"alarm,card,asks,steps,codes,refers,clocks,english,when,who"`
	Label    alerts.Text `json:"label"`
	Value    string      `json:"value" doc:"durations as 15s, 10m, 2h, 3d; rings as 800m,3km,county; lists with commas; a flag as true; empty: not given"`
	Shown    alerts.Text `json:"shown" doc:"the value in words"`
	Choices  string      `json:"choices,omitempty"`
	Excludes string      `json:"excludes,omitempty" doc:"the field that is emptied when this one is given"`
}

// RuleMistake says what is wrong with a field, a row or, without a section, the text.
type RuleMistake struct {
	Section string      `json:"section,omitempty"`
	Row     string      `json:"row,omitempty"`
	Field   string      `json:"field,omitempty"`
	Where   alerts.Text `json:"where" doc:"row and field in words"`
	What    alerts.Text `json:"what"`
}

// HearingRequest is the body of POST /v1/rules/hearing.
type HearingRequest struct {
	Text     string           `json:"text,omitempty" maxLength:"4194304" doc:"rules that are not saved, to compare with those in force"`
	Category string           `json:"category" maxLength:"96"`
	Station  alerts.StationID `json:"station,omitempty" maxLength:"96" doc:"the village or station at which the alarm is raised"`
	Grid     string           `json:"grid,omitempty" maxLength:"96" doc:"instead of station"`
}

// HearingResponse says who would hear an alarm that is raised now. It names nobody.
type HearingResponse struct {
	InForce    Hearing  `json:"in_force"`
	Draft      *Hearing `json:"draft,omitempty" doc:"under the rules of text"`
	Unreported int      `json:"unreported" doc:"stations that did not say whose page is open there; those pages are not counted"`
}

// Hearing is who would hear an alarm under one version of the rules.
type Hearing struct {
	Known bool          `json:"known" doc:"these rules have the category"`
	Rings []RingHearing `json:"rings" doc:"empty: the category has no alarm"`
	Desks Hearers       `json:"desks" doc:"dispatchers responsible for the place; they hear every ring"`
}

// RingHearing is who is called by one ring, the narrower ones included.
type RingHearing struct {
	Ring    float64       `json:"ring" doc:"metres"`
	Name    alerts.Text   `json:"name"`
	All     Hearers       `json:"all"`
	Roles   []RoleHearers `json:"roles" doc:"a person with several roles counts once"`
	Screens int           `json:"screens" doc:"open kiosks that would sound"`
}

// RoleHearers are the Hearers of one role.
type RoleHearers struct {
	Role alerts.Coded `json:"role"`
	Hearers
}

// Hearers counts people whom an alarm calls.
type Hearers struct {
	Registered int `json:"registered"`
	Open       int `json:"open" doc:"on duty with an open page"`
	Rung       int `json:"rung" doc:"their telephone can be rung now"`
	Reached    int `json:"reached" doc:"at least so many by either way: stations report the open pages of the public side without names"`
}
