// Package maintenance lets an admin at a post or centre look into any station over the mesh: read its status, log and debug
// bundle, restart it, and choose its modem and loudspeaker. Office is the side that asks, and Box the side that answers.
//
// The rule not to break: these named actions are all. No request carries a path or a command, and no answer holds personal
// data or a secret.
package maintenance

import (
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	topic = "maintenance"
	// askAgain allows for a slow mobile link.
	askAgain = 2500 * time.Millisecond
	// pieceBytes is all of a reading that is on the link at a time, and so all that an alarm can find ahead of it.
	pieceBytes = 8 << 10
	// maxReadingBytes bounds a status, log or bundle.
	maxReadingBytes = 2 << 20
	// readWithin ends a reading before the screens give up on it.
	readWithin = 55 * time.Second
	// ticketLasts is how long after a station's consent it takes the order. One that has waited for a broken link must not
	// restart it hours later.
	ticketLasts = 20 * time.Second
)

// request asks for a piece of a reading, or gives an order. An order without a ticket is only checked.
type request struct {
	By   alerts.PersonID         `cbor:"1,keyasint"`
	What alerts.MaintenanceAsked `cbor:"2,keyasint"`

	Reading string `cbor:"3,keyasint,omitempty"` // an id that the asker chooses
	Offset  int    `cbor:"4,keyasint,omitempty"`

	Ticket  ticket `cbor:"5,keyasint"`
	Machine bool   `cbor:"6,keyasint,omitempty"` // restart the machine, not only the program
}

// ticket is a moment in one run of a station.
type ticket struct {
	Run    string        `cbor:"1,keyasint,omitempty"`
	Uptime time.Duration `cbor:"2,keyasint,omitempty"`
}

type answer struct {
	Refusal *refusal `cbor:"1,keyasint,omitempty"`

	Piece []byte `cbor:"2,keyasint,omitempty"` // empty while the reading is being made
	Last  bool   `cbor:"3,keyasint,omitempty"`

	Ticket   ticket `cbor:"4,keyasint"`
	Restarts bool   `cbor:"5,keyasint,omitempty"` // false: the order leaves nothing to do
	Machine  bool   `cbor:"6,keyasint,omitempty"` // repeats the request's, which an older station overlooks
}

// refusal carries its words, so that a post can show those of a newer program.
type refusal struct {
	Zh string `cbor:"1,keyasint"`
	En string `cbor:"2,keyasint"`
}

func refuse(err error) answer {
	text := alerts.TextOf(err)
	return answer{Refusal: &refusal{text.Zh, text.En}}
}

func refused(err error) error { return api.ProblemOf(http.StatusConflict, "box_refuses", err) }

var errTooLarge = alerts.Mistakef("内容超过 %d MB，不能远程传送。请在那台机器上运行 hive debug。",
	"it has more than %d MB, too much for the mesh; run hive debug on that machine", maxReadingBytes>>20)
