package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
)

type drainCmd struct {
	jsonFlag
	Config string `station:"" default:"station.yaml" help:"The config file that the station was started with." placeholder:"FILE"`
	orDir
	Wait time.Duration `default:"30s" help:"How long to wait for other stations to take over."`
	Undo bool          `help:"End the drain: the station may lead and serve clients again."`
}

func (drainCmd) Help() string {
	return `Run this on the station's machine before you stop it for a while:

    hive drain

Other stations take over the records that this station leads, and pages that are open here move to them. The station still
accepts alerts, and /readyz reports that it is drained. A restart ends the drain. The exit code is 1 if the other stations
have not taken over everything.`
}

func (c drainCmd) Run(ctx context.Context, to console) error {
	cfg, err := node.LoadConfig(c.Config)
	if err != nil {
		return err
	}
	station, err := node.OpenOperator(cfg.Dir)
	if err != nil {
		return err
	}
	r, err := station.Drain(ctx, node.DrainRequest{Wait: c.Wait, Undo: c.Undo})
	if errors.Is(err, node.ErrOlderStation) {
		return alerts.Mistakef("%v。可以直接停止或升级：如果它是主站点，其他站点会另选一个，报警照常",
			"%v. Stop or upgrade it without draining: if it leads, the others elect a new leader, and alarms still sound", err)
	}
	if err != nil {
		return err
	}
	if !c.Undo {
		defer warnOfOpen(ctx, to, cfg.Dir, "") // last, so that it follows "can be stopped"
	}
	if err := c.print(to, r, func() { c.describe(to, r) }); err != nil || c.Undo || r.Drained() {
		return err
	}
	return alerts.Mistakef("%s 内其他站点没有接手完毕。仍以本站为主站点的片区：%s；还有 %d 条待入记录。如果现在停机，又没有别的投票站点连得上，本站回来之前就写不了记录；报警照常",
		"other stations have not taken over within %s: this station still leads %s, and %d events are not on the record. "+
			"If you stop it and no other voter is reachable, nothing is recorded until it is back; alarms still sound", c.Wait, joined(r.Leads), r.Pending)
}

func (c drainCmd) describe(to console, r node.DrainResult) {
	if c.Undo {
		fmt.Fprintln(to.out, say("本站已恢复全部工作", "the station takes part in everything again"))
		return
	}
	if r.Clients > 0 {
		fmt.Fprintln(to.out, say("有 %d 个页面连不上其他站点，仍留在本站", "%d pages stay, since they reach no other station", r.Clients))
	}
	if len(r.Stops) > 0 {
		fmt.Fprintln(to.out, say("本站停机期间，%s 的投票站点不过半数：那里报警照常，但写不了记录",
			"while it is off there is no majority of voters in %s: alarms sound there, and nothing is recorded", joined(r.Stops)))
	}
	if r.Drained() {
		fmt.Fprintln(to.out, say("其他站点已经接手，可以停止本站了", "others have taken over; the station can be stopped"))
	}
}
