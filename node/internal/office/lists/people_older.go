package lists

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// OlderCounty is a county as a station tells it whose program does not handle lists. The command line then plans by itself.
type OlderCounty struct {
	Stations  api.StationsResponse
	Territory api.ConfigView
	Rules     api.RulesResponse
	People    []api.PersonView
}

func (o OlderCounty) vocabulary() (*vocabulary, error) {
	var areas struct { // alerts.ParseTerritory would refuse a new county, which has no grid yet
		Features []struct {
			Properties struct{ ID, Name, Kind, Parent string }
		}
	}
	if err := json.Unmarshal([]byte(o.Territory.Text), &areas); err != nil {
		return nil, fmt.Errorf("read the county's territory: %w", err)
	}
	var territory alerts.Territory
	for _, f := range areas.Features {
		if p := f.Properties; p.Kind != "landmark" {
			territory.Areas = append(territory.Areas, alerts.Area{ID: p.ID, Name: p.Name, Kind: alerts.AreaKind(p.Kind), Parent: p.Parent})
		}
	}
	rules := &alerts.Rules{Skills: map[string]alerts.Text{}, Roles: map[alerts.Role]alerts.RoleRow{}}
	for _, s := range o.Rules.Skills {
		rules.Skills[s.ID] = s.Name
	}
	for _, r := range o.Rules.Roles {
		rules.Roles[r.ID] = r.RoleRow
	}
	var homes []place
	var listed []alerts.ListedStation
	for _, s := range o.Stations.Stations {
		homes = append(homes, place{string(s.ID), s.Name, s.Township})
		listed = append(listed, alerts.ListedStation{ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township})
	}
	stored := territory.Indexed()
	may := func(t *alerts.Territory, ids ...string) error {
		if a := t.Area(ids[0]); a != nil && stored.Area(a.ID) == nil {
			return alerts.Mistakef("“%s”还没有边界，这个站点的程序较旧，不认识它。请先升级", "%s has no border, so this station's older program does not know it: upgrade that first", a.Name)
		}
		return nil
	}
	return newVocabulary(rules, newNaming(stored.WithStations(listed), may), homes), nil
}

// Table is PeopleTable.
func (o OlderCounty) Table() (sheet.Table, error) {
	v, err := o.vocabulary()
	if err != nil {
		return sheet.Table{}, err
	}
	return v.table(o.People), nil
}

// Plan returns what a list would change, and what to send for each home.
func (o OlderCounty) Plan(file []byte, choices api.ListChoices) (api.ListPreview, map[alerts.StationID][]api.PersonForm, error) {
	v, err := o.vocabulary()
	if err != nil {
		return api.ListPreview{}, nil, err
	}
	forms := map[alerts.StationID][]api.PersonForm{}
	plan := func(ctx context.Context, in *Input) (*Plan, error) {
		pl := newPlanner(in, v, o.known(), time.Now())
		plan, changes, err := pl.plan(ctx)
		if err != nil {
			return nil, err
		}
		for home, all := range changes {
			for _, c := range all {
				forms[home] = append(forms[home], api.PersonForm{Person: c.ID, Name: c.Name, Phone: c.Phone, Grants: c.Grants, Skills: c.Skills})
			}
			if slices.ContainsFunc(all, func(c api.PersonChange) bool { return c.ID != "" && c.Grants != nil }) {
				addOnce(&plan.Notes, alerts.Textf("这个站点的程序较旧，查不出谁的哪个角色曾被单独停用。名单给出这样的角色会使它恢复，请核对。",
					"this station runs an older program, which does not tell whose single roles were ended; a row that gives such a role restores it"))
			}
		}
		return plan, nil
	}
	c, err := Kind{Columns: peopleColumns(), Plan: plan}.check(context.Background(), new(reader), alerts.Subject{}, file, choices, glossary{})
	if err != nil {
		return api.ListPreview{}, nil, err
	}
	return *c.preview, forms, nil
}

func (o OlderCounty) known() (all []*known) {
	for _, p := range o.People {
		k := &known{
			Person:  alerts.Person{ID: p.ID, Home: p.Home, Skills: p.Skills},
			contact: alerts.Contact{Name: p.Name, Phone: sheet.PlainPhone(p.Phone)},
			grants:  grantsOf(p),
		}
		k.ended = func(alerts.Role) bool { return len(k.grants) == 0 }
		all = append(all, k)
	}
	return all
}
