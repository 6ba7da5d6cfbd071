package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/node"
)

type recoverCmd struct {
	Dir string `station:"" help:"Directory of the surviving station with the most complete record." placeholder:"DIR"`
	orConfig
	Cell   alerts.CellID `help:"The cell; by default the station's own." placeholder:"ID"`
	Voters []string      `required:"" help:"All surviving stations that will vote from now on, including this one, by id or name." placeholder:"ID,ID"`
	passphraseFlag
	Authority string `help:"The county's authority: the exported file, or the directory of the station that holds it. Needed if only village stations are left." placeholder:"FILE|DIR"`
	Yes       bool   `name:"yes-the-others-are-gone" help:"Confirm that the other voters are lost. Without it nothing is changed."`
}

func (recoverCmd) Help() string {
	return `Use this command if a cell has permanently lost most of its voters (to fire, theft or flood) and no longer records anything.
Alerts still work; only the record has stopped.

The surviving stations must be running, because the station in DIR asks them how complete their copies of the record are.
First run the command without --yes-the-others-are-gone. It lists the most complete copy first; recover at that station.
Recovery is refused if the cell has a leader, if a named survivor does not answer, or if this station is behind another
survivor. If the station sees only a few of the county's stations, check the others before you confirm that they are gone.
Entries in the survivor's raft log that are not yet in its record are kept.

A voter, a police post or a centre can start the new epoch on its own. If only followers in villages are left, the other
stations require the county's signature. In that case, give --authority the file from hive authority export, or the directory
of the station that holds the authority. The authority's key stays on the machine where you run the command.

The record then continues in a new epoch, with the named stations as voters. Posts and centres become voters automatically;
other stations do so if an admin has named them on the stations page, or with voter: prefer.

If lost stations do return, they follow the new epoch. Events that only they had recorded are judged again and recorded as
new, so a decision that was accepted may now be refused. If the stations may return soon, wait for them instead. If two
halves of a cell were both recovered, every station follows the epoch with the higher number, or with the higher hash if the
numbers are equal. The other half's events are recorded there as new.`
}

const (
	recoverTimeout = time.Minute
	// epochTimeout is how long the other voters may take to follow into the new epoch.
	epochTimeout = 15 * time.Second
)

func (c recoverCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, recoverTimeout)
	defer cancel()
	op, err := node.OpenOperator(c.Dir)
	if err != nil {
		return err
	}
	list, _ := stationsAt(ctx, c.Dir) // ids do without it
	who := node.Survivors{Cell: c.Cell}
	if who.Stations, err = list.ids(c.Voters); err != nil {
		return err
	}
	survey, err := op.Survey(ctx, who)
	if err != nil {
		return err
	}
	who.Cell = survey.Cell
	fmt.Fprintln(to.out, say("片区 %s，记录最全的排在最前", "cell %s, the most complete copy first", survey.Cell))
	printReplicas(to, survey.Replicas)
	fmt.Fprintln(to.out, say("本站连得上 %d 个站点，全县共 %d 个", "this station sees %d of the county's %d stations", survey.Heard, survey.Known))
	if survey.MaybeCutOff() {
		fmt.Fprintln(to.out, say("注意：可能是本站自己断了网！其他站点也许仍在写记录，恢复后它们写下的内容要重新判定",
			"IT MAY BE CUT OFF ITSELF: the others may go on recording without it, and what they recorded would be judged again"))
	}
	if survey.Trouble != "" {
		return alerts.Mistakef("不能恢复：%s", "%s", alerts.Text{Zh: or(survey.TroubleZh, survey.Trouble), En: survey.Trouble})
	}
	if !c.Yes {
		return alerts.Mistakef("没有做任何更改。确实要用 %s 里的记录恢复，请加上 --yes-the-others-are-gone",
			"nothing was changed; use --yes-the-others-are-gone to recover from the copy in %s", c.Dir)
	}
	recovery := node.Recovery{Survivors: who}
	if c.Authority != "" {
		if recovery.Signature, err = c.sign(ctx, op, who); err != nil {
			return alerts.Mistakef("没有恢复：%v", "not recovered: %v", err)
		}
	}
	announceChangeFrom(c.Dir, to)
	if survey, err = op.Recover(ctx, recovery); err != nil {
		return alerts.Mistakef("没有恢复：%v", "not recovered: %v", err)
	}
	lagging := laggingVoters(survey, who.Stations)
	for until := time.Now().Add(epochTimeout); len(lagging) > 0 && time.Now().Before(until); lagging = laggingVoters(survey, who.Stations) {
		time.Sleep(time.Second)
		if survey, err = op.Survey(ctx, who); err != nil {
			return err
		}
	}
	printReplicas(to, survey.Replicas)
	if len(lagging) > 0 {
		return alerts.Mistakef("%s 已开始新的纪元，但 %s 没有跟上。片区过半数的投票站点跟上之前写不了记录。请查看它们的日志，或加上 --authority 再恢复一次",
			"%s began a new epoch, but %s did not follow. Nothing is recorded until most of the cell's voters follow: "+
				"look at their logs, or recover again with --authority", c.Dir, strings.Join(lagging, ", "))
	}
	fmt.Fprintln(to.out, say("\n记录已在新的纪元里继续", "\nthe record goes on in a new epoch"))
	return nil
}

// laggingVoters returns the named voters that are in an older epoch than the others, or do not answer.
func laggingVoters(s node.Survey, voters []alerts.StationID) (lagging []string) {
	epochs, last := map[alerts.StationID]uint64{}, uint64(0)
	for _, at := range s.Replicas {
		epochs[at.Station] = at.Epoch
		last = max(last, at.Epoch)
	}
	for _, v := range voters {
		if epochs[v] < last {
			lagging = append(lagging, string(v))
		}
	}
	return lagging
}

// sign returns the authority's signature of the new epoch that the station proposes.
func (c recoverCmd) sign(ctx context.Context, op node.Operator, who node.Survivors) ([]byte, error) {
	passphrase, err := c.read()
	if err != nil {
		return nil, err
	}
	w, err := op.Warrant(ctx, who)
	if err != nil {
		return nil, err
	}
	return node.SignWarrant(c.Authority, passphrase, w)
}

func printReplicas(to console, list []record.ReplicaStatus) {
	rows := [][]string{headings("站点,纪元,已记录,含日志,日志末条,任期,主站点,故障", "station,epoch,recorded,with its log,last log,of term,leader,trouble")}
	for _, s := range list {
		rows = append(rows, []string{
			string(s.Station), formatUint(s.Epoch), formatUint(s.Index), formatUint(s.Logged), formatUint(s.LastLog), formatUint(s.Term),
			or(string(s.Leader), say("无", "none")), troubleCell(s.Error),
		})
	}
	table(to.out, rows)
}
