package node

import (
	"maps"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/losses"
	"hivemesh/node/web"
)

var _ web.ConfigChanges = (*Node)(nil)

// ConfigLosses implements web.ConfigChanges.
func (n *Node) ConfigLosses(by alerts.Subject, which alerts.Kind, text []byte) (api.ConfigLosses, error) {
	next, err := n.nextConfig(which, text)
	if err != nil {
		return api.ConfigLosses{}, err
	}
	out := api.ConfigLosses{Version: next.version}
	if next.rules != nil {
		out.Losses = losses.OfRules(n.countyFor(by), next.rules)
	} else {
		out.Losses = losses.OfTerritory(n.countyFor(by), next.territory)
	}
	if out.Losses = notNil(out.Losses); len(out.Losses) > 0 {
		out.Confirm = losses.Confirmation(next.text, out.Losses)
	}
	return out, nil
}

// countyFor returns all that this station knows of the county, to compare a change with.
func (n *Node) countyFor(admin alerts.Subject) losses.County {
	c := losses.County{Rules: n.Rules(), Territory: n.Territory(), Admin: admin, Now: n.peer.Now(), Incidents: slices.Clip(n.Open())}
	for _, h := range n.view.headersWhere(func(h *alerts.IncidentHeader) bool { return h.Status.Waits() }) {
		if i, ok := n.Incident(h.ID); ok {
			c.Incidents = append(c.Incidents, i)
		}
	}
	for _, p := range n.People() {
		c.People = append(c.People, losses.Person{ID: p.ID, Name: p.Name, Grants: n.Grants(p.ID), Skills: p.Skills})
	}
	older := n.peer.StationsBelowFormat(alerts.FormatHome)
	for _, s := range n.Stations() {
		c.Stations = append(c.Stations, losses.Station{Name: s.Name, Township: s.Township, Place: s.Place, Older: slices.Contains(older, s.ID)})
	}
	for _, cell := range n.CellViews() {
		if cell.Into == "" {
			c.Cells = append(c.Cells, losses.Cell{ID: cell.Cell, Townships: cell.Townships, Followed: cell.Followed})
		}
	}
	return c
}

// formerNames has the latest name of every category and area that a version of the rules or territory ever had. Versions are
// read when names are first asked for, and each only once.
type formerNames struct {
	mu    sync.Mutex
	read  map[alerts.Kind]uint64 // the latest version that was read
	names map[alerts.Kind]map[string]alerts.Text
}

// FormerNames implements web.ConfigChanges.
func (n *Node) FormerNames(which alerts.Kind) (out []alerts.Coded) {
	c, d := n.countyConfig, n.peer.Directory()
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
		}
	}
	_, now := n.ConfigText(which)
	if f.read[which]+1 < now.Version {
		for k := range d.Log {
			b, ok := d.Log[k].Event.Body.(*alerts.ConfigSet)
			if ok && b.Kind() == which && d.Log[k].Verdict.Accepted() && b.Version > f.read[which] && b.Version < now.Version {
				maps.Copy(f.names[which], namesIn(d, b))
			}
		}
		f.read[which] = now.Version - 1
	}
	inForce := categoryNames(n.Rules())
	if which == alerts.KindTerritorySet {
		inForce = areaNames(n.Territory())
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
	if b.Kind() == alerts.KindTerritorySet {
		if t, err := alerts.ParseTerritory(text); err == nil {
			return areaNames(t)
		}
	} else if r, err := parseRules(text, true); err == nil {
		return categoryNames(r)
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
