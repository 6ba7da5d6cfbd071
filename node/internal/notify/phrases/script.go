package phrases

import (
	"cmp"
	"maps"
	"slices"

	"hivemesh/alerts"
)

// maxNear is the widest ring, in metres, within which a box keeps the names of villages. Those who are called from farther
// away hear the township.
const maxNear = 10_000

// phrase is something that a loudspeaker or a call may have to say.
type phrase struct {
	id   alerts.PhraseID
	name string
	area *alerts.Area // nil: it is no place
	word Word         // "": it is none

	callsOnly bool // no loudspeaker says it
}

var closingPhrase = phrase{id: alerts.ClosingPhrase}

func categoryPhrase(id string, c alerts.Category) phrase {
	return phrase{id: alerts.CategoryPhrase(id), name: c.Name.Zh, callsOnly: !announced(c)}
}

func placePhrase(a *alerts.Area) phrase {
	return phrase{id: alerts.PlacePhrase(a.ID), name: a.Name, area: a}
}

// recording returns the phrase's recording, unless that was made for another name: it would send people to the wrong village.
func (p phrase) recording(d *alerts.Directory) (alerts.Recording, bool) {
	r, ok := d.Recording(p.id)
	return r, ok && r.Name == p.name
}

// called reports whether calls name a category. Its grade does not matter: a desk may raise that.
func called(c alerts.Category) bool { return len(c.Rings) > 0 && !c.PoliceOnly() && !c.Test }

// announced reports whether alarms of a category can also sound a loudspeaker.
func announced(c alerts.Category) bool {
	return called(c) && slices.Contains(c.Wakes, alerts.KioskRole)
}

// named reports whether loudspeakers name an area. A grid outside any village counts as a village.
func named(t *alerts.Territory, a *alerts.Area) bool {
	if a.Kind == alerts.AreaGrid {
		return !slices.ContainsFunc(t.Enclosing(a), func(up *alerts.Area) bool { return up.Kind == alerts.AreaVillage })
	}
	return a.Kind == alerts.AreaVillage || a.Kind == alerts.AreaTownship
}

// script returns all phrases worth recording: the categories, the most serious first, the closing phrase, the places and the words.
func script(r *alerts.Rules, t *alerts.Territory) (out []phrase) {
	for _, id := range slices.SortedFunc(maps.Keys(r.Categories), func(a, b string) int {
		return cmp.Or(cmp.Compare(r.Categories[a].Grade, r.Categories[b].Grade), cmp.Compare(a, b))
	}) {
		if c := r.Categories[id]; called(c) {
			out = append(out, categoryPhrase(id, c))
		}
	}
	out = append(out, closingPhrase)
	for k := range t.Areas {
		if a := &t.Areas[k]; named(t, a) {
			out = append(out, placePhrase(a))
		}
	}
	for _, w := range allWords() {
		out = append(out, w.phrase())
	}
	return out
}

// scriptAt returns a loudspeaker's script without the villages whose alarms do not call a station at that place; nil: it is unknown.
func scriptAt(r *alerts.Rules, t *alerts.Territory, station *alerts.Point) []phrase {
	near := 0.0
	for _, c := range r.Categories {
		for _, ring := range c.Rings {
			if announced(c) && ring < alerts.CountyRing {
				near = max(near, min(ring, maxNear))
			}
		}
	}
	far := func(a *alerts.Area) bool { return station.Distance(*a.Centre) > near+a.Radius }
	placed, needed := map[string]bool{}, map[string]bool{} // a village may have a position only through its grids
	for k := range t.Areas {
		if a := &t.Areas[k]; station != nil && a.Centre != nil {
			for _, up := range t.Enclosing(a) {
				placed[up.ID], needed[up.ID] = true, needed[up.ID] || !far(a)
			}
		}
	}
	return slices.DeleteFunc(script(r, t), func(p phrase) bool {
		village := p.area != nil && p.area.Kind != alerts.AreaTownship
		return p.callsOnly || village && placed[p.area.ID] && !needed[p.area.ID]
	})
}
