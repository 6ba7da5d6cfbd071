package main

import (
	"context"
	"fmt"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type eraseCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Incident string `arg:"" optional:"" help:"Its number, or its id. Left out: list what was erased."`
	Reason   string `help:"Why, on the record for good: name nobody in it." placeholder:"TEXT"`
}

func (eraseCmd) Help() string {
	return `An admin orders it at a police post or centre, when the work on the incident is over. Every station deletes what people
wrote of it and of the reports merged into it, their photos and voice messages; one that is off does so when it is back. Times, places,
decisions and figures stay, and the record still verifies.

An archived incident has a number in history only: give its id, which history shows. Texts that a program before this one wrote are
inside signed events and cannot be erased; the command says how many there are. hive restore leaves out what was erased, and the
encrypted backups that hold it are rotated away. Snapshots that were saved by hand keep it: delete them.

Without an incident it lists all orders. Texts also go by themselves, after the years that 'hive rules explain' shows.`
}

func (c eraseCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	if c.Incident != "" && c.Reason == "" {
		return fmt.Errorf("give the reason: hive erase %s --reason TEXT; it stays on the record, so name nobody in it", c.Incident)
	}
	if c.Incident == "" {
		return c.list(ctx, to)
	}
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	in, err := at.findIncident(ctx, c.Incident)
	if err != nil {
		return err
	}
	var t api.EraseResponse
	if err := at.post(ctx, "/v1/erasures", api.EraseRequest{ID: uuid.NewString(), Incident: in, Reason: c.Reason}, &t); err != nil {
		return err
	}
	if !t.Kept.Recorded {
		return fmt.Errorf("not recorded within %s: the home cell may have no leader in reach. The order is kept and takes effect once it is recorded", recordTimeout)
	}
	fmt.Fprintf(to.out, "On the record as entry %d: every station deletes what people wrote of %s and of the reports merged into it, their photos and voice messages.\n", t.Kept.Index, alerts.Number(in))
	switch {
	case t.Signed > 0:
		fmt.Fprintf(to.out, "NOT erased: %d texts that an earlier program wrote into signed events. They stay in the record of every station.\n", t.Signed)
	case t.Signed < 0:
		fmt.Fprintln(to.out, "Texts that an earlier program wrote into signed events cannot be erased; whether there are any was not counted, because history is being made. Repeat the command later: it also erases merged reports that are archived, which only history knows.")
	}
	return nil
}

func (c eraseCmd) list(ctx context.Context, to console) error {
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	if c.JSON {
		return c.printAnswer(ctx, to, at, "/v1/erasures")
	}
	var out api.ErasuresResponse
	if err := at.get(ctx, "/v1/erasures", &out); err != nil {
		return err
	}
	if len(out.Erasures) == 0 {
		fmt.Fprintln(to.out, "Nothing was ordered to be erased.")
		return nil
	}
	rows := [][]string{{"ORDERED", "BY", "NUMBER", "INCIDENT", "REASON"}}
	for _, e := range out.Erasures {
		rows = append(rows, []string{time.Time(e.At).In(alerts.ChinaTime).Format(time.DateTime), string(e.By), e.Number, string(e.Incident), e.Reason})
	}
	table(to.out, rows)
	return nil
}
