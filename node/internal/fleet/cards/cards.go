// Package cards decides which device cards of a replaced station still count. A card's date is only its signer's word, and a box
// that is switched on again may not even know the time. So a village's box lists its cards in the record while it is in service.
// Posts and centres list none: they sign for tens of thousands, and their dates are believed.
//
// The rule not to break: the card of a station in service never depends on the list. It must work while that station is cut off.
package cards

import (
	"crypto/sha256"
	"slices"
	"sync"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/submit"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	PendingOf(alerts.CellID) []alerts.Event
}

// Config is what a Ledger is made of.
type Config struct {
	Self    trust.Who
	Peer    Peer
	Keyring *trust.Keyring
	County  *county.County
	Door    *submit.Door
	Devices *access.Devices
	Log     *zap.Logger
}

// Issued lists this station's cards, and reads the lists of others.
type Issued struct {
	cfg Config

	mu      sync.Mutex
	begun   bool          // this station has a list
	waiting []alerts.Hash // signed, and not listed yet
	failing bool          // the last attempt failed, and was logged
}

// New returns the ledger of a station.
func New(cfg Config) *Issued { return &Issued{cfg: cfg} }

// mark stands for all cards of one person on one device, renewed ones too.
func mark(owner alerts.PersonID, device string) alerts.Hash {
	return sha256.Sum256([]byte("hivemesh card mark\x00" + string(owner) + "\x00" + device))
}

func ownerOf(c access.Card) alerts.PersonID {
	if c.Kiosk != "" {
		return api.KioskPerson(c.Kiosk)
	}
	return c.Person
}

// CardCounts reports whether the station by signed a card while it was in service. Without a list of that station, or for a
// device that has signed in here before, the card's date decides.
func (is *Issued) CardCounts(c access.Card, by alerts.StationID) bool {
	notice, gone := is.cfg.Keyring.Revocation(by)
	if !gone {
		return true
	}
	listed, hasList := is.listOf(by)
	if listed[mark(ownerOf(c), c.Device)] {
		return true
	}
	seen := slices.ContainsFunc(is.cfg.Devices.Of(ownerOf(c)), func(d access.Device) bool { return d.ID == c.Device })
	return (seen || !hasList) && c.LetIn().Unix() <= notice.At
}

// listOf returns the marks that a station has listed, recorded or not.
func (is *Issued) listOf(s alerts.StationID) (listed map[alerts.Hash]bool, hasList bool) {
	listed = map[alerts.Hash]bool{}
	note := func(e *alerts.Event) {
		if b, ok := e.Body.(*alerts.CardsSigned); ok && e.Station == s {
			hasList = true
			for _, h := range b.Cards {
				listed[h] = true
			}
		}
	}
	for _, e := range is.cfg.Peer.PendingOf(is.cfg.Peer.HomeCell()) { // first: what is recorded meanwhile is in the log
		note(&e)
	}
	if d := is.cfg.Peer.Directory(); d != nil {
		for k := range d.Log {
			note(&d.Log[k].Event)
		}
	}
	return listed, hasList
}

// ListCard lists a card that this station has just signed. It waits for no disk and no other station.
func (is *Issued) ListCard(c access.Card) {
	if is.cfg.Self.Kind.Trusted() {
		return
	}
	is.mu.Lock()
	is.waiting = append(is.waiting, mark(ownerOf(c), c.Device))
	is.mu.Unlock()
	is.Tick()
}

// Tick lists what waits, once every station can read it. A box's first list has all devices that it knows: an older program may
// have signed their cards.
func (is *Issued) Tick() {
	is.mu.Lock()
	defer is.mu.Unlock()
	if is.begun && len(is.waiting) == 0 || !is.mayList() {
		return
	}
	listed, hasList := is.listOf(is.cfg.Self.Station)
	marks := slices.DeleteFunc(slices.Clone(is.waiting), func(h alerts.Hash) bool { return listed[h] })
	if !hasList {
		devices, _ := is.cfg.Devices.All()
		for _, d := range devices {
			marks = append(marks, mark(d.Person, d.ID))
		}
	}
	for len(marks) > 0 || !hasList {
		n := min(len(marks), alerts.MaxCardsSigned)
		if !is.submitLocked(marks[:n:n]) {
			return
		}
		marks, hasList = marks[n:], true
		is.waiting = marks
	}
	is.begun, is.waiting = true, nil
}

// mayList waits until the box knows a post or centre: just after its start it knows nobody, and so nobody who is older.
func (is *Issued) mayList() bool {
	if is.cfg.Self.Kind.Trusted() || !is.cfg.County.Understands(alerts.FormatRights) {
		return false
	}
	return slices.ContainsFunc(is.cfg.County.Stations(), func(s api.StationInfo) bool { return s.Kind.Trusted() })
}

func (is *Issued) submitLocked(marks []alerts.Hash) bool {
	b := &alerts.CardsSigned{Cards: marks}
	_, err := is.cfg.Door.Make(alerts.Event{Cell: is.cfg.Peer.HomeCell(), Incident: alerts.DirectoryID, Kind: b.Kind(), Body: b})
	if err != nil && !is.failing {
		is.cfg.Log.Warn("signed cards not listed in the record; retrying", zap.Error(err))
	}
	is.failing = err != nil
	return err == nil
}
