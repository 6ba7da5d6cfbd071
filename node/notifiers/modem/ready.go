package modem

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// setUp configures the module and checks its SIM card and network. Every check repeats the settings, because a module
// that restarts loses them and does not always say so.
func (l *line) setUp(ctx context.Context, receive bool) error {
	var found *findings
	defer func() { l.findings.Store(found) }()
	if err := l.require(ctx, "ATE0", "AT+CMEE=1"); err != nil {
		return err
	}
	// The card comes first: a SIM800 refuses +CMGF until the card is ready, which would hide the reason.
	if err := l.checkCard(ctx); err != nil {
		return err
	}
	if err := l.require(ctx, "AT+CMGF=0"); err != nil {
		return err
	}
	if err := l.setUpCalls(ctx); err != nil {
		return err
	}
	found = &findings{}
	var deaf error
	if receive {
		if deaf = l.setUpInbox(ctx); errors.Is(deaf, errModem) {
			deaf = fmt.Errorf("%w: %w", errDeaf, deaf)
		}
		found.incoming = cmp.Or(l.routeAnnouncements(ctx), deaf)
	}
	switch found.network = l.checkNetwork(ctx); {
	case errors.Is(found.network, errNetworkUnknown): // worth an attempt
	case found.network != nil:
		return found.network
	default:
		found.tellsVoLTE, found.volte = l.readVoLTE(ctx)
	}
	if found.volte != nil {
		state, _ := l.registration(ctx, "AT+CEREG?")
		found.onLTE = state == "" || slices.Contains(inNetwork, state)
	}
	return deaf
}

// checkCard checks that the SIM card is unlocked (3GPP TS 27.007, +CPIN and the codes of +CME ERROR).
func (l *line) checkCard(ctx context.Context) error {
	reply, err := l.command(ctx, "AT+CPIN?")
	if err != nil && !errors.Is(err, errModem) {
		return err
	}
	state := first(reply, "+CPIN:")
	switch code := first(reply, "+CME ERROR:"); {
	case state == "READY":
		return nil
	case strings.Contains(state, "PUK"), code == "12":
		return errPUK
	case state == "SIM PIN", code == "11":
		return errPIN
	case state == "NOT INSERTED", code == "10":
		return errNoCard
	case state != "":
		return fmt.Errorf("%w: %s", errCard, state)
	case err != nil:
		return fmt.Errorf("%w: %w", errCard, err)
	}
	return errCard
}

// registered matches the replies to +CREG, +CEREG and +CGREG: a mode and the registration state.
var registered = regexp.MustCompile(`\+C[EG]?REG: *\d+, *(\d+)`)

// Registration states (3GPP TS 27.007, 7.2).
const (
	denied  = "3"
	unknown = "4" // modules report it for LTE while they have none
)

// inNetwork are the states of being registered: at home and roaming, each also for SMS only and without fallback to 2G.
var inNetwork = []string{"1", "5", "6", "7", "9", "10"}

// registration returns the state in one kind of network, or "" if the module does not tell it.
func (l *line) registration(ctx context.Context, command string) (string, error) {
	answer, err := l.ask(ctx, command)
	if state := registered.FindStringSubmatch(answer); state != nil {
		return state[1], err
	}
	return "", err
}

// checkNetwork checks that the modem is registered in any kind of network. A modem that reports no state is trusted.
func (l *line) checkNetwork(ctx context.Context) error {
	var refused, searching, unsure error
	for _, command := range []string{"AT+CREG?", "AT+CEREG?", "AT+CGREG?"} {
		switch state, err := l.registration(ctx, command); {
		case err != nil:
			return err
		case state == "":
		case slices.Contains(inNetwork, state):
			return nil
		case state == denied:
			refused = errDenied
		case state == unknown:
			unsure = errNetworkUnknown
		default:
			searching = errNoNetwork
		}
	}
	return cmp.Or(refused, searching, unsure)
}
