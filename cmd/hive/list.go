package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// listFlags are what every command that imports a list takes.
type listFlags struct {
	Check     bool     `help:"Only show what the list would change."`
	Yes       bool     `help:"Accept what the list removes. Without this flag, the command asks at a terminal and fails in a script. Also accepts sheets and numbers that were not chosen, as a script does anyway."`
	SkipWrong bool     `help:"Import the list and skip rows that have errors."`
	Column    []string `sep:"none" help:"Map a header of the list to a column, such as 户主=姓名. Leave the right side empty to ignore the column. The county remembers the mapping. May be repeated." placeholder:"HEADER=COLUMN"`
	Word      []string `sep:"none" help:"Map a value in the list to its meaning, such as 楼长=网格员. Use - to ignore the value. The county remembers the mapping. Also says which sheets are read (2025年=- or '*=read'), and which of two columns is a person's own number. May be repeated." placeholder:"WORD=MEANING"`
}

// listJob is one file to import.
type listJob struct {
	kind    string      // as in the route
	rows    alerts.Text // what its rows are, in the plural
	path    string
	choices api.ListChoices // those that listFlags do not give
	// planHere plans the list for a station whose program cannot, and returns what applies it. It may be nil.
	planHere func(file []byte, choices api.ListChoices) (api.ListPreview, func() error, error)
}

const (
	// listCheckTimeout is for sending the largest list over an office's link, and reading it.
	listCheckTimeout = 3 * time.Minute
	// longList is the size in bytes from which checking a file may take seconds: a workbook of some 10,000 people.
	longList = 400 << 10
	// maxListedRows is how many rows an error or a question names; --check names all.
	maxListedRows = 20
)

// importList has the station check a list, shows what it would do, and has it applied.
func (f listFlags) importList(ctx context.Context, to console, at *remote, job listJob) error {
	file, err := readList(job.path)
	if err == nil {
		err = f.choose(&job.choices)
	}
	if err != nil {
		return err
	}
	if len(file) > longList {
		fmt.Fprintln(to.err, say("正在核对名单…", "checking the list…"))
	}
	within, cancel := context.WithTimeout(ctx, listCheckTimeout)
	defer cancel()
	p, err := at.client().CheckList(within, job.kind, file, job.choices)
	apply := func() error { return at.applyList(ctx, to, job, file, p.Counts) }
	if lacksLists(err) && job.planHere != nil {
		p, apply, err = job.planHere(file, job.choices)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", job.path, at.explainList(err))
	}
	printAssumptions(to.err, job.path, p)
	if p.Confirm == "" {
		return alerts.Mistakef("%s：没有导入任何内容\n%s", "%s: nothing was changed\n%s", job.path, f.obstacles(p))
	}
	f.printPreview(to.out, job, p)
	if n := len(p.NewStreets); n > 0 && !job.choices.AddStreets {
		fmt.Fprintln(to.err, say("hive people import 加上 --add-streets 可以同时添加名单里的 %d 条新街巷", "hive people import --add-streets also adds the list's new streets (%d)", n))
	}
	if err := f.askAboutFile(to, p.Questions); err != nil || f.Check {
		return err
	}
	if err := f.acceptLosses(to, p.Counts.Losing); err != nil {
		return err
	}
	job.choices.Confirm, job.choices.Accept = p.Confirm, true
	return apply()
}

func readList(path string) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && info.Size() > api.MaxListFile {
		return nil, alerts.Mistakef("%s 超过 %d MiB。请删掉其中的照片，或者分成几个文件。", "%s is larger than %d MiB; delete its pictures, or split it", path, api.MaxListFile>>20)
	}
	return os.ReadFile(path)
}

// choose adds what the flags say.
func (f listFlags) choose(c *api.ListChoices) error {
	c.ID, c.SkipWrong, c.Columns = uuid.NewString(), f.SkipWrong, map[string]string{}
	for k, pair := range slices.Concat(f.Column, f.Word) {
		word, means, ok := strings.Cut(strings.Replace(pair, "＝", "=", 1), "=")
		switch {
		case !ok:
			return alerts.Mistakef("“%s”里缺少等号。请写成 --column 户主=姓名 或 --word 楼长=网格员 这样。", "%q has no = sign; write it as --column 户主=姓名 or --word 楼长=网格员", pair)
		case k < len(f.Column):
			c.Columns[word] = means
		default:
			c.Words = append(c.Words, api.ListWord{Word: word, Means: or(means, api.NoMeaning)})
		}
	}
	return nil
}

// lacksLists reports whether an error is that of an older station, which has no routes of lists.
func lacksLists(err error) bool {
	var p *api.Problem
	return errors.As(err, &p) && p.Code != "unknown_list" && (p.Status == http.StatusNotFound || p.Status == http.StatusMethodNotAllowed)
}

// explainList is explain for the routes of lists, which an older station lacks.
func (c *remote) explainList(err error) error {
	if lacksLists(err) {
		return alerts.Mistakef("%s 的程序较旧，不能这样处理名单。请先升级它，或者用 --url 指定另一个派出所。",
			"%s runs an older program, which does not handle lists; upgrade it, or name another post with --url", c.url)
	}
	return explainProblem(c.explain(err))
}

// printAssumptions says what was not read, and what words were taken for.
func printAssumptions(w io.Writer, path string, p api.ListPreview) {
	var ignored []string
	for _, h := range p.Headers {
		if h.Column == "" {
			ignored = append(ignored, asLine(h.Header))
		}
	}
	if len(ignored) > 0 {
		fmt.Fprintln(w, say("%s：不导入的列：%s", "%s: ignored columns: %s", path, strings.Join(ignored, ", ")))
	}
	for _, note := range p.Notes {
		fmt.Fprintf(w, "%s: %s\n", path, asLine(inLanguage(note)))
	}
	for _, m := range p.Meanings {
		means := alerts.Text{Zh: "不导入", En: "nothing"}
		if k := slices.IndexFunc(p.Options[m.Column], func(o alerts.Coded) bool { return o.ID == m.Means }); k >= 0 {
			means = p.Options[m.Column][k].Name
		}
		fmt.Fprintln(w, say("%s：“%s”按“%s”算（%d 行）", "%s: %s stands for %s (rows: %d)", path, asLine(m.Word), means, m.Rows))
	}
}

// obstacles says why a list cannot be applied, and which flags would help.
func (f listFlags) obstacles(p api.ListPreview) string {
	var lines []string
	for _, r := range p.Rows[:f.shown(p.Counts.Wrong)] {
		lines = append(lines, asLine(fmt.Sprintf("%s: %s: %s", lineOf(r), or(r.Name, "-"), sentences(r.Notes))))
	}
	if more := p.Counts.Wrong - len(lines); more > 0 {
		lines = append(lines, say("另有 %d 行有错，--check 会全部列出", "and %d more lines, which --check lists", more))
	}
	for _, column := range p.Missing {
		lines = append(lines, say("请加上：--column 表头=%s", "add: --column HEADER=%s", column))
	}
	for _, q := range p.Questions[:f.shown(len(p.Questions))] {
		lines = append(lines, asLine(howToAnswer(q)))
	}
	if p.Counts.Wrong > 0 && p.Counts.Wrong < len(p.Rows) {
		lines = append(lines, say("加上 --skip-wrong 可以先导入其余各行", "--skip-wrong imports the other rows"))
	}
	return strings.Join(lines, "\n")
}

func howToAnswer(q api.ListQuestion) string {
	switch q.Column {
	case api.AskPhone:
		return say("哪一列是本人的电话？请加上 --word '%s=其中一列'", "which column is the person's own number? Add --word '%s=ONE OF THEM'", q.Word)
	case api.AskSheet:
		return say("工作表“%s”（%d 行）要读取吗？请加上 --word '%[1]s=读取' 或 --word '%[1]s=-'；名称写 * 表示其余各表",
			"read sheet %s (rows: %d)? Add --word '%[1]s=read' or --word '%[1]s=-'; the name * stands for all other sheets", q.Word, q.Rows)
	}
	var options []string
	for _, o := range q.Options {
		options = append(options, o.ID+" "+inLanguage(o.Name))
	}
	line := say("可以加上：--word '%s=含义'", "you can add: --word '%s=MEANING'", q.Word)
	if len(options) > 0 {
		line += say("，如 %s", ", such as %s", strings.Join(options, ", "))
	}
	return line
}

func (f listFlags) shown(of int) int {
	if f.Check {
		return of
	}
	return min(of, maxListedRows)
}

func lineOf(r api.ListRow) string {
	if r.Sheet != "" {
		return say("“%s”第 %d 行", "sheet %s, line %d", r.Sheet, r.Line)
	}
	return say("第 %d 行", "line %d", r.Line)
}

func sentences(texts []alerts.Text) string {
	var all []string
	for _, t := range texts {
		all = append(all, strings.TrimSuffix(inLanguage(t), "。"))
	}
	return strings.Join(all, say("；", "; "))
}

// printPreview prints every row for --check; otherwise the rows of which there is more to say than that they are imported.
func (f listFlags) printPreview(w io.Writer, job listJob, p api.ListPreview) {
	outcomes := map[string]string{
		api.RowAdded: say("新增", "new"), api.RowChanged: say("修改", "changed"), api.RowSame: say("不变", "as it is"),
		api.RowSkipped: say("跳过", "skipped"), api.RowWrong: say("有错", "wrong"),
	}
	rows := [][]string{{say("行", "line"), "", say("名称", "name"), say("所属", "where"), ""}}
	for _, r := range p.Rows {
		if !f.Check && len(r.Losses)+len(r.Warnings)+len(r.Notes) == 0 {
			continue
		}
		what := sentences(slices.Concat(r.Losses, r.Warnings, r.Changes, r.Notes))
		if len(r.Losses)+len(r.Warnings) > 0 {
			what = "! " + what
		}
		rows = append(rows, []string{strings.TrimSpace(r.Sheet + " " + strconv.Itoa(r.Line)), outcomes[r.Outcome], r.Name, r.Where, what})
	}
	if len(rows) > 1 {
		table(w, rows)
	}
	n := p.Counts
	fmt.Fprint(w, say("名单上共有 %d %s：新增 %d，修改 %d，不变 %d", "%d %s on the list: %d new, %d to be changed, %d already up to date", len(p.Rows), job.rows, n.Added, n.Changed, n.Same))
	if n.Skipped+n.Wrong > 0 {
		fmt.Fprint(w, say("，不导入 %d", ", %d left out", n.Skipped+n.Wrong))
	}
	fmt.Fprintln(w)
}

// askAboutFile prints the open questions about sheets and numbers. Only a terminal waits for consent: a script goes on.
func (f listFlags) askAboutFile(to console, questions []api.ListQuestion) error {
	open := slices.DeleteFunc(questions, func(q api.ListQuestion) bool { return q.Column != api.AskSheet && q.Column != api.AskPhone })
	for _, q := range open[:f.shown(len(open))] {
		fmt.Fprintln(to.err, asLine(howToAnswer(q)))
	}
	ask := newPrompter(to)
	if len(open) == 0 || !ask.interactive || f.Check || f.Yes {
		return nil
	}
	if yes, err := ask.confirm(say("不回答，就照上面的预览导入吗？", "Import the list as shown above, without an answer?")); err != nil || !yes {
		return errors.Join(alerts.Mistakef("没有导入任何内容。", "nothing was changed"), err)
	}
	return nil
}

func (f listFlags) acceptLosses(to console, rows int) error {
	if rows == 0 || f.Yes {
		return nil
	}
	refused := alerts.Mistakef("没有导入：有 %d 行会去掉已有的内容。请修改名单，或者加上 --yes 表示接受。",
		"nothing was changed: the list takes something away (rows: %d); correct it, or accept that with --yes", rows)
	ask := newPrompter(to)
	if !ask.interactive {
		return refused
	}
	if yes, err := ask.confirm(say("有 %d 行会去掉已有的内容。仍要导入吗？", "The list takes something away (rows: %d). Import it all the same?", rows)); err != nil || !yes {
		return errors.Join(refused, err)
	}
	return nil
}

// applyList also sends a list that changes nothing, if the county is to remember what its words stand for.
func (c *remote) applyList(ctx context.Context, to console, job listJob, file []byte, n api.ListCounts) error {
	if n.Added+n.Changed+len(job.choices.Columns)+len(job.choices.Words) == 0 {
		return nil
	}
	c.announceChange(ctx, to)
	var last api.ListProgress
	err := c.client().ApplyList(ctx, job.kind, file, job.choices, func(p api.ListProgress) {
		if p.Note != nil {
			fmt.Fprintln(to.err, inLanguage(*p.Note))
		}
		if p.Said != nil {
			fmt.Fprintln(to.out, say("%s；%s（%d/%d）", "%s; %s (%d/%d)", *p.Said, whenInForce(p.Pending <= last.Pending), p.Done, p.Total))
		}
		last = p
	})
	if err != nil && last.Pending > 0 {
		return alerts.Mistakef("%s\n%d 行已生效，%d 行在等待记入县记录，共 %d 行。请等它们生效后，用同一份名单再运行一次，导入其余各行。",
			"%s\n%d rows are in force and %d wait for the county's record, of %d; once it has them, run the command again with the same list for the others",
			err, last.Done-last.Pending, last.Pending, last.Total)
	}
	if err != nil && last.Total > 0 {
		return alerts.Mistakef("%s\n已导入 %d 行，共 %d 行。请用同一份名单再运行一次，导入其余各行。",
			"%s\n%d of %d rows are done; run the command again with the same list for the others", err, last.Done, last.Total)
	}
	return c.explainList(err)
}
