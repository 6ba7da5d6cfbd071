package session

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Rate is a token bucket's refill rate and size.
type Rate struct {
	PerSecond float64
	Burst     int
}

// Rate limits for signed-in sessions and their websockets. People stay far below them; they stop runaway programs and
// stolen sessions without affecting others. Screens that share a kiosk have a session each.
var (
	// AlertRate is separate from RequestRate, so that other requests never prevent an alarm. In a storm a desk raises
	// one alert a second, and several times as many when a link comes back.
	AlertRate = Rate{PerSecond: 20, Burst: 400}
	// RequestRate: a screen loads a few lists when it opens, and an incident when it is selected.
	RequestRate = Rate{PerSecond: 100, Burst: 500}
	// HelloRate: a hello takes half a millisecond and is followed by history. A device on a bad link reconnects once a
	// second, and several may share a session.
	HelloRate = Rate{PerSecond: 5, Burst: 100}
	// PhotoRate: the outbox of an afternoon is uploaded at once. Each photo takes a village station a second.
	PhotoRate = Rate{PerSecond: 0.5, Burst: 40}
)

// Bucket is a token bucket; the zero one is full.
type Bucket struct{ limiter *rate.Limiter }

// Take uses one token, or returns how long to wait for one.
func (b *Bucket) Take(l Rate, now time.Time) time.Duration {
	if b.limiter == nil {
		b.limiter = rate.NewLimiter(rate.Limit(l.PerSecond), l.Burst)
	}
	r := b.limiter.ReserveN(now, 1)
	wait := r.DelayFrom(now)
	if wait > 0 {
		r.CancelAt(now)
	}
	return wait
}

// Refund gives one token back. A reservation that was granted at once cannot be cancelled, but a negative one adds tokens.
func (b *Bucket) Refund(now time.Time) {
	if b.limiter != nil {
		b.limiter.AllowN(now, -1)
	}
}

// Idle reports whether the bucket is full again, so that it can be forgotten.
func (b *Bucket) Idle(now time.Time) bool {
	return b.limiter == nil || b.limiter.TokensAt(now) >= float64(b.limiter.Burst())
}

// Limits are the token buckets of sessions.
type Limits struct {
	mu        sync.Mutex
	bySession map[Key]*sessionBuckets
	swept     time.Time
}

type sessionBuckets struct{ alerts, requests, hellos, photos, lookups Bucket }

func (a *sessionBuckets) idle(now time.Time) bool {
	return a.alerts.Idle(now) && a.requests.Idle(now) && a.hellos.Idle(now) && a.photos.Idle(now) && a.lookups.Idle(now)
}

const (
	// maxRateLimited bounds the sessions remembered: as many as a station has websockets.
	maxRateLimited = 20_000
	// sweepEvery is how often full buckets are dropped.
	sweepEvery = time.Minute
)

// NewLimits returns limits whose buckets are all full.
func NewLimits() *Limits { return &Limits{bySession: map[Key]*sessionBuckets{}} }

// Alert uses one token of a session at AlertRate, or returns how long to wait for one.
func (l *Limits) Alert(key Key, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.alerts.Take(AlertRate, now) })
}

// Request is Alert for RequestRate.
func (l *Limits) Request(key Key, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.requests.Take(RequestRate, now) })
}

// Photo is Alert for PhotoRate.
func (l *Limits) Photo(key Key, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.photos.Take(PhotoRate, now) })
}

// Lookup is Alert for lookupRate.
func (l *Limits) Lookup(key Key, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.lookups.Take(lookupRate, now) })
}

// Hello is Alert for HelloRate.
func (l *Limits) Hello(key Key, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.hellos.Take(HelloRate, now) })
}

func (l *Limits) take(key Key, now time.Time, from func(*sessionBuckets) time.Duration) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.swept) > sweepEvery {
		l.swept = now
		for k, a := range l.bySession {
			if a.idle(now) {
				delete(l.bySession, k)
			}
		}
	}
	a := l.bySession[key]
	if a == nil {
		for k := range l.bySession {
			if len(l.bySession) < maxRateLimited {
				break
			}
			delete(l.bySession, k) // an arbitrary one; its session starts with full buckets
		}
		a = &sessionBuckets{}
		l.bySession[key] = a
	}
	return from(a)
}

// lookupRate allows some typing errors. A village's kiosk has some thousand of a hundred million numbers, so that
// guessing finds one in a month.
var lookupRate = Rate{PerSecond: 1.0 / 30, Burst: 6}
