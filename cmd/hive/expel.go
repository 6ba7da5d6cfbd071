package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node"
)

type expelCmd struct {
	Station string `arg:"" help:"The station to expel: its id, its exact name, or township and name."`
	Dir     string `station:"" help:"Directory of the station that holds the county's authority." placeholder:"DIR"`
	orConfig
}

func (expelCmd) Help() string {
	return `Use this command for a station that was stolen or is no longer trusted. Every station that learns of the expulsion closes its
connections to the expelled station and ignores what it signs from then on. Events that other stations already had stay
valid. If it was a voter, another station replaces it. The gossip key is rotated at once, because the expelled station has
it.

Phones whose cards it signed must be enrolled again, and the push addresses made on them end. The command first names
the people who lose one, and asks for confirmation at a terminal.

If too few voters would remain for a majority, the command warns you first, and asks for confirmation at a terminal. That
cell then records nothing until you run hive recover.

An expulsion cannot be undone. If you get the machine back, admit it under a new id with hive token. Stations that are
unreachable now learn of the expulsion from the others later.`
}

func (c expelCmd) Run(ctx context.Context, to console) error {
	id, described, err := boxNamed(ctx, c.Dir, c.Station)
	if err != nil {
		return err
	}
	warnOfOpen(ctx, to, c.Dir, id)
	if at, err := node.OpenOperator(c.Dir); err == nil {
		warnOfInputsAt(ctx, to, at, id)
	}
	if err := confirmUnrungWithout(ctx, to, c.Dir, id); err != nil {
		return err
	}
	if ask := newPrompter(to); string(id) != c.Station && ask.interactive { // a name passes on to the village's next box
		if yes, err := ask.confirm(say("清退 %s？清退后不能撤销。", "Expel %s? It cannot be undone.", described)); err != nil || !yes {
			return errors.Join(alerts.Mistakef("没有做任何更改", "nothing was changed"), err)
		}
	}
	c.Station = string(id)
	announceChangeFrom(c.Dir, to)
	if err := c.confirmStop(ctx, to); err != nil {
		return err
	}
	notified, err := node.Expel(ctx, c.Dir, alerts.StationID(c.Station))
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("已清退 %s，并更换了通信密钥", "%s is expelled, and the gossip key is rotated", described))
	printNotified(to.out, notified)
	if list, err := stationsAt(ctx, c.Dir); err == nil && list.replaced[id] != "" {
		fmt.Fprintln(to.out, say("注意：%s 是已经换下的旧设备。现在的设备 %s 没有清退；要清退它，请运行 hive expel %[2]s",
			"NOTE: %s had been replaced. The present box, %s, is not expelled; to expel it, run hive expel %[2]s", id, list.replaced[id]))
	}
	return nil
}

// confirmStop warns if a record would stop without the station. Only a terminal is asked: a script must not hang, and a
// stolen station has to go all the same.
func (c expelCmd) confirmStop(ctx context.Context, to console) error {
	at, err := node.OpenOperator(c.Dir)
	if err != nil {
		return nil // the station here is stopped: nobody knows who votes, and expelling works without
	}
	stopped, err := at.StoppedWithout(ctx, alerts.StationID(c.Station))
	if err != nil {
		fmt.Fprintln(to.err, say("不能确定去掉 %s 后投票站点是否还过半数：%v",
			"whether a majority of the voters is left without %s is not known: %v", c.Station, err))
		return nil
	}
	if len(stopped) == 0 {
		return nil
	}
	fmt.Fprintln(to.err, say("注意：去掉 %s 后，%s 的投票站点不过半数。那里报警照常，但写不了记录，直到在剩下的某个站点上运行\nhive recover --voters 编号,…。如果不急，请先再让一个派出所或中心加入，\n等 hive status 把它列为投票站点。",
		"WARNING: without %s there is no majority of voters in %s. Alarms go on there, but nothing is recorded until you run\n"+
			"hive recover --dir DIR --voters ID,… at a station that is left. If it can wait, let one more police post or centre join\n"+
			"first, until hive status lists it as a voter.", c.Station, joinNames(stopped)))
	ask := newPrompter(to)
	if !ask.interactive {
		return nil
	}
	if yes, err := ask.confirm(say("现在就清退 %s？", "Expel %s now?", c.Station)); err != nil || !yes {
		return errors.Join(alerts.Mistakef("没有做任何更改", "nothing was changed"), err)
	}
	return nil
}

// printNotified prints which stations got the news at once.
func printNotified(w io.Writer, notified node.Notified) {
	var names []string
	for _, s := range notified.Stations {
		names = append(names, string(s))
	}
	fmt.Fprintln(w, say("已通知：  %s", "notified:   %s", or(strings.Join(names, ", "), say("无，没有站点应答", "none: no station answered"))))
	if len(notified.Missed) > 0 {
		fmt.Fprintln(w, say("没有应答：%s（它们会从其他站点得知）", "no answer:  %s (they learn of it from the others)", strings.Join(notified.Missed, ", ")))
	}
}
