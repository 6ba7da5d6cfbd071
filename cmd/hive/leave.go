package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node"
)

type leaveCmd struct {
	Config string `station:"" default:"station.yaml" help:"Config file of the station that leaves. The station may be running or stopped." placeholder:"FILE"`
	orDir
	Wait time.Duration `default:"60s" help:"How long to wait for the other stations."`
}

func (leaveCmd) Help() string {
	return `Run this on the station's machine. The station transfers leadership, gives up its votes one by one, and waits until other
stations have every event that only it holds. It then tells them that it has left, and exits. If the station is stopped, the
command starts it for this purpose. The station accepts alerts until it exits. If it cannot leave, it reports the reason and
the number of events that no other station has, and continues as before.

The id cannot be used again. To rejoin, use a new token and another directory. A station whose disk is lost cannot leave:
replace it with hive token --replaces at the station that holds the authority.`
}

func (c leaveCmd) Run(ctx context.Context, to console) error {
	cfg, err := node.LoadConfig(c.Config)
	if err != nil {
		return err
	}
	announceChangeFrom(cfg.Dir, to)
	op, err := node.OpenOperator(cfg.Dir)
	if err == nil {
		warnOfInputsAt(ctx, to, op, "")
		if err := confirmOpen(ctx, to, cfg.Dir, ""); err != nil {
			return err
		}
		err = c.leaveRunning(ctx, op, cfg.Dir)
	}
	if errors.Is(err, node.ErrNotRunning) { // or one that crashed and left its control file
		err = c.leaveStopped(ctx, to, cfg)
	}
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("%s 里的站点已永久退出本县，这个目录可以删除了",
		"the station in %s has left the county for good; its directory can be deleted", cfg.Dir))
	return nil
}

const (
	// exitTimeout is how long the process of a station that has left may take to exit.
	exitTimeout = 20 * time.Second
	exitPoll    = 50 * time.Millisecond
)

// leaveRunning has a running station leave, and waits until its process has ended.
func (c leaveCmd) leaveRunning(ctx context.Context, op node.Operator, dir string) error {
	if _, err := op.Leave(ctx, node.LeaveRequest{Wait: c.Wait}); err != nil {
		return err
	}
	for end := time.Now().Add(exitTimeout); ; {
		lock, err := lockDir(dir, "hive leave")
		if err == nil {
			return lock.release()
		}
		if time.Now().After(end) {
			return alerts.Mistakef("本站已永久退出本县，但它的进程还没有结束：%v", "the station has left the county for good, but its process has not exited: %v", err)
		}
		if err := sleep.For(ctx, exitPoll); err != nil {
			return err
		}
	}
}

// leaveStopped starts a stopped station once more so that it can leave.
func (c leaveCmd) leaveStopped(ctx context.Context, to console, cfg node.Config) (err error) {
	log, err := logger(to.err, "error")
	if err != nil {
		return err
	}
	collector, err := processMetrics()
	if err != nil {
		return err
	}
	s, err := start(cfg, log, collector)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	ctx, cancel := context.WithTimeout(ctx, c.Wait)
	defer cancel()
	warnOfInputs(to, s.InputsAt(""))
	return s.Leave(ctx)
}
