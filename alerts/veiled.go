package alerts

// A sealed alarm sounds outside its area like any other, since its own desk may be empty and the nearest officer may be of the next
// township. Whoever hears it there learns the village and the grade. The category and the address follow once he goes.

// veiledCategory stands for the category of such an alarm. No rules can have this id.
const veiledCategory = "sealed:elsewhere"

// cardClass returns the class of somebody who knows of i only because it may sound for him.
func (r *Rules) cardClass(who Subject, i *Incident) string {
	if who.Bounds == nil || !r.CategoryOf(i).Sealed {
		return classCard
	}
	switch coming := i.Answers[who.Person].Coming(); {
	case coming && who.Has(policeRoles...):
		return classCard + ":" + string(who.Person) // his phone needs his step to offer the next one
	case coming:
		return classCard
	}
	if named := i.waveRef(i.CalledByName(who.Person)); named != nil && named.By != "" { // a station's calls go down a list
		return classCard
	}
	return classVeiled
}

// veiled returns the report as classVeiled knows it.
func (i *Incident) veiled(t *Territory) Raised {
	b := Raised{Category: veiledCategory, Grade: i.Grade, Card: Card{What: "警情", Dont: "不要向旁人透露"}} // its own card may name the house
	area := t.AreaOf(i.Raised.Place)
	if village := t.VillageAround(area); village != nil {
		area = village
	}
	if area != nil {
		b.Place = Place{Point: area.Centre, Words: area.Name, Radius: area.Radius}
	}
	return b
}

// veil reduces a card to what b has.
func (s *Shown) veil(b Raised) {
	s.Category, s.Place, s.Card = b.Category, b.Place, b.Card
	s.Chase, s.LastSeen, s.VillageOnly = nil, nil, false
	for k := range s.Waves {
		s.Waves[k].Around = nil
	}
}
