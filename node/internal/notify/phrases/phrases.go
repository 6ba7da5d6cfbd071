// Package phrases keeps the recordings from which loudspeakers and calls say what has happened and where. It takes them from admins,
// fetches those that this station needs, and chooses the ones for an alarm. It never decides when they are played.
//
// The rule not to break: an alarm never waits for a recording. What is not on this station's disk is left out.
package phrases

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/submit"
)

// readTimeout is how long a loudspeaker waits for the disk before it plays tones.
const readTimeout = 2 * time.Second

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	Pending(alerts.CellID, alerts.IncidentID) []alerts.Event
	Phrases() *media.Store
	FetchPhrase(context.Context, alerts.Recording) ([]byte, error)
}

// Config is what a Library is made of.
type Config struct {
	Self        alerts.StationID
	Trusted     bool // a post or centre, which keeps every recording
	Loudspeaker bool // this station has one
	Peer        Peer
	County      *county.County
	Door        *submit.Door
	Monitor     *monitor.Monitor
}

// Library follows the recordings that the directory names.
type Library struct {
	cfg Config
	log *zap.Logger

	wake    chan struct{}
	stop    func()
	lacking atomic.Int64 // number of needed recordings that the last attempt left missing

	// changing keeps a file that an admin has just stored from being deleted before an event names it.
	changing sync.Mutex

	words atomic.Pointer[map[Word]loadedWord] // replaced by run

	caching  sync.Mutex // never held while the disk is read
	readings map[alerts.Hash]*reading
}

// New returns a library that fetches nothing before Start.
func New(cfg Config) *Library {
	l := &Library{cfg: cfg, log: cfg.Monitor.Log(), wake: make(chan struct{}, 1), readings: map[alerts.Hash]*reading{}}
	l.words.Store(&map[Word]loadedWord{})
	cfg.County.OnChange(l.DirectoryChanged) // rules and territory say which phrases are needed
	cfg.Monitor.Trouble(l.troubles)
	return l
}

// Start follows the directory until Close.
func (l *Library) Start() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { l.run(ctx) })
	l.stop = func() {
		cancel()
		running.Wait()
	}
}

// Close ends what Start began.
func (l *Library) Close() error {
	l.stop()
	return nil
}

// DirectoryChanged wakes run after a possible change of the directory. It never blocks.
func (l *Library) DirectoryChanged() {
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// For returns the WAV files that announce an alarm: its category, its village or else its township, and the closing phrase.
// A missing one is left out. Without the category's it returns nil, because a place alone says nothing.
func (l *Library) For(category string, place alerts.Place) [][]byte {
	return withinTimeout(func() [][]byte { return l.choose(category, place) })
}

func (l *Library) choose(category string, place alerts.Place) (out [][]byte) {
	say := func(p phrase) bool {
		wav := l.file(p)
		if wav != nil {
			out = append(out, wav)
		}
		return wav != nil
	}
	if c := l.cfg.County.Rules().Categories[category]; !announced(c) || !say(categoryPhrase(category, c)) {
		return nil
	}
	l.sayPlace(place, say)
	say(closingPhrase)
	return out
}

// sayPlace offers say the village and then the township, until it has said one.
func (l *Library) sayPlace(place alerts.Place, say func(phrase) bool) {
	t := l.cfg.County.Territory()
	for _, a := range t.Enclosing(t.AreaOf(place)) {
		if named(t, a) && say(placePhrase(a)) {
			return
		}
	}
}

// file returns a phrase's WAV file, or nil.
func (l *Library) file(p phrase) (wav []byte) {
	if r, recorded := p.recording(l.cfg.Peer.Directory()); recorded {
		wav, _ = l.read(r)
	}
	return wav
}

// read returns the file of a recording, or false if it is not on this station's disk.
func (l *Library) read(r alerts.Recording) ([]byte, bool) {
	wav, here := l.cfg.Peer.Phrases().Photo(r.SHA256)
	if !here {
		l.DirectoryChanged() // it may have been found damaged just now
	}
	return wav, here
}

// pendingChanges returns the changes of phrases that are not on the record yet.
func (l *Library) pendingChanges() map[alerts.Hash]*alerts.PhraseSet {
	out := map[alerts.Hash]*alerts.PhraseSet{}
	for _, e := range l.cfg.Peer.Pending(l.cfg.Peer.HomeCell(), alerts.DirectoryID) {
		if b, ok := e.Body.(*alerts.PhraseSet); ok {
			out[e.ID] = b
		}
	}
	return out
}
