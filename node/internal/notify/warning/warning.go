// Package warning passes a warning (预警) on to chosen villages, and keeps the roll of which have answered (叫应). It decides whom to
// try next and which station does; packages notify and push send. It never issues a warning by itself.
//
// The rule not to break: a village's state is a function of the events and the registers, so that all desks agree. This station's
// clock only says when the next try is due.
package warning

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/incident/readlog"
	"hivemesh/node/internal/notify/bell"
)

const (
	// endShownFor is how long people are shown and sent the end.
	endShownFor = time.Hour
	// planKeptFor is how long the villages and their people are used without a look for changes.
	planKeptFor = 5 * time.Second
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	Pending(alerts.CellID, alerts.IncidentID) []alerts.Event
}

// Config is what a Room is made of.
type Config struct {
	Peer        Peer
	Bell        *bell.Bell
	Presence    *presence.Tracker
	Reads       *readlog.Log
	Texts       *attachments.Store
	DutyNumber  func() string // of the police post; may be nil
	Loudspeaker bool          // this station has one
	// LineLacks returns why the lines cannot say a warning, or nil.
	LineLacks func(alerts.WarningTerms) error
	// RaiseCall raises a missed call, in the category that the county has for those.
	RaiseCall func(ctx context.Context, by alerts.PersonID, clientID string, r intake.Report) (api.Submitted, error)
	Log       *zap.Logger
}

// Room has the warnings that this station knows.
type Room struct {
	cfg  Config
	bell *bell.Bell

	mu        sync.Mutex // guards these six; books, plans and rolls are never changed once they are made
	books     map[string]*book
	directory *alerts.Directory // from which books were made
	pending   alerts.Hash       // the digest of the pending events among them
	plan      *plan
	checkedAt time.Time // when plan was last compared with the county
	rolls     map[string]roll

	deciding   sync.Mutex // each version is made from the one before
	caller     caller
	told       string      // the versions of which pages were told; for Tick only
	toldUnread alerts.Hash // the digest of the unread replies of which desks were told; for Tick only

	naming sync.Mutex
	named  *alerts.Hash // the digest of the replies of which Texts was told
}

// New returns a room that tries nobody before Tick.
func New(cfg Config) *Room {
	r := &Room{cfg: cfg, bell: cfg.Bell, rolls: map[string]roll{}}
	r.caller = caller{Room: r, used: map[timer]time.Time{}, underWay: map[tryID]bool{}}
	cfg.Texts.ListVoices = r.voices
	return r
}

// Tick tells pages of new versions, and makes the tries that are due. One goroutine calls it, once a second.
func (r *Room) Tick(ways Ways) {
	current, versions := r.current(), ""
	for _, b := range current {
		versions += fmt.Sprint(b.event.ID, len(b.lost), b.state(r.bell.Now())) // one that has lost can add villages
	}
	if versions != r.told {
		r.told = versions
		r.bell.View.QueueChange(api.Change{Warnings: true})
	}
	r.cfg.Texts.CheckVoices()
	r.nameReplies()
	r.tellDesks()
	slices.SortStableFunc(current, func(a, b *book) int { return trueFirst(!a.Terms.Drill, !b.Terms.Drill) }) // a real end too
	r.caller.tick(current, ways)
}

// all returns the warnings that are kept: open ones first, the gravest first, and then the latest.
func (r *Room) all() []*book {
	now := r.bell.Now()
	list := slices.DeleteFunc(slices.Collect(maps.Values(r.read())), func(b *book) bool { return now.Sub(b.end()) > alerts.WarningKeptFor })
	slices.SortFunc(list, func(a, b *book) int {
		order := trueFirst(a.open(now), b.open(now))
		if a.open(now) && b.open(now) {
			order = GraverFirst(a.Terms, b.Terms)
		}
		return cmp.Or(order, b.issuedAt.Compare(a.issuedAt), cmp.Compare(a.Warning, b.Warning))
	})
	return list
}

// GraverFirst puts real before drill, then an order to move, then the higher level.
func GraverFirst(a, b alerts.WarningTerms) int {
	return cmp.Or(trueFirst(!a.Drill, !b.Drill), trueFirst(a.Move, b.Move), cmp.Compare(rankOf(b.Level), rankOf(a.Level)))
}

// current is all without those whose end is no news any more.
func (r *Room) current() []*book {
	now := r.bell.Now()
	return slices.DeleteFunc(r.all(), func(b *book) bool { return now.Sub(b.end()) > endShownFor })
}

// read returns the warnings by id, as the record and the pending set have them now.
func (r *Room) read() map[string]*book {
	r.mu.Lock()
	defer r.mu.Unlock()
	home := r.cfg.Peer.HomeCell()
	// Before the directory: an event that is recorded in between is in both.
	pending := map[alerts.Hash]alerts.Event{}
	var digest alerts.Hash
	for _, e := range r.cfg.Peer.Pending(home, alerts.DirectoryID) {
		if alerts.WarningOf(e.Body) != "" && r.wouldCount(e) {
			pending[e.ID], digest = e, xor(digest, e.ID)
		}
	}
	d := r.cfg.Peer.Directory()
	if d == r.directory && digest == r.pending {
		return r.books
	}
	books := map[string]*book{}
	for id, events := range group(d, pending) {
		if old := r.books[id]; old != nil && old.from == events.mark() {
			books[id] = old
		} else if b := fold(events, r.mayTry); b != nil {
			books[id] = b
		}
	}
	r.books, r.directory, r.pending = books, d, digest
	maps.DeleteFunc(r.rolls, func(id string, _ roll) bool { return books[id] == nil })
	return books
}

// wouldCount reports whether the maker of a pending event has the right to it.
func (r *Room) wouldCount(e alerts.Event) bool {
	empty := alerts.State{Cell: e.Cell}
	return r.bell.County.Rules().Judge(&empty, e, r.bell.People.ActorContext(e), e.At).Accepted()
}

// mayTry reports whether a station's word on a try counts. A stolen box must not keep other villages from being called.
func (r *Room) mayTry(station alerts.StationID, who alerts.PersonID) bool {
	if r.bell.Trusted(station) || who == api.KioskPerson(station) {
		return true
	}
	p, _ := r.bell.People.Person(who)
	return p.Home == r.bell.County.CurrentHome(station)
}

// county returns the villages and their people. It looks for changes if it has not within maxAge.
func (r *Room) county(maxAge time.Duration) *plan {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.plan != nil && time.Since(r.checkedAt) < maxAge {
		return r.plan
	}
	r.checkedAt = time.Now()
	territory, listed, people := r.bell.County.Territory(), r.bell.County.Listed(), r.bell.People.Groups()
	if old := r.plan; old == nil || old.territory != territory || old.groups != people || !slices.EqualFunc(old.listed, listed, alerts.ListedStation.Equal) {
		r.plan = newPlan(r.bell, territory, listed)
		r.plan.groups = people
	}
	return r.plan
}

// rollOf returns a warning with its villages and their people.
func (r *Room) rollOf(b *book) roll {
	p := r.county(planKeptFor)
	r.mu.Lock()
	defer r.mu.Unlock()
	if had := r.rolls[b.Warning]; had.book != b || had.plan != p {
		r.rolls[b.Warning] = newRoll(b, p)
	}
	return r.rolls[b.Warning]
}
