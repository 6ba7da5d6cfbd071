package lists

import (
	"slices"

	"hivemesh/alerts"
)

// twinDistance is the distance in metres within which two villages of one name are probably one. A wrong datum alone moves a
// village by up to 1.5 km.
const twinDistance = 2000

func (r *revision) isNewTownship(name string) bool {
	return name != "" && r.townships[squeezed(name)] != name
}

// checkTyping warns of what a mistyped township brings about: a township that is spelled almost like another, and a second copy
// of a listed village. It refuses neither, since 城东街道 and 城西街道 are two.
func (r *revision) checkTyping(s alerts.ListedStation, known bool) (warnings []alerts.Text) {
	if len(r.next.Stations) > alerts.MaxStations {
		return nil // the list will be refused; comparing all pairs would only delay that
	}
	if r.isNewTownship(s.Township) {
		sameStem := r.townships[townshipStem(s.Township)] // 青河镇, for 青河街道
		if k := slices.IndexFunc(r.spellings, func(other string) bool { return other == sameStem || spelledAlike(s.Township, other) }); k >= 0 {
			warnings = append(warnings, alerts.Textf("“%s”是新出现的乡镇，和“%s”很像。如果是写错了，请改正。",
				"the township %s is new, and spelled almost like %s; correct it if it is mistyped", s.Township, r.spellings[k]))
		}
	}
	if known || s.Place == nil {
		return warnings
	}
	for _, k := range r.namesakes[villageStem(s.Name)] {
		if twin := r.next.Stations[k]; twin.Township != s.Township && twin.Place != nil && twin.Place.Distance(*s.Place) < twinDistance {
			return append(warnings, alerts.Textf("已经有“%s%s”，离这里只有 %.0f 米。如果是同一个村，请核对乡镇，不要登记成两个。",
				"%[2]s of the township %[1]q is only %.0[3]f m from here; if it is the same village, check the township, so that it is not listed twice",
				twin.Township, twin.Name, twin.Place.Distance(*s.Place)))
		}
	}
	return warnings
}

// spelledAlike reports whether two names differ in one character at most.
func spelledAlike(a, b string) bool {
	x, y := []rune(a), []rune(b)
	for len(x) > 0 && len(y) > 0 && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	for len(x) > 0 && len(y) > 0 && x[len(x)-1] == y[len(y)-1] {
		x, y = x[:len(x)-1], y[:len(y)-1]
	}
	return len(x) <= 1 && len(y) <= 1
}

// maybeRenamed warns of a new village at the very place of one that is listed: an old table still has its former name.
func (r *revision) maybeRenamed(s alerts.ListedStation) []alerts.Text {
	for _, old := range r.before {
		if old.Kind == alerts.Village && s.Kind == alerts.Village && old.Place != nil && *old.Place == *s.Place {
			return []alerts.Text{alerts.Textf("位置和已有的“%s”相同。如果是同一个村，请在表里改成现在的名称。",
				"%s has the same place; if it is the same village, write its present name in the table", old.Name)}
		}
	}
	return nil
}
