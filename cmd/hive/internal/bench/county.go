package bench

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
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node"
	"hivemesh/node/client"
)

// county is a county of three running stations.
type county struct {
	ids     []alerts.StationID
	addrs   []string         // of their HTTP listeners
	clients []*client.Client // without a session
	pids    []int

	start time.Duration // the longest that a station took from its launch until it answered
}

// withCounty starts a new county, runs f with it and stops it.
func (b *bench) withCounty(ctx context.Context, f func(context.Context, *county) error) error {
	cfgs, err := b.newCounty()
	if err != nil {
		return err
	}
	return b.runCounty(ctx, cfgs, f)
}

// newCounty makes the directories of a county's stations.
func (b *bench) newCounty() ([]node.Config, error) {
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	b.counties++
	cfgs, err := node.DemoCounty(filepath.Join(b.dir, strconv.Itoa(b.counties)), port)
	if err != nil {
		return nil, err
	}
	return cfgs[:countySize], nil
}

// runCounty starts stations, runs f with them and stops them. They start in turn, so that each has the machine for its start, as
// in a county.
func (b *bench) runCounty(ctx context.Context, cfgs []node.Config, f func(context.Context, *county) error) error {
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
	t := &county{}
	for _, cfg := range cfgs {
		id := filepath.Base(cfg.Dir)
		args := []string{"serve", "--config", filepath.Join(cfg.Dir, node.ConfigFile)}
		if b.profile != "" {
			args = append(args, "--cpu-profile", filepath.Join(b.profile, fmt.Sprintf("%d-%s.pprof", b.runs, id)))
		}
		var cmd *exec.Cmd
		if cmd, err = local.Command(ctx, args...); err != nil {
			return err
		}
		cmd.Stdout, cmd.Stderr = log, log
		launched := time.Now()
		if err := cmd.Start(); err != nil {
			return err
		}
		wg.Go(func() {
			err := cmd.Wait()
			if ctx.Err() == nil {
				text, _ := os.ReadFile(log.Name())
				cancel(fmt.Errorf("station %s ended (%s): %s", id, local.ExitReason(err), strings.TrimSpace(string(text))))
			}
		})
		t.ids = append(t.ids, alerts.StationID(id))
		c := client.New("http://"+cfg.HTTP, client.Options{HTTP: httpClient})
		t.addrs, t.clients = append(t.addrs, cfg.HTTP), append(t.clients, c)
		t.pids = append(t.pids, cmd.Process.Pid)
		if err = waitForStation(ctx, c, isAlive); err != nil {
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
func (t *county) waitReady(ctx context.Context) error {
	for _, c := range t.clients {
		if err := waitForStation(ctx, c, t.isReady); err != nil {
			return err
		}
	}
	return sleep.For(ctx, 2*time.Second) // stations open their connections to each other meanwhile
}

// waitForStation asks a station until it says yes.
func waitForStation(ctx context.Context, c *client.Client, yes func(ctx context.Context, c *client.Client) bool) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for !yes(ctx, c) {
		if err := sleep.For(ctx, startPoll); err != nil {
			return fmt.Errorf("station at %s did not get ready: %w", c.URL(), err)
		}
	}
	return nil
}

func isAlive(ctx context.Context, c *client.Client) bool {
	return c.Get(ctx, "/healthz", &struct{}{}) == nil
}

func (t *county) isReady(ctx context.Context, c *client.Client) bool {
	m, err := c.Mesh(ctx)
	if err != nil {
		return false
	}
	alive := 0
	for _, member := range m.Members {
		if member.Alive {
			alive++
		}
	}
	return alive >= len(t.clients) && len(m.Cells) > 0 && m.Cells[0].Leader != ""
}

// freePort finds a first port with enough free ones after it for a county.
func freePort() (int, error) {
	span := (lastPort - firstPort) / portStep
	first := os.Getpid() % span
	for k := range span {
		port := firstPort + (first+k)%span*portStep
		free := true
		for n := range countySize {
			addr := func(p int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(p)) }
			free = free && local.CheckPorts(node.Config{HTTP: addr(port + n), Mesh: addr(port + n + local.MeshPortGap)}) == nil
		}
		if free {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no free ports between %d and %d", firstPort, lastPort)
}
