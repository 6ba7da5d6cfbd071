package alerts

import "time"

// Rules are the county's configurable rules: mainly categories, and who may do what. The caller loads them strictly
// and validates them with Check. They are never changed while in use.
type Rules struct {
	Version    uint64              `yaml:"version"`
	Categories map[string]Category `yaml:"categories"`
	Moves      map[Kind]Move       `yaml:"moves"`
	Roles      map[Role]RoleRow    `yaml:"roles" json:",omitempty"` // roles of the county's own; role_rows.go
	Skills     map[string]Text     `yaml:"skills"`                  // skills people may have, by id
	Clocked    map[Grade]Clocks    `yaml:"clocks"`                  // time limits by grade, for categories without their own
	Archive    time.Duration       `yaml:"archive"`                 // a finished incident is archived after this time; 0: never
	Rounds     []Round             `yaml:"rounds"`                  // regular inspections
	Alike      [][]string          `yaml:"alike"`                   // groups of categories that people confuse
	Calls      int                 `yaml:"calls"`                   // follow-up calls before the caller may give up
	Tallies    []Tally             `yaml:"tallies"`                 // what reports count besides, in this order
	Speeds     map[Travel]float64  `yaml:"speeds"`                  // metres a second, where they differ from the defaults
	Texts      map[string]Holders  `yaml:"texts"`                   // who keeps what people write, by kind and field (clue.words) or by kind alone
	Keep       int                 `yaml:"keep"`                    // years for which the texts of an archived incident are kept; 0: DefaultKeep
	Ahead      time.Duration       `yaml:"ahead"`                   // how long before a chase ring reaches them people are alerted; 0: never

	// None of these counts for history: its index is built anew when the JSON of the rules changes.
	Controller *Controller  `yaml:"controller" json:"-"` // who answers for what is kept about people; nil: not filled in
	Board      *bool        `yaml:"board" json:"-"`      // whether everybody may see the public board; nil: no
	SignIn     *SignInRules `yaml:"sign_in" json:"-"`    // nil: the county has none of its own

	earlier func() *Rules // the version before; nil: none is known. See After
}

// Category is one row of the category table.
type Category struct {
	Name   Text      `yaml:"name"`
	Grade  Grade     `yaml:"grade"`  // default severity
	Wanted int       `yaml:"wanted"` // responders wanted; no further waves once so many are coming
	Rings  []float64 `yaml:"rings"`  // radius of waves 1, 2, 3 … in metres; empty: no alarm
	Wakes  []Role    `yaml:"wakes"`  // roles called by an alarm
	Sealed bool      `yaml:"sealed"` // hidden from the public, including that it exists
	Card   Card      `yaml:"card"`   // default clue card

	Texts Holders `yaml:"texts"` // who keeps what people write of it; empty: by field, and posts alone where it is sealed
	Keep  int     `yaml:"keep"`  // years for which its texts are kept; 0: as Rules.Keep

	CardEn Card `yaml:"card_en"` // for screens in English; never part of an event

	Needs map[Grade][]Need `yaml:"needs"` // run card: required responders, by grade

	Test  bool   `yaml:"test"`  // communication test: always a drill, ends by itself
	Order int    `yaml:"order"` // position among a kiosk's buttons; 0: not on the first page
	Chase Travel `yaml:"chase"` // default way of travelling of the person looked for; empty: nobody is looked for
	// Witnessed says that the reporter has just seen the person at the place. Otherwise the person was only missed
	// there.
	Witnessed bool `yaml:"witnessed"`

	// Nearby has the kinds of landmark that its incidents show; nil: see UsualNearby. It does not count for history.
	Nearby []NearbyKind `yaml:"nearby" json:"-"`

	// ReviewedBy has the roles that review its resolved incidents in their own village; nil: see Rules.Reviewers.
	ReviewedBy []Role `yaml:"reviewed_by" json:"-"`

	Template `yaml:",inline"`
}

// Text is a text in both languages of the screens.
type Text struct {
	Zh string `yaml:"zh" json:"zh"`
	En string `yaml:"en" json:"en"`
}

// Move says who may make events of a kind, at which kinds of station, and from which status.
type Move struct {
	By   []Role        `yaml:"by"`   // roles that may; see also Own
	At   []StationKind `yaml:"at"`   // kinds of station that may sign it; empty: any
	From []Status      `yaml:"from"` // decisions only: statuses from which it is allowed; empty: any while open
	Own  bool          `yaml:"own"`  // also allowed for the incident's reporter or raising kiosk
}

// WidenAfter is how long a wave of a grade 1 alarm may lack responders before the next one.
const WidenAfter = 60 * time.Second
