// Command hive runs the stations of a county's alert network, and the tools around them. A file holds one command
// with its subcommands, or something that commands share. Package node and the packages under internal do the work.
//
// A command reaches a county in one of three ways: by the public API, through package client; by the operator's routes of
// the station that runs on a directory, through node.Operator; or by the files in a station's directory, through package node.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/alecthomas/kong"
	"github.com/hashicorp/go-metrics"
	promsink "github.com/hashicorp/go-metrics/prometheus"
	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/alerts"
	"hivemesh/node"
)

const about = `Alerts for a county's villages, posts and enterprises: raised at any station, heard at the others.

    hive demo    run five stations on this machine; try this first

Where the package is installed, commands use its station in /var/lib/hive unless you name another.
Run hive COMMAND --help for details of a command.`

// commands is the command line as kong parses it: fields give the commands their names.
type commands struct {
	Demo      demoCmd      `cmd:"" help:"Run the demo county: five stations on this machine."`
	Serve     serveCmd     `cmd:"" help:"Run one station."`
	Init      initCmd      `cmd:"" help:"Create a county: its authority and its first station."`
	Token     tokenCmd     `cmd:"" help:"Create a token that lets one new station join."`
	Join      joinCmd      `cmd:"" help:"Join this machine to a county as a station, using a token."`
	Login     loginCmd     `cmd:"" help:"Sign in to a county, for the commands that follow."`
	Logout    logoutCmd    `cmd:"" help:"Sign out, and delete the saved login."`
	Drain     drainCmd     `cmd:"" help:"Move a station's leadership and clients to other stations before maintenance."`
	Downgrade downgradeCmd `cmd:"" help:"Prepare a station for the previous version after a crash or power cut."`

	Preparation preparationCmd `cmd:"" help:"Print the preparation file, which lets new boxes find the county and show a pairing code."`

	Release   releaseCmd       `cmd:"" help:"Create the county's release key, and sign packages for upgrades over the mesh."`
	Leave     leaveCmd         `cmd:"" help:"Remove a station from its county permanently."`
	Expel     expelCmd         `cmd:"" help:"Permanently expel a station that was stolen or is no longer trusted."`
	Certs     certsCmd         `cmd:"" help:"Show when a station's certificates expire, and who renews them."`
	Config    configCmd        `cmd:"" help:"Check a station's config."`
	Reload    reloadCmd        `cmd:"" help:"Reload a running station's config and certificate."`
	Keys      keysCmd          `cmd:"" help:"Rotate the county's gossip key."`
	Authority authorityCmd     `cmd:"" help:"Export or restore the authority that signs the county's stations."`
	Cells     cellsCmd         `cmd:"" help:"Show, form, change and merge the county's cells."`
	Rules     rulesCmd         `cmd:"" help:"Show, check and change the county's rules: categories, questions, codes, clocks, rings."`
	People    peopleCmd        `cmd:"" help:"List, add, change and invite the county's people, and end their access."`
	Stations  stationsCmd      `cmd:"" help:"List, add, correct, import and export the county's villages and stations, with or without a box."`
	Inputs    inputsCmd        `cmd:"" help:"List, add, test, pause and revoke the buttons, sensors and programs that raise alerts."`
	Territory territoryCmd     `cmd:"" help:"Show, check, change and export the county's territory: areas and landmarks."`
	Map       mapCmd           `cmd:"" help:"Show, import and remove the county's base map of roads, water and houses."`
	Upgrade   upgradeCmd       `cmd:"" help:"Upgrade the county's boxes over the mesh: upload a signed release, start, stop, and see the progress."`
	Changes   changesCmd       `cmd:"" help:"List who changed what in the county, and undo a change."`
	Matters   mattersCmd       `cmd:"" help:"List, show and raise incidents, and record the steps of handling them."`
	Erase     eraseCmd         `cmd:"" help:"Erase what people wrote about an incident, at every station."`
	Status    statusCmd        `cmd:"" help:"Show members, cells and records as one station sees them."`
	Top       topCmd           `cmd:"" help:"Watch all stations of a county, live."`
	Debug     debugCmd         `cmd:"" help:"Write a diagnostic bundle that contains no personal data."`
	Recover   recoverCmd       `cmd:"" help:"Recover the record of a cell that has permanently lost most of its voters."`
	Backup    backupCmd        `cmd:"" help:"Set up nightly backups, or make one now."`
	Restore   restoreBackupCmd `cmd:"" help:"Restore a lost station from its backups."`
	Snapshot  snapshotCmd      `cmd:"" help:"Save, inspect or restore a snapshot of a station's county data."`
	Audit     auditCmd         `cmd:"" help:"Recompute a station's reports from the record."`
	Replay    replayCmd        `cmd:"" help:"Play a scenario against a running county."`
	Bench     benchCmd         `cmd:"" help:"Benchmark three stations, and compare them with the raw limits of this machine."`
	BenchRaw  benchRawCmd      `cmd:"" hidden:""`
	Version   versionCmd       `cmd:"" help:"Print the version."`
	Complete  completeCmd      `cmd:"" hidden:""`
	Man       manCmd           `cmd:"" hidden:"" help:"Print the man page."`
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // a second Ctrl-C kills the process
	err := run(ctx, os.Args[1:], console{os.Stdout, os.Stderr})
	if errors.Is(err, node.ErrRestart) && ctx.Err() == nil {
		err = restart()
	}
	if err != nil {
		printError(os.Stderr, err)
		os.Exit(1)
	}
}

// printError prints the error of a command, which may quote a file or a station.
func printError(w io.Writer, err error) {
	fmt.Fprintln(textWriter{w}, "hive:", withCauses(alerts.TextOf(explainFile(err))))
}

// run parses args and runs the command.
func run(ctx context.Context, args []string, to console) error {
	to = to.escaping()
	helped := false
	k, err := kong.New(&commands{}, kong.Name("hive"), kong.Description(about),
		kong.Writers(to.out, to.err), kong.Exit(func(int) { helped = true }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true, NoExpandSubcommands: true}), kong.Help(printHelp),
		kong.BindTo(ctx, (*context.Context)(nil)), kong.Bind(to))
	if err != nil {
		return err
	}
	switch {
	case len(args) == 0:
		args = []string{"--help"}
	case args[0] == "help":
		args = slices.Concat(args[1:], []string{"--help"})
	case args[0] == "raise": // kong would suggest erase
		return alerts.Mistakef("没有 raise 这个命令。上报警情请用 hive matters raise 类别", "there is no command raise; hive matters raise CATEGORY raises an incident")
	}
	c, err := k.Parse(args)
	switch {
	case helped:
		return nil
	case err != nil:
		return usageError(err)
	}
	err = runOnStation(c, to)
	if err != nil && !(errors.Is(err, context.Canceled) && ctx.Err() != nil) {
		return err
	}
	return nil
}

// processMetrics collects the metrics of raft and memberlist for all stations of this process. Their library has one
// global sink, so this must be called once a process.
func processMetrics() (prometheus.Collector, error) {
	sink, err := promsink.NewPrometheusSinkFrom(promsink.PrometheusOpts{Registerer: prometheus.NewRegistry(), Name: "hive"})
	if err != nil {
		return nil, err
	}
	cfg := metrics.DefaultConfig("")
	cfg.EnableHostname, cfg.EnableRuntimeMetrics = false, false
	_, err = metrics.NewGlobal(cfg, sink)
	return sink, err
}
