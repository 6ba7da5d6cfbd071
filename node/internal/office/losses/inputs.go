package losses

import (
	"maps"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// namedInputs is how many inputs one loss names: a county may have thousands.
const namedInputs = 30

// inputs returns the ids and the names of the affected inputs. The ids belong in Loss.ID, so that a confirmation covers no
// input that was added since. Only admins read names: that somebody has a panic button is a secret.
func (x *comparison) inputs(affected func(alerts.InputSettings) bool) (ids string, names alerts.Text) {
	var all, named []string
	for _, in := range x.Inputs {
		if affected(in.Settings) {
			all, named = append(all, string(in.ID)), append(named, in.Settings.Name)
		}
	}
	if !x.Admin.Has(alerts.Admin) {
		named = all
	}
	return strings.Join(all, ","), shorten(named, namedInputs)
}

// inputCategories adds the inputs that would raise another category than their own.
func (x *comparison) inputCategories() {
	for _, id := range slices.Sorted(maps.Keys(x.Rules.Categories)) {
		instead := x.rules.InputCategory(id)
		if instead == id || x.Rules.InputCategory(id) != id {
			continue
		}
		if ids, names := x.inputs(func(s alerts.InputSettings) bool { return s.Category == id }); ids != "" {
			x.add(api.Loss{
				Kind: "category", ID: id + ".inputs." + ids,
				What: alerts.Textf("这些设备不能再按“%s”报警，将改按“%s”报警：%s", "these inputs can no longer raise %s, and will raise %s instead: %s",
					x.Rules.Categories[id].Name, x.rules.Categories[instead].Name, names),
				Do: alerts.Textf("保留该类别，或先在“设备接入”里给这些设备另选类别", "keep the category, or first give these inputs another (hive inputs edit NAME --category)"),
			})
		}
	}
}

// stationInputs adds the inputs of a station that is removed.
func (x *comparison) stationInputs(id alerts.StationID, name string) {
	if ids, names := x.inputs(func(s alerts.InputSettings) bool { return s.Station == id }); ids != "" {
		x.add(api.Loss{
			Kind: "station", ID: string(id) + ".inputs." + ids,
			What: alerts.Textf("%s的这些设备将没有站点，不能报警：%s", "these inputs of %s will have no station, and can raise nothing: %s", name, names),
			Do:   alerts.Textf("先在“设备接入”里把它们改到别的站点，或者停用", "first move them to another station (hive inputs edit NAME --move-to), or revoke them"),
		})
	}
}
