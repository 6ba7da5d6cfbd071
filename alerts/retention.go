package alerts

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
)

const (
	// DefaultKeep is for how many years the texts of an archived incident are kept where the rules do not say.
	DefaultKeep = 5
	// maxKeep is the longest time that rules may give, in years: a person's life.
	maxKeep = 100
)

// TextField is a field of an event in which people write.
type TextField struct {
	Name string  // kind and field: clue.words
	Held Holders // who keeps its texts, unless the rules say otherwise
}

// TextFields lists the fields in which people write, in the order of the kinds.
func TextFields() (out []TextField) {
	for _, row := range kindTable {
		if !row.maker.stationsOnly() && !row.directory && !row.attaches() {
			out = appendTextFields(out, reflect.TypeOf(row.body()), string(row.kind))
		}
	}
	return out
}

func appendTextFields(out []TextField, t reflect.Type, name string) []TextField {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return appendTextFields(out, t.Elem(), name)
	case reflect.Struct:
		for k := range t.NumField() {
			f := t.Field(k)
			in := fieldName(name, f)
			if held := Holders(f.Tag.Get("held")); held != "" {
				out = append(out, TextField{in, held})
			} else if f.IsExported() {
				out = appendTextFields(out, f.Type, in)
			}
		}
	}
	return out
}

// heldLike names, for kinds that have no rows in the table of texts, the kind whose rows count. Older stations would refuse rules
// that name them.
var heldLike = map[Kind]Kind{
	KindPublished: KindFeedback,
	KindCorrected: KindRaised, KindConcluded: KindRaised, KindLastSeen: KindRaised, KindMeetingSet: KindRaised, KindAnnounced: KindCardUpdated, KindReportedBack: KindClue,
	KindReopenAsked: KindReopened, KindReopenDeclined: KindReopened,
	KindMessaged: KindNote,
}

// heldBy returns what the table of texts says about a field: the row of the field itself, or of what contains it. Empty: there is
// no such row.
func (r *Rules) heldBy(field string) Holders {
	if kind := kindOfField(field); heldLike[kind] != "" {
		field = string(heldLike[kind]) + field[len(kind):]
	}
	for {
		if held := r.Texts[field]; held != "" {
			return held
		}
		end := strings.LastIndexByte(field, '.')
		if end < 0 {
			return ""
		}
		field = field[:end]
	}
}

// TextHolders returns who keeps what is written in a field of an incident's events.
func (r *Rules) TextHolders(category string, f TextField) Holders {
	c := r.Categories[category]
	switch {
	case complains(kindOfField(f.Name)):
		return HeldByPosts
	case c.Texts != "":
		return c.Texts
	case c.Sealed:
		return HeldByPosts
	}
	if own := r.heldBy(f.Name); own != "" {
		return own
	}
	return f.Held
}

// kindOfField returns the kind of event that has a field such as clue.words.
func kindOfField(name string) Kind {
	kind, _, _ := strings.Cut(name, ".")
	return Kind(kind)
}

// fewer reports whether fewer stations hold the texts of h than those of other.
func (h Holders) fewer(other Holders) bool {
	order := []Holders{HeldEverywhere, HeldByVillage, HeldByPosts}
	return slices.Index(order, h) > slices.Index(order, other)
}

// YearsKept returns for how many years the texts of an archived incident are kept. A category that the rules no longer have counts
// as one that says nothing. A notice is not kept: once it has ended nobody can find it, and so nobody could have it erased.
func (r *Rules) YearsKept(category string) int {
	if category == NoticeCategory {
		return 0
	}
	if c := r.Categories[category]; c.Keep > 0 {
		return c.Keep
	}
	if r.Keep > 0 {
		return r.Keep
	}
	return DefaultKeep
}

// TextsExpired reports whether the texts of an incident that was archived at that time are to be deleted.
func (r *Rules) TextsExpired(category string, archived, now time.Time) bool {
	return !now.Before(archived.AddDate(r.YearsKept(category), 0, 0))
}

// NeedsFormatTexts reports whether the rules use anything that stations before FormatTexts cannot read.
func (r *Rules) NeedsFormatTexts() bool {
	for _, c := range r.Categories {
		if c.Texts != "" || c.Keep != 0 {
			return true
		}
	}
	return r.Texts != nil || r.Keep != 0 || r.Controller != nil || r.Board != nil
}

func (p *problems) retention(r *Rules) {
	const holders = "只能填 everywhere（所有站点）、village（本村）或 posts（派出所和中心）"
	years := fmt.Sprintf("保存年限应在 1 到 %d 年之间", maxKeep)
	p.refuse(r.Keep < 0 || r.Keep > maxKeep, years,
		"keep: %d is not within 1 to %d years", r.Keep, maxKeep)
	fields := TextFields()
	for name, held := range r.Texts {
		known := slices.ContainsFunc(fields, func(f TextField) bool {
			return f.Name == name || strings.HasPrefix(f.Name, name+".") || strings.HasPrefix(name, f.Name+".")
		})
		p.refuse(!known, "“"+name+"”不是有人填写文字的地方，请检查拼写",
			"texts.%.80s: people write nothing there; 'hive rules explain' lists the fields", name)
		like := heldLike[kindOfField(name)]
		p.refuse(like != "", "“"+name+"”和“"+string(like)+"”保存在同样的地方，不能单独设置",
			"texts.%.80s: it is held like %s; change the rows of that", name, like)
		p.refuse(!held.Valid(), "“"+name+"”保存在哪里，"+holders,
			"texts.%.80s: %.40q is not everywhere, village or posts", name, held)
	}
	for id, c := range r.Categories {
		p.refuse(c.Texts != "" && !c.Texts.Valid(), "文字保存在哪里，"+holders,
			"categories.%s.texts: %.40q is not everywhere, village or posts", id, c.Texts)
		p.refuse(c.Sealed && c.Texts.Valid() && c.Texts != HeldByPosts, "保密类别的文字只能保存在派出所和中心",
			"categories.%s.texts: what is written of a sealed category is for posts only", id)
		p.refuse(c.Keep < 0 || c.Keep > maxKeep, years,
			"categories.%s.keep: %d is not within 1 to %d years", id, c.Keep, maxKeep)
	}
}
