package node

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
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

// registry knows the county's people: from each station's register in force, or from county.yaml if it has none yet.
// While a new version has not arrived, the previous one stays in use.
type registry struct {
	n         *Node
	current   atomic.Pointer[peopleSnapshot]
	staffed   atomic.Pointer[staffedDirectory] // cache of Node.Directory
	wake      chan struct{}
	changeMu  sync.Mutex // held while a register is changed here
	sweepMu   sync.Mutex // held by sweep
	rebuildMu sync.Mutex // keeps an older rebuild from overwriting a newer one
}

// peopleSnapshot is everybody at one moment. It is immutable.
type peopleSnapshot struct {
	all        []alerts.Person
	byID       map[alerts.PersonID]int
	registers  map[alerts.StationID]*register // in use here
	endings    map[alerts.PersonID][]alerts.Ending
	missing    []registerPart      // in force, but not here yet
	incomplete bool                // a missing part contains roles
	nextChange time.Time           // when a role begins or ends next; zero if none does
	unknown    map[alerts.Role]int // roles that the rules in force here do not have, and how many people have them
}

type registerPart struct {
	of   alerts.StationID
	part documents.Part
	hash alerts.Hash
}

// newRegistry loads the people of county.yaml, until rebuild reads the record. If registers are recorded, people
// missing from county.yaml may be in one of them.
func newRegistry(n *Node) *registry {
	r := &registry{n: n, wake: make(chan struct{}, 1)}
	first := &peopleSnapshot{registers: map[alerts.StationID]*register{}, incomplete: cluster.HasRegisters(n.cfg.Dir)}
	for _, station := range n.countyFile.homes() {
		first.registers[station] = n.countyFile.register(station)
	}
	first.fill(time.Now(), n.Territory(), n.Rules())
	r.current.Store(first)
	return r
}

// directoryChanged wakes run after a possible change of people or roles. It never blocks.
func (r *registry) directoryChanged() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// start follows the directory until the station closes.
func (r *registry) start() {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		r.run(ctx)
	}()
	r.n.onClose(func() error {
		cancel()
		<-done
		return nil
	})
}

// run applies changes of the directory. It never waits for another station or for the disk: revocations must take
// effect at once.
func (r *registry) run(ctx context.Context) {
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
func (r *registry) untilNext() time.Duration {
	now, wait := r.current.Load(), registerSweepInterval
	if len(now.missing) > 0 {
		wait = registerRetry/2 + rand.N(registerRetry) // randomised: many stations may be asking
	}
	if !now.nextChange.IsZero() {
		wait = min(wait, max(0, now.nextChange.Sub(r.n.peer.Now())))
	}
	return wait
}

// fetch requests documents for up to registerFetchRound and returns those it tried.
func (r *registry) fetch(ctx context.Context, due []registerPart) []registerPart {
	began := time.Now()
	for k, d := range due {
		if k > 0 && time.Since(began) >= registerFetchRound || ctx.Err() != nil {
			return due[:k]
		}
		if _, here := r.n.peer.Document(d.hash); here {
			continue // here, but unreadable for this program: fetching it again would not help
		}
		within, cancel := context.WithTimeout(ctx, registerTimeout)
		err := r.n.peer.FetchDocument(within, d.of, d.part, d.hash)
		cancel()
		if err != nil {
			r.n.log.Debug("register in force not fetched; retrying", zap.String("station", string(d.of)), zap.Error(err))
		}
	}
	return due
}

// warnings reports registers that have not arrived.
func (r *registry) warnings() []string {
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
	return append(out, fmt.Sprintf("the registers in force of %d stations, such as %s, have not arrived here yet: sign-in uses the previous versions", len(of), of[0]))
}

// sweep deletes documents that are neither in force nor in use: erased data must disappear.
func (r *registry) sweep() {
	// The previous sweep may hang on the disk. It is not waited for: it goes on until it has seen the latest snapshot.
	for swept := (*peopleSnapshot)(nil); swept != r.current.Load() && r.sweepMu.TryLock(); {
		swept = r.current.Load()
		r.sweepFor(swept)
		r.sweepMu.Unlock()
	}
}

func (r *registry) sweepFor(now *peopleSnapshot) {
	keep := map[alerts.Hash]bool{}
	add := func(s alerts.RegisterSet) { keep[s.Register], keep[s.Contacts], keep[s.Secrets] = true, true, true }
	for _, reg := range now.registers {
		add(reg.set)
	}
	if d := r.n.peer.Directory(); d != nil {
		for _, v := range d.Registers {
			add(v.RegisterSet)
		}
		if err := r.n.peer.DropDocuments(now.replaced(d, keep)); err != nil {
			r.n.log.Warn("earlier version of a register not deleted; will retry", zap.Error(err))
		}
	}
	r.n.peer.SweepDocuments(keep)
}

// replaced returns the documents of versions before those in use, except those in keep. Unlike a document that the record
// does not name, none of them is about to be put in force.
func (p *peopleSnapshot) replaced(d *alerts.Directory, keep map[alerts.Hash]bool) map[alerts.Hash]bool {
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

// UsePeople implements web.Registry.
func (n *Node) UsePeople() { n.registry.rebuild() }

// rebuild reads the registers that changed and replaces the snapshot of people.
func (r *registry) rebuild() {
	r.rebuildMu.Lock()
	defer r.rebuildMu.Unlock()
	var d alerts.Directory
	if at := r.n.peer.Directory(); at != nil {
		d = *at
	}
	old := r.current.Load()
	next := &peopleSnapshot{registers: map[alerts.StationID]*register{}, endings: r.endings(&d)}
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
	for _, station := range r.n.countyFile.homes() {
		if _, set := d.Registers[station]; !set {
			next.registers[station] = r.n.countyFile.register(station)
		}
	}
	slices.SortStableFunc(next.missing, func(a, b registerPart) int { return cmp.Compare(a.part, b.part) }) // roles first
	next.fill(r.n.peer.Now(), r.n.Territory(), r.n.Rules())
	r.current.Store(next)
}

// endings returns the revocations by person, recorded and pending ones: they take effect at once.
func (r *registry) endings(d *alerts.Directory) map[alerts.PersonID][]alerts.Ending {
	out := map[alerts.PersonID][]alerts.Ending{}
	for _, e := range d.Endings {
		out[e.Person] = append(out[e.Person], e)
	}
	home := r.n.peer.HomeCell()
	for _, e := range r.n.peer.PendingOf(home) {
		b, ok := e.Body.(*alerts.AccessEnded)
		if !ok {
			continue
		}
		by, v := r.n.actorContext(e), alerts.Verdict{}
		r.n.read(home, func(s *alerts.State) { v = r.n.Rules().Judge(s, e, by, e.At) })
		if v.Accepted() {
			out[b.Person] = append(out[b.Person], alerts.Ending{AccessEnded: *b, Ref: alerts.Ref{Event: e.ID, By: e.Actor, At: e.At, Kind: e.Kind}, At: e.At})
		}
	}
	return out
}

// chooseRegister reads the register in force. If its first part is missing, it returns the one in use or, after a
// start, the latest version stored here.
func (r *registry) chooseRegister(d *alerts.Directory, v alerts.RegisterVersion, used *register, into *peopleSnapshot) *register {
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
func (r *registry) read(set alerts.RegisterSet, at time.Time) (reg *register, missing []registerPart) {
	self := r.n.identity.Station
	reg = &register{set: set, at: at}
	for part, into := range map[documents.Part]any{documents.Register: &reg.members, documents.Contacts: &reg.contacts, documents.Secrets: &reg.secrets} {
		if !r.n.mayHold(self, set.Station, part) {
			continue
		}
		h := cluster.RegisterHash(set, part)
		if doc, here := r.n.peer.Document(h); !here || decodeDocument(doc, into) != nil {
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
func (n *Node) mayHold(peer, of alerts.StationID, part documents.Part) bool {
	if _, gone := n.keyring.Revocation(peer); gone {
		return false
	}
	kind, _ := n.keyring.Kind(peer)
	switch part {
	case documents.Register:
		return n.keyring.Has(peer)
	case documents.Contacts:
		return kind.Trusted() || peer == of || n.currentHome(of) == peer
	case documents.Secrets:
		return kind.Trusted()
	}
	return false
}

// fill computes the list of people with their roles at this moment.
func (p *peopleSnapshot) fill(now time.Time, territory *alerts.Territory, rules *alerts.Rules) {
	count := 0
	for _, reg := range p.registers {
		count += len(reg.members.People)
	}
	p.all, p.byID = make([]alerts.Person, 0, count), make(map[alerts.PersonID]int, count)
	for _, station := range slices.Sorted(maps.Keys(p.registers)) {
		reg := p.registers[station]
		for _, m := range reg.members.People {
			one := alerts.Person{ID: m.ID, Name: reg.contact(m.ID).Name, Home: station, Skills: m.Skills}
			held := p.inForce(reg, m, now)
			p.noteUnknown(held, rules)
			in := rules.Effective(held)
			for _, g := range in {
				if !slices.Contains(one.Roles, g.Role) {
					one.Roles = append(one.Roles, g.Role)
				}
				if g.Area != "" && (g.Role == alerts.GridWorker || g.Role == alerts.GridLeader) {
					one.Grids = append(one.Grids, g.Area)
				}
			}
			one.Bounds = alerts.BoundsOf(in, territory)
			if k, twice := p.byID[m.ID]; twice { // while a person moves between registers, the later decision counts
				if reg.at.After(p.registers[p.all[k].Home].at) {
					p.all[k] = one
				}
				continue
			}
			p.byID[m.ID] = len(p.all)
			p.all = append(p.all, one)
		}
	}
}

// noteUnknown counts people with a role that the rules here do not have: those of this station may be older than the register.
func (p *peopleSnapshot) noteUnknown(held []alerts.Grant, rules *alerts.Rules) {
	for _, g := range held {
		if _, known := rules.ShippedRole(g.Role); known {
			continue
		}
		if p.unknown == nil {
			p.unknown = map[alerts.Role]int{}
		}
		p.unknown[g.Role]++
	}
}

// unknownRoles says who has a role that counts for nothing here.
func (p *peopleSnapshot) unknownRoles() (out []string) {
	for _, role := range slices.Sorted(maps.Keys(p.unknown)) {
		out = append(out, fmt.Sprintf("%d people have the role %s, which the rules in force here do not have: here it allows nothing, and whoever has no other role cannot sign in; add it under roles: in the rules, or give these people another", p.unknown[role], role))
	}
	return out
}

// inForce returns the grants that are valid now, and notes when that changes.
func (p *peopleSnapshot) inForce(reg *register, m alerts.Member, now time.Time) (out []alerts.Grant) {
	for _, g := range m.Grants {
		for _, t := range []time.Time{g.From, g.Until} {
			if t.After(now) && (p.nextChange.IsZero() || t.Before(p.nextChange)) {
				p.nextChange = t
			}
		}
		if g.At(now) && !p.ended(reg, m.ID, g.Role) {
			out = append(out, g)
		}
	}
	return out
}

// ended reports whether a role was revoked and not given back by the register in use.
func (p *peopleSnapshot) ended(reg *register, who alerts.PersonID, role alerts.Role) bool {
	return slices.ContainsFunc(p.endings[who], func(e alerts.Ending) bool {
		return e.Stands(reg.set.Version) && (e.Whole() || slices.Contains(e.Roles, role))
	})
}

func (p *peopleSnapshot) person(id alerts.PersonID) (alerts.Person, bool) {
	k, ok := p.byID[id]
	if !ok {
		return alerts.Person{}, false
	}
	return p.all[k], true
}
