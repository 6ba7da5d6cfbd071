package api

import "hivemesh/alerts"

// RulesResponse is the answer of GET /v1/rules.
type RulesResponse struct {
	Version    uint64         `json:"version"`
	Categories []CategoryView `json:"categories"`
	Moves      []MoveView     `json:"moves"`
	Skills     []alerts.Coded `json:"skills" doc:"skills that people can have"`
	Roles      []RoleView     `json:"roles" doc:"roles of the county's own, besides the shipped ones"`
	Tallies    []TallyView    `json:"tallies" doc:"results that reports count besides"`
	Former     []alerts.Coded `json:"former,omitempty" doc:"categories that only earlier versions had; incidents from then still name them"`
}

// CategoryView is one category of the rules.
type CategoryView struct {
	ID         string                         `json:"id"`
	Name       alerts.Text                    `json:"name"`
	Grade      alerts.Grade                   `json:"grade"`
	Wanted     int                            `json:"wanted" doc:"number of responders wanted"`
	Rings      []float64                      `json:"rings" doc:"radius in metres of waves 1, 2, 3 …"`
	Order      int                            `json:"order" doc:"position among a kiosk's buttons; 0: not on the first page"`
	Sealed     bool                           `json:"sealed"`
	Needs      map[alerts.Grade][]alerts.Need `json:"needs,omitempty" doc:"run card: the people needed, by grade"`
	Alarm      bool                           `json:"alarm" doc:"whether incidents of the category sound an alarm"`
	PoliceOnly bool                           `json:"police_only" doc:"calls only police and dispatchers, until a dispatcher widens the alarm"`
	Wakes      []alerts.Role                  `json:"wakes"`

	Level     alerts.Level          `json:"level" doc:"level that handles it"`
	Handles   []alerts.Role         `json:"handles,omitempty" doc:"roles, besides dispatchers, that may report, do the steps and return it; absent: all that the moves allow"`
	Sends     []alerts.Role         `json:"sends" doc:"a person needs one of these roles to be assigned"`
	Asks      []alerts.Question     `json:"asks,omitempty" doc:"guided questions"`
	Codes     []alerts.Outcome      `json:"codes,omitempty" doc:"allowed outcomes; absent: any"`
	Evidence  []alerts.EvidenceKind `json:"evidence,omitempty" doc:"evidence required to resolve it"`
	Steps     []alerts.StepRow      `json:"steps,omitempty" doc:"steps of the work"`
	Books     bool                  `json:"books,omitempty" doc:"residents can book it at a kiosk, with a requested time"`
	Streets   bool                  `json:"streets,omitempty" doc:"the informants of the street that a place names are asked first"`
	Villagers []alerts.Role         `json:"villagers,omitempty" doc:"with village: the roles that may settle it"`
	Village   bool                  `json:"village,omitempty" doc:"people of its own village read what was reported and may settle it, unless an answer in post leaves it to a police post"`
	Card      CardText              `json:"card" doc:"clue card, unless a dispatcher changes it"`
	CardEn    CardText              `json:"card_en" doc:"the same in English"`
	Test      bool                  `json:"test,omitempty" doc:"a communication test: always a drill, raised by dispatchers, closed automatically"`
	Nearby    []alerts.NearbyKind   `json:"nearby,omitempty" enum:"hydrant,pond,aed" doc:"kinds of landmark that its incidents show; see GET /v1/incidents/{id}/nearby"`

	ReviewedBy []alerts.Role `json:"reviewed_by,omitempty" doc:"roles that review it in their own village; see GET /v1/reviews"`

	Former []FormerWording `json:"former,omitempty" doc:"oldest first; what an incident stored at some time is named by the first that lasted beyond that time and has it, or else by the rows in force"`
	Search bool            `json:"search,omitempty" doc:"somebody is looked for: its incidents have a chase and take last_seen"`
	Raises []alerts.Raise  `json:"raises,omitempty" doc:"what answers make of an incident; a report that comes with them is raised so"`
	Refers []RouteView     `json:"refers,omitempty" doc:"what goes to a department by itself; the first row that fits counts"`
}

// RouteView sends the incidents of a category, or those with one answer, to a department.
type RouteView struct {
	To           alerts.Role `json:"to"`
	Question     string      `json:"question,omitempty" doc:"with answer; absent: every incident of the category"`
	Answer       string      `json:"answer,omitempty"`
	Instructions string      `json:"instructions,omitempty"`
}

// FormerWording is the questions, steps and outcomes of a category that a version of the rules reworded or removed, as they
// were before.
type FormerWording struct {
	Until alerts.Stamp      `json:"until"`
	Asks  []alerts.Question `json:"asks,omitempty"`
	Steps []alerts.StepRow  `json:"steps,omitempty"`
	Codes []alerts.Outcome  `json:"codes,omitempty"`
}

// CardText is the text of a clue card.
type CardText struct {
	What string `json:"what"`
	Do   string `json:"do,omitempty"`
	Dont string `json:"dont,omitempty"`
}

// MoveView says who may add a kind of event, and when.
type MoveView struct {
	Kind  alerts.Kind          `json:"kind"`
	Field alerts.Field         `json:"field,omitempty" doc:"the field that it decides; absent: it decides nothing"`
	By    []alerts.Role        `json:"by"`
	At    []alerts.StationKind `json:"at,omitempty" doc:"kinds of station where it is allowed; absent: all"`
	From  []alerts.Status      `json:"from,omitempty" doc:"statuses in which it is possible; absent: all open ones"`
	Own   bool                 `json:"own" doc:"the reporter and the kiosk that raised it may do it, too"`
}

// RoleView is a role of the county's own.
type RoleView struct {
	ID alerts.Role `json:"id"`
	alerts.RoleRow
	Unstaffed bool `json:"unstaffed,omitempty" doc:"with the parameter incident: this department has nobody for it"`
}

// TallyView is a result that reports count besides.
type TallyView struct {
	ID   string       `json:"id"`
	Name alerts.Text  `json:"name"`
	None *alerts.Text `json:"none,omitempty" doc:"what villages without any are called; absent: they are not counted"`
}
