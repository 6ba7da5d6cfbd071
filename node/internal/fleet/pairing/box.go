package pairing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"hivemesh/cluster/trust"
)

// An unpaired box asks the county for a code, shows it at the kiosk's address, and fetches its identity once an admin has typed it.
//
// The rule not to break: nothing is written to disk before an admin has approved this box, so copies of its disk are harmless.

const (
	// A box asks every askEvery while somebody probably stands beside it, and after eagerFor every askRarely: its line may be metered.
	askEvery  = 4 * time.Second
	askRarely = 30 * time.Second
	eagerFor  = 30 * time.Minute
	// codeTrusted is how long a code stays on the screen while the county does not answer; the county keeps it a little longer.
	codeTrusted = 90 * time.Second
	pageTimeout = 10 * time.Second
)

// BoxConfig is what a waiting box needs.
type BoxConfig struct {
	County   trust.Preparation
	Network  trust.Network
	Identity string       // the directory for its identity
	Page     net.Listener // closed by Wait
	// Install writes the station's other files from what the county sent.
	Install func(welcome []byte) error
	// Installed reports whether the box has become a station in another way, such as a token.
	Installed func() bool
	Report    func(BoxStatus) // is called when the status changes
}

type unpairedBox struct {
	BoxConfig
	applicant *trust.Applicant
	addrs     []string // the one that answered last comes first
	status    atomic.Pointer[BoxStatus]
	confirmed time.Time // when the county last named the code
}

// Wait returns nil once the box is a station, or the error of ctx.
func Wait(ctx context.Context, cfg BoxConfig) error {
	defer cfg.Page.Close()
	applicant, err := trust.NewApplicant(cfg.County, cfg.Identity)
	if err != nil {
		return err
	}
	b := &unpairedBox{BoxConfig: cfg, applicant: applicant, addrs: slices.Clone(cfg.County.Addresses)}
	b.show(Connecting, "", nil)
	server := &http.Server{Handler: BoxPage(b.status.Load), ReadTimeout: pageTimeout, WriteTimeout: pageTimeout}
	served := make(chan error, 1)
	go func() { served <- server.Serve(cfg.Page) }()
	defer server.Close()
	for began := time.Now(); !cfg.Installed(); {
		if b.step(ctx) {
			continue
		}
		pause := askEvery
		if time.Since(began) > eagerFor {
			pause = askRarely
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-served:
			return fmt.Errorf("serve the pairing page: %w", err)
		case <-time.After(pause - rand.N(pause/4)): // boxes on one bench are switched on together
		}
	}
	return nil
}

// step asks the county once, and does what the answer requires. It reports whether the next step can follow at once.
func (b *unpairedBox) step(ctx context.Context) (again bool) {
	answer, state, err := b.ask(ctx)
	switch {
	case ctx.Err() != nil || b.Installed():
		return ctx.Err() == nil
	case err != nil:
		if b.status.Load().State != Waiting || time.Since(b.confirmed) > codeTrusted {
			b.show(state, "", err)
		}
		return false
	case answer.Cert != nil:
		err = b.install(answer)
	case answer.Approved:
		err = b.applicant.Keep()
	case b.applicant.Kept(): // its approval has lapsed
		err = b.applicant.StartOver()
	default:
		b.confirmed = time.Now()
		b.show(Waiting, answer.Code, nil)
		return false
	}
	if err != nil {
		b.show(NotSaved, "", err)
	} else if b.applicant.Kept() {
		b.show(Paired, "", nil)
	}
	return err == nil
}

func (b *unpairedBox) install(answer trust.BoxAnswer) error {
	if _, err := b.applicant.Save(answer); err != nil {
		return err
	}
	if err := b.Install(answer.Config); err != nil {
		return err
	}
	_ = b.applicant.Finish() // the file is a second copy of the station's key, beside the first
	return nil
}

// ask tries the county's addresses until one answers. With an error it returns the state that says most about it.
func (b *unpairedBox) ask(ctx context.Context) (_ trust.BoxAnswer, state BoxState, _ error) {
	var errs []error
	for k, addr := range b.addrs {
		answer, err := b.applicant.Ask(ctx, b.Network, addr)
		if err == nil {
			b.addrs[0], b.addrs[k] = addr, b.addrs[0]
			return answer, "", nil
		}
		errs = append(errs, fmt.Errorf("%s: %w", addr, err))
	}
	err := errors.Join(errs...)
	switch {
	case errors.Is(err, trust.ErrBusy):
		state = Busy
	case errors.Is(err, trust.ErrNoAuthority):
		state = NoAuthority
	case errors.Is(err, trust.ErrForeign):
		state = OtherCounty
	case hasNetwork(b.Network):
		state = NoAnswer
	default:
		state = NoNetwork
	}
	return trust.BoxAnswer{}, state, err
}

// hasNetwork reports whether the machine has an address with which it could reach others.
func hasNetwork(nw trust.Network) bool {
	addrs, known := trust.InterfaceAddrs(nw)
	return !known || slices.ContainsFunc(addrs, func(a net.Addr) bool {
		n, is := a.(*net.IPNet)
		return !is || n.IP.IsGlobalUnicast()
	})
}

func (b *unpairedBox) show(state BoxState, code string, cause error) {
	now := NewBoxStatus(cmp.Or(b.County.Title, b.County.County), state, code, cause)
	if was := b.status.Swap(&now); was == nil || was.State != now.State || was.Code != now.Code {
		b.Report(now)
	}
}
