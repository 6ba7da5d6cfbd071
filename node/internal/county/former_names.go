package county

import (
	"maps"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
)

// formerNames has the latest name of every category, area and station that a version of its document ever had. Versions are
// read when names are first asked for, and each only once.
type formerNames struct {
	mu    sync.Mutex
	read  map[alerts.Kind]uint64 // the latest version that was read
	names map[alerts.Kind]map[string]alerts.Text
}

// FormerNames returns the categories (KindRulesSet), areas (KindTerritorySet) or villages and stations (KindStationsSet) that
// only earlier versions have.
func (c *County) FormerNames(which alerts.Kind) (out []alerts.Coded) {
	d := c.peer.Directory()
	if _, set := d.Config(which); !set {
		return nil
	}
	f := &c.former
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.names == nil {
		f.read = map[alerts.Kind]uint64{}
		f.names = map[alerts.Kind]map[string]alerts.Text{
			alerts.KindRulesSet: categoryNames(c.ownRules.rules), alerts.KindTerritorySet: areaNames(c.ownTerritory.territory),
			alerts.KindStationsSet: stationNames(c.ownList.stations),
		}
	}
	_, now := c.ConfigText(which)
	if f.read[which]+1 < now.Version {
		for k := range d.Log {
			b, ok := d.Log[k].Event.Body.(*alerts.ConfigSet)
			if ok && b.Kind() == which && d.Log[k].Verdict.Accepted() && b.Version > f.read[which] && b.Version < now.Version {
				maps.Copy(f.names[which], namesIn(d, b))
			}
		}
		f.read[which] = now.Version - 1
	}
	inForce := categoryNames(c.Rules())
	switch which {
	case alerts.KindTerritorySet:
		inForce = areaNames(c.Territory())
	case alerts.KindStationsSet:
		inForce = stationNames(c.list.Load().stations)
	}
	for _, id := range slices.Sorted(maps.Keys(f.names[which])) {
		if _, stays := inForce[id]; !stays {
			out = append(out, alerts.Coded{ID: id, Name: f.names[which][id]})
		}
	}
	return out
}

// namesIn returns the names in a recorded version; none if this program cannot read it.
func namesIn(d *alerts.Directory, b *alerts.ConfigSet) map[string]alerts.Text {
	text, err := d.ConfigText(alerts.ConfigVersion{Digest: b.Digest, Parts: b.Parts})
	if err != nil {
		return nil
	}
	switch b.Kind() {
	case alerts.KindTerritorySet:
		if t, err := alerts.ParseTerritory(text); err == nil {
			return areaNames(t)
		}
	case alerts.KindStationsSet:
		if l, err := alerts.ParseStations(text); err == nil {
			return stationNames(l.Stations)
		}
	default:
		if r, err := config.ParseRules(text, true); err == nil {
			return categoryNames(r)
		}
	}
	return nil
}

func categoryNames(r *alerts.Rules) map[string]alerts.Text {
	names := map[string]alerts.Text{}
	for id, c := range r.Categories {
		names[id] = c.Name
	}
	return names
}

func areaNames(t *alerts.Territory) map[string]alerts.Text {
	names := map[string]alerts.Text{}
	for _, a := range t.Areas {
		names[a.ID] = alerts.Text{Zh: a.Name, En: a.Name}
	}
	return names
}

func stationNames(all []alerts.ListedStation) map[string]alerts.Text {
	names, name := map[string]alerts.Text{}, alerts.StationNamer(all)
	for _, s := range all {
		names[string(s.ID)] = alerts.Text{Zh: name(s), En: name(s)}
	}
	return names
}
