package api

import "hivemesh/alerts"

// MaxListFile limits a list in bytes: a workbook of 50,000 people with many further columns has a quarter of it.
const MaxListFile = 32 << 20

// ListChoices are what a clerk says about a list. They are sent as JSON in the form field "choices", beside the field "file".
type ListChoices struct {
	ID      string            `json:"id,omitempty" doc:"client-generated id; a retry with the same id adds nothing twice"`
	Columns map[string]string `json:"columns,omitempty" doc:"the column that a header stands for; empty: ignore it. Remembered once the list is applied"`
	Words   []ListWord        `json:"words,omitempty" doc:"what unknown values stand for. Remembered once the list is applied"`
	ForAll  map[string]string `json:"for_all,omitempty" doc:"by column: the value for rows that have none"`
	Datum   string            `json:"datum,omitempty" doc:"where coordinates came from: wgs84, gcj02 (Amap, Tencent) or bd09 (Baidu)"`
	Confirm string            `json:"confirm,omitempty" doc:"confirm of the preview that the clerk has seen"`
}

// ListWord says what a value of a list stands for.
type ListWord struct {
	Column string `json:"column"`
	Word   string `json:"word" doc:"as the list has it"`
	Means  string `json:"means" doc:"the id of one of the question's options"`
}

// ListPreview is what a list would change.
type ListPreview struct {
	Headers   []ListHeader   `json:"headers"`
	Columns   []alerts.Coded `json:"columns" doc:"what a header can stand for"`
	Questions []ListQuestion `json:"questions" doc:"values that the county does not know yet"`
	Notes     []alerts.Text  `json:"notes" doc:"about the whole file: skipped lines and sheets, assumptions"`
	Counts    ListCounts     `json:"counts"`
	Rows      []ListRow      `json:"rows" doc:"wrong rows first, then those that take something away, then as in the file"`
	Confirm   string         `json:"confirm,omitempty" doc:"send it with the same file to make exactly these changes; absent: the list cannot be applied as it is"`
}

// ListHeader is a header of the file.
type ListHeader struct {
	Header string `json:"header"`
	Column string `json:"column,omitempty" doc:"absent: ignored"`
	Sample string `json:"sample,omitempty" doc:"its first value; never an identity number"`
}

// ListQuestion asks what a value stands for.
type ListQuestion struct {
	Column  string         `json:"column"`
	Word    string         `json:"word"`
	Rows    int            `json:"rows" doc:"how many have it"`
	Options []alerts.Coded `json:"options"`
}

// ListCounts counts rows by outcome.
type ListCounts struct {
	Added   int `json:"added"`
	Changed int `json:"changed"`
	Same    int `json:"same"`
	Skipped int `json:"skipped"`
	Wrong   int `json:"wrong"`
	Losing  int `json:"losing" doc:"changed rows that take something away"`
}

// ListRow is what one row would do.
type ListRow struct {
	Sheet   string        `json:"sheet,omitempty"`
	Line    int           `json:"line"`
	Outcome string        `json:"outcome" enum:"added,changed,same,skipped,wrong"`
	Name    string        `json:"name"`
	Where   string        `json:"where,omitempty" doc:"name of the station or township"`
	Changes []alerts.Text `json:"changes,omitempty" doc:"what is added or changed"`
	Losses  []alerts.Text `json:"losses,omitempty" doc:"what is taken away"`
	Notes   []alerts.Text `json:"notes,omitempty" doc:"what was assumed; for a wrong row, what to write instead"`
}
