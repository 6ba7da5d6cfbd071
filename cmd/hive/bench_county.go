package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// benchCounty is a county of three running stations.
type benchCounty struct {
	ids  []alerts.StationID
	urls []string
	pids []int

	start time.Duration // the longest that a station took from its launch until it answered
}

// withCounty starts a new county, runs f with it and stops it.
func (b *bench) withCounty(ctx context.Context, f func(context.Context, *benchCounty) error) error {
	cfgs, err := b.newCounty()
	if err != nil {
		return err
	}
	return b.runCounty(ctx, cfgs, f)
}

// newCounty makes the directories of a county's stations.
func (b *bench) newCounty() ([]node.Config, error) {
	port, err := freeBenchPort()
	if err != nil {
		return nil, err
	}
	b.counties++
	cfgs, err := node.DemoCounty(filepath.Join(b.dir, strconv.Itoa(b.counties)), port)
	if err != nil {
		return nil, err
	}
	return cfgs[:benchStations], nil
}

// runCounty starts stations, runs f with them and stops them. They start in turn, so that each has the machine for its start, as
// in a county.
func (b *bench) runCounty(ctx context.Context, cfgs []node.Config, f func(context.Context, *benchCounty) error) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	b.runs++
	log, err := os.Create(filepath.Join(b.dir, fmt.Sprintf("stations-%d.log", b.runs)))
	if err != nil {
		return err
	}
	defer log.Close()
	ctx, cancel := context.WithCancelCause(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel(nil)
	t := &benchCounty{}
	for _, cfg := range cfgs {
		id := filepath.Base(cfg.Dir)
		args := []string{"serve", "--config", filepath.Join(cfg.Dir, node.ConfigFile)}
		if b.profile != "" {
			args = append(args, "--cpu-profile", filepath.Join(b.profile, fmt.Sprintf("%d-%s.pprof", b.runs, id)))
		}
		cmd := exec.CommandContext(ctx, self, args...)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C reaches only the parent, which sends SIGTERM
		cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
		cmd.WaitDelay = childGrace
		cmd.Stdout, cmd.Stderr = log, log
		launched := time.Now()
		if err := cmd.Start(); err != nil {
			return err
		}
		wg.Go(func() {
			err := cmd.Wait()
			if ctx.Err() == nil {
				text, _ := os.ReadFile(log.Name())
				cancel(fmt.Errorf("station %s ended (%s): %s", id, exitReason(err), strings.TrimSpace(string(text))))
			}
		})
		t.ids = append(t.ids, alerts.StationID(id))
		t.urls = append(t.urls, "http://"+cfg.HTTP)
		t.pids = append(t.pids, cmd.Process.Pid)
		if err = waitForStation(ctx, "http://"+cfg.HTTP, isAlive); err != nil {
			break
		}
		t.start = max(t.start, time.Since(launched))
	}
	if err == nil {
		err = t.waitReady(ctx)
	}
	if err == nil {
		err = f(ctx, t)
	}
	if cause := context.Cause(ctx); cause != nil && !errors.Is(cause, context.Canceled) {
		err = cmp.Or(cause, err)
	}
	return err
}

// waitReady waits until every station sees the others alive and knows the leader.
func (t *benchCounty) waitReady(ctx context.Context) error {
	for _, url := range t.urls {
		if err := waitForStation(ctx, url, t.isReady); err != nil {
			return err
		}
	}
	return sleepUntil(ctx, time.Now().Add(2*time.Second)) // stations open their connections to each other meanwhile
}

// waitForStation asks a station until it says yes.
func waitForStation(ctx context.Context, url string, yes func(ctx context.Context, url string) bool) error {
	ctx, cancel := context.WithTimeout(ctx, benchStartTimeout)
	defer cancel()
	for !yes(ctx, url) {
		if err := sleepUntil(ctx, time.Now().Add(benchPoll)); err != nil {
			return fmt.Errorf("station at %s did not get ready: %w", url, err)
		}
	}
	return nil
}

func isAlive(ctx context.Context, url string) bool {
	return get(ctx, url+"/healthz", &struct{}{}) == nil
}

func (t *benchCounty) isReady(ctx context.Context, url string) bool {
	var m api.MeshInfo
	if get(ctx, url+"/v1/mesh", &m) != nil {
		return false
	}
	alive := 0
	for _, member := range m.Members {
		if member.Alive {
			alive++
		}
	}
	return alive >= len(t.urls) && len(m.Cells) > 0 && m.Cells[0].Leader != ""
}

// freeBenchPort finds a first port with enough free ones after it for a county.
func freeBenchPort() (int, error) {
	span := (benchPortsEnd - benchPorts) / benchPortStep
	first := os.Getpid() % span
	for k := range span {
		port := benchPorts + (first+k)%span*benchPortStep
		free := true
		for n := range benchStations {
			addr := func(p int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(p)) }
			free = free && checkPorts(node.Config{HTTP: addr(port + n), Mesh: addr(port + n + meshPortGap)}) == nil
		}
		if free {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no free ports between %d and %d", benchPorts, benchPortsEnd)
}
