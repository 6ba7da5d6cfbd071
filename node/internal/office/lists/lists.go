// Package lists turns an office's spreadsheet into changes of the county. It shows row by row what a list would do, remembers
// what the office's headers and words stand for, and applies the list. The list of people is here; other kinds are registered.
// It never stores the file, or a cell of a column that it does not know.
//
// The rule not to break: a list does exactly what its preview showed, or nothing. Both come from one Plan, and Apply plans again
// and compares.
package lists

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/sheet"
)

// recordWait is how long a list waits for the record: enough for an election.
const recordWait = 10 * time.Second

// Column is a column of a kind of list.
type Column struct {
	sheet.Column
	Label alerts.Text
}

// Kind is a kind of list.
type Kind struct {
	Columns []Column
	// Plan says what the rows would do, and changes nothing. Its errors are alerts.Mistakes about the list as a whole, or the context's.
	Plan func(context.Context, *Input) (*Plan, error)
}

// Input is a list that was read. It has all required columns, and no identity number.
type Input struct {
	By      alerts.Subject
	Rows    []sheet.Row     // not to be changed: the next preview has the same
	Choices api.ListChoices // the keys of ForAll are names of columns
	Words   *Words
}

// Plan is what a list would do.
type Plan struct {
	Rows  []api.ListRow // in the order of the file
	Notes []alerts.Text
	// NewStreets are as in api.ListPreview.
	NewStreets []string
	// Fingerprint differs whenever Apply would do something else, or would do it to something that has changed.
	Fingerprint []byte
	// Apply makes the changes of the added and changed rows, and calls done after each part of them. It is not called if there
	// are none. Its error is shown to the clerk.
	Apply func(ctx context.Context, done func(Step)) error
	// Personal reports whether a text is somebody's name. No word that contains one is remembered. It may be nil.
	Personal func(text string) bool
}

// Step is a part of a list that was applied.
type Step struct {
	Rows     int
	Recorded bool
	Said     alerts.Text
}

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
}

// Config is what an Importer is made of.
type Config struct {
	Peer   Peer
	County *county.County
	Door   *submit.Door
	Kinds  map[string]Kind // by the name in the route
}

// Importer checks and applies lists. Its callers have made sure that an admin asks, at a post or centre.
type Importer struct {
	peer   Peer
	county *county.County
	door   *submit.Door
	kinds  map[string]Kind

	planning chan struct{} // one file at a time: a small station must still sound its alarms
	reader   reader
	applying sync.Mutex
}

// New returns an importer.
func New(cfg Config) *Importer {
	return &Importer{peer: cfg.Peer, county: cfg.County, door: cfg.Door, kinds: cfg.Kinds, planning: make(chan struct{}, 1)}
}

// CheckList returns what a list would change. It stops when ctx ends; other errors are alerts.Mistakes.
func (im *Importer) CheckList(ctx context.Context, by alerts.Subject, kind string, file []byte, choices api.ListChoices) (*api.ListPreview, error) {
	c, err := im.check(ctx, by, kind, file, choices)
	if err != nil {
		return nil, err
	}
	return c.preview, nil
}

// ApplyList applies a list whose preview is still the one that choices confirm. If it returns an error, nothing was changed and
// report was not called; otherwise the last report says how it ended.
func (im *Importer) ApplyList(ctx context.Context, by alerts.Subject, kind string, file []byte, choices api.ListChoices, report func(api.ListProgress)) error {
	if !im.applying.TryLock() {
		return api.ErrListBusy
	}
	defer im.applying.Unlock()
	c, err := im.check(ctx, by, kind, file, choices)
	if err != nil {
		return err
	}
	counts := c.preview.Counts
	switch {
	case c.preview.Confirm == "" || c.preview.Confirm != choices.Confirm:
		return api.ErrListChanged
	case counts.Losing > 0 && !choices.Accept:
		return api.ErrListLosses
	}
	now := api.ListProgress{Total: counts.Added + counts.Changed}
	first := now
	first.Note = im.remember(ctx, by, kind, c)
	report(first)
	if now.Total > 0 {
		err = c.plan.Apply(ctx, func(s Step) {
			now.Done += s.Rows
			if !s.Recorded {
				now.Pending += s.Rows
			}
			report(api.ListProgress{Done: now.Done, Total: now.Total, Pending: now.Pending, Said: &s.Said})
		})
	}
	now.Finished = err == nil
	if err != nil {
		now.Failed = new(alerts.TextOf(err))
	} else {
		im.reader.forget()
	}
	report(now)
	return nil
}

// checked is a list with its plan.
type checked struct {
	preview *api.ListPreview
	plan    *Plan
	columns map[string]string // that the clerk has chosen, by sheet.HeaderKey
	words   *Words
}

func (im *Importer) check(ctx context.Context, by alerts.Subject, name string, file []byte, choices api.ListChoices) (*checked, error) {
	kind, ok := im.kinds[name]
	if !ok {
		return nil, api.ErrNoSuchList
	}
	select {
	case im.planning <- struct{}{}:
		defer func() { <-im.planning }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	all, _ := im.remembered()
	return kind.check(ctx, &im.reader, by, file, choices, all[name])
}

func (k Kind) check(ctx context.Context, r *reader, by alerts.Subject, file []byte, choices api.ListChoices, known glossary) (_ *checked, err error) {
	c := &checked{plan: &Plan{}, words: newWords(choices.Words, known.Words)}
	if c.columns, err = k.chosenColumns(choices.Columns); err != nil {
		return nil, err
	}
	mapped := map[string]string{}
	maps.Copy(mapped, known.Columns)
	maps.DeleteFunc(mapped, func(_, column string) bool { return k.column(column) == nil && column != "" }) // of a newer program
	maps.Copy(mapped, c.columns)
	list, err := r.read(ctx, k, file, choices.ForAll, mapped)
	if err != nil {
		return nil, err
	}
	c.preview = k.describe(list.List)
	if len(c.preview.Missing) > 0 {
		return c, nil
	}
	rows, refused, open := list.ofChosenSheets(c.words)
	if len(rows)+len(refused) == 0 && len(list.Rows) > 0 { // every sheet is left out, which the clerk may take back
		c.words.describe(c.preview)
		return c, nil
	}
	if c.plan, err = k.Plan(ctx, &Input{By: by, Rows: rows, Choices: choices, Words: c.words}); err != nil {
		return nil, err
	}
	p := c.preview
	p.Rows, p.Notes = slices.Concat(refused, c.plan.Rows), append(p.Notes, c.plan.Notes...)
	if len(p.Rows) == 0 {
		return nil, alerts.Mistakef("名单是空的：表头下面没有内容。", "the list is empty")
	}
	for n, row := range p.Rows {
		if open && (row.Outcome == api.RowAdded || row.Outcome == api.RowChanged) {
			p.Rows[n].Warnings = append(row.Warnings, alerts.Textf("还没有选定读取哪些工作表，请核对这一行是不是旧的。", "the sheets to read were not chosen; check that this row is current"))
		}
	}
	c.words.describe(p)
	p.NewStreets = c.plan.NewStreets
	p.Counts = sortAndCount(p.Rows)
	if p.Counts.Wrong == 0 || choices.SkipWrong {
		sum := sha256.Sum256(c.plan.Fingerprint)
		p.Confirm = hex.EncodeToString(sum[:16])
	}
	return c, nil
}

// column finds a column by its name or label.
func (k Kind) column(text string) *Column {
	for n, c := range k.Columns {
		if c.Name == text || c.Label.Zh == text || strings.EqualFold(c.Label.En, text) || slices.Contains(c.Headers, text) {
			return &k.Columns[n]
		}
	}
	return nil
}

func (k Kind) chosenColumns(chosen map[string]string) (map[string]string, error) {
	out := map[string]string{}
	for header, text := range chosen {
		switch c := k.column(text); {
		case text == "" || text == api.NoMeaning:
			out[sheet.HeaderKey(header)] = ""
		case c != nil:
			out[sheet.HeaderKey(header)] = c.Name
		default:
			var all []alerts.Text
			for _, c := range k.Columns {
				all = append(all, alerts.Text{Zh: c.Label.Zh, En: c.Name})
			}
			return nil, alerts.Mistakef("没有“%.40s”这一栏，可选的有：%s。", "there is no column %.40q; there are %s", text, joined(all))
		}
	}
	return out, nil
}

// sheetColumns are the columns to read. One with a value for all is not filled down: its empty cells mean that value.
func (k Kind) sheetColumns(forAll map[string]string) (out []sheet.Column) {
	for _, c := range k.Columns {
		c.Spans = c.Spans && forAll[c.Name] == ""
		out = append(out, c.Column)
	}
	return out
}

// describe returns a preview of the headers alone.
func (k Kind) describe(list *sheet.List) *api.ListPreview {
	p := &api.ListPreview{
		Headers: []api.ListHeader{}, Questions: []api.ListQuestion{}, Meanings: []api.ListQuestion{}, Rows: []api.ListRow{},
		Notes: append([]alerts.Text{}, list.Notes...), Options: map[string][]alerts.Coded{},
	}
	found := map[string]bool{}
	for _, h := range list.Headers {
		found[h.Column] = true
		p.Headers = append(p.Headers, api.ListHeader{Header: h.Text, Column: h.Column, Sample: h.Sample})
	}
	for _, c := range k.Columns {
		p.Columns = append(p.Columns, alerts.Coded{ID: c.Name, Name: c.Label})
		if c.Required && !found[c.Name] {
			p.Missing = append(p.Missing, c.Name)
			p.Notes = append(p.Notes, alerts.Textf("没有找到“%s”这一列，请指定哪一列是%[1]s。", "no column was found for %s; say which header stands for it", c.Label))
		}
	}
	return p
}

// withoutIdentityNumbers refuses the rows that have one in a column that is read. Their preview repeats no cell.
func (k Kind) withoutIdentityNumbers(all []sheet.Row) (rows []sheet.Row, refused []api.ListRow) {
	const shortest = 15
	for _, row := range all {
		at := slices.IndexFunc(k.Columns, func(c Column) bool {
			cell := row.Cells[c.Name]
			return len(cell) >= shortest && sheet.IsIdentityNumber(cell)
		})
		if at < 0 {
			rows = append(rows, row)
			continue
		}
		refused = append(refused, api.ListRow{Sheet: row.Sheet, Line: row.Line, Outcome: api.RowWrong, Notes: []alerts.Text{alerts.Textf(
			"“%s”里有身份证号。系统不保存身份证号：请把它删掉，或者不导入这一列。",
			"the column %s has an identity number, which is never stored; delete it, or ignore that column", k.Columns[at].Label)}})
	}
	return rows, refused
}

// sortAndCount puts first what the clerk must look at.
func sortAndCount(rows []api.ListRow) (n api.ListCounts) {
	outcomes := map[string]*int{api.RowAdded: &n.Added, api.RowChanged: &n.Changed, api.RowSame: &n.Same, api.RowSkipped: &n.Skipped, api.RowWrong: &n.Wrong}
	var wrong, losing, warned, plain []api.ListRow
	for _, r := range rows {
		*outcomes[r.Outcome]++
		n.Warned += min(1, len(r.Warnings))
		n.Losing += min(1, len(r.Losses))
		switch {
		case r.Outcome == api.RowWrong:
			wrong = append(wrong, r)
		case len(r.Losses) > 0:
			losing = append(losing, r)
		case len(r.Warnings) > 0:
			warned = append(warned, r)
		default:
			plain = append(plain, r)
		}
	}
	copy(rows, slices.Concat(wrong, losing, warned, plain))
	return n
}

// joined lists texts.
func joined(texts []alerts.Text) alerts.Text {
	var zh, en []string
	for _, t := range texts {
		zh, en = append(zh, t.Zh), append(en, cmp.Or(t.En, t.Zh))
	}
	return alerts.Text{Zh: strings.Join(zh, "、"), En: strings.Join(en, ", ")}
}
