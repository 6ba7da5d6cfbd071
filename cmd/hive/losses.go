package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// lossFlags say what happens if new rules or a new territory take something away.
type lossFlags struct {
	Yes    bool `xor:"losses" help:"Accept what the change removes. Without this flag, the command asks at a terminal and fails in a script."`
	DryRun bool `xor:"losses" help:"Print what the change would remove, and change nothing."`
}

// namedInPrompt is how many people and incidents of one loss are printed before a change; --dry-run prints all.
const namedInPrompt = 30

func printLosses(w io.Writer, list []api.Loss, most int) {
	fmt.Fprintln(w, say("这次更改会带来以下损失：", "this change takes away:"))
	for _, l := range list {
		fmt.Fprintln(w, inLanguage(l.Lines(most)))
	}
}

// accept prints the losses and returns nil if the admin accepts them.
func (f lossFlags) accept(to console, list []api.Loss) error {
	printLosses(to.err, list, namedInPrompt)
	return f.consent(to)
}

// consent returns nil if the admin accepts what has been printed.
func (f lossFlags) consent(to console) error {
	if f.Yes {
		return nil
	}
	refused := alerts.Mistakef("未更改。如果接受这些损失，请加 --yes 再运行一次", "nothing was changed: to accept these losses, run the command again with --yes")
	ask := newPrompter(to)
	if !ask.interactive {
		return refused
	}
	if yes, err := ask.confirm(say("仍要更改吗？", "Change it all the same?")); err != nil || !yes {
		return errors.Join(refused, err)
	}
	return nil
}

// printConfigLosses prints what the text of rules or territory would take away.
func (b sessionFlags) printConfigLosses(ctx context.Context, to console, path, text string) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := b.signIn(ctx)
	if err != nil {
		return err
	}
	var lost api.ConfigLosses
	err = at.post(ctx, path+"/check", api.CheckConfigRequest{Text: text}, &lost)
	if p := (*api.Problem)(nil); errors.As(err, &p) && (p.Status == http.StatusNotFound || p.Status == http.StatusMethodNotAllowed) {
		return alerts.Mistakef("%s 的程序较旧，说不出更改会带来什么损失。请先升级它，或者用 --url 指定另一个派出所",
			"%s runs an older program, which cannot say what a change takes away: upgrade it, or name another post with --url", at.url)
	}
	if err != nil {
		return explainStale(err)
	}
	if len(lost.Losses) == 0 {
		fmt.Fprintln(to.out, say("这次更改没有损失", "this change takes nothing away"))
	} else {
		printLosses(to.out, lost.Losses, 0)
	}
	fmt.Fprintln(to.out, say("未更改（--dry-run）", "nothing was changed (--dry-run)"))
	return nil
}

// warnOfInputsAt names the inputs that go with a station ("": the one that is asked). It never holds up the command: a stolen
// station has to go, also if the one here is too old or too busy to answer.
func warnOfInputsAt(ctx context.Context, to console, at node.Operator, s alerts.StationID) {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	if names, err := at.InputsAt(ctx, s); err == nil {
		warnOfInputs(to, names)
	}
}

func warnOfInputs(to console, names []string) {
	if len(names) > 0 {
		fmt.Fprintln(to.err, say("请留意：没有这个站点，这些设备就不能报警：%s\n请用 hive inputs edit 名称 --move-to 站点 把它们改到别的站点，或者停用。",
			"WARNING: without this station, these inputs can raise nothing: %s\nMove them with hive inputs edit NAME --move-to STATION, or revoke them.", asLine(listed(names))))
	}
}
