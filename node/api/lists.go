package api

import "hivemesh/alerts"

// MaxListFile limits a list in bytes: a workbook of 50,000 people with many further columns has a quarter of it.
const MaxListFile = 32 << 20

// NoMeaning is the answer to a ListQuestion for a word that stands for nothing.
const NoMeaning = "-"

// Two ListQuestions are about the file, not a value. While one is open the list can be applied, with a warning on its rows.
const (
	AskSheet = "sheet" // Word is a sheet of a workbook with several lists, or * for all that have no answer; it means read or NoMeaning
	AskPhone = "phone" // Word is the headers that could be a person's own number; it means one of them
)

// The outcomes of a ListRow.
const (
	RowAdded   = "added"
	RowChanged = "changed"
	RowSame    = "same"
	RowSkipped = "skipped"
	RowWrong   = "wrong"
)

// Refusals of a list as a whole. Each leaves everything as it was.
var (
	ErrNoSuchList  = alerts.Mistakef("没有这种名单。", "there is no such kind of list")
	ErrListChanged = alerts.Mistakef("预览之后，有人改动了相关的内容，本次没有导入。请重新预览，核对后再导入。",
		"the preview is no longer true, since somebody has made changes; nothing was changed, check the list again")
	ErrListLosses = alerts.Mistakef("这份名单会去掉一些已有的内容，需要先确认。本次没有导入。",
		"the list takes something away, and that was not accepted; nothing was changed")
	ErrListBusy = alerts.Mistakef("本站正在导入另一份名单，请等它完成后再试。", "this station is applying another list; try again when that is finished")
)

// ListChoices are what a clerk says about a list. They are sent as JSON in the form field "choices", beside the field "file".
type ListChoices struct {
	ID      string            `json:"id,omitempty" doc:"client-generated id; a retry with the same id adds nothing twice"`
	Columns map[string]string `json:"columns,omitempty" doc:"the column that a header stands for; empty: ignore it. Remembered once the list is applied"`
	Words   []ListWord        `json:"words,omitempty" doc:"what unknown values stand for. Remembered once the list is applied"`
	ForAll  map[string]string `json:"for_all,omitempty" doc:"by column: the value for rows that have none"`
	Datum   string            `json:"datum,omitempty" doc:"where coordinates came from: wgs84, gcj02 (Amap, Tencent) or bd09 (Baidu)"`
	Confirm string            `json:"confirm,omitempty" doc:"confirm of the preview that the clerk has seen"`

	SkipWrong bool               `json:"skip_wrong,omitempty" doc:"apply the list without its wrong rows"`
	Accept    bool               `json:"accept,omitempty" doc:"the clerk accepts the losses of the preview"`
	PassOver  []alerts.StationID `json:"pass_over,omitempty" doc:"stations with an older version that are gone for good and are not waited for"`

	AddStreets bool `json:"add_streets,omitempty" doc:"add the preview's new_streets to the territory"`
}

// ListWord says what a value of a list stands for.
type ListWord struct {
	Column string `json:"column" doc:"empty: whichever has the word"`
	Word   string `json:"word" doc:"as the list has it"`
	Means  string `json:"means" doc:"the id or name of one of the options; - for nothing"`
}

// ListPreview is what a list would change.
type ListPreview struct {
	Headers   []ListHeader   `json:"headers"`
	Columns   []alerts.Coded `json:"columns" doc:"what a header can stand for"`
	Questions []ListQuestion `json:"questions" doc:"values that the county does not know yet. Column sheet asks whether a sheet is read (the word * answers for all others), and column phone which header is the own number; while these are open, rows have a warning"`
	Notes     []alerts.Text  `json:"notes" doc:"about the whole file: skipped lines and sheets, assumptions"`
	Counts    ListCounts     `json:"counts"`
	Rows      []ListRow      `json:"rows" doc:"wrong rows first, then those that take something away, those with warnings, and the others as in the file"`
	Confirm   string         `json:"confirm,omitempty" doc:"send it with the same file to make exactly these changes; absent: the list cannot be applied as it is"`

	Missing  []string                  `json:"missing,omitempty" doc:"required columns that no header stands for"`
	Meanings []ListQuestion            `json:"meanings" doc:"values whose meaning was chosen, remembered or assumed; each can be changed"`
	Options  map[string][]alerts.Coded `json:"options" doc:"by column: everything that a value can stand for"`

	NewStreets []string `json:"new_streets,omitempty" doc:"streets of informants that the territory lacks, each after the name of its grid; add_streets adds them"`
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
	Options []alerts.Coded `json:"options" doc:"the likely ones; the preview has all"`
	Means   string         `json:"means,omitempty" doc:"in meanings: the id of an option, or - for nothing"`
}

// ListCounts counts rows by outcome.
type ListCounts struct {
	Added   int `json:"added"`
	Changed int `json:"changed"`
	Same    int `json:"same"`
	Skipped int `json:"skipped"`
	Wrong   int `json:"wrong"`
	Losing  int `json:"losing" doc:"changed rows that take something away"`
	Warned  int `json:"warned" doc:"rows with warnings"`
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

	Warnings []alerts.Text `json:"warnings,omitempty" doc:"what deserves a second look, such as a police role"`
}

// ListProgress is one line of the answer to applying a list. The last line has Finished or Failed; without either, the
// connection was lost.
type ListProgress struct {
	Done     int          `json:"done" doc:"rows that are applied so far"`
	Total    int          `json:"total" doc:"rows that change something"`
	Pending  int          `json:"pending,omitempty" doc:"of done: not in the county's record yet, and in force only when they are"`
	Said     *alerts.Text `json:"said,omitempty" doc:"what was just done"`
	Note     *alerts.Text `json:"note,omitempty" doc:"what else the clerk should know"`
	Finished bool         `json:"finished,omitempty"`
	Failed   *alerts.Text `json:"failed,omitempty" doc:"why the rest was not applied; the same list can be given again"`
}
