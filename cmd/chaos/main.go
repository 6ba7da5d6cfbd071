//go:build linux

// Command chaos runs a county of real station processes, each on its own host in a network namespace. It injects
// network faults, power failures, full disks and crashes, and checks that the county keeps its promises.
//
// It never touches the machine's own network, mounts or processes: everything is in namespaces that the kernel removes
// when this process ends, in whatever way.
//
// The one rule: a run counts only if its faults had an effect and there was real traffic. Otherwise it is void, not
// passed.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/alecthomas/kong"
)

const about = `Real processes under faults. Needs root (network namespaces), and nft, ip, tc and strace; installs nothing.

    bin/chaos run --minutes 5              # what make chaos does
    bin/chaos nat                          # what make nat does
    bin/chaos county --boxes 100           # what make county does
    bin/chaos traffic --boxes 20           # what make traffic does
    bin/chaos boxes FOLDER                 # what make boxes does; needs systemd-nspawn too
    bin/chaos examples FOLDER              # what make examples does; needs systemd-nspawn too
    bin/chaos failover -n 20               # how long the record stands still when its leader is killed`

// Exit statuses. A machine on which chaos cannot run is no failure: the run is skipped with a message.
const (
	exitBroken = 1 // a promise was broken, or this program failed
	exitVoid   = 3 // nothing was broken, but the run proves nothing. Not 2, which is the Go runtime's status for a panic
)

// errVoid marks a run that proves nothing.
var errVoid = errors.New("void")

type commands struct {
	Run      runCmd      `cmd:"" default:"withargs" help:"A county under faults, and the table of what became of it."`
	NAT      natCmd      `cmd:"" name:"nat" help:"A real county whose stations are all behind routers, from its first admin to links that die."`
	County   bigCmd      `cmd:"" help:"A real county of many boxes: a list of people, a dead relay, and power that returns everywhere."`
	Traffic  trafficCmd  `cmd:"" help:"What the stations of an idle county send and receive, by purpose."`
	Boxes    boxesCmd    `cmd:"" help:"A real county of Debian machines, from its packages: pairing, upgrades, and a lost centre."`
	Examples examplesCmd `cmd:"" help:"The manual's shell examples, word for word, on Debian machines."`
	Failover failoverCmd `cmd:"" help:"Kill the leader again and again and measure the gap."`
}

func main() {
	k := kong.Parse(&commands{}, kong.Name("chaos"), kong.Description(about), kong.ConfigureHelp(kong.HelpOptions{Compact: true}))
	if !isIsolated() {
		os.Exit(runIsolated())
	}
	debug.SetGCPercent(400) // this process plays clients and disks, so its pauses count against the stations' answers
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	err := setUpNamespaces()
	if err == nil {
		k.BindTo(ctx, (*context.Context)(nil))
		err = k.Run()
	}
	switch {
	case err == nil:
	case errors.Is(err, errVoid):
		fmt.Fprintln(os.Stderr, "chaos:", err)
		os.Exit(exitVoid)
	default:
		fmt.Fprintln(os.Stderr, "chaos:", err)
		os.Exit(exitBroken)
	}
}
