package people

import (
	"cmp"
	"context"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/host/monitor"
)

const (
	// registerRetry is how often a missing register is requested again.
	registerRetry = 10 * time.Second
	// registerTimeout limits the search for one document: some stations accept a connection and never answer.
	registerTimeout = time.Minute
	// registerFetchRound is how long documents are fetched before the new ones are put to use: a new station lacks
	// thousands.
	registerFetchRound = 5 * time.Second
	// registerSweepInterval is how often unused documents are deleted.
	registerSweepInterval = time.Hour
)

// Peer is what this package needs of the cluster's records.
type Peer interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	Read(alerts.CellID, func(*alerts.State)) bool
	PendingOf(alerts.CellID) []alerts.Event
	Status(alerts.CellID) (s record.Status, pending int)
	Now() time.Time
}

// Documents stores the parts of registers, and exchanges them with other stations.
type Documents interface {
	GuardRegisters(cluster.MayHold)
	Document(alerts.Hash) ([]byte, bool)
	PutDocument(doc []byte) (alerts.Hash, error)
	FetchDocument(ctx context.Context, of alerts.StationID, part documents.Part, h alerts.Hash) error
	ReplicateDocument(ctx context.Context, of alerts.StationID, part documents.Part, doc []byte) error
	OthersHold(of alerts.StationID, part documents.Part) bool
	DropDocuments(map[alerts.Hash]bool) error
	SweepDocuments(keep map[alerts.Hash]bool)
}

// Config is what a Registry is made of.
type Config struct {
	Self      trust.Who
	Dir       string // the station's directory
	Peer      Peer
	Documents Documents
	Keyring   *trust.Keyring
	County    *county.County
	Monitor   *monitor.Monitor
}

// Registry holds the registers in use. While a new version has not arrived, the previous one stays in use.
type Registry struct {
	self      trust.Who
	peer      Peer
	documents Documents
	keyring   *trust.Keyring
	county    *county.County
	log       *zap.Logger

	current   atomic.Pointer[snapshot]
	staffed   atomic.Pointer[staffedDirectory] // cache of Directory
	changeMu  sync.Mutex                       // held while a register is changed here
	sweepMu   sync.Mutex                       // held by sweep
	rebuildMu sync.Mutex                       // keeps an older rebuild from overwriting a newer one

	restoredFile string
	restored     atomic.Pointer[latest] // nil once the record has all of it

	wake    chan struct{}
	stop    context.CancelFunc
	running sync.WaitGroup
}

// New returns a registry that has the people of county.yaml until UsePeople reads the record. If registers are recorded,
// people missing from county.yaml may be in one of them.
func New(cfg Config) *Registry {
	r := &Registry{
		self: cfg.Self, peer: cfg.Peer, documents: cfg.Documents, keyring: cfg.Keyring, county: cfg.County, log: cfg.Monitor.Log(),
		wake: make(chan struct{}, 1), restoredFile: filepath.Join(cfg.Dir, RestoredFile),
	}
	first := &snapshot{registers: firstRegisters(r.county.File()), incomplete: cluster.HasRegisters(cfg.Dir)}
	first.fill(time.Now(), r.county.Territory(), r.county.Rules())
	r.current.Store(first)
	r.documents.GuardRegisters(r.mayHold)
	r.county.OnChange(r.DirectoryChanged) // roles are bound to areas of the territory
	cfg.Monitor.Trouble(r.troubles)
	return r
}

type registerPart struct {
	of   alerts.StationID
	part documents.Part
	hash alerts.Hash
}

// DirectoryChanged wakes run after a possible change of people or roles. It never blocks.
func (r *Registry) DirectoryChanged() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// Start follows the directory until Close.
func (r *Registry) Start() {
	ctx, stop := context.WithCancel(context.Background())
	r.stop = stop
	r.running.Go(func() { r.run(ctx) })
}

// Close ends what Start began.
func (r *Registry) Close() error {
	r.stop()
	r.running.Wait()
	return nil
}

// run applies changes of the directory. It never waits for another station or for the disk: revocations must take
// effect at once.
func (r *Registry) run(ctx context.Context) {
	again, sweep := time.NewTimer(0), time.NewTicker(registerSweepInterval)
	defer again.Stop()
	defer sweep.Stop()
	asked, tried, fetching := make(chan []registerPart), map[registerPart]time.Time{}, false
	var wg sync.WaitGroup
	defer wg.Wait()
	for {
		select {
		case <-ctx.Done():
			return
		case <-r.wake:
		case <-again.C:
		case <-sweep.C:
		case list := <-asked:
			fetching = false
			for _, d := range list {
				tried[d] = time.Now()
			}
		}
		r.rebuild()
		wg.Go(r.sweep)
		maps.DeleteFunc(tried, func(_ registerPart, at time.Time) bool { return time.Since(at) >= registerRetry/2 })
		due := slices.DeleteFunc(slices.Clone(r.current.Load().missing), func(d registerPart) bool { return !tried[d].IsZero() })
		if len(due) > 0 && !fetching {
			fetching = true
			wg.Go(func() {
				select {
				case asked <- r.fetch(ctx, due):
				case <-ctx.Done():
				}
			})
		}
		again.Reset(r.untilNext())
	}
}

// untilNext returns how long to wait for the next change by time or retry.
func (r *Registry) untilNext() time.Duration {
	now, wait := r.current.Load(), registerSweepInterval
	if len(now.missing) > 0 {
		wait = registerRetry/2 + rand.N(registerRetry) // randomised: many stations may be asking
	}
	if !now.nextChange.IsZero() {
		wait = min(wait, max(0, now.nextChange.Sub(r.peer.Now())))
	}
	return wait
}

// fetch requests documents for up to registerFetchRound and returns those it tried.
func (r *Registry) fetch(ctx context.Context, due []registerPart) []registerPart {
	began := time.Now()
	for k, d := range due {
		if k > 0 && time.Since(began) >= registerFetchRound || ctx.Err() != nil {
			return due[:k]
		}
		if _, here := r.documents.Document(d.hash); here {
			continue // here, but unreadable for this program: fetching it again would not help
		}
		within, cancel := context.WithTimeout(ctx, registerTimeout)
		err := r.documents.FetchDocument(within, d.of, d.part, d.hash)
		cancel()
		if err != nil {
			r.log.Debug("register in force not fetched; retrying", zap.String("station", string(d.of)), zap.Error(err))
		}
	}
	return due
}

// troubles reports registers that have not arrived, and unknown roles.
func (r *Registry) troubles() []monitor.Trouble {
	var of []alerts.StationID
	for _, d := range r.current.Load().missing {
		if !slices.Contains(of, d.of) {
			of = append(of, d.of)
		}
	}
	out := r.current.Load().unknownRoles()
	if len(of) == 0 {
		return out
	}
	return append(out, monitor.Troublef("registers_missing", "新名册还没有传到本站，新加的人在这里登录不了。缺 %d 个站点（如 %s）的，暂时按旧名册核对。请让那些站点和派出所开机联网。",
		"The registers in force of %d stations, such as %s, have not arrived here yet, so new people cannot sign in here. Bring those stations and the posts online.", len(of), of[0]))
}

// sweep deletes documents that are neither in force nor in use: erased data must disappear.
func (r *Registry) sweep() {
	// The previous sweep may hang on the disk. It is not waited for: it goes on until it has seen the latest snapshot.
	for swept := (*snapshot)(nil); swept != r.current.Load() && r.sweepMu.TryLock(); {
		swept = r.current.Load()
		r.sweepFor(swept)
		r.sweepMu.Unlock()
	}
}

func (r *Registry) sweepFor(now *snapshot) {
	keep := map[alerts.Hash]bool{}
	add := func(s alerts.RegisterSet) { keep[s.Register], keep[s.Contacts], keep[s.Secrets] = true, true, true }
	for _, reg := range now.registers {
		add(reg.set)
	}
	if d := r.peer.Directory(); d != nil {
		for _, v := range d.Registers {
			add(v.RegisterSet)
		}
		if err := r.documents.DropDocuments(now.replaced(d, keep)); err != nil {
			r.log.Warn("earlier version of a register not deleted; will retry", zap.Error(err))
		}
	}
	r.documents.SweepDocuments(keep)
}

// replaced returns the documents of versions before those in use, except those in keep. Unlike a document that the record
// does not name, none of them is about to be put in force.
func (p *snapshot) replaced(d *alerts.Directory, keep map[alerts.Hash]bool) map[alerts.Hash]bool {
	out := map[alerts.Hash]bool{}
	for k := range d.Log {
		b, ok := d.Log[k].Event.Body.(*alerts.RegisterSet)
		if !ok || !d.Log[k].Verdict.Accepted() {
			continue
		}
		if reg := p.registers[b.Station]; reg != nil && reg.complete && reg.set.Version > b.Version {
			for _, h := range []alerts.Hash{b.Register, b.Contacts, b.Secrets} {
				out[h] = !keep[h]
			}
		}
	}
	return out
}

// UsePeople returns once the recorded changes of people are in use here.
func (r *Registry) UsePeople() { r.rebuild() }

// CatchUp is UsePeople, but costs nothing if nothing was recorded since: a list waits for thousands of registers.
func (r *Registry) CatchUp() {
	if r.current.Load().from != r.sources() {
		r.rebuild()
	}
}

func (r *Registry) sources() sources {
	return sources{r.peer.Directory(), r.county.Territory(), r.county.Rules()}
}

// rebuild reads the registers that changed and replaces the snapshot of people.
func (r *Registry) rebuild() {
	r.rebuildMu.Lock()
	defer r.rebuildMu.Unlock()
	from := r.sources()
	var d alerts.Directory
	if from.directory != nil {
		d = *from.directory
	}
	d = r.withRestored(d)
	old := r.current.Load()
	next := &snapshot{from: from, registers: map[alerts.StationID]*register{}, endings: r.endings(&d), lifts: liftsOf(&d)}
	// In recorded order: a person who moves is added to the new station's register before leaving the old one.
	for _, v := range slices.SortedFunc(maps.Values(d.Registers), func(a, b alerts.RegisterVersion) int { return a.Ref.At.Compare(b.Ref.At) }) {
		station := v.Station
		reg := old.registers[station]
		if reg == nil || !reg.complete || reg.set.Version != v.Version || reg.set.Register != v.Register {
			reg = r.chooseRegister(&d, v, reg, next)
		}
		if reg != nil {
			next.registers[station] = reg
		}
	}
	for station, first := range firstRegisters(r.county.File()) {
		if _, set := d.Registers[station]; !set {
			next.registers[station] = first
		}
	}
	slices.SortStableFunc(next.missing, func(a, b registerPart) int { return cmp.Compare(a.part, b.part) }) // roles first
	next.fill(r.peer.Now(), from.territory, from.rules)
	r.current.Store(next)
}

// endings returns the revocations by person, recorded and pending ones: they take effect at once.
func (r *Registry) endings(d *alerts.Directory) map[alerts.PersonID][]alerts.Ending {
	out := map[alerts.PersonID][]alerts.Ending{}
	for _, e := range d.Endings {
		out[e.Person] = append(out[e.Person], e)
	}
	home := r.peer.HomeCell()
	for _, e := range r.peer.PendingOf(home) {
		b, ok := e.Body.(*alerts.AccessEnded)
		if !ok {
			continue
		}
		by, v := r.ActorContext(e), alerts.Verdict{}
		r.peer.Read(home, func(s *alerts.State) { v = r.county.Rules().Judge(s, e, by, e.At) })
		if v.Accepted() {
			out[b.Person] = append(out[b.Person], alerts.Ending{AccessEnded: *b, Ref: alerts.Ref{Event: e.ID, By: e.Actor, At: e.At, Kind: e.Kind}, At: e.At})
		}
	}
	return out
}

// chooseRegister reads the register in force. If its first part is missing, it returns the one in use or, after a
// start, the latest version stored here.
func (r *Registry) chooseRegister(d *alerts.Directory, v alerts.RegisterVersion, used *register, into *snapshot) *register {
	reg, missing := r.read(v.RegisterSet, v.Ref.At)
	into.missing = append(into.missing, missing...)
	if reg != nil {
		return reg
	}
	into.incomplete = true
	if used != nil {
		return used
	}
	for _, l := range slices.Backward(d.Log) {
		if b, ok := l.Event.Body.(*alerts.RegisterSet); ok && l.Verdict.Accepted() && b.Station == v.Station && b.Version < v.Version {
			if reg, _ := r.read(*b, l.At); reg != nil {
				return reg
			}
		}
	}
	return nil
}

// read assembles a register from stored documents and lists the missing ones. Without its first part it returns nil.
func (r *Registry) read(set alerts.RegisterSet, at time.Time) (reg *register, missing []registerPart) {
	self := r.self.Station
	reg = &register{set: set, at: at}
	for part, into := range map[documents.Part]any{documents.Register: &reg.members, documents.Contacts: &reg.contacts, documents.Secrets: &reg.secrets} {
		if !r.mayHold(self, set.Station, part) {
			continue
		}
		h := cluster.RegisterHash(set, part)
		if doc, here := r.documents.Document(h); !here || decodeDocument(doc, into) != nil {
			missing = append(missing, registerPart{set.Station, part, h})
		}
	}
	reg.complete = len(missing) == 0
	if slices.ContainsFunc(missing, func(d registerPart) bool { return d.part == documents.Register }) {
		return nil, missing
	}
	return reg, missing
}

// mayHold decides which station may store which part of a register: every station the roles; posts, centres and the
// people's own station the contacts; only posts and centres the credentials.
func (r *Registry) mayHold(peer, of alerts.StationID, part documents.Part) bool {
	if _, gone := r.keyring.Revocation(peer); gone {
		return false
	}
	kind, _ := r.keyring.Kind(peer)
	switch part {
	case documents.Register:
		return r.keyring.Has(peer)
	case documents.Contacts:
		return kind.Trusted() || peer == of || r.county.CurrentHome(of) == peer
	case documents.Secrets:
		return kind.Trusted()
	}
	return false
}
