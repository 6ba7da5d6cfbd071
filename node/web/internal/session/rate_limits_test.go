package session

import (
	"crypto/sha256"
	"strconv"
	"testing"
	"time"
)

// The number of remembered sessions is bounded, and unused ones are dropped.
func TestAllowancesAreForgotten(t *testing.T) {
	l := NewLimits()
	now := time.Unix(0, 0)
	key := func(n int) Key { return sha256.Sum256([]byte(strconv.Itoa(n))) }
	for n := range maxRateLimited + 100 {
		l.Request(key(n), now)
	}
	if len(l.bySession) != maxRateLimited {
		t.Errorf("%d sessions are remembered, %d may be", len(l.bySession), maxRateLimited)
	}
	now = now.Add(sweepEvery + time.Second)
	l.Request(key(0), now)
	if len(l.bySession) != 1 {
		t.Errorf("%d sessions are remembered after a quiet minute", len(l.bySession))
	}
}

// A successful sign-in gets its token back, and no more than that: otherwise each would buy further guesses.
func TestARefundFillsABucketAtMost(t *testing.T) {
	now, l := time.Now(), Rate{PerSecond: 1. / 30, Burst: 2}
	var b Bucket
	for range 3 {
		if wait := b.Take(l, now); wait > 0 {
			t.Fatalf("after a refund: wait %s", wait)
		}
		b.Refund(now)
		b.Refund(now)
	}
	for range l.Burst {
		b.Take(l, now)
	}
	if wait := b.Take(l, now); wait != 30*time.Second {
		t.Errorf("an empty bucket: wait %s", wait)
	}
	if b.Idle(now) || !b.Idle(now.Add(time.Minute)) {
		t.Error("a bucket is idle when it is full")
	}
}
