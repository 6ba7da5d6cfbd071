package web

import (
	"fmt"
	"math"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Rate limits before sign-in, for each address and, where an attack could come from many, for the whole station.
// Successful attempts are refunded, so that only failures count.
var (
	// signInRate must let a village's phones in at once after a power cut: they may all share one address.
	signInRate = session.Rate{PerSecond: 20, Burst: 500}
	// passwordRate applies to one login from one address, or to one known browser. It allows fewer than 3,000 guesses a
	// day.
	passwordRate = session.Rate{PerSecond: 1. / 30, Burst: 10}
	// addressLoginRate applies to one address over all logins. The desks of a police post may share an address.
	addressLoginRate = session.Rate{PerSecond: 1. / 5, Burst: 50}
	// codeRate and allCodesRate bound guesses at invitation codes, by address and in total: eight digits can be
	// guessed. Invitation links are not affected.
	codeRate     = session.Rate{PerSecond: 1. / 60, Burst: 5}
	allCodesRate = session.Rate{PerSecond: 1. / 10, Burst: 60}
	// recoveryRate and allRecoveriesRate bound requests for a new invitation, because each searches 50,000 phone
	// numbers. smsRate applies to one number, allSMSRate to the station's modem, which sends some ten messages a minute
	// and must stay free for alarms.
	recoveryRate      = session.Rate{PerSecond: 1. / 60, Burst: 5}
	allRecoveriesRate = session.Rate{PerSecond: 1, Burst: 60}
	smsRate           = session.Rate{PerSecond: 1. / 900, Burst: 2}
	allSMSRate        = session.Rate{PerSecond: 1. / 30, Burst: 10}
)

// maxAttempts is how many buckets are kept; beyond it, arbitrary ones are dropped.
const maxAttempts = 20_000

// sweepAttemptsEvery is how often full buckets are dropped.
const sweepAttemptsEvery = time.Minute

// attemptLimits are the token buckets of clients that have not signed in, by purpose and client.
type attemptLimits struct {
	mu    sync.Mutex
	byKey map[string]*session.Bucket
	swept time.Time
}

func newAttemptLimits() *attemptLimits { return &attemptLimits{byKey: map[string]*session.Bucket{}} }

// take uses one token of each bucket. If one is empty it uses none, and returns how long to wait.
func (l *attemptLimits) take(now time.Time, uses ...attempt) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.sweepLocked(now)
	for k, u := range uses {
		if wait := l.bucketLocked(u).Take(u.Rate, now); wait > 0 {
			l.refundLocked(now, uses[:k])
			return wait
		}
	}
	return 0
}

// refund gives tokens back after a successful attempt.
func (l *attemptLimits) refund(uses ...attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refundLocked(time.Now(), uses)
}

func (l *attemptLimits) refundLocked(now time.Time, uses []attempt) {
	for _, u := range uses {
		l.bucketLocked(u).Refund(now)
	}
}

// attempt names a token bucket and its rate.
type attempt struct {
	what, who string
	session.Rate
}

func (l *attemptLimits) bucketLocked(u attempt) *session.Bucket {
	key := u.what + "\x00" + u.who
	b := l.byKey[key]
	if b == nil {
		for k := range l.byKey {
			if len(l.byKey) < maxAttempts {
				break
			}
			delete(l.byKey, k)
		}
		b = &session.Bucket{}
		l.byKey[key] = b
	}
	return b
}

func (l *attemptLimits) sweepLocked(now time.Time) {
	if now.Sub(l.swept) < sweepAttemptsEvery {
		return
	}
	l.swept = now
	for k, b := range l.byKey {
		if b.Idle(now) {
			delete(l.byKey, k)
		}
	}
}

// tooManyAttempts is the problem for a client that has to wait.
func tooManyAttempts(wait time.Duration, detail, do string) *api.Problem {
	seconds := int(math.Ceil(wait.Seconds()))
	p := api.NewProblem(http.StatusTooManyRequests, "too_many_tries", detail, fmt.Sprintf("wait %d s and try again; %s", seconds, do))
	p.Header = http.Header{"Retry-After": {strconv.Itoa(seconds)}}
	return p
}

// clientAddress is the address for rate limits and the log of access. Each proxy appends its own client to X-Forwarded-For, so
// that is read from the end, for as long as the sender is this machine or one of proxies. An IPv6 /64 network counts as one client.
func clientAddress(r *http.Request, proxies []netip.Prefix) string {
	ip, ok := parseHop(r.RemoteAddr)
	if !ok {
		return r.RemoteAddr
	}
	local := ip.IsLoopback()
	for _, hop := range slices.Backward(strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")) {
		trusted := local || slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(ip) })
		client, ok := parseHop(strings.TrimSpace(hop))
		if !trusted || !ok {
			break
		}
		ip, local = client, false
	}
	if ip.Is6() {
		return netip.PrefixFrom(ip, 64).Masked().String()
	}
	return ip.String()
}

// parseHop reads an address with or without a port.
func parseHop(text string) (netip.Addr, bool) {
	at, err := netip.ParseAddrPort(text)
	ip := at.Addr()
	if err != nil {
		ip, err = netip.ParseAddr(text)
	}
	return ip.Unmap().WithZone(""), err == nil
}
