package alerts

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// A village's box holds the record and the names of its people, and it may be stolen. So the reporter of a sealed or silent
// incident acts under an alias, and the places of a sealed one are no finer than the village. Who and where it really is are
// texts like any other: the judge never reads them, and a station that has them puts them back for display.

// AliasPrefix is in every alias, and a text reference follows.
const AliasPrefix = "alias:"

// AliasIn returns the alias of p, whose id is the only text of an attachment. A resident's alias is a resident's id as well.
func (p PersonID) AliasIn(attachment Hash) PersonID {
	alias := AliasPrefix + TextRef{Attachment: attachment}.String()
	if p.Resident() {
		return ResidentPerson(alias)
	}
	return PersonID(alias)
}

// HiddenIn returns the attachment that says whose alias p is; false: p is no alias.
func (p PersonID) HiddenIn() (Hash, bool) {
	text, isAlias := strings.CutPrefix(strings.TrimPrefix(string(p), residentPrefix), AliasPrefix)
	ref, ok := parseTextRef(text)
	return ref.Attachment, isAlias && ok
}

// Revealed returns whose alias p is, or p if it is none or have does not find its attachment.
func (p PersonID) Revealed(have func(Hash) *Attachment) PersonID {
	if h, isAlias := p.HiddenIn(); isAlias {
		if a := have(h); a != nil && len(a.Texts) == 1 {
			return PersonID(a.Texts[0])
		}
	}
	return p
}

// aliasSalt returns the salt of the attachment that says whose alias p is; zero if there is none.
func (p PersonID) aliasSalt(have func(Hash) *Attachment) Hash {
	if h, isAlias := p.HiddenIn(); isAlias {
		return saltOf(have(h))
	}
	return Hash{}
}

func saltOf(a *Attachment) (salt Hash) {
	if a != nil {
		copy(salt[:], a.Salt)
	}
	return salt
}

// revealReporter replaces aliases in the state of a copy of an incident.
func (i *Incident) revealReporter(have func(Hash) *Attachment) {
	if _, isAlias := i.RaisedBy.HiddenIn(); !isAlias {
		return
	}
	i.Alias, i.AliasSalt, i.RaisedBy = i.RaisedBy, i.RaisedBy.aliasSalt(have), i.RaisedBy.Revealed(have)
	i.Waves, i.Ratings = slices.Clone(i.Waves), slices.Clone(i.Ratings)
	for k, w := range i.Waves {
		i.Waves[k].By = w.By.Revealed(have)
	}
	for k, r := range i.Ratings {
		i.Ratings[k].Ref.By = r.Ref.By.Revealed(have)
	}
	if i.CancelRequest != nil {
		i.CancelRequest = new(*i.CancelRequest)
		i.CancelRequest.By = i.CancelRequest.By.Revealed(have)
	}
}

// anybodyMayBeCoerced reports whether a person of a register raised i silently, and this station cannot tell who. It must then
// ring no telephone, and leaves that to the posts.
func (i *Incident) anybodyMayBeCoerced() bool {
	return i.Raised.Silent && strings.HasPrefix(string(i.RaisedBy), AliasPrefix)
}

// onlyReporter reports whether p knows of i only as its hidden reporter. An event in her own name, such as 我去, would give her away.
func (r *Rules) onlyReporter(p PersonID, roles []Role, i *Incident) bool {
	if i == nil || i.Alias == "" || p != i.RaisedBy {
		return false
	}
	called := len(i.Waves) > 0 && r.wakes(i, roles)
	return PublicSide(roles) && !called && !i.Expects(p)
}

const (
	// exactMark divides Place.Grid of a coarse place: the id of its area, and a text with the real place as JSON. A key of Place
	// would make the record unreadable for a station that goes back to an older program.
	exactMark = "\n"
	// maxCoarseID leaves room for that text's reference, in characters. The area of a longer id is found by its centre.
	maxCoarseID = 44
)

// Hiding returns p as the coarse place that stands for exact. Rules.Detach takes the exact one out, and FillTexts puts it back.
func (p Place) Hiding(exact Place) Place {
	p.Words, exact.Words = exact.Words, ""
	text, _ := exact.MarshalJSON() // it fails for NaN, which the event's check refuses
	p.Grid = fmt.Sprintf("%.*s%s%s", maxCoarseID, p.Grid, exactMark, text)
	return p
}

// Coarse returns the id of the area that p names, and whether p stands for a more exact place.
func (p Place) Coarse() (area string, is bool) {
	area, _, is = strings.Cut(p.Grid, exactMark)
	return area, is
}

// areaID returns Grid without what a coarse place hides in it.
func (p Place) areaID() string {
	id, _ := p.Coarse()
	return id
}

// coarsePlace maps the texts of a coarse place. Once they are filled in, it returns the real place.
func (m textMapper) coarsePlace(p Place, field string, held Holders) Place {
	area, text, _ := strings.Cut(p.Grid, exactMark)
	words, _ := m.structure(reflect.ValueOf(Place{Words: p.Words}), field, held)
	p.Words = words.Interface().(Place).Words
	if text != "" {
		text = m.f(joinNames(field, "grid"), HeldByPosts, text)
	}
	p.Grid = area + exactMark + text
	var exact Place
	if !m.refs || exact.UnmarshalJSON([]byte(text)) != nil {
		return p
	}
	var wrong problems
	wrong.place("place", &exact)
	if len(wrong) > 0 || exact.Point == nil {
		return p
	}
	exact.Words = p.Words
	return exact
}
