package attachments

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/harness/roomtest"
)

// story is a random history of two long incidents at one station.
type story struct {
	post
	rng       *rand.Rand
	incidents [2]alerts.IncidentID
	docs      [][]byte // all attachments that were written, here or not
	said      int
}

// event makes an event at some station. Its texts arrive before it, later or never.
func (s *story) event(in alerts.IncidentID, by alerts.PersonID, b alerts.Body) alerts.Event {
	at := []alerts.StationID{roomtest.Post, roomtest.Box, roomtest.OtherBox}[s.rng.IntN(3)]
	if by != volunteer {
		at = roomtest.Post
	}
	seal := func(content *alerts.Attachment) (alerts.Hash, error) {
		content.Salt = fmt.Append(nil, len(s.docs))
		doc, err := wire.Canonical.Marshal(content)
		if s.docs = append(s.docs, doc); s.rng.IntN(4) > 0 {
			s.received(textTopic, at, doc)
		}
		return sha256.Sum256(doc), err
	}
	var err error
	if content := alerts.AttachmentOf(in, b); content != nil {
		attached := &alerts.Attached{AttachedKind: b.Kind()}
		attached.SHA256, err = seal(content)
		b = attached
	} else {
		b, err = s.cluster.Rules.Detach("missing", b, func(_ alerts.Holders, texts []string) (alerts.Hash, error) {
			return seal(&alerts.Attachment{Incident: in, Texts: texts})
		})
	}
	if err != nil {
		s.t.Fatal(err)
	}
	return s.cluster.Event(at, by, in, b)
}

func (s *story) words() string {
	s.said++
	return fmt.Sprint("第", s.said, "条")
}

// decision returns something that the desk decides, and that the rules may refuse.
func (s *story) decision(other alerts.IncidentID) alerts.Body {
	category := []string{"missing", "fire", "domestic_violence"}[s.rng.IntN(3)]
	list := []alerts.Body{
		&alerts.Merged{Into: other, Reason: s.words()}, &alerts.Unmerged{Reason: s.words()}, &alerts.Unmerged{Reason: s.words()},
		&alerts.Corrected{Category: category, Grade: alerts.Grade2, Ring: 1000, Card: &alerts.Card{What: s.words()}, Sealed: category == "domestic_violence"},
		&alerts.StoodDown{Reason: s.words()}, &alerts.CardUpdated{Card: alerts.Card{What: s.words()}},
		&alerts.Described{Answers: map[string]string{"clothes": s.words()}}, &alerts.CallerGiven{Name: s.words()},
	}
	return list[s.rng.IntN(len(list))]
}

// step has something happen.
func (s *story) step() {
	k := s.rng.IntN(2)
	in, doc := s.incidents[k], s.docs[s.rng.IntN(len(s.docs))]
	h := alerts.Hash(sha256.Sum256(doc))
	ref, named := s.refOf(in, h)
	switch n := s.rng.IntN(100); {
	case n < 35:
		s.cluster.Judge(s.event(in, volunteer, &alerts.Note{Words: s.words()}))
	case n < 55: // two in a row have the same client id: the second is a repetition
		s.cluster.Put(s.event(in, volunteer, &alerts.Note{Words: s.words()}))
	case n < 65:
		s.cluster.Commit()
	case n < 68:
		s.cluster.Judge(s.event(in, roomtest.Dispatcher, s.decision(s.incidents[1-k])))
	case n < 71:
		s.cluster.Put(s.event(in, roomtest.Dispatcher, s.decision(s.incidents[1-k])))
	case n < 90:
		s.received(textTopic, roomtest.OtherPost, s.docs[len(s.docs)-1-s.rng.IntN(min(len(s.docs), 20))])
	case !named:
	case n < 94:
		s.setLost(h, ref, s.Find(h) == nil && s.rng.IntN(3) > 0)
	case n < 97:
		s.remove(h)
		s.showAnew(ref.cell, in)
	default:
		s.cluster.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.TextsErased{Of: in, Names: []alerts.Hash{h}, Reason: "申请"})
		s.ErasureOrdered()
	}
	synctest.Wait()
}

// unfilled returns an incident as the view gives it to Fill.
func (s *story) unfilled(in alerts.IncidentID) *alerts.Incident {
	i, _ := s.view.Latest(in)
	var merged []*alerts.Incident
	for _, m := range s.shown(in).MergedIncidents {
		m, _ = s.view.Latest(m.ID)
		merged = append(merged, m)
	}
	return i.WithMerged(merged)
}

// agrees compares what the store has worked out step by step with the plain computation.
func (s *story) agrees(in alerts.IncidentID) error {
	i, r := s.unfilled(in), s.county.Rules()
	got := s.Fill(i)
	source := alerts.AttachmentSource{Find: s.finder(append(slices.Clip(i.MergedIncidents), i)...), Keeps: s.self.Kind.Trusted()}
	if want := r.WithAttachmentsFrom(i, source); !reflect.DeepEqual(got, want) {
		return fmt.Errorf("filled at once (-), step by step (+):\n%s", cmp.Diff(want, got, cmp.Exporter(func(reflect.Type) bool { return true })))
	}
	refs := map[alerts.Hash]attachmentRef{}
	for _, n := range slices.Concat(attachedTo(r, i), namedBy(r, i, 0, len(i.Log), i.Complaints())) {
		refs[n.hash] = n.ref
	}
	if !reflect.DeepEqual(refs, s.refsOf(in)) {
		return fmt.Errorf("its events name %v, the store has %v", refs, s.refsOf(in))
	}
	s.Check(got)
	s.mu.Lock()
	stored := maps.Clone(s.of[in])
	s.mu.Unlock()
	for h, w := range stored {
		if s.obsolete(got, h, w) {
			return fmt.Errorf("%s is still here", h.Short())
		}
	}
	for h, ref := range refs {
		aside := ref.kind == alerts.KindDescribed && s.descriptionsAside(got)
		wanted := s.Find(h) == nil && !s.expired(got, h) && s.mayHold(s.self.Station, got, ref) && !aside
		if wanted && !s.tasks.has(h) && !s.tasks.has(taskKey("again", h.String())) {
			return fmt.Errorf("%s is not asked for", h.Short())
		}
	}
	return nil
}

// Long incidents are filled and checked by what has changed. That gives what working all of it out gives, with texts that are
// late, lost, deleted or erased, with repetitions, merges and corrections, at a post and at boxes that may hold more or less.
func TestLongIncidentsAreFilledAsShortOnes(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	for seed := range uint64(6) {
		atStation(t, []alerts.StationID{roomtest.Post, roomtest.Box, roomtest.OtherBox}[seed%3], func(p post) {
			p.cluster.OnPending = func(e alerts.Event) { p.view.MarkDirty(e.Cell, e.Incident, e.Priority()) }
			s := &story{post: p, rng: rand.New(rand.NewPCG(seed, 1))}
			for k := range s.incidents {
				s.incidents[k] = roomtest.NewID()
				alert := p.cluster.Alert(volunteer, "missing")
				alert.Note, alert.Place.Words = s.words(), s.words()
				p.cluster.Judge(s.event(s.incidents[k], volunteer, alert))
			}
			synctest.Wait()
			for step := range 200 {
				s.step()
				for _, in := range s.incidents {
					if err := s.agrees(in); err != nil {
						p.t.Fatalf("seed %d, step %d: %v", seed, step, err)
					}
					synctest.Wait()
				}
				time.Sleep(time.Millisecond)
			}
		})
	}
}

// One more message leaves the earlier lines as they were, so that whoever sends changes on can tell by a pointer.
func TestEarlierLinesKeepTheirBodies(t *testing.T) {
	atPost(t, func(p post) {
		in := p.fire()
		for n := range 2 * longIncident {
			p.record(roomtest.Box, volunteer, in, &alerts.Note{Words: fmt.Sprint("第", n, "条")})
		}
		before := p.shown(in)
		p.record(roomtest.Box, volunteer, in, &alerts.Note{Words: "又一条"})
		for k, l := range p.shown(in).Log[:len(before.Log)] {
			if l.Event.Body != before.Log[k].Event.Body {
				t.Errorf("line %d was filled again", k)
			}
		}
	})
}
