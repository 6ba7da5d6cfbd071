package alerts

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Template says how incidents of a category are handled. The zero value requires nothing.
type Template struct {
	Level    Level          `yaml:"level"`    // level of government that handles it; empty: the township
	Handles  []Role         `yaml:"handles"`  // who may be assigned and report; empty: everybody allowed by Rules.Moves
	Asks     []Question     `yaml:"asks"`     // guided questions, in order
	Codes    []Outcome      `yaml:"codes"`    // resolution codes; empty: any
	Evidence []EvidenceKind `yaml:"evidence"` // required to resolve it
	Steps    []StepRow      `yaml:"steps"`    // steps of the work
	Books    bool           `yaml:"books"`    // residents book it at a kiosk and ask for a time
	Village  []VillageTier  `yaml:"village"`  // people of the incident's own village who settle it first, in the order in which they are asked
	Clocks   Clocks         `yaml:"clocks"`   // time limits that replace the grade's

	Refers []Route `yaml:"refers" json:"-"` // what goes to a department by itself; the first row that fits counts
	Raises []Raise `yaml:"raises" json:"-"` // what answers make of an incident; nil: see usualRaises
}

// Coded is an id with its text in both languages.
type Coded struct {
	ID   string `yaml:"id" json:"id"`
	Name Text   `yaml:"name" json:"name"`
}

// Outcome is a resolution code with the steps it requires: "find" for a completed step, or "find=moved|none" for one
// with one of these results.
type Outcome struct {
	Coded `yaml:",inline"`
	Needs []string `yaml:"needs" json:"needs,omitempty"`
}

// splitNeed splits a requirement of an Outcome into the step and its results; without results, any that completes the
// step will do.
func splitNeed(need string) (step string, results []string) {
	step, some, found := strings.Cut(need, "=")
	if found {
		results = strings.Split(some, "|")
	}
	return step, results
}

// Question is a guided question. It is answered with the id of a choice, or in words if there are none.
type Question struct {
	ID      string  `yaml:"id" json:"id"`
	Name    Text    `yaml:"name" json:"name"`
	Choices []Coded `yaml:"choices" json:"choices,omitempty"`
	Public  bool    `yaml:"public" json:"public,omitempty" doc:"people called to the alarm see the answer while it is open; it is not part of the record"`
	// Chooses makes people of this role the choices: the answer is the id of one.
	Chooses Role `yaml:"chooses" json:"chooses,omitempty" doc:"the answer is the id of somebody of GET /v1/mediators, who is asked first"`
	// Post lists the choices after which the incident is for the post, and not for the village.
	Post []string `yaml:"post" json:"post,omitempty" doc:"choices after which the village is not told: a police post deals with it"`
}

// AnswersInWords returns answers with their questions, as a Chinese note. It leaves out who was chosen to mediate.
func (t Template) AnswersInWords(answers map[string]string) string {
	var lines []string
	for _, q := range t.Asks {
		answer := answers[q.ID]
		if k := slices.IndexFunc(q.Choices, func(c Coded) bool { return c.ID == answer }); k >= 0 {
			answer = q.Choices[k].Name.Zh
		}
		if answer != "" && q.Chooses == "" {
			lines = append(lines, q.Name.Zh+"："+answer)
		}
	}
	return strings.Join(lines, "；")
}

// StepRow is one step of a template.
type StepRow struct {
	ID       string         `yaml:"id" json:"id"`
	Name     Text           `yaml:"name" json:"name"`
	By       []Role         `yaml:"by" json:"by,omitempty"`             // empty: any handler
	Results  []Coded        `yaml:"results" json:"results,omitempty"`   // possible results; empty: none
	Needed   bool           `yaml:"needed" json:"needed,omitempty"`     // required before the incident is resolved
	Passes   []string       `yaml:"passes" json:"passes,omitempty"`     // results that complete the step; empty: all
	After    string         `yaml:"after" json:"after,omitempty"`       // the step that must be completed before
	Evidence []EvidenceKind `yaml:"evidence" json:"evidence,omitempty"` // required evidence
	Dated    bool           `yaml:"dated" json:"dated,omitempty"`       // a due date must be given
	Within   time.Duration  `yaml:"within" json:"-"`                    // due so long after the step in After; 0: no limit
}

func (t Template) step(id string) *StepRow {
	for k := range t.Steps {
		if t.Steps[k].ID == id {
			return &t.Steps[k]
		}
	}
	return nil
}

// done reports whether the step was completed in this round, by its latest result.
func (i *Incident) done(row *StepRow) bool {
	for _, s := range slices.Backward(i.Steps) {
		if s.Step == row.ID {
			return len(row.Passes) == 0 || slices.Contains(row.Passes, s.Result)
		}
	}
	return false
}

// missingEvidence returns the kinds of evidence that are missing. A text beside the evidence counts as
// words, and so does a voice message.
func missingEvidence(want []EvidenceKind, words string, have ...[]Evidence) (missing []string) {
	all := slices.Concat(have...)
	for _, k := range want {
		if k == EvidenceWords && words != "" {
			continue
		}
		if !slices.ContainsFunc(all, func(e Evidence) bool { return e.Kind == k || k == EvidenceWords && e.Kind == EvidenceVoice }) {
			missing = append(missing, "evidence: "+string(k))
		}
	}
	return missing
}

func hasCode(list []Coded, id string) bool {
	return slices.ContainsFunc(list, func(c Coded) bool { return c.ID == id })
}

// missing returns what the category requires and the body lacks, each as "what: which one".
func (r *Rules) missing(i *Incident, body Body) []string {
	t := r.Categories[i.Raised.Category].Template
	switch b := body.(type) {
	case *Asked:
		return t.missingAnswers(b)
	case *Stepped:
		return t.missingStep(i, b)
	case *Feedback:
		if b.Done != "" && len(t.Codes) > 0 && t.outcome(b.Done) == nil {
			return []string{"code: " + b.Done + " is none of the category's"}
		}
	case *Replied:
		if b.Done != "" && len(t.Codes) > 0 && t.outcome(b.Done) == nil {
			return []string{"code: " + b.Done + " is none of the category's"}
		}
	case *Resolved:
		return t.missingOutcome(i, b)
	case *FollowedUp:
		if b.GivenUp && i.Calls < r.Calls {
			return []string{fmt.Sprintf("calls: %d of %d made before giving up", i.Calls, r.Calls)}
		}
	case *Judged:
		if i.rated(ReporterParty) == nil && i.Calls < r.Calls {
			return []string{"verdict: " + ReporterParty}
		}
	}
	return nil
}

func (t Template) missingAnswers(b *Asked) (missing []string) {
	for id, answer := range b.Answers {
		k := slices.IndexFunc(t.Asks, func(q Question) bool { return q.ID == id })
		switch {
		case k < 0:
			missing = append(missing, "question: "+id+" is none of the category's")
		case len(t.Asks[k].Choices) > 0 && !hasCode(t.Asks[k].Choices, answer):
			missing = append(missing, "answer: "+id+" has no choice "+answer)
		}
	}
	slices.Sort(missing)
	return missing
}

func (t Template) missingStep(i *Incident, b *Stepped) (missing []string) {
	row := t.step(b.Step)
	if row == nil {
		return []string{"step: " + b.Step + " is none of the category's"}
	}
	if len(row.Results) > 0 && !hasCode(row.Results, b.Result) {
		var known []string
		for _, c := range row.Results {
			known = append(known, c.ID)
		}
		missing = append(missing, "result: "+b.Step+" comes out as one of "+strings.Join(known, ", "))
	}
	if before := t.step(row.After); before != nil && !i.done(before) {
		missing = append(missing, "step: "+row.After)
	}
	if row.Dated && b.Due == nil {
		missing = append(missing, "due: by when")
	}
	return append(missing, missingEvidence(row.Evidence, b.Words, b.Evidence)...)
}

func (t Template) outcome(code string) *Outcome {
	for k := range t.Codes {
		if t.Codes[k].ID == code {
			return &t.Codes[k]
		}
	}
	return nil
}

func (t Template) missingOutcome(i *Incident, b *Resolved) (missing []string) {
	out := t.outcome(b.Code)
	if out == nil && len(t.Codes) > 0 {
		missing = append(missing, "code: "+b.Code+" is none of the category's")
	}
	for k := range t.Steps {
		if row := &t.Steps[k]; row.Needed && !i.done(row) {
			missing = append(missing, "step: "+row.ID)
		}
	}
	if out != nil {
		missing = append(missing, t.missingSteps(i, out)...)
	}
	return append(missing, missingEvidence(t.Evidence, b.Words, i.Evidence, b.Evidence)...)
}

// missingSteps returns the steps required by an outcome that were not completed with the required result.
func (t Template) missingSteps(i *Incident, out *Outcome) (missing []string) {
	for _, need := range out.Needs {
		id, results := splitNeed(need)
		row := t.step(id)
		if row == nil || row.Needed && len(results) == 0 {
			continue
		}
		if len(results) > 0 {
			want := *row
			want.Passes = results
			row = &want
		}
		if !i.done(row) {
			missing = append(missing, "step: "+id)
		}
	}
	return missing
}

// Clocks are the time limits between the stages of an incident; 0: no limit.
type Clocks struct {
	Answer   time.Duration `yaml:"answer"`    // reported → first reaction of a dispatcher or responder
	Dispatch time.Duration `yaml:"dispatch"`  // reported → somebody is assigned or coming
	Arrive   time.Duration `yaml:"arrive"`    // dispatched → first responder on scene
	Feedback time.Duration `yaml:"feedback"`  // dispatched → first feedback from there
	Close    time.Duration `yaml:"close"`     // reported → resolved
	Verify   time.Duration `yaml:"verify"`    // resolved → checked
	FollowUp time.Duration `yaml:"follow_up"` // checked → the reporter was called
	// Department is omitted where it is not given: the index of history is built anew when the JSON of the rules changes.
	Department time.Duration `yaml:"department" json:",omitempty"` // referred to a department → its answer
}
