package alerts

import (
	"slices"
	"time"
)

// The informants of the street in which a small matter lies are asked before the village's first tier. The station that takes
// the report writes down the street and its informants, so that later changes of the territory or of people move no turn.

const (
	// streetTime is how long they are asked alone. It comes out of the first tier's time, of which it takes a quarter at most.
	streetTime = 15 * time.Minute
	// maxStreetInformants limits the informants who are asked about one incident.
	maxStreetInformants = 10
)

// StreetFound says in which street an incident lies.
type StreetFound struct {
	Street string     `cbor:"1,keyasint" json:"street" doc:"id of an area of the territory"`
	Name   string     `cbor:"2,keyasint" json:"name" doc:"what its village called it then"`
	People []PersonID `cbor:"3,keyasint,omitempty" json:"people,omitempty" doc:"its informants, without the reporter"`
}

// Kind names the body's kind.
func (*StreetFound) Kind() Kind { return KindStreetFound }

func (b *StreetFound) check(p *problems) {
	p.required("street", b.Street, maxID)
	p.required("name", b.Name, maxLine)
	p.bad(len(b.People) > maxStreetInformants, "people has %d, at most %d are taken", len(b.People), maxStreetInformants)
	for _, id := range b.People {
		p.required("people", string(id), maxID)
	}
}

func (*StreetFound) contents() contents { return contents{} }

func (*StreetFound) apply(*Incident, Line, Ref) {} // it is read from the history

// AsksStreet reports whether a street's informants are asked first about incidents of the category.
func (t Template) AsksStreet() bool { return slices.Contains(t.Villagers(), Informant) }

// FindStreet returns the event for a report that lies in a street; nil: it lies in none, or that does not matter for its
// category. An informant is not asked about his own report. people is called only if there is a street.
func (r *Rules) FindStreet(t *Territory, category string, at Place, reporter PersonID, people func() []Person) *StreetFound {
	if !r.Categories[category].AsksStreet() {
		return nil
	}
	street := t.StreetOf(at)
	if street == nil {
		return nil
	}
	b := &StreetFound{Street: street.ID, Name: t.StreetName(street)}
	for _, p := range people() {
		if p.belongsTo(street) && p.ID != reporter && len(b.People) < maxStreetInformants {
			b.People = append(b.People, p.ID)
		}
	}
	return b
}

// judgeFound keeps one village's station from showing another village's incident to people of its choice.
func (i *Incident) judgeFound(e Event, by ActorContext) Verdict {
	if e.Station != i.Station && !by.Kind.Trusted() {
		return Verdict{Code: Forbidden}
	}
	return Verdict{Code: Accepted}
}

// askedStreet returns the street whose informants are asked first; nil: it has none, or the incident has no street at its
// present place.
func (r *Rules) askedStreet(i *Incident) *StreetFound {
	if b := foundAtPlace[StreetFound](i); len(b.People) > 0 && r.Categories[i.Raised.Category].AsksStreet() {
		return new(b)
	}
	return nil
}

// inOwnStreet reports whether who is one of the informants who are asked first, and still an informant.
func (r *Rules) inOwnStreet(who Subject, i *Incident) bool {
	if !who.Has(Informant) {
		return false
	}
	street := r.askedStreet(i)
	return street != nil && slices.Contains(street.People, who.Person)
}

// withStreetTier returns the tiers with the street's before them. All after the first begin when they would have begun
// without it. answer is the time that the village has; 0: no limit.
func withStreetTier(tiers []VillageTier, answer time.Duration) []VillageTier {
	if slices.Equal(tiers[0].Tell, []Role{CourtLiaison}) { // only a court's liaison comes before the street
		return slices.Concat(tiers[:1], withStreetTier(tiers[1:], answer))
	}
	alone, out := streetTime, slices.Concat([]VillageTier{{Tell: []Role{Informant}}}, tiers)
	for _, whole := range []time.Duration{tiers[0].Within, answer} {
		if whole > 0 {
			alone = min(alone, whole/4)
		}
	}
	out[0].Within, out[1].Within = alone, max(0, tiers[0].Within-alone)
	return out
}
