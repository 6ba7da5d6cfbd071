// Package outage makes small matters of stations that need attention: a silent one for its village, an outage of many for the desk,
// and each kind of lasting trouble for the admins. It cancels them when the cause is gone. It never sounds an alarm, and stores
// nothing: the incidents say what was asked already.
//
// The rule not to break: only one station decides about an incident. Two that disagree would raise and cancel in turn.
package outage

import (
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

const (
	// After is how long a station is silent before somebody is asked to look: longer than a restart, or an upgrade that goes back.
	After = 30 * time.Minute
	// Many stations that fall silent within together are an outage.
	Many     = 3
	together = 10 * time.Minute
	// backFor is how long a silence or trouble is over before its incident is cancelled: boxes return one by one, and some only briefly.
	backFor = 5 * time.Minute
	// askAgain is how long a closed incident answers for a station that is still silent or in trouble.
	askAgain = 7 * day
	// A village is asked by day, in county time. At night its turns would run out unseen.
	firstHour, lastHour = 7, 18

	day      = 24 * time.Hour
	interval = time.Minute
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Follows(alerts.StationID, alerts.CellID) bool
	KnownTime() (time.Time, bool)
	HomeCell() alerts.CellID
}

// Health has the stations' reports.
type Health interface {
	County() api.CountyHealth
	IsFirstKeeper() bool
}

// Config is what a Watch is made of.
type Config struct {
	Self    trust.Who
	Peer    Peer
	Health  Health
	Keyring *trust.Keyring
	County  *county.County
	View    *view.View
	Door    *submit.Door
	Log     *zap.Logger
}

// Watch looks for silence and trouble. One goroutine calls Tick.
type Watch struct {
	cfg            Config
	start, checked time.Time
	over           map[alerts.IncidentID]time.Time // since when nothing is left of an open incident's silence
	reminders      *reminders                      // nil while another station decides about troubles
}

// New returns a watch that has seen nothing yet.
func New(cfg Config) *Watch {
	return &Watch{cfg: cfg, start: time.Now(), over: map[alerts.IncidentID]time.Time{}}
}

// Tick raises and cancels what is due, once a minute.
func (w *Watch) Tick() {
	if !w.cfg.Self.Kind.Trusted() || time.Since(w.checked) < interval {
		return
	}
	w.checked = time.Now()
	now, known := w.cfg.Peer.KnownTime()
	if known && w.cfg.County.Understands(alerts.FormatSilence) {
		w.watchSilence(now)
	}
	if w.cfg.County.Understands(alerts.FormatGrids) { // also by a guessed time, which may be the trouble
		w.watchTroubles(now)
	}
}

// cancel cancels an incident, unless some of its events still wait for the record.
func (w *Watch) cancel(i *alerts.Incident, b *alerts.Cancelled) {
	if !i.Provisional() {
		w.put(alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: i.Heads, Saw: i.Latest[alerts.FieldOutcome].Event, Kind: alerts.KindCancelled, Body: b})
	}
}

// put makes an event. What fails is still due at the next look.
func (w *Watch) put(e alerts.Event) {
	if _, err := w.cfg.Door.Make(e); err != nil {
		w.cfg.Log.Info("event about a station not made", zap.String("kind", string(e.Kind)), zap.Error(err))
	}
}
