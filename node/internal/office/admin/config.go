package admin

import (
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/office/losses"
)

// SetConfig puts new rules (KindRulesSet) or a new territory (KindTerritorySet) in force. It does not ask what the change
// takes away: callers do, with ConfigLosses.
func (o *Office) SetConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, text []byte) (api.Submitted, error) {
	next, err := o.propose(by, which, text)
	if err != nil {
		return api.Submitted{}, err
	}
	if was := o.county.Rules(); which == alerts.KindRulesSet && rights.WeakensSignIn(was.SignIn.Value(), next.Rules.SignIn.Value()) {
		if err := rights.CheckProven(was, by); err != nil {
			return api.Submitted{}, err
		}
	}
	return o.door.PutConfig(ctx, by, clientID, which, next.Version, next.Text)
}

func (o *Office) propose(by alerts.Subject, which alerts.Kind, text []byte) (*county.Proposal, error) {
	next, err := o.county.Propose(which, text, func(id alerts.PersonID) bool {
		_, known := o.people.Person(id)
		return known
	})
	if err == nil && which == alerts.KindRulesSet {
		err = o.people.CheckOwnRolesIn(by, next.Rules)
	}
	if err == nil && which == alerts.KindStationsSet {
		if err := o.checkNobodyMovesIn(by, next.Stations); err != nil {
			return nil, err
		}
		o.people.UsePeople() // another admin may just have moved somebody there
		if err := losses.CheckHomes(o.countyFor(by), o.county.Listed(), next.Stations); err != nil {
			return nil, api.NewConfigError(err)
		}
	}
	return next, err
}

// checkNobodyMovesIn refuses a list that lacks a village whose people have a change that is not recorded yet.
func (o *Office) checkNobodyMovesIn(by alerts.Subject, next []alerts.ListedStation) error {
	stays := make(map[alerts.StationID]bool, len(next))
	for _, s := range next {
		stays[s.ID] = true
	}
	for _, s := range o.county.Listed() {
		if stays[s.ID] {
			continue
		}
		if err := o.county.CheckTurn(by, "", &alerts.RegisterSet{Station: s.ID}); err != nil {
			return err
		}
	}
	return nil
}

// ConfigLosses says what new rules or a new territory would take away.
func (o *Office) ConfigLosses(by alerts.Subject, which alerts.Kind, text []byte) (api.ConfigLosses, error) {
	next, err := o.propose(by, which, text)
	if err != nil {
		return api.ConfigLosses{}, err
	}
	out := api.ConfigLosses{Version: next.Version}
	switch which {
	case alerts.KindRulesSet:
		out.Losses = losses.OfRules(o.countyFor(by), next.Rules)
	case alerts.KindStationsSet:
		out.Losses = losses.OfStations(o.countyFor(by), o.county.Listed(), next.Stations, next.Territory)
	default:
		out.Losses = losses.OfTerritory(o.countyFor(by), next.Territory)
	}
	out.Losses = append(out.Losses, o.lostPushes(by, next)...)
	if len(out.Losses) == 0 {
		out.Losses = []api.Loss{} // a list in JSON, not null
	} else {
		out.Confirm = losses.Confirmation(next.Text, out.Losses)
	}
	return out, nil
}

// lostPushes names those whose push address would end because its maker may no longer invite them.
func (o *Office) lostPushes(by alerts.Subject, next *county.Proposal) []api.Loss {
	l := api.Loss{
		Kind: "push",
		What: alerts.Textf("别人替这些人添加的推送地址将作废，锁屏后可能叫不到", "push addresses that others made for these people end, so their locked phones may not ring"),
		Do:   alerts.Textf("先请本人在自己手机的巡防页面上确认推送地址", "first have them confirm the addresses on their own phones"),
	}
	for _, u := range o.people.Unrung(people.Prospect{Rules: next.Rules, Territory: next.Territory, Stations: next.Stations}) {
		if len(u.Makers) == 0 {
			continue // she loses her last role, which another loss says
		}
		one := api.Loser{ID: u.Person}
		if p, _ := o.people.Person(u.Person); by.Has(alerts.Admin) {
			one.Name = p.Name
		}
		l.People = append(l.People, one)
	}
	if len(l.People) == 0 {
		return nil
	}
	return []api.Loss{l}
}

// countyFor returns all that this station knows of the county, to compare a change with.
func (o *Office) countyFor(admin alerts.Subject) losses.County {
	c := losses.County{Rules: o.county.Rules(), Territory: o.county.Territory(), Admin: admin, Now: o.peer.Now()}
	c.Incidents = slices.DeleteFunc(slices.Clone(o.view.Open()), (*alerts.Incident).IsTrouble)
	c.Inputs = o.county.Inputs()
	for _, h := range o.view.HeadersWhere(func(h *alerts.IncidentHeader) bool { return h.Status.Waits() }) {
		if i, ok := o.view.Incident(h.ID); ok {
			c.Incidents = append(c.Incidents, i)
		}
	}
	for _, p := range o.people.People() {
		secret, _ := o.people.CredentialsOf(p.ID)
		c.People = append(c.People, losses.Person{
			ID: p.ID, Name: p.Name, Home: p.Home, Grants: o.people.Grants(p.ID), Skills: p.Skills, HasPassword: secret.Password != "",
		})
	}
	older := o.county.OlderStations(alerts.FormatHome)
	for _, s := range slices.Concat(o.county.Stations(), o.county.Planned()) {
		c.Stations = append(c.Stations, losses.Station{Name: s.Name, Township: s.Township, Place: s.Place, Older: slices.Contains(older, s.ID)})
	}
	for _, cell := range o.county.CellViews() {
		if cell.Into == "" {
			c.Cells = append(c.Cells, losses.Cell{ID: cell.Cell, Townships: cell.Townships, Followed: cell.Followed})
		}
	}
	return c
}
