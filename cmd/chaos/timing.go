//go:build linux

package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"
	"time"
)

// aftermath is how long after its end a fault is still named with a slow answer: the station works off a backlog.
const aftermath = 5 * time.Second

// timeSending returns a context for one request, and a function that says when that was last written; 0: never.
func timeSending(ctx context.Context, begin time.Time) (context.Context, func() time.Duration) {
	var sent atomic.Int64
	trace := &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { sent.Store(int64(time.Since(begin))) }}
	return httptrace.WithClientTrace(ctx, trace), func() time.Duration { return time.Duration(sent.Load()) }
}

// stationTime returns how long the station says that it took; 0: it does not say.
func stationTime(h http.Header) time.Duration {
	d, _ := time.ParseDuration(strings.TrimPrefix(h.Get("Server-Timing"), "total;dur=") + "ms")
	return d
}

// shares says where the time of an answer went: in this program until the request was sent, in the station's handler,
// and between the two, where either process waited for a processor.
func (a answer) shares() string {
	ms := func(d time.Duration) time.Duration { return d.Round(time.Millisecond) }
	if a.inStation == 0 {
		return fmt.Sprintf("sending %v, station unknown", ms(a.sent))
	}
	return fmt.Sprintf("sending %v, station %v, between %v", ms(a.sent), ms(a.inStation), ms(a.took-a.sent-a.inStation))
}
