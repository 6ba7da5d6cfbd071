package warning

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A reply is a text or call from a warned village that says more than an answer. Its event says who, when and on which row; its
// words lie beside the record. Whatever becomes of the warning, it stands unread until a desk has read it.

// maxReplies is how many texts, and how many calls, of one person a warning keeps: each is in every station's memory.
const maxReplies = 20

// replyKey names a reply as a desk saw it: with its words, or before they had arrived.
type replyKey struct {
	event   alerts.Hash
	awaited bool
}

func (b *book) takeRead(read *alerts.WarningRead) {
	for _, id := range read.Replies {
		b.read[replyKey{id, false}] = true
	}
	for _, id := range read.Awaited {
		b.read[replyKey{id, true}] = true
	}
}

func (b *book) allReplies() []*alerts.Event {
	return slices.Concat(slices.Collect(maps.Values(b.replies))...)
}

func digestOf(events []*alerts.Event) (digest alerts.Hash) {
	for _, e := range events {
		digest = xor(digest, e.ID)
	}
	return digest
}

func replyOf(e *alerts.Event) *alerts.WarningReplied { return e.Body.(*alerts.WarningReplied) }

// KeepWords puts a person's text or call on his village's row of an open warning. way is api.BySMS or api.ByCall. It returns
// the event; if that is zero, the caller must bring them to a desk in another way.
func (r *Room) KeepWords(ctx context.Context, who alerts.PersonID, way, text string) alerts.Hash {
	b, village := r.rowFor(who, text)
	if b == nil || b.repliesBy(who, way) >= maxReplies || !r.bell.County.Understands(alerts.FormatReplies) {
		return alerts.Hash{}
	}
	body := &alerts.WarningReplied{Warning: b.Warning, Village: village, Person: who, Way: way, Words: fmt.Sprintf("%.1500s", text)}
	made, err := r.bell.Door.GovernAfter(ctx, alerts.Subject{}, "", body)
	if err != nil {
		r.cfg.Log.Warn("reply to a warning not kept on its roll", zap.String("warning", b.Warning), zap.Error(err))
	}
	if err != nil || !made.Kept.Safe() {
		return alerts.Hash{}
	}
	return made.Event
}

func (b *book) repliesBy(who alerts.PersonID, way string) (n int) {
	for _, e := range b.allReplies() {
		if reply := replyOf(e); reply.Person == who && reply.Way == way {
			n++
		}
	}
	return n
}

// rowFor returns the open warning and the village under which a person's words belong, or nil. Among his villages, one that the
// words name comes first. Among warnings, a real one comes before a drill, and then the gravest.
func (r *Room) rowFor(who alerts.PersonID, text string) (found *book, village string) {
	person, known := r.bell.People.Person(who)
	var best []int
	for _, b := range r.current() {
		if !known || !b.open(r.bell.Now()) {
			continue
		}
		one := r.rollOf(b)
		home := one.plan.around[r.bell.County.CurrentHome(person.Home)]
		for _, e := range one.entries {
			own := has(e.people, who)
			ofTownship := has(one.plan.townships[e.Township], who) && (e.needsTownship() || b.hasRung(who) || strings.Contains(text, e.Name))
			if !own && !ofTownship && e.village != home {
				continue
			}
			var rank []int
			for _, holds := range []bool{own, strings.Contains(text, e.Name), !b.Terms.Drill, ofTownship && e.needsTownship(), e.village == home} {
				rank = append(rank, trueFirst(holds, false))
			}
			if found == nil || slices.Compare(rank, best) < 0 {
				found, village, best = b, e.id, rank
			}
		}
	}
	return found, village
}

// nameReplies tells the store of texts which replies there are, if that has changed.
func (r *Room) nameReplies() {
	r.naming.Lock()
	defer r.naming.Unlock()
	var all []*alerts.Event
	for _, b := range r.all() {
		all = append(all, b.allReplies()...)
	}
	if digest := digestOf(all); r.named == nil || *r.named != digest {
		r.named = &digest
		r.cfg.Texts.KeepReplies(all)
	}
}

// tellDesks has desks read their warnings again if the unread replies have changed: a hidden page asks for nothing by itself.
func (r *Room) tellDesks() {
	var digest alerts.Hash
	for _, b := range r.all() {
		digest = xor(digest, digestOf(r.unread(b, b.allReplies())))
	}
	if digest != r.toldUnread {
		r.toldUnread = digest
		r.bell.View.QueueChange(api.Change{Replies: true})
	}
}
