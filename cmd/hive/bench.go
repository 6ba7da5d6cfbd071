package main

import (
	"context"
	"fmt"
	"runtime"

	"hivemesh/cmd/hive/internal/bench"
)

type benchCmd struct {
	Only    []string `help:"Only some of the measurements: latency, relayed, throughput, nats, sockets, overload, idle, growth." enum:"latency,relayed,throughput,nats,sockets,overload,idle,growth" placeholder:"PART"`
	Quick   bool     `help:"A short run: fewer alerts, fewer rounds, 2,000 closed incidents, 1,000 sockets unless --sockets says otherwise."`
	Sockets []int    `help:"How many sockets to fan out to; 1000,10000 unless --quick." placeholder:"N"`
	Beside  []string `help:"Also measure the latency and throughput of another hive program, such as an earlier release, alternating with this one. May be repeated." type:"existingfile" placeholder:"FILE"`
	NATS    string   `name:"nats" help:"Measure this nats-server beside the stations as well; make bench installs it." type:"existingfile" placeholder:"FILE"`
	Profile string   `help:"Write CPU profiles into this directory, one for each station and measurement." type:"path" placeholder:"DIR"`
}

func (benchCmd) Help() string {
	return `Starts three stations of the demo county as processes on free loopback ports, and compares them with the raw limits of this
machine. Every alert has a note of 400 bytes. The idle measurement watches two more stations, which do not vote. The data
goes to a temporary directory in TMPDIR, which should be on a disk. The command stops every process that it started.`
}

func (c benchCmd) Run(ctx context.Context, to console) error {
	r, err := bench.Run(ctx, bench.Options{Only: c.Only, Quick: c.Quick, Sockets: c.Sockets, Beside: c.Beside, NATS: c.NATS, Profile: c.Profile, Log: to.err})
	if r == nil {
		return err
	}
	fmt.Fprintf(to.out, "\n%d cores, %s/%s, %s; stations, raw server and clients are processes of their own and share the cores\n\n", runtime.NumCPU(), runtime.GOOS, runtime.GOARCH, runtime.Version())
	table(to.out, r.Rows)
	for _, n := range r.Notes {
		fmt.Fprintln(to.out, "\n"+n)
	}
	return err // of cleaning up
}

// benchRawCmd is the server that hive bench compares stations with.
type benchRawCmd struct {
	To     string `help:"Forward the body of POST /pass to the relay at this address." placeholder:"ADDR"`
	Signed bool   `help:"Sign outgoing messages and verify incoming ones."`
}

func (c benchRawCmd) Run(ctx context.Context, to console) error {
	return bench.ServeRaw(ctx, to.out, c.To, c.Signed)
}
