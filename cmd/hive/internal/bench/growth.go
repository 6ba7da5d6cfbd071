package bench

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

const (
	closedIncidents      = 100_000 // ten years of a township
	closedIncidentsQuick = 2000
	growthRounds         = 5 // a p99 scatters more than a median
	// calmCPU is less than what three stations take in a second while they write history, and more than when they are idle.
	calmCPU = 300 * time.Millisecond
)

// growthRound is what one start of a county and some alerts took.
type growthRound struct {
	start, p99 time.Duration // p99 of first sight
	memory     int           // bytes of the largest station, after its start
}

// growth measures a new county and one with many closed incidents in turn, each started anew for each round.
func (b *bench) growth(ctx context.Context) error {
	closed, n, rounds := closedIncidents, alertRate*5, growthRounds
	if b.quick {
		closed, n, rounds = closedIncidentsQuick, alertRate, 1
	}
	grown, err := b.newCounty()
	if err != nil {
		return err
	}
	b.logf("%d incidents are raised and cancelled …", closed)
	if err := b.runCounty(ctx, grown, func(ctx context.Context, t *county) error { return t.fill(ctx, closed) }); err != nil {
		return err
	}
	var p99, start, memory comparison
	for k := range rounds {
		b.logf("beside a new county, round %d of %d …", k+1, rounds)
		fresh, err := b.newCounty()
		if err != nil {
			return err
		}
		empty, err := b.growthRound(ctx, fresh, n)
		if err != nil {
			return err
		}
		full, err := b.growthRound(ctx, grown, n)
		if err != nil {
			return err
		}
		p99.add(full.p99.Seconds(), empty.p99.Seconds())
		start.add(full.start.Seconds(), empty.start.Seconds())
		memory.add(float64(full.memory), float64(empty.memory))
	}
	of, megabytes := fmt.Sprintf("%d closed incidents: ", closed), func(n float64) string { return fmt.Sprintf("%.0f MB", n/1e6) }
	b.row(of+"first sight, p99", p99.ours(formatSeconds), "none "+p99.theirs(formatSeconds), p99.ratio(), "≤ 1.5x")
	b.row(of+"the slowest start of a station", start.ours(formatSeconds), "none "+start.theirs(formatSeconds), start.ratio(), "≤ 3 s")
	b.row(of+"memory of a station then", memory.ours(megabytes), "none "+memory.theirs(megabytes), memory.ratio(), "≤ 100 MB")
	return nil
}

// growthRound starts a county and times n alerts. It leaves none of them open.
func (b *bench) growthRound(ctx context.Context, cfgs []node.Config, n int) (r growthRound, err error) {
	err = b.runCounty(ctx, cfgs, func(ctx context.Context, t *county) error {
		r.start = t.start
		for _, pid := range t.pids {
			used, err := residentMemory(pid)
			if err != nil {
				return err
			}
			r.memory = max(r.memory, used)
		}
		l, err := t.latencies(ctx, n, false)
		if err != nil {
			return err
		}
		r.p99 = percentile(l.first, 99)
		return t.cancelEach(ctx, len(l.raised), func(_ context.Context, k int, _ string) (alerts.IncidentID, error) { return l.raised[k], nil })
	})
	return r, err
}

// fill puts n incidents on the record that are over.
func (t *county) fill(ctx context.Context, n int) error {
	alert := api.RaiseRequest{Category: "service", Place: &alerts.Place{Grid: string(t.ids[raisingStation])}}
	return t.cancelEach(ctx, n, func(ctx context.Context, _ int, token string) (alerts.IncidentID, error) {
		taken, err := t.clients[listeningStation].WithToken(token).Raise(ctx, alert)
		return taken.Incident, err
	})
}

// cancelEach has a dispatcher cancel n incidents, and waits until the stations have nothing more to do.
func (t *county) cancelEach(ctx context.Context, n int, incident func(ctx context.Context, k int, token string) (alerts.IncidentID, error)) error {
	desk, err := t.signInMany(ctx, listeningStation, "disp-li", raisingSessions)
	if err != nil {
		return err
	}
	sending, failed := errgroup.WithContext(ctx)
	sending.SetLimit(maxInFlight)
	for k := 0; k < n && failed.Err() == nil; k++ {
		sending.Go(func() error {
			token := desk.forClient(k)
			in, err := incident(failed, k, token)
			if err != nil {
				return err
			}
			cancelled := client.Action{Body: &alerts.Cancelled{Reason: "bench"}}
			return t.clients[listeningStation].WithToken(token).WithWait(recordWait).Post(failed, client.EventsPath(in), cancelled, nil)
		})
	}
	if err := sending.Wait(); err != nil {
		return t.failedAt(listeningStation, err)
	}
	return t.waitCalm(ctx)
}

// waitCalm waits for two seconds in which the stations do little.
func (t *county) waitCalm(ctx context.Context) error {
	for before := -time.Hour; ; {
		now, err := cpuTimes(t.pids)
		if err != nil || now-before < 2*calmCPU {
			return err
		}
		if err := sleep.For(ctx, 2*time.Second); err != nil {
			return err
		}
		before = now
	}
}
