package main

import (
	"context"
	"fmt"

	"hivemesh/alerts"
	"hivemesh/node"
)

// warnOfOpen prints what is open at a station ("": the one in dir), and reports whether anything is. It gives up soon: a stolen
// station has to go, also if the one in dir is stopped, too old or too busy to answer.
func warnOfOpen(ctx context.Context, to console, dir string, s alerts.StationID) bool {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	var open []alerts.Text
	at, err := node.OpenOperator(dir)
	if err == nil {
		open, err = at.OpenAt(ctx, s)
	}
	if err != nil {
		fmt.Fprintln(to.err, say("注意：没能查到那里有没有报警还没结束：%v", "could not check whether an alarm is open there: %v", err))
	}
	for _, line := range open {
		fmt.Fprintln(to.err, say("请留意：%s", "WARNING: %s", line))
	}
	return len(open) > 0
}

// confirmOpen is warnOfOpen, and asks a terminal whether to go on if anything is open.
func confirmOpen(ctx context.Context, to console, dir string, s alerts.StationID) error {
	if !warnOfOpen(ctx, to, dir, s) {
		return nil
	}
	return askToGoOn(to)
}
