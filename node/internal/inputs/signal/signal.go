// Package signal is what the adapters for HTTP, MQTT and cameras hand to a station's inputs. An adapter only translates: it never
// decides whether a signal raises an alert.
//
// The rule not to break: say only what the device said. Unsaid is not Off, and a heartbeat is no alarm.
package signal

import "hivemesh/alerts"

// State is what a device says of one condition.
type State uint8

// The states of a condition. Of two, the greater says more.
const (
	Unsaid State = iota
	Off
	On   // it lasts until the device says Off
	Once // it has happened, and the device will not say when it is over: a press
)

// Listing is what a gateway says of the device under an input's topic.
type Listing uint8

// The listings of a device. The zero value says nothing.
const (
	Listed     Listing = iota + 1 // it can raise an alarm
	Useless                       // it has nothing that raises one
	Unlisted                      // there is none: it was renamed or removed, or the topic is mistyped
	Publishing                    // there is one, but no list says of which kind
)

// Separator stands between the things that a device has noticed at once.
const Separator = "，"

// Signal is one message of a device or program. The zero value is a heartbeat.
type Signal struct {
	Alarm      State
	Tamper     State
	LowBattery State
	Broken     State // it reports a defect of its own
	Offline    State // a gateway has lost the device
	SelfTest   State // the device's own test button

	// Usable is On for a message of a kind that can raise an alarm, and Off for one that has only other things or cannot be read.
	Usable  State
	Listing Listing

	// Stored marks a message that a broker or gateway has kept: it may be months old, so that it is no sign of life and no press.
	Stored bool

	Noticed string        // what a device has noticed, in the adapter's own Chinese words: everybody who is called reads it
	Note    string        // the sender's words, for the desk
	Place   *alerts.Place // nil: the input's own
	ID      string        // a program's own id, any text: each id is one alert, however often it is sent

	// Foreign marks a message in a format of the sender's own. Its ID may be the device's number, and its Note the time.
	Foreign bool
}
