package retirement

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/pairing"
)

const (
	lookEvery = time.Second
	// A box that has lost the county asks why after askFirst, and then ever more rarely: its line may be metered.
	askFirst  = 4 * time.Second
	askRarely = 2 * time.Minute
)

var errNoPost = errors.New("no post or centre answers, or none has a version that takes a hand-over")

// Box follows a box from its revocation to where it may be wiped.
type Box struct {
	HandOverConfig
	Screen *Screen
	// Shut stops or resumes the making of events.
	Shut func(bool)
	// Commit makes the wipe certain.
	Commit func(trust.Revocation) error

	settled map[itemName]bool
}

// Await returns nil once Commit has succeeded, or the error of ctx.
func (b *Box) Await(ctx context.Context) error {
	b.settled = map[itemName]bool{}
	var known trust.Reason
	pause, due := askFirst, time.Now().Add(askFirst)
	for tick := time.Tick(lookEvery); ; {
		if reason := b.revocation().Reason; reason != known {
			known, pause, due = reason, lookEvery, time.Now()
			b.show(nil)
			b.View.QueueChange(api.Change{Stations: true, Retired: true}) // the kiosk answers that with a heartbeat
		}
		if known == 0 && !b.cutOff() {
			pause, due = askFirst, time.Now().Add(askFirst)
		}
		if !time.Now().Before(due) {
			done, err := b.step(ctx, known)
			if done {
				return nil
			}
			b.show(err)
			pause = min(2*pause, askRarely)
			if known != 0 && err == nil { // only the kiosk is waited for
				pause = askFirst
			}
			due = time.Now().Add(pause - rand.N(pause/4))
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick:
		}
	}
}

// revocation returns what the authority has signed about this station; zero if nothing.
func (b *Box) revocation() trust.Revocation {
	if notice, _ := b.Keyring.Revocation(b.Self); notice.Reason != trust.Left {
		return notice
	}
	return trust.Revocation{}
}

// cutOff reports whether this box has lost all posts and centres, which is all that it notices of being revoked.
func (b *Box) cutOff() bool {
	members := b.Mesh.Members()
	if members[0].Relayed() {
		return len(b.Mesh.Via(b.Self)) == 0
	}
	return !slices.ContainsFunc(members, func(m gossip.Member) bool { return m.Alive && m.Kind.Trusted() })
}

func (b *Box) step(ctx context.Context, known trust.Reason) (done bool, err error) {
	switch known {
	case trust.Expelled:
		b.Shut(true)
	case trust.Replaced:
		// Calls for help are taken for as long as possible, and go with the last round.
		last := b.Screen.drained()
		err := b.withPost(ctx, func(post *link) error {
			if err := b.handOver(ctx, post); err != nil || !last {
				return err
			}
			b.Shut(true)
			err := b.handOver(ctx, post)
			b.Shut(err == nil)
			return err
		})
		if err != nil || !last {
			return false, err
		}
	default:
		_ = b.withPost(ctx, func(*link) error { return nil }) // usually it is only the uplink
		return false, nil
	}
	err = b.Commit(b.revocation())
	return err == nil, err
}

func (b *Box) handOver(ctx context.Context, post *link) error {
	return (&handOver{HandOverConfig: b.HandOverConfig, post: post, settled: b.settled, events: map[alerts.Hash]alerts.Event{}}).run(ctx)
}

// withPost tries f with one post or centre after another until it succeeds. It learns this box's revocation on the way.
func (b *Box) withPost(ctx context.Context, f func(*link) error) error {
	failed, known := errNoPost, b.revocation().Reason
	for _, addr := range b.Mesh.PostAddrs() {
		if b.revocation().Reason != known {
			break
		}
		post, err := dial(ctx, b.Mesh, addr)
		if err != nil {
			b.Log.Debug("post does not answer", zap.String("at", addr), zap.Error(err))
			continue
		}
		if post.Revocation != nil {
			if _, err := b.Keyring.ApplyRevocation(post.Revocation); err != nil {
				b.Log.Warn("could not apply a revocation", zap.String("from", addr), zap.Error(err))
			}
		}
		err = f(post)
		post.close()
		if err == nil {
			return nil
		}
		failed = fmt.Errorf("hand over at %s: %w", addr, err)
	}
	return failed
}

// show puts the box's state on its screen, if it is revoked.
func (b *Box) show(cause error) {
	state := pairing.Replaced
	switch reason := b.revocation().Reason; {
	case reason == 0:
		return
	case reason == trust.Expelled:
		state = pairing.Expelled
	case errors.Is(cause, errNoPost):
		state = pairing.ReplacedNoAnswer
	case cause != nil:
		state = pairing.ReplacedNotTaken
	}
	if b.Screen.show(state, cause) {
		b.Log.Warn("this box is out of service", zap.String("state", string(state)), zap.Error(cause))
	}
}
