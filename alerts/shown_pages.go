package alerts

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"slices"
)

// PageLines is how many lines of a timeline, or contributions to a thread, make a page. Pages count from the oldest. The
// newest full page and what follows it stay in the incident.
const PageLines = 20

// DangerNote is the note that a kiosk adds when whoever pressed its red button answers that he is in danger.
const DangerNote = "按红按钮的人说：我有危险"

// ShownEarlier stands for the pages that were taken from the beginning of timeline and thread.
type ShownEarlier struct {
	Timeline []string `json:"timeline,omitempty" doc:"the digest of each page before timeline, the oldest first; a page that you hold is right while its digest stands here"`
	Thread   []string `json:"thread,omitempty" doc:"the same for thread"`

	Facts      []ShownLine      `json:"facts,omitempty" doc:"the lines of these pages that explain the present state, in order: the report, corrections, answers to questions, merges, the latest feedback, the latest proposed outcome, and the reporter's word that he is in danger"`
	AfterMerge int              `json:"after_merge,omitempty" doc:"how many of their lines follow the latest merge, receipts not counted"`
	SaidBy     map[PersonID]int `json:"said_by,omitempty" doc:"how many of their lines are notes, clues and feedback that count, by author"`
	Others     int              `json:"others,omitempty" doc:"how many contributions in the pages of thread are not the viewer's own"`
}

// Paged is an incident whose long lists are divided into pages. It is never changed.
type Paged struct {
	Shown // with the newest part of the lists, and Earlier

	timeline []ShownLine // the pages
	thread   []ShownWord
}

// InPages divides the lists of s. before is any earlier result or nil; pages that it has too are not encoded again.
func InPages(s Shown, before *Paged) *Paged {
	p := &Paged{Shown: s}
	p.thread, p.Thread = cutPages(s.Thread)
	if s.ShownFull != nil {
		p.ShownFull = new(*s.ShownFull)
		p.timeline, p.Timeline = cutPages(s.Timeline)
	}
	if len(p.timeline)+len(p.thread) == 0 {
		return p
	}
	if before == nil || before.Earlier == nil {
		before = &Paged{Shown: Shown{Earlier: &ShownEarlier{}}}
	}
	timeline := digests(p.timeline, before.timeline, before.Earlier.Timeline, SameLine)
	thread := digests(p.thread, before.thread, before.Earlier.Thread, SameWord)
	if p.Earlier = before.Earlier; !slices.Equal(timeline, p.Earlier.Timeline) || !slices.Equal(thread, p.Earlier.Thread) {
		p.Earlier = &ShownEarlier{Timeline: timeline, Thread: thread}
		p.Earlier.sumUp(p)
	}
	return p
}

func cutPages[T any](list []T) (pages, newest []T) {
	n := max(0, len(list)/PageLines-1) * PageLines
	return list[:n], list[n:]
}

// digests returns the digest of each page of list. known are those of before.
func digests[T any](list, before []T, known []string, same func(a, b *T) bool) []string {
	out := make([]string, len(list)/PageLines)
	for page := range out {
		from, unchanged := page*PageLines, page < len(known)
		for k := from; unchanged && k < from+PageLines; k++ {
			unchanged = same(&list[k], &before[k])
		}
		if unchanged {
			out[page] = known[page]
		} else {
			out[page] = digestOfPage(list[from : from+PageLines])
		}
	}
	return out
}

// digestOfPage depends on what is shown alone, so that it is the same at every station.
func digestOfPage(page any) string {
	h := sha256.New()
	_ = json.NewEncoder(h).Encode(page) // what cannot be encoded cannot be fetched either
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:12])
}

// sumUp adds what screens would otherwise need the pages for.
func (e *ShownEarlier) sumUp(p *Paged) {
	for k := range p.thread {
		if !p.thread[k].Own {
			e.Others++
		}
	}
	var facts []int
	feedback, outcome, danger, merged := -1, -1, -1, false
	for k := range p.timeline {
		l := &p.timeline[k]
		if merged && l.Kind != KindReceipts {
			e.AfterMerge++
		}
		if l.Kind == KindNote || l.Kind == KindClue || l.Kind == KindFeedback {
			e.countSaid(l)
		}
		switch b := l.Body.(type) {
		case *Raised, *Corrected, *Asked, *Described, *VillageFound:
			facts = append(facts, k)
		case *Merged:
			if facts = append(facts, k); l.Verdict == Accepted {
				merged, e.AfterMerge = true, 0
			}
		case *Feedback:
			feedback = k
		case *Note:
			if b.Words == DangerNote && l.By == p.RaisedBy {
				danger = k
			}
		}
		if l.Verdict == Accepted && proposesOutcome(l.Body) {
			outcome = k
		}
	}
	facts = append(facts, feedback, outcome, danger)
	slices.Sort(facts)
	for _, k := range slices.Compact(facts) {
		if k >= 0 {
			e.Facts = append(e.Facts, p.timeline[k])
		}
	}
}

func (e *ShownEarlier) countSaid(l *ShownLine) {
	if l.Verdict != Accepted && !l.Provisional {
		return
	}
	if e.SaidBy == nil {
		e.SaidBy = map[PersonID]int{}
	}
	e.SaidBy[l.By]++
}

func proposesOutcome(body Body) bool {
	switch b := body.(type) {
	case *Feedback:
		return b.Done != ""
	case *Replied:
		return b.Done != ""
	}
	return false
}

// ShownPage is one page of a timeline or of a thread.
type ShownPage struct {
	Digest   string      `json:"digest" doc:"as in earlier; if it differs, the incident has changed in between"`
	Timeline []ShownLine `json:"timeline,omitempty"`
	Thread   []ShownWord `json:"thread,omitempty"`
}

// TimelinePages returns up to n pages of the timeline, beginning with page from. The oldest is page 0, and the last
// is the last that InPages takes from the incident.
func (s *Shown) TimelinePages(from, n int) (out []ShownPage) {
	if s.ShownFull == nil {
		return nil
	}
	for page := range slices.Chunk(somePages(s.Timeline, from, n), PageLines) {
		out = append(out, ShownPage{Digest: digestOfPage(page), Timeline: page})
	}
	return out
}

// ThreadPages is TimelinePages for the thread.
func (s *Shown) ThreadPages(from, n int) (out []ShownPage) {
	for page := range slices.Chunk(somePages(s.Thread, from, n), PageLines) {
		out = append(out, ShownPage{Digest: digestOfPage(page), Thread: page})
	}
	return out
}

func somePages[T any](list []T, from, n int) []T {
	list, _ = cutPages(list)
	return list[min(len(list), from*PageLines):min(len(list), (from+n)*PageLines)]
}

// SameLine reports whether two lines are known to be shown alike, without encoding them.
func SameLine(a, b *ShownLine) bool {
	return a.Event == b.Event && a.Index == b.Index && a.From == b.From && a.Kind == b.Kind && a.By == b.By && a.Station == b.Station &&
		a.At == b.At && a.MadeAt == b.MadeAt && a.Provisional == b.Provisional && a.Verdict == b.Verdict && a.Missed == b.Missed &&
		(a.Lost == b.Lost || a.Lost != nil && b.Lost != nil && *a.Lost == *b.Lost) && slices.Equal(a.Missing, b.Missing) && sameShownBody(a.Body, b.Body)
}

// SameWord is SameLine for contributions to a thread.
func SameWord(a, b *ShownWord) bool {
	return a.Event == b.Event && a.Kind == b.Kind && a.Name == b.Name && a.Role == b.Role && a.Merged == b.Merged && a.Own == b.Own &&
		a.At == b.At && a.Provisional == b.Provisional && sameShownBody(a.Body, b.Body)
}

func sameShownBody(a, b Body) bool { return a == b || reflect.DeepEqual(a, b) }
