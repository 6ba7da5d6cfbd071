// Package demophone is the demo's mobile network: a simulated module for the station's modem, and telephones that the
// start page shows.
//
// It never reaches a real network and knows no people. The rule not to break: whoever can use it can text and call from
// anybody's number, so only a demo may have one.
package demophone

import (
	"io"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	// Device is the value of carriers.sms that asks for the simulation.
	Device = "simulated"
	// stationNumber is invented.
	stationNumber = "19900000000"
	// maxShown is how many texts a screen has: a basic phone keeps few.
	maxShown = 20
)

// Network is one station's simulated network. It needs no closing.
type Network struct{ sim *modemsim.Network }

// New returns a network in which no text has been sent.
func New() *Network { return &Network{modemsim.NewNetwork()} }

// Open opens the line to the station's module, whatever the device is called.
func (n *Network) Open(string) (io.ReadWriteCloser, error) {
	return n.sim.Module(stationNumber, modemsim.Quectel).Open()
}

// Screen returns what the telephone with a number shows.
func (n *Network) Screen(number string) api.DemoPhone {
	phone := n.sim.Phone(number)
	status, inbox := phone.Status(), phone.Inbox()
	screen := api.DemoPhone{Station: stationNumber, State: string(status.State), Words: status.Words, Inbox: []api.DemoText{}}
	for _, m := range slices.Backward(inbox[max(0, len(inbox)-maxShown):]) {
		screen.Inbox = append(screen.Inbox, api.DemoText{Text: m.Text, At: alerts.Stamp(m.At)})
	}
	return screen
}

// Use does something with a telephone. As on a real one, a key that makes no sense now does nothing.
func (n *Network) Use(number string, a api.DemoPhoneAction) {
	switch phone := n.sim.Phone(number); a.Do {
	case "send":
		phone.Send(stationNumber, a.Text)
	case "dial":
		phone.Dial(stationNumber)
	case "pick_up":
		phone.PickUp()
	case "hang_up":
		phone.HangUp()
	case "press":
		for _, key := range []byte(a.Text) {
			if key >= '0' && key <= '9' || key == '*' || key == '#' {
				phone.Press(key)
			}
		}
	}
}
