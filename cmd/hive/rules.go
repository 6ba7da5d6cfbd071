package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

type rulesCmd struct {
	Show  rulesShowCmd  `cmd:"" default:"withargs" help:"Print the current rules. This is the default."`
	Check rulesCheckCmd `cmd:"" help:"Check a file of rules, without a station."`
	Set   rulesSetCmd   `cmd:"" help:"Apply a file of rules to the whole county."`

	Change  rulesChangeCmd  `cmd:"" help:"Change single values in the current rules, as the form in /admin does."`
	Offers  rulesOffersCmd  `cmd:"" help:"List, accept or decline the rule changes that this release offers."`
	Hear    rulesHearCmd    `cmd:"" help:"Show who would hear an alarm raised at a place now."`
	Explain rulesExplainCmd `cmd:"" help:"Show which stations store what people write, for how long, and what each role sees."`
}

func (rulesCmd) Help() string {
	return `The rules give each category its grade, rings, questions, codes, evidence, clocks and handlers, and say who may take which
step. An admin changes them at a police post or centre, while the county is running:

    hive rules show > rules.yaml
    $EDITOR rules.yaml                 # keep version: it names the version that you changed
    hive rules check rules.yaml
    hive rules set rules.yaml

Once it is recorded, the file becomes the next version, and every station applies it from then on. Earlier decisions do not
change. If someone else changed the rules in the meantime, your file is refused, and the error says who changed them and
when.

If the new rules remove something (a role that people have, the category of an open incident, a seal), the command lists it
first. The rules take effect only after you accept the list, at the prompt or with --yes. --dry-run only prints the list.`
}

type rulesShowCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (c rulesShowCmd) Run(ctx context.Context, to console) error {
	if c.JSON {
		ctx, cancel := context.WithTimeout(ctx, statusWait)
		defer cancel()
		at, err := c.open()
		if err != nil {
			return err
		}
		return c.printAnswer(ctx, to, at, "/v1/rules")
	}
	return c.showConfigPart(ctx, to, "/v1/rules/text", "rules")
}

// showConfigPart prints the text of rules or territory to standard output, and its version to standard error.
func (a endpointFlags) showConfigPart(ctx context.Context, to console, path, what string) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := a.open()
	if err != nil {
		return err
	}
	var p api.ConfigView
	if err := at.get(ctx, path, &p); err != nil {
		return at.noAnswer(what, err)
	}
	fmt.Fprint(to.file(), p.Text)
	since := say("来自站点自己的文件", "from the station's own file")
	if p.At != nil {
		since = say("由 %s 于 %s 设置", "set by %s at %s", p.By, formatTime(*p.At))
	}
	fmt.Fprintln(to.err, say("%[2]s第 %[1]d 版：%[3]s", "version %d of the %s: %s", p.Version, alerts.Text{Zh: documentNames[what], En: what}, since))
	return nil
}

type rulesCheckCmd struct {
	File string `arg:"" type:"existingfile" help:"The rules as YAML."`
}

func (c rulesCheckCmd) Run(to console) error {
	r, _, err := readRules(c.File)
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("%s：没有错误；%d 个类别，根据第 %d 版修改", "%s: in order; %d categories, changed from version %d", c.File, len(r.Categories), r.Version))
	return nil
}

type rulesSetCmd struct {
	sessionFlags `embed:""`
	lossFlags
	File string `arg:"" type:"existingfile" help:"The rules as YAML: an edited copy of the current version."`
}

func (c rulesSetCmd) Run(ctx context.Context, to console) error {
	_, text, err := readRules(c.File)
	if err != nil {
		return err
	}
	return c.setConfigPart(ctx, to, c.lossFlags, "/v1/rules", text, say("%s 中的规则", "the rules of %s", c.File))
}

func readRules(file string) (*alerts.Rules, string, error) {
	text, err := textfile.ReadStrict(file)
	if err != nil {
		return nil, "", err
	}
	if err := textfile.CheckWideCommas(text); err != nil {
		return nil, "", fmt.Errorf("%s: %w", file, err)
	}
	r, err := node.LoadRules(file)
	if err != nil {
		return nil, "", err
	}
	if err := errors.Join(r.CheckPlausible(), node.CheckRulesText(text)); err != nil {
		return nil, "", fmt.Errorf("%s: %w", file, err)
	}
	return r, text, nil
}

// setConfigPart posts the text of rules or territory and waits until it is recorded.
func (b sessionFlags) setConfigPart(ctx context.Context, to console, f lossFlags, path, text, done string) error {
	if f.DryRun {
		return b.printConfigLosses(ctx, to, path, text)
	}
	signing, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := b.signInForChange(signing, to)
	if err != nil {
		return err
	}
	return postConfigPart(ctx, to, at, f, path, text, done)
}

func postConfigPart(ctx context.Context, to console, at *remote, f lossFlags, path, text, done string) error {
	var t api.Submitted
	form := api.SetConfigRequest{ID: uuid.NewString(), Text: text}
	post := func() error { // with a deadline of its own: the admin may read for long
		ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
		defer cancel()
		return at.post(ctx, path, form, &t)
	}
	err := post()
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Code == api.CodeTakesAway {
		if err := f.accept(to, p.Losses); err != nil {
			return err
		}
		form.Confirm = p.Confirm
		err = post()
	}
	if err != nil {
		return explainStale(err)
	}
	if !t.Kept.Recorded {
		return notRecorded(alerts.Text{Zh: "更改", En: "change"})
	}
	fmt.Fprintln(to.out, say("%s：已生效（县记录第 %d 条），各站点收到后即按此执行。",
		"%s: in force, on the record as entry %d; each station applies it once it has that entry.", done, t.Kept.Index))
	return nil
}

// notRecorded is the error for a change or map that the station has taken, but could not record in time.
func notRecorded(what alerts.Text) error {
	return alerts.Mistakef("%s内没能记入县记录，本站可能和其他站点断开了。%s已保留，记入后自动生效",
		"not recorded within %s: the home cell may have no reachable leader. The %s is kept and takes effect once it is recorded",
		alerts.Text{Zh: fmt.Sprintf("%.0f 秒", recordTimeout.Seconds()), En: recordTimeout.String()}, what)
}

// explainStale adds who was first to the refusal of a text that was made from an older version.
func explainStale(err error) error {
	var p *api.Problem
	switch {
	case !errors.As(err, &p) || p.Code != string(alerts.Stale):
		return err
	case p.Lost == nil:
		return alerts.Mistakef("没有保存：文件里的版本号不是现行的版本。请重新导出，在现行版本上修改%.0s", "%v", err)
	}
	return alerts.Mistakef("没有保存：%[3]s 已有人保存了更新的版本。请在现行版本上重新修改", "%[1]v (%[2]s set it at %[3]s)", err, p.Lost.By, formatTime(p.Lost.At))
}
