package lists

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/territoryfile"
	"hivemesh/node/sheet"
)

// naming finds the grids and streets of villages by name, and drafts those that the tree lacks.
type naming struct {
	tree     *alerts.Territory
	mayName  mayName
	existing map[nameIn][]*alerts.Area
	drafts   map[nameIn]*alerts.Area
}

// mayName says why some station cannot take these areas of t yet; see county.County.MayName.
type mayName func(t *alerts.Territory, ids ...string) error

type nameIn struct {
	village string
	kind    alerts.AreaKind
	name    string
}

func keyIn(village *alerts.Area, kind alerts.AreaKind, name string) nameIn {
	return nameIn{village.ID, kind, territoryfile.NameIn(village, squeezed(name))}
}

func newNaming(t *alerts.Territory, may mayName) *naming {
	n := &naming{t, may, map[nameIn][]*alerts.Area{}, map[nameIn]*alerts.Area{}}
	for k := range t.Areas {
		if a, village := &t.Areas[k], t.VillageAround(&t.Areas[k]); village != nil && village != a {
			key := keyIn(village, a.Kind, a.Name)
			n.existing[key] = append(n.existing[key], a)
		}
	}
	return n
}

// find returns the grids or streets of this name in the village around an area, which may be nil.
func (n *naming) find(in *alerts.Area, kind alerts.AreaKind, name string) []*alerts.Area {
	if in = n.tree.VillageAround(in); in == nil {
		return nil
	}
	return n.existing[keyIn(in, kind, name)]
}

// draft returns a new grid or street, the same one for the same name. A grid lies in the village around in.
func (n *naming) draft(in *alerts.Area, kind alerts.AreaKind, name string) (*alerts.Area, error) {
	village := n.tree.VillageAround(in)
	if village == nil || kind == alerts.AreaGrid && !n.tree.IsVillage(village) {
		return nil, alerts.Mistakef("网格和街巷只能添加在村里。", "grids and streets can only be added to a village")
	}
	key := keyIn(village, kind, name)
	if a := n.drafts[key]; a != nil {
		return a, nil
	}
	name, err := sheet.Name(name)
	if err != nil || name == "" || !mayRemember(name, nil) || slices.Contains([]string{"全村", "全部", countywide}, name) {
		return nil, alerts.Mistakef("它不像网格或街巷的名称，请改写。", "it does not look like the name of a grid or street")
	}
	// A preview and its import agree on this id, and no area that was renamed or removed has had it.
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %q %q", n.tree.Version, village.ID, key.name))
	a := alerts.Area{ID: fmt.Sprintf("%s-%x", kind, sum[:6]), Name: name, Kind: kind, Parent: village.ID}
	if kind == alerts.AreaStreet {
		a = territoryfile.NamedStreet(a.ID, key.name, in)
	}
	if err := n.mayName(alerts.Territory{Areas: []alerts.Area{a}}.Indexed(), a.ID); err != nil {
		return nil, err
	}
	n.drafts[key] = &a
	return &a, nil
}

// gridName completes what offices write in a column of grids: 2 and 第二 are 第2网格.
func gridName(cell string) string {
	if village, number, ok := territoryfile.CutGridNumber(squeezed(cell) + "网格"); ok && village == "" {
		return fmt.Sprintf("第%d网格", number)
	}
	return cell
}

// withDrafts returns a copy of t that has them. A village that was kept as a grid gives its own people to its first grids.
func withDrafts(t *alerts.Territory, drafts []*alerts.Area) *alerts.Territory {
	next := t.Indexed()
	for _, a := range drafts {
		added := *a
		if village := t.Area(a.Parent); a.Kind == alerts.AreaGrid && village.Kind == alerts.AreaGrid {
			next.Area(village.ID).Kind, added.People = alerts.AreaVillage, village.People
		}
		next.Areas = append(next.Areas, added)
	}
	return next
}

// ChangeArea returns the text of t with one grid or street added, renamed or removed. Its errors are alerts.Mistakes.
func (s Stations) ChangeArea(t *alerts.Territory, c api.ChangeAreaRequest) ([]byte, error) {
	n := newNaming(t, func(*alerts.Territory, ...string) error { return nil }) // the text is checked when it is proposed
	next, old := t.Indexed(), t.Area(c.Area)
	if c.Area != "" {
		if old == nil || t.VillageAround(old) == old || !old.Unbordered() && !old.OnlyNamed() {
			return nil, alerts.Mistakef("这里只能更改没有边界的网格和街巷。", "only a grid or street without a border can be changed here")
		}
		c.Parent, c.Kind = old.Parent, old.Kind
	}
	if old != nil && c.Remove {
		for k := range next.Areas {
			if a := &next.Areas[k]; a.Parent == old.ID { // a grid's streets stay in its village
				a.Parent = old.Parent
			}
		}
		next.Areas = among(next.Areas, func(a alerts.Area) bool { return a.ID != old.ID })
		return territoryText(next, s.Registry)
	}
	in := t.Area(c.Parent)
	if c.Kind == "" || in != nil && in.Kind == alerts.AreaStreet {
		return nil, alerts.Mistakef("请说明添加的是网格还是街巷，以及它在哪个村或网格。", "give kind, and a village or grid as parent")
	}
	a, err := n.draft(in, c.Kind, c.Name)
	switch {
	case err != nil:
		return nil, err
	case slices.ContainsFunc(n.find(in, c.Kind, a.Name), func(other *alerts.Area) bool { return other != old }):
		return nil, alerts.Mistakef("%s已经有“%s”了。", "%s has %q already", t.VillageAround(in).Name, a.Name)
	case old != nil:
		next.Area(old.ID).Name = a.Name
	default:
		next = withDrafts(t, []*alerts.Area{a})
	}
	return territoryText(next, s.Registry)
}
