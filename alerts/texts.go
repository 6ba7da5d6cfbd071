package alerts

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// What people write travels beside the record: an event has a reference in the place of each text, and the texts are in
// attachments, which stations hold by Holders and which can be erased while the record stays whole. No rule reads a text.

// Holders says which stations keep a text.
type Holders string

// The holders, from the most to the fewest. A body's fields for free text name theirs in the tag `held`; what has the
// field may name others for all that is in it.
const (
	HeldEverywhere Holders = "everywhere" // every station while the alarm is open, afterwards as HeldByVillage
	HeldByVillage  Holders = "village"    // stations of the incident's own village, posts and centres
	HeldByPosts    Holders = "posts"      // posts and centres
)

// Valid reports whether h is one of the three.
func (h Holders) Valid() bool { return h == HeldEverywhere || h == HeldByVillage || h == HeldByPosts }

// What stands where a text does not.
const (
	TextNotHere = "（文字不在本站，联通派出所站点后显示 · text not at this station yet）"
	TextErased  = "（文字已按规定删除 · text erased）"
	TextAwaited = "（文字尚未传到本站 · text has not arrived yet）" // at posts and centres, in the place of TextNotHere
	TextLost    = "（文字已丢失，请重新说明 · text lost, please say it again）"
)

// TextRef is one text of an attachment.
type TextRef struct {
	Attachment Hash
	Number     int // from 0
}

const (
	textRefPrefix = "text:"
	// anyText has a textMapper look at all strings, not only at those of a body's fields for free text.
	anyText Holders = "any"
)

// hashEncoding is strict, so that a hash has one spelling.
var hashEncoding = base64.RawURLEncoding.Strict()

func (r TextRef) String() string {
	return textRefPrefix + hashEncoding.EncodeToString(r.Attachment[:]) + ":" + strconv.Itoa(r.Number)
}

// parseTextRef reads what TextRef.String wrote, and nothing else.
func parseTextRef(s string) (r TextRef, ok bool) {
	rest, is := strings.CutPrefix(s, textRefPrefix)
	if !is {
		return r, false
	}
	name, number, _ := strings.Cut(rest, ":")
	if len(name) != hashEncoding.EncodedLen(len(r.Attachment)) {
		return r, false
	}
	n, err := hashEncoding.Decode(r.Attachment[:], []byte(name))
	if err != nil || n != len(r.Attachment) {
		return r, false
	}
	r.Number, err = strconv.Atoi(number)
	return r, err == nil && r.Number >= 0 && strconv.Itoa(r.Number) == number
}

// codes are reasons that stand in a field for free text, and that rules read.
var codes = append([]string{ReasonFound, ReasonMistake, ReasonElsewhere, ReasonEnough, ReasonOver}, tooFar...)

// holdersOf says who keeps a text of an incident's; empty: it is none of a person's own and stays in the event.
func (r *Rules) holdersOf(category string, kind Kind, field string, held Holders, s string) Holders {
	c := r.Categories[category]
	if slices.Contains(codes, s) || c.Card.has(s) || c.CardEn.has(s) {
		return ""
	}
	if id, is := strings.CutPrefix(field, "answers."); is && slices.ContainsFunc(c.Asks, func(q Question) bool { return q.ID == id && (len(q.Choices) > 0 || q.Chooses != "") }) {
		return ""
	}
	return r.TextHolders(category, TextField{string(kind) + "." + field, held})
}

func (c Card) has(line string) bool { return line == c.What || line == c.Do || line == c.Dont }

// Detach is b with references in the place of what a person wrote. seal keeps the texts of one class of holders as an
// attachment, and names it.
func (r *Rules) Detach(category string, b Body, seal func(Holders, []string) (Hash, error)) (Body, error) {
	texts := map[Holders][]string{}
	mapTexts(b, func(field string, held Holders, s string) string {
		if h := r.holdersOf(category, b.Kind(), field, held, s); h != "" {
			texts[h] = append(texts[h], s)
		}
		return s
	})
	next := map[Holders]*TextRef{}
	for _, h := range []Holders{HeldEverywhere, HeldByVillage, HeldByPosts} {
		if len(texts[h]) == 0 {
			continue
		}
		name, err := seal(h, texts[h])
		if err != nil {
			return nil, fmt.Errorf("texts of %s: %w", b.Kind(), err)
		}
		next[h] = &TextRef{Attachment: name}
	}
	return mapTexts(b, func(field string, held Holders, s string) string {
		h := r.holdersOf(category, b.Kind(), field, held, s)
		if h == "" {
			return s
		}
		ref := next[h].String()
		next[h].Number++
		return ref
	}), nil
}

// TextAttachments are the attachments that an event's texts are in, with who holds each.
func (r *Rules) TextAttachments(category string, e Event) map[Hash]Holders {
	if !hasTextRef(e.Raw) {
		return nil
	}
	var out map[Hash]Holders
	if who, hidden := e.Actor.HiddenIn(); hidden && e.Kind == KindRaised {
		out = map[Hash]Holders{who: HeldByPosts}
	}
	mapTexts(e.Body, func(field string, held Holders, s string) string {
		if ref, is := parseTextRef(s); is {
			if out == nil {
				out = map[Hash]Holders{}
			}
			// The rules may have changed since: what several texts share is for the fewest.
			if now := r.holdersOf(category, e.Kind, field, held, s); !out[ref.Attachment].Valid() || now.fewer(out[ref.Attachment]) {
				out[ref.Attachment] = now
			}
		}
		return s
	})
	return out
}

// FillTexts is v with each reference replaced by its text, as far as have finds the attachment. A text of an open alarm may
// be late: nothing stands in its place, so that no phone reads out that it is missing.
func FillTexts[T any](v T, have func(Hash) *Attachment) T {
	fill := textMapper{refs: true, f: func(_ string, held Holders, s string) string {
		ref, is := parseTextRef(s)
		if !is {
			return s
		}
		a := have(ref.Attachment)
		switch {
		case a != nil && a.Erased:
			return TextErased
		case a != nil && ref.Number < len(a.Texts):
			return a.Texts[ref.Number]
		case held == HeldEverywhere:
			return ""
		case a != nil && a.Missing != "":
			return a.Missing
		}
		return TextNotHere
	}}
	if out, changed := fill.value(reflect.ValueOf(&v).Elem(), "", anyText); changed {
		return out.Interface().(T)
	}
	return v
}

// WithoutTexts is b with nothing in the place of its texts, for who compares two bodies that say the same with another salt.
func WithoutTexts[T any](b T) T {
	return mapTexts(b, func(string, Holders, string) string { return "" })
}

// LacksTexts reports whether have does not find some text of b.
func LacksTexts[T any](b T, have func(Hash) *Attachment) (lacks bool) {
	mapTexts(b, func(_ string, _ Holders, s string) string {
		ref, is := parseTextRef(s)
		lacks = lacks || is && have(ref.Attachment) == nil
		return s
	})
	return lacks
}
