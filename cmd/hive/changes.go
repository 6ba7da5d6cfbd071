package main

import (
	"context"
	"fmt"
	"net/url"
	"strconv"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type changesCmd struct {
	List changesListCmd `cmd:"" default:"withargs" help:"List who changed what, and when. This is the default."`
	Undo changesUndoCmd `cmd:"" help:"Undo the latest change to the rules, the territory, the stations or the base map."`
}

type changesListCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Of     string `placeholder:"SUBJECT" help:"Only changes of people, stations, rules, territory, map or other."`
	Before uint64 `placeholder:"N" help:"Show the page of changes before this change number."`
}

var subjectNames = map[api.ChangeSubject]string{
	api.ChangeOfPeople: "人员", api.ChangeOfStations: "村庄站点", api.ChangeOfRules: "规则", api.ChangeOfTerritory: "辖区", api.ChangeOfMap: "底图", api.ChangeOfOther: "其他",
}

func (c changesListCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	page, err := at.changes(ctx, c.Of, c.Before)
	if err != nil {
		return err
	}
	return c.print(to, page, func() {
		for _, change := range page.Changes {
			subject := alerts.Text{Zh: subjectNames[change.Subject], En: string(change.Subject)}
			if change.Back {
				subject = alerts.Textf("%s（退回）", "%s (a step back)", subject)
			}
			fmt.Fprintf(to.out, "%d  %s  %s  %s\n", change.Index, formatTime(change.At), inLanguage(subject), asLine(or(change.ByName, or(string(change.By), "-"))))
			printLines(to, change.What)
		}
		switch {
		case len(page.Changes) == 0:
			fmt.Fprintln(to.out, say("还没有更改", "nothing has been changed yet"))
		case page.Next != 0:
			fmt.Fprintln(to.out, say("更早的更改：--before %d", "earlier changes: --before %d", page.Next))
		}
	})
}

func (c *remote) changes(ctx context.Context, subject string, before uint64) (page api.CountyChanges, err error) {
	query := url.Values{"before": {strconv.FormatUint(before, 10)}}
	for id, name := range subjectNames {
		if subject == string(id) || subject == name {
			query.Set("subject", string(id))
		}
	}
	if subject != "" && !query.Has("subject") {
		return page, alerts.Mistakef("没有“%.40s”这一类；可选：人员、村庄站点、规则、辖区、底图、其他", "there are no changes of %.40q; use people, stations, rules, territory, map or other", subject)
	}
	err = c.get(ctx, "/v1/changes?"+query.Encode(), &page)
	return page, explainProblem(err)
}

func printLines(to console, lines []alerts.Text) {
	for _, line := range lines {
		fmt.Fprintln(to.out, "    "+asLine(inLanguage(line)))
	}
}

type changesUndoCmd struct {
	sessionFlags `embed:""`
	lossFlags
	Subject string `arg:"" help:"rules, territory, stations or map."`
}

func (c changesUndoCmd) Run(ctx context.Context, to console) error {
	if c.Subject == "" { // it would stand for all subjects
		return alerts.Mistakef("请写明退回哪一类：规则、辖区、村庄站点或底图", "name what to undo: rules, territory, stations or map")
	}
	looking, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signIn(looking)
	if err != nil {
		return err
	}
	path, preview, err := c.preview(looking, at)
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("退回一步：", "one step back:"))
	printLines(to, preview.What)
	switch {
	case c.DryRun:
		if len(preview.Losses) > 0 {
			printLosses(to.out, preview.Losses, 0)
		}
		fmt.Fprintln(to.out, say("未更改（--dry-run）", "nothing was changed (--dry-run)"))
		return nil
	case len(preview.Losses) > 0:
		if err := c.accept(to, preview.Losses); err != nil {
			return err
		}
	}
	ctx, cancel = context.WithTimeout(ctx, recordTimeout+statusWait) // anew: the admin may have read for long
	defer cancel()
	at.announceChange(ctx, to)
	var t api.Submitted
	if err := at.post(ctx, path, api.UndoRequest{ID: uuid.NewString(), Confirm: preview.Confirm}, &t); err != nil {
		return explainProblem(err)
	}
	if !t.Kept.Recorded {
		return notRecorded(alerts.Text{Zh: "更改", En: "change"})
	}
	fmt.Fprintln(to.out, say("已生效", "in force"))
	return nil
}

// preview finds the change to take back, and returns the path that does it.
func (c changesUndoCmd) preview(ctx context.Context, at *remote) (path string, preview api.UndoPreview, err error) {
	for before := uint64(0); path == ""; {
		page, err := at.changes(ctx, c.Subject, before)
		if err != nil {
			return "", preview, err
		}
		for _, change := range page.Changes {
			if change.Undo {
				path = fmt.Sprintf("/v1/changes/%d/undo", change.Index)
			}
		}
		if before = page.Next; path == "" && before == 0 {
			return "", preview, errNothingToUndo
		}
	}
	err = at.get(ctx, path, &preview)
	return path, preview, explainProblem(err)
}

var errNothingToUndo = alerts.Mistakef("没有可以退回的：还没有改过，或者这一类不能退回", "nothing to take back: it has never been changed, or the change cannot be undone")
