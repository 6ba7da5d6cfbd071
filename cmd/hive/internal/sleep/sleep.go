// Package sleep has the pauses of commands. None of them outlasts its context, so that Ctrl-C ends a command at once.
package sleep

import (
	"context"
	"time"
)

// For returns after d, or earlier with the error of ctx.
func For(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// Until is For up to a moment.
func Until(ctx context.Context, t time.Time) error { return For(ctx, time.Until(t)) }
