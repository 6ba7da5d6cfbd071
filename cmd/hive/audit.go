package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/sheet"
	"hivemesh/node/web"
)

type auditCmd struct {
	Report auditReportCmd `cmd:"" help:"Recompute every figure of the reports from the record, and compare."`
}

type auditReportCmd struct {
	jsonFlag
	Dir string `station:"" help:"Directory of a police post or centre, running or stopped." placeholder:"DIR"`
	orConfig
	Snapshot    string           `help:"Use this snapshot's record instead of the station's own." placeholder:"FILE"`
	From        string           `help:"Only incidents raised on or after this day (2026-03-01) or time."`
	To          string           `help:"Only incidents raised up to the end of this day, or before this time."`
	Cell        alerts.CellID    `help:"Only incidents of this cell."`
	Category    string           `help:"Only incidents of this category."`
	Township    string           `help:"Only incidents of this township."`
	Station     alerts.StationID `help:"Only incidents raised at this station."`
	Differences bool             `help:"Print only what differs."`
	Out         string           `help:"Write the comparison into this file as well: .csv or .xlsx." placeholder:"FILE"`
}

func (auditReportCmd) Help() string {
	return `This command is for auditors. A station's reports come from its history, which is a copy of the record. The command
recomputes them from the record alone: it checks every entry's running hash and applies all entries again, up to the last
entry in the history. It also compares every row, every step, every reading of a sealed incident, and the words that searches
find. Texts are stored outside the record; the command says for how many incidents the station lacks some. If anything
differs, the exit code is 1.

The output includes sealed incidents, without their texts and addresses, so run the command only where an auditor may see
them. Nothing is counted per person.`
}

// errDiffers ends an audit that found a difference.
var errDiffers = alerts.Mistakef("历史与记录不一致。请删除站点目录里的 history.db，站点会按记录重建；如果仍不一致，请用 hive status 比较本站和其他站点的记录",
	"history and record differ: delete history.db in the station's directory, and the station rebuilds it from the record; "+
		"if it still differs, compare this station's record with those of others (hive status)")

func (c auditReportCmd) Run(ctx context.Context, to console) error {
	span, err := c.span()
	if err != nil {
		return err
	}
	if c.Station != "" && !idForm.MatchString(string(c.Station)) { // an incident keeps the id of the box at which it was raised
		list, err := stationsAt(ctx, c.Dir)
		if err != nil {
			return alerts.Mistakef("要按名称查找站点，请先运行本站（%v）", "to find a station by name, start this station first (%v)", err)
		}
		s, err := list.find(string(c.Station))
		if err != nil {
			return err
		}
		span.Station = s.ID
	}
	shown, counted, names, err := node.Audit(ctx, c.Dir, span, func() (io.ReadCloser, error) { return c.record(ctx) })
	if err != nil {
		return alerts.Mistakef("没法核对本站的历史和记录：%v", "the station's history and record cannot be compared: %v", err)
	}
	t := comparisonTable(shown, counted, names)
	if err := c.write(t); err != nil {
		return err
	}
	r := auditResult{
		AsOf: shown.Report.AsOf, Compared: len(t.Rows), Incidents: counted.Report.All.Incidents, Recorded: len(counted.Incidents), Rows: []auditRow{},
		Unchecked: shown.Unchecked,
	}
	for _, cells := range t.Rows {
		row := auditRow{cells[0].(string), cells[1].(string), cells[2].(string), cells[3] == sameFigure}
		if !row.Same {
			r.Different++
		}
		if !row.Same || !c.Differences {
			r.Rows = append(r.Rows, row)
		}
	}
	if err := c.print(to, r, func() { r.print(to) }); err != nil {
		return err
	}
	if r.Different > 0 {
		return errDiffers
	}
	return nil
}

// auditResult is what an audit prints.
type auditResult struct {
	AsOf      []alerts.Standpoint `json:"as_of"`
	Compared  int                 `json:"compared"`
	Different int                 `json:"different"`
	Incidents int                 `json:"incidents"` // in the span
	Recorded  int                 `json:"recorded"`  // in the whole record
	Unchecked int                 `json:"unchecked"` // incidents whose words were not compared
	Rows      []auditRow          `json:"rows"`
}

type auditRow struct {
	Figure     string `json:"figure"`
	Shown      string `json:"shown"`
	Recomputed string `json:"recomputed"`
	Same       bool   `json:"same"`
}

func (r auditResult) print(to console) {
	for _, s := range r.AsOf {
		fmt.Fprintln(to.out, say("片区 %s，纪元 %d：核对到第 %d 条", "cell %s, epoch %d: up to entry %d", s.Cell, s.Epoch, s.Index))
	}
	rows := [][]string{headings("项目,显示值,重算值,", strings.Join(auditHeaders, ","))}
	for _, row := range r.Rows {
		rows = append(rows, []string{row.Figure, row.Shown, row.Recomputed, stateWord(verdict(row.Same))})
	}
	if len(rows) > 1 {
		table(to.out, rows)
	}
	fmt.Fprintln(to.out, say("\n核对了 %d 个数字和行，%d 个不一致；这段时间有 %d 件警情，记录里共有 %d 件",
		"\n%d figures and rows compared, %d different; %d incidents of %d in the record are in this span",
		r.Compared, r.Different, r.Incidents, r.Recorded))
	if r.Unchecked > 0 {
		fmt.Fprintln(to.out, say("有 %d 件警情的文字没有核对，因为站点或快照里缺少其中一部分。",
			"The words of %d incidents were not compared, because the station or snapshot lacks some of their texts.", r.Unchecked))
	}
}

// auditHeaders are the columns of a comparison.
var auditHeaders = []string{"figure", "shown", "recomputed", ""}

const (
	sameFigure      = "same"
	differentFigure = "DIFFERENT"
)

func verdict(same bool) string {
	if same {
		return sameFigure
	}
	return differentFigure
}

func (c auditReportCmd) span() (alerts.Span, error) {
	span := alerts.Span{Cell: c.Cell, Category: c.Category, Township: c.Township, Station: c.Station, Sealed: true}
	var err error
	if span.From, err = web.ParseDayOrTime(c.From, 0); err != nil {
		return span, fmt.Errorf("--from: %w", err)
	}
	if span.To, err = web.ParseDayOrTime(c.To, 1); err != nil {
		return span, fmt.Errorf("--to: %w", err)
	}
	return span, nil
}

// record opens the snapshot given by --snapshot, or makes one now.
func (c auditReportCmd) record(ctx context.Context) (io.ReadCloser, error) {
	if c.Snapshot != "" {
		return os.Open(c.Snapshot)
	}
	from, into := io.Pipe()
	saved := make(chan error, 1)
	go func() {
		err := saveSnapshot(ctx, c.Dir, into)
		into.CloseWithError(err)
		saved <- err
	}()
	return snapshotReader{from, saved}, nil
}

// snapshotReader reads a snapshot while it is being written.
type snapshotReader struct {
	*io.PipeReader
	saved chan error
}

// Close waits until the writer is done, which frees the station's directory.
func (s snapshotReader) Close() error {
	_ = s.PipeReader.Close() // ends the writer if the snapshot was not read to its end
	if err := <-s.saved; !errors.Is(err, io.ErrClosedPipe) {
		return err
	}
	return nil
}

// comparisonTable has a row for each figure and each incident: value shown, value recomputed, and whether they agree.
func comparisonTable(shown, counted node.Counted, names web.Names) sheet.Table {
	t := sheet.Table{Name: "核对 Audit", Headers: auditHeaders}
	add := func(name, a, b string) {
		t.Rows = append(t.Rows, []any{name, a, b, verdict(a == b)})
	}
	add("演练 Drills", strconv.Itoa(shown.Report.Drills), strconv.Itoa(counted.Report.Drills))
	add("并案 Duplicates", strconv.Itoa(shown.Report.Duplicates), strconv.Itoa(counted.Report.Duplicates))
	compareTables(add, web.FigureTable(shown.Report, names), web.FigureTable(counted.Report, names), 3, true)
	compareTables(add, web.CoverTable(shown.Report), web.CoverTable(counted.Report), 1, true)
	add("行数 Rows", strconv.Itoa(len(shown.Incidents)), strconv.Itoa(len(counted.Incidents)))
	compareTables(add, web.IncidentTable(shown.Incidents, names), web.IncidentTable(counted.Incidents, names), 3, false)
	for _, d := range shown.Differences {
		t.Rows = append(t.Rows, []any{d.What, or(d.Shown, "-"), or(d.Recorded, "-"), verdict(false)})
	}
	return t
}

// compareTables compares the rows of two tables, which their first columns (keys) identify. With all set it adds equal
// cells too.
func compareTables(add func(name, a, b string), a, b sheet.Table, keys int, all bool) {
	left, right := rowsByKey(a, keys), rowsByKey(b, keys)
	seen := map[string]bool{}
	for _, row := range slices.Concat(a.Rows, b.Rows) {
		name := rowKey(row, keys)
		if seen[name] {
			continue
		}
		seen[name] = true
		for k := keys; k < len(a.Headers); k++ {
			if x, y := cellText(left[name], k), cellText(right[name], k); all || x != y {
				add(name+" "+a.Headers[k], x, y)
			}
		}
	}
}

func rowsByKey(t sheet.Table, keys int) map[string][]any {
	out := map[string][]any{}
	for _, row := range t.Rows {
		out[rowKey(row, keys)] = row
	}
	return out
}

func rowKey(row []any, keys int) string {
	var parts []string
	for _, cell := range row[:keys] {
		if s := sheet.Text(cell); s != "" {
			parts = append(parts, s)
		}
	}
	return strings.Join(parts, " ")
}

func cellText(row []any, k int) string {
	if k < len(row) {
		if s := sheet.Text(row[k]); s != "" {
			return s
		}
	}
	return "-"
}

func (c auditReportCmd) write(t sheet.Table) error {
	if c.Out == "" {
		return nil
	}
	var write func(io.Writer) error
	switch filepath.Ext(c.Out) {
	case ".csv":
		write = func(w io.Writer) error { return sheet.CSV(w, t) }
	case ".xlsx":
		write = func(w io.Writer) error { return sheet.Workbook(w, t) }
	default:
		return alerts.Mistakef("--out %s：文件名要以 .csv 或 .xlsx 结尾", "--out %s: the file name must end in .csv or .xlsx", c.Out)
	}
	b, err := sheet.Bytes(write)
	if err != nil {
		return err
	}
	return os.WriteFile(c.Out, b, 0o600)
}
