package attachments

import (
	"maps"
	"slices"

	"hivemesh/alerts"
)

// An incident is filled anew with each of its events, and a search has a thousand. Its recorded lines stay as they are, so Fill
// keeps what it has worked out of them and goes on from there. What else the result depends on is either in basis, and then all is
// worked out again, or is reported to changedLocked.

// longIncident is from how many lines on that is worth its memory.
const longIncident = 16

// basis is what the references and texts of a line depend on, besides the line and its attachments.
type basis struct {
	rules       *alerts.Rules
	corrections int
	corrected   alerts.Correction // the latest
	mergedInto  alerts.IncidentID
	erasures    int
	undone      int // lines that were taken back
}

// progress is how far Fill and Check have got with an incident. A new one stands for nothing done.
type progress struct {
	// For the one Fill that has it:
	basis      basis
	complaints map[alerts.Hash]bool
	recorded   int                            // how many lines are done
	last       alerts.Entry                   // the last of them
	lines      []alerts.Line                  // those with their texts; shared with the incidents that were filled
	loose      map[alerts.Hash]*attachmentRef // what no recorded line names as refs has it, and how one does; nil: none does

	// Store.mu guards the rest.
	kept    bool // in Store.progress; otherwise it serves one Fill, which needs nothing below but refs
	busy    bool // a Fill has it
	refs    map[alerts.Hash]attachmentRef
	shownAt map[alerts.Hash]int // the first line that shows an attachment
	stale   int                 // the first line whose attachments have changed since it was filled
	checks
}

// Fill implements view.Attachments. It must not be called before Load.
func (a *Store) Fill(i *alerts.Incident) *alerts.Incident {
	rules, shown := a.county.Rules(), append(slices.Clip(i.MergedIncidents), i)
	done := make([]*progress, len(shown))
	for k, m := range shown {
		if !a.recall(m.ID) {
			a.checkLater(m)
		}
		done[k] = a.takeProgress(m)
		defer a.release(done[k])
		a.noteRefs(rules, m, done[k])
		a.noteIfClosed(m)
	}
	return rules.WithAttachmentsFrom(i, alerts.AttachmentSource{
		Find: a.finder(shown...), NoneLost: !a.anyLost(shown), Keeps: a.self.Kind.Trusted(),
		Log: func(m *alerts.Incident) []alerts.Line { return a.fillLog(m, done[slices.Index(shown, m)]) },
	})
}

// takeProgress returns the progress with an incident, for the caller alone until release.
func (a *Store) takeProgress(i *alerts.Incident) *progress {
	if len(i.Log) < longIncident || i.Status == alerts.StatusArchived { // the texts of an archived one expire with time
		return &progress{}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.progress[i.ID]
	if p == nil || p.busy {
		p = &progress{kept: true}
		a.progress[i.ID] = p
	}
	p.busy = true
	return p
}

func (a *Store) release(p *progress) {
	a.mu.Lock()
	defer a.mu.Unlock()
	p.busy = false
}

// changedLocked notes that an attachment has arrived, has gone, or was found to be lost.
func (a *Store) changedLocked(in alerts.IncidentID, h alerts.Hash) {
	p := a.progress[in]
	if p == nil {
		return
	}
	if line, shown := p.shownAt[h]; shown {
		p.stale = min(p.stale, line)
	}
	p.unsettle(h)
}

func (a *Store) basisOf(r *alerts.Rules, i *alerts.Incident) basis {
	b := basis{rules: r, corrections: len(i.Corrections), mergedInto: i.MergedInto}
	if b.corrections > 0 {
		b.corrected = i.Corrections[b.corrections-1]
	}
	for k := range i.Log {
		if i.Log[k].Verdict.Undone {
			b.undone++
		}
	}
	if d := a.peer.Directory(); d != nil {
		b.erasures = len(d.Erased[i.ID])
	}
	return b
}

// leadsTo reports whether i begins with the lines that are done, and only adds to them. The chain of an entry stands for all
// before it. A repetition may bring the texts of any earlier line.
func (p *progress) leadsTo(i *alerts.Incident) bool {
	if p.recorded == 0 || p.recorded > len(i.Log) {
		return false
	}
	l := &i.Log[p.recorded-1]
	return l.Chain == p.last.Chain && l.Index == p.last.Index && l.Event.ID == p.last.Event.ID && !repeats(i.Log[p.recorded:])
}

func repeats(lines []alerts.Line) bool {
	return slices.ContainsFunc(lines, func(l alerts.Line) bool { return l.Verdict.Code == alerts.Same })
}

// recordedLines returns how many lines of an incident are recorded.
func recordedLines(i *alerts.Incident) int {
	n := len(i.Log)
	for n > 0 && i.Log[n-1].Provisional {
		n--
	}
	return n
}

// noteRefs remembers which attachments and photos the events of an incident name, as far as p does not have them.
func (a *Store) noteRefs(r *alerts.Rules, i *alerts.Incident, p *progress) {
	b, complaints := a.basisOf(r, i), i.Complaints()
	anew := b != p.basis || !p.leadsTo(i) || !maps.Equal(complaints, p.complaints)
	if anew {
		p.basis, p.complaints, p.recorded, p.lines, p.loose = b, complaints, 0, nil, nil
	}
	from, recorded := p.recorded, recordedLines(i)
	firm, pending, attached := namedBy(r, i, from, recorded, complaints), namedBy(r, i, recorded, len(i.Log), complaints), attachedTo(r, i)
	var photos []attachmentRef
	if p.kept && !a.self.Kind.Trusted() {
		photos = photosIn(r, i, from, complaints)
	}
	if p.recorded = recorded; recorded > 0 {
		p.last = i.Log[recorded-1].Entry
	}

	a.mu.Lock()
	if anew {
		p.refs, p.shownAt, p.checks = map[alerts.Hash]attachmentRef{}, nil, checks{}
	}
	p.name(firm, pending, attached)
	all := slices.Concat(attached, firm, pending)
	if p.kept {
		p.watch(i, all, photos)
	}
	if len(p.refs) > 0 {
		a.refs[i.ID] = p.refs
	}
	if a.progress[i.ID] != p { // that of another Fill, which these references are not from
		delete(a.progress, i.ID)
	}
	a.mu.Unlock()

	// A closed incident that was not built at the start is published by nobody. Whoever opens it asks for its photos.
	a.photos.noteLines(i, i.Log[from:], false)
	added := p.refs
	if !anew {
		added = make(map[alerts.Hash]attachmentRef, len(all))
		for _, n := range all {
			added[n.hash] = p.refs[n.hash]
		}
	}
	a.claimEarly(i, added)
}

// name adds to refs what newly recorded lines name, and replaces what may change with each version: the references of pending
// lines, descriptions and callers. Of two lines that name one attachment the later counts.
func (p *progress) name(firm, pending, attached []namedAttachment) {
	for h, was := range p.loose {
		if delete(p.refs, h); was != nil {
			p.refs[h] = *was
		}
		p.unsettle(h)
	}
	clear(p.loose)
	for _, n := range firm {
		p.refs[n.hash] = n.ref
	}
	for _, n := range attached {
		if _, named := p.refs[n.hash]; !named || p.isLoose(n.hash) {
			p.nameLoosely(n)
		}
	}
	for _, n := range pending {
		p.nameLoosely(n)
	}
}

func (p *progress) isLoose(h alerts.Hash) bool {
	_, is := p.loose[h]
	return is
}

func (p *progress) nameLoosely(n namedAttachment) {
	if p.loose == nil {
		p.loose = map[alerts.Hash]*attachmentRef{}
	}
	if !p.isLoose(n.hash) {
		if p.loose[n.hash] = nil; hasKey(p.refs, n.hash) {
			p.loose[n.hash] = new(p.refs[n.hash])
		}
	}
	p.refs[n.hash] = n.ref
}

func hasKey[K comparable, V any](m map[K]V, k K) bool {
	_, has := m[k]
	return has
}

// watch prepares for changes of newly named attachments, and has them checked.
func (p *progress) watch(i *alerts.Incident, named []namedAttachment, photos []attachmentRef) {
	if p.shownAt == nil {
		p.shownAt = map[alerts.Hash]int{}
	}
	for _, n := range named {
		if n.line < p.recorded && !hasKey(p.shownAt, n.hash) { // later lines are filled each time
			if p.shownAt[n.hash] = n.line; i.Log[n.line].Verdict.Code == alerts.Same {
				p.shownAt[n.hash] = 0
			}
		}
		p.unsettle(n.hash)
		p.noteClass(n.ref)
	}
	for _, ref := range photos {
		p.noteClass(ref)
	}
}

// fillLog returns the history of an incident with its texts. Lines that have not changed keep their bodies, by which readers can
// tell.
func (a *Store) fillLog(i *alerts.Incident, p *progress) []alerts.Line {
	a.mu.Lock()
	stale := p.stale
	p.stale = noLine
	a.mu.Unlock()
	if stale < len(p.lines) {
		p.lines = slices.Clip(p.lines[:stale]) // earlier versions have the rest
	}
	have, pending := i.OrRepeated(a.finder(i)), i.Log[p.recorded:]
	p.lines = alerts.AppendWithTexts(p.lines, i.Log[len(p.lines):p.recorded], have)
	log := slices.Clip(p.lines)
	if len(pending) > 0 {
		log = alerts.AppendWithTexts(append(make([]alerts.Line, 0, len(i.Log)), log...), pending, have)
	}
	if repeats(pending) {
		p.recorded = 0 // it may never be recorded
	}
	return log
}
