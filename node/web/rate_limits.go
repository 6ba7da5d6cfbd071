package web

import (
	"fmt"
	"math"
	"net/http"
	"strconv"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"hivemesh/node/api"
)

// rateLimit is a token bucket's refill rate and size.
type rateLimit struct {
	perSecond float64
	burst     int
}

// Rate limits for signed-in sessions and their websockets. People stay far below them; they stop runaway programs and
// stolen sessions without affecting others. Screens that share a kiosk have a session each.
var (
	// alertRate is separate from requestRate, so that other requests never prevent an alarm. In a storm a desk raises
	// one alert a second, and several times as many when a link comes back.
	alertRate = rateLimit{perSecond: 20, burst: 400}
	// requestRate: a screen loads a few lists when it opens, and an incident when it is selected.
	requestRate = rateLimit{perSecond: 100, burst: 500}
	// helloRate: a hello takes half a millisecond and is followed by history. A device on a bad link reconnects once a
	// second, and several may share a session.
	helloRate = rateLimit{perSecond: 5, burst: 100}
	// frameRate: two receipts for each alarm of a storm of 200 a second, and a burst after reconnecting. Receipts must
	// not be dropped, so that a socket beyond the limit is closed and resumes.
	frameRate = rateLimit{perSecond: 500, burst: 2000}
	// photoRate: the outbox of an afternoon is uploaded at once. Each photo takes a village station a second.
	photoRate = rateLimit{perSecond: 0.5, burst: 40}
	// pingRate: pages ping every ten seconds, and when they become visible.
	pingRate = rateLimit{perSecond: 2, burst: 20}
)

// bucket is a token bucket; the zero one is full.
type bucket struct{ limiter *rate.Limiter }

// take uses one token, or returns how long to wait for one.
func (b *bucket) take(l rateLimit, now time.Time) time.Duration {
	if b.limiter == nil {
		b.limiter = rate.NewLimiter(rate.Limit(l.perSecond), l.burst)
	}
	r := b.limiter.ReserveN(now, 1)
	wait := r.DelayFrom(now)
	if wait > 0 {
		r.CancelAt(now)
	}
	return wait
}

// refund gives one token back. A reservation that was granted at once cannot be cancelled, but a negative one adds tokens.
func (b *bucket) refund(now time.Time) {
	if b.limiter != nil {
		b.limiter.AllowN(now, -1)
	}
}

// idle reports whether the bucket is full again, so that it can be forgotten.
func (b *bucket) idle(now time.Time) bool {
	return b.limiter == nil || b.limiter.TokensAt(now) >= float64(b.limiter.Burst())
}

// rateLimits are the token buckets of sessions.
type rateLimits struct {
	mu        sync.Mutex
	bySession map[tokenKey]*sessionBuckets
	swept     time.Time
}

type sessionBuckets struct{ alerts, requests, hellos, photos, lookups bucket }

func (a *sessionBuckets) idle(now time.Time) bool {
	return a.alerts.idle(now) && a.requests.idle(now) && a.hellos.idle(now) && a.photos.idle(now) && a.lookups.idle(now)
}

const (
	// maxRateLimited bounds the sessions remembered.
	maxRateLimited = maxSockets
	// sweepEvery is how often full buckets are dropped.
	sweepEvery = time.Minute
)

func newRateLimits() *rateLimits { return &rateLimits{bySession: map[tokenKey]*sessionBuckets{}} }

// alert, request, photo, lookup and hello use one token of a session, or return how long to wait for one.
func (l *rateLimits) alert(key tokenKey, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.alerts.take(alertRate, now) })
}

func (l *rateLimits) request(key tokenKey, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.requests.take(requestRate, now) })
}

func (l *rateLimits) photo(key tokenKey, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.photos.take(photoRate, now) })
}

func (l *rateLimits) lookup(key tokenKey, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.lookups.take(lookupRate, now) })
}

func (l *rateLimits) hello(key tokenKey, now time.Time) time.Duration {
	return l.take(key, now, func(a *sessionBuckets) time.Duration { return a.hellos.take(helloRate, now) })
}

func (l *rateLimits) take(key tokenKey, now time.Time, from func(*sessionBuckets) time.Duration) time.Duration {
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

// tooMany is the problem for a session that exceeds a rate limit.
func tooMany(wait time.Duration, operation string) *api.Problem {
	seconds := int(math.Ceil(wait.Seconds()))
	again := fmt.Sprintf("wait %d s and send it again", seconds)
	p := api.NewProblem(http.StatusTooManyRequests, "too_many",
		fmt.Sprintf("this session sends more than %.0f requests a second", requestRate.perSecond), again)
	switch operation {
	case photoID:
		p.Detail = fmt.Sprintf("this session uploads more than %d photos at once, or %.1f a second", photoRate.burst, photoRate.perSecond)
	case raiseID:
		p.Detail = fmt.Sprintf("this session raises more than %.0f alerts a second; its other requests are not affected", alertRate.perSecond)
		p.Do = "call 110 if somebody is in danger; " + again + ", with the same id"
	}
	p.Header = http.Header{"Retry-After": {strconv.Itoa(seconds)}}
	return p
}
