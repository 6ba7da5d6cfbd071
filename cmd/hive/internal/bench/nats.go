package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"hivemesh/cmd/hive/internal/local"
	"hivemesh/cmd/hive/internal/sleep"
)

// NATS is a message broker: its core passes a message on and forgets it, JetStream keeps it with raft on several
// servers. They are the fastest programs of their kind that do what an alarm and the record need, without rules and
// signatures.

const (
	natsRounds       = 3
	natsStartTimeout = 20 * time.Second
	natsStream       = "ALERTS"
	natsSubject      = "alerts.raised"
	natsConfig       = `server_name: n%[1]d
listen: "127.0.0.1:%[2]d"
jetstream: {store_dir: %[3]q, sync_interval: always}
cluster: {name: bench, listen: "127.0.0.1:%[4]d", routes: [%[5]s]}
`
)

// natsCluster are three running servers.
type natsCluster struct {
	urls []string
	pids []int
	stop func()
}

func (b *bench) startNATS(ctx context.Context) (_ *natsCluster, err error) {
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	b.counties++
	dir := filepath.Join(b.dir, strconv.Itoa(b.counties))
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	routePort := func(n int) int { return port + n + local.MeshPortGap }
	var routes []string
	for n := range countySize {
		routes = append(routes, fmt.Sprintf(`"nats://127.0.0.1:%d"`, routePort(n)))
	}
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	c := &natsCluster{stop: func() { cancel(); wg.Wait() }}
	defer func() {
		if err != nil {
			c.stop()
		}
	}()
	for n := range countySize {
		conf := filepath.Join(dir, fmt.Sprintf("%d.conf", n))
		text := fmt.Sprintf(natsConfig, n, port+n, filepath.Join(dir, strconv.Itoa(n)), routePort(n), strings.Join(routes, ", "))
		if err := os.WriteFile(conf, []byte(text), 0o600); err != nil {
			return nil, err
		}
		cmd := exec.CommandContext(ctx, b.nats, "--config", conf, "--log", filepath.Join(dir, fmt.Sprintf("%d.log", n)))
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
		cmd.WaitDelay = local.Grace
		if err := cmd.Start(); err != nil {
			return nil, err
		}
		wg.Go(func() { _ = cmd.Wait() })
		c.urls, c.pids = append(c.urls, fmt.Sprintf("127.0.0.1:%d", port+n)), append(c.pids, cmd.Process.Pid)
	}
	return c, nil
}

// natsResult is what one round with a new cluster took.
type natsResult struct {
	core, stream []time.Duration // until a subscriber at another server had the message, sorted
	rate         float64         // messages a second that JetStream confirmed
	cpu          time.Duration   // processor time of all servers for one message of JetStream
}

// measure publishes n messages at one server for a subscriber at another: to the core, then to a stream of three
// replicas, then to the stream as fast as it confirms them.
func (c *natsCluster) measure(ctx context.Context, n int, most time.Duration) (r natsResult, err error) {
	from, to, err := c.connect(ctx)
	if err != nil {
		return r, err
	}
	defer from.close()
	defer to.close()
	body := strings.Repeat("x", relaySize)
	arrivals := make(chan natsMessage, n)
	deliver := func(m natsMessage) { arrivals <- m }
	if err := to.subscribe("core", deliver); err != nil {
		return r, err
	}
	if err := sleep.For(ctx, quietPeriod); err != nil { // until the other servers know of it
		return r, err
	}
	if r.core, err = timed(ctx, n, arrivals, func(k int) error { return from.publish("core", "", strconv.Itoa(k)+" "+body) }); err != nil {
		return r, fmt.Errorf("core: %w", err)
	}
	// The servers need some seconds to elect a leader; until then they refuse.
	for begin := time.Now(); ; {
		err = from.api(ctx, "STREAM.CREATE."+natsStream, map[string]any{"name": natsStream, "subjects": []string{natsSubject}, "num_replicas": countySize, "storage": "file", "retention": "limits", "discard": "old"})
		if err == nil || time.Since(begin) > natsStartTimeout {
			break
		}
		if err := sleep.For(ctx, retryDelay); err != nil {
			return r, err
		}
	}
	if err != nil {
		return r, fmt.Errorf("create a stream: %w", err)
	}
	if err := to.subscribe("recorded", deliver); err != nil {
		return r, err
	}
	if err := to.api(ctx, "CONSUMER.CREATE."+natsStream, map[string]any{"stream_name": natsStream, "config": map[string]any{"deliver_subject": "recorded", "deliver_policy": "all", "ack_policy": "none", "replay_policy": "instant"}}); err != nil {
		return r, fmt.Errorf("create a consumer: %w", err)
	}
	worked, err := cpuTimes(c.pids)
	if err != nil {
		return r, err
	}
	if r.stream, err = timed(ctx, n, arrivals, func(k int) error { return from.publish(natsSubject, "", strconv.Itoa(k)+" "+body) }); err != nil {
		return r, fmt.Errorf("JetStream: %w", err)
	}
	done, err := cpuTimes(c.pids)
	if err != nil {
		return r, err
	}
	r.cpu = (done - worked) / time.Duration(n)
	if err := to.unsubscribe(); err != nil {
		return r, err
	}
	r.rate, _, err = inFlight(maxInFlight, most, func() error {
		_, err := from.request(ctx, natsSubject, body)
		return err
	})
	return r, err
}

// connect waits until two servers answer.
func (c *natsCluster) connect(ctx context.Context) (from, to *natsConn, err error) {
	ctx, cancel := context.WithTimeout(ctx, natsStartTimeout)
	defer cancel()
	for {
		if from, err = dialNATS(ctx, c.urls[raisingStation]); err == nil {
			if to, err = dialNATS(ctx, c.urls[listeningStation]); err == nil {
				break
			}
			from.close()
		}
		if late := sleep.For(ctx, retryDelay); late != nil {
			return nil, nil, errors.Join(err, late)
		}
	}
	return from, to, sleep.For(ctx, 2*time.Second) // the servers connect to each other meanwhile
}

// timed sends n messages that begin with their number, alertRate a second, and times their arrival.
func timed(ctx context.Context, n int, arrivals <-chan natsMessage, send func(k int) error) ([]time.Duration, error) {
	var failed error
	begun, list := make([]time.Time, n), make([]time.Duration, 0, n)
	if err := paced(ctx, n, func(k int) {
		begun[k] = time.Now()
		failed = errors.Join(failed, send(k))
	}); err != nil || failed != nil {
		return nil, errors.Join(err, failed)
	}
	late := time.After(deliveryTimeout)
	for range n {
		select {
		case m := <-arrivals:
			number, _, _ := strings.Cut(string(m.body), " ")
			k, err := strconv.Atoi(number)
			if err != nil || k < 0 || k >= n {
				return nil, fmt.Errorf("message %q is not one of those sent", number)
			}
			list = append(list, m.at.Sub(begun[k]))
		case <-late:
			return nil, fmt.Errorf("of %d messages %d arrived", n, len(list))
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	slices.Sort(list)
	return list, nil
}

// besideNATS measures stations and brokers in turn, each started anew, and compares them round by round.
func (b *bench) besideNATS(ctx context.Context) error {
	n, rounds := alertRate*3, natsRounds
	if b.quick {
		n, rounds = alertRate, 1
	}
	var first, least, recorded, rate, cpu comparison
	for k := range rounds {
		b.logf("beside NATS, round %d of %d …", k+1, rounds)
		var ours latencies
		if err := b.withCounty(ctx, func(ctx context.Context, t *county) (err error) {
			ours, err = t.latencies(ctx, n, false)
			return err
		}); err != nil {
			return err
		}
		var ourRate float64
		if err := b.withCounty(ctx, func(ctx context.Context, t *county) (err error) {
			ourRate, _, err = t.recordedPerSecond(ctx, maxInFlight, "", b.throughputTime())
			return err
		}); err != nil {
			return err
		}
		c, err := b.startNATS(ctx)
		if err != nil {
			return err
		}
		theirs, err := c.measure(ctx, n, b.throughputTime())
		c.stop()
		if err != nil {
			return err
		}
		relayed, err := relayTimes(ctx, n, true)
		if err != nil {
			return fmt.Errorf("the signed relay: %w", err)
		}
		least.add(percentile(relayed, 50).Seconds(), percentile(theirs.core, 50).Seconds())
		first.add(percentile(ours.first, 50).Seconds(), percentile(theirs.core, 50).Seconds())
		recorded.add(percentile(ours.recorded, 50).Seconds(), percentile(theirs.stream, 50).Seconds())
		rate.add(ourRate, theirs.rate)
		cpu.add(ours.cpu.Seconds(), theirs.cpu.Seconds())
	}
	perSecond := func(n float64) string { return fmt.Sprintf("%.0f/s", n) }
	b.row("first sight at another station, p50", first.ours(formatSeconds), "NATS core "+first.theirs(formatSeconds), first.ratio(), "≤ 2x")
	b.row("the least for that: a bare relay that signs and checks", least.ours(formatSeconds), "NATS core "+least.theirs(formatSeconds), least.ratio(), "")
	b.row("on the record there, p50", recorded.ours(formatSeconds), "JetStream "+recorded.theirs(formatSeconds), recorded.ratio(), "≤ 2x")
	b.row(fmt.Sprintf("on the record, %d in flight", maxInFlight), rate.ours(perSecond), "JetStream "+rate.theirs(perSecond), rate.ratio(), "≥ 0.5x")
	b.row("processor time of one, all three stations", cpu.ours(formatSeconds), "JetStream "+cpu.theirs(formatSeconds), cpu.ratio(), "≤ 2 ms")
	b.notes = append(b.notes, fmt.Sprintf("NATS: three servers, streams of three replicas that sync each write. Median of each figure; each round (%d) measured both in turn.", rounds))
	return nil
}

// comparison holds two figures of each round.
type comparison struct{ us, them, ratios []float64 }

func (c *comparison) add(us, them float64) {
	c.us, c.them, c.ratios = append(c.us, us), append(c.them, them), append(c.ratios, us/them)
}

func (c *comparison) ours(format func(float64) string) string   { return format(median(c.us)) }
func (c *comparison) theirs(format func(float64) string) string { return format(median(c.them)) }
func (c *comparison) ratio() string                             { return fmt.Sprintf("%.2fx", median(c.ratios)) }

func median(list []float64) float64 {
	list = slices.Sorted(slices.Values(list))
	return list[len(list)/2]
}

// api asks JetStream for something.
func (c *natsConn) api(ctx context.Context, what string, form any) error {
	b, err := json.Marshal(form)
	if err != nil {
		return err
	}
	answer, err := c.request(ctx, "$JS.API."+what, string(b))
	if err != nil {
		return err
	}
	var a struct {
		Error *struct{ Description string }
	}
	if err := json.Unmarshal(answer, &a); err != nil {
		return err
	}
	if a.Error != nil {
		return errors.New(a.Error.Description)
	}
	return nil
}
