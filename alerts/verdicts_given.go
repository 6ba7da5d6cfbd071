package alerts

// givenVerdicts returns every verdict that was given, whether or not its round came to be judged, and each party's first and
// last. A kiosk's verdict that the party's phone replaced was not the party's, and is in none of them.
func (i *Incident) givenVerdicts() (all, first, last Verdicts) {
	byParty, inRound := map[string][]Satisfaction{}, map[string]bool{}
	for k := range i.Log {
		l := &i.Log[k]
		if !l.Verdict.Accepted() {
			continue
		}
		if b, ok := l.Event.Body.(*Rated); ok {
			given := byParty[b.Party]
			if inRound[b.Party] {
				given = given[:len(given)-1]
			}
			byParty[b.Party], inRound[b.Party] = append(given, b.Satisfaction), true
		}
		if i.reopens(l) {
			clear(inRound)
		}
	}
	for _, given := range byParty {
		first.Add(given[0])
		last.Add(given[len(given)-1])
		for _, s := range given {
			all.Add(s)
		}
	}
	return all, first, last
}

// WithholdVerdicts leaves only the verdicts of judged rounds in m, the summary of i, if the reader handled i and may not know
// the latest ones yet. It reports whether that is so.
func (m *IncidentSummary) WithholdVerdicts(i *Incident, reader PersonID) bool {
	if !i.verdictsHiddenFrom(reader) {
		return false
	}
	m.Verdicts, m.FirstVerdicts, m.LastVerdicts = i.CountedVerdicts(), Verdicts{}, Verdicts{}
	return true
}

func (v *Verdicts) addAll(more Verdicts) {
	v.Satisfied += more.Satisfied
	v.Partly += more.Partly
	v.Unsatisfied += more.Unsatisfied
	v.NoOpinion += more.NoOpinion
}
