package notify

import (
	"errors"
	"slices"

	"hivemesh/node/api"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/notify/modemcheck"
	"hivemesh/node/internal/notify/operatortexts"
	"hivemesh/node/notifiers/modem"
)

// newModemRooms makes the rooms that share the modem or line. A station without one needs them too, to test those of others.
func (n *Notifier) newModemRooms() {
	n.operator = operatortexts.New(n.cfg.Dir, n.cfg.Peer.Now, n.cfg.Monitor)
	tests := modemcheck.Config{
		Self: n.bell.Self.Station, Peer: n.cfg.Peer, Trusted: n.bell.Trusted,
		IsLifeline: func(number string) bool { return slices.ContainsFunc(n.peopleAt(number), isLifeline) },
	}
	n.tester, n.lineTester = modemcheck.New(tests), modemcheck.NewForLine(tests)
}

// serialLine returns what opens the modem of carriers.sms. With auto it searches at every attempt, so that it finds a module that
// is plugged in later or comes back under another name. The empty name of no module fails as any missing port does.
func serialLine(machine devices.Machine, setting string) func() (modem.Port, error) {
	if setting != devices.Auto {
		return modem.Serial(setting)
	}
	return func() (modem.Port, error) { return modem.Serial(machine.ATPort())() }
}

// ModemTests returns what tests the modems of this and other stations.
func (n *Notifier) ModemTests() *modemcheck.Tester { return n.tester }

// LineTests returns what makes test calls by the lines of this and other stations.
func (n *Notifier) LineTests() *modemcheck.Tester { return n.lineTester }

// OperatorTexts returns the recent texts of the mobile operator, newest first.
func (n *Notifier) OperatorTexts() []api.OperatorText { return n.operator.Texts() }

// modemTrouble returns why the modem's texts or calls fail, or nil. It holds no number.
func (n *Notifier) modemTrouble() error {
	if n.modem == nil {
		return nil
	}
	return n.modem.Condition().Trouble
}

// Devices returns the states of the modem and the loudspeaker, as api.DeviceNone and the like.
func (n *Notifier) Devices() (modemState, loudspeaker string) {
	modemState, loudspeaker = api.DeviceNone, api.DeviceNone
	if trouble := n.modemTrouble(); errors.Is(trouble, modem.ErrStarting) {
		modemState = api.DeviceStarting
	} else if n.modem != nil {
		modemState = deviceState(trouble == nil)
	}
	if len(n.cfg.Settings.Loudspeaker) > 0 {
		w := n.way(byLoudspeaker) // nil: its program is missing
		loudspeaker = deviceState(w != nil && w.trouble() == nil)
	}
	return modemState, loudspeaker
}

func deviceState(works bool) string {
	if works {
		return api.DeviceWorks
	}
	return api.DeviceFails
}
