package web

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/submit/intake"
	"hivemesh/node/web/internal/disclose"
)

func sortedKeys[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }

type stationsOutput struct{ Body api.StationsResponse }

func (s *Server) stationViews() []api.StationView {
	list := []api.StationView{}
	for _, i := range s.station.Stations() {
		list = append(list, disclose.StationView(i))
	}
	return list
}

func (s *Server) stations(context.Context, *call, *struct{}) (*stationsOutput, error) {
	out := &stationsOutput{}
	out.Body.Stations = s.stationViews()
	return out, nil
}

type meshInput struct {
	Fold bool `query:"fold" doc:"include the hash of each record's folded state: equal hashes at equal indexes mean equal state. Expensive"`
}

type meshOutput struct{ Body api.MeshInfo }

func (s *Server) mesh(_ context.Context, _ *call, in *meshInput) (*meshOutput, error) {
	out := &meshOutput{Body: s.station.Mesh()}
	if !in.Fold {
		return out, nil
	}
	for k := range out.Body.Cells {
		c := &out.Body.Cells[k]
		// The record advances meanwhile, so that index and chain have to match the hash.
		if still := s.station.CellState(c.Cell); still != nil {
			if err := alerts.Try(func() { c.Fold = still.Hash().String() }); err != nil {
				return nil, api.NewProblem(503, "unreadable", "the disk does not give all of the record: "+err.Error(), "look at /readyz, and try again later")
			}
			c.Index, c.Chain = still.Index, still.Chain.String()
		}
	}
	return out, nil
}

type gridsOutput struct{ Body Territory }

func (s *Server) grids(context.Context, *call, *struct{}) (*gridsOutput, error) {
	out := &gridsOutput{Body: territoryView(s.station.Territory())}
	out.Body.Former = s.formerNames(alerts.KindTerritorySet)
	return out, nil
}

func cardText(c alerts.Card) api.CardText { return api.CardText{What: c.What, Do: c.Do, Dont: c.Dont} }

type rulesInput struct {
	Incident alerts.IncidentID `query:"incident" maxLength:"64" doc:"an incident that you may refer: marks the departments that have nobody for it"`
}

type rulesOutput struct{ Body api.RulesResponse }

func (s *Server) rules(_ context.Context, c *call, in *rulesInput) (*rulesOutput, error) {
	r := s.station.Rules()
	var unstaffed []alerts.Role
	if in.Incident != "" && c.who != nil {
		if i, ok := s.station.Incident(in.Incident); ok && r.May(c.who.Subject, alerts.Action(alerts.KindReferred), i) == nil {
			unstaffed = s.unstaffed(i)
		}
	}
	out := &rulesOutput{}
	out.Body.Version, out.Body.Former = r.Version, s.formerNames(alerts.KindRulesSet)
	out.Body.Categories = []api.CategoryView{}
	for _, id := range sortedKeys(r.Categories) {
		c := r.Categories[id]
		out.Body.Categories = append(out.Body.Categories, api.CategoryView{
			ID: id, Name: c.Name, Grade: c.Grade, Wanted: c.Wanted, Rings: emptyIfNil(c.Rings), Needs: c.Needs, Order: c.Order,
			Sealed: c.Sealed, Alarm: len(c.Rings) > 0, PoliceOnly: c.WakesPoliceOnly(), Wakes: emptyIfNil(c.Wakes),
			Level: cmp.Or(c.Level, alerts.LevelTownship), Handles: c.Handles, Sends: emptyIfNil(r.AssignableRoles(id)), Asks: c.Asks, Codes: c.Codes, Evidence: c.Evidence, Steps: c.Steps, Books: c.Books, Village: len(c.Village) > 0, Test: c.Test,
			Card: cardText(c.Card), CardEn: cardText(c.CardEn),
		})
	}
	out.Body.Skills = []alerts.Coded{}
	for _, id := range sortedKeys(r.Skills) {
		out.Body.Skills = append(out.Body.Skills, alerts.Coded{ID: id, Name: r.Skills[id]})
	}
	out.Body.Roles = []api.RoleView{}
	for _, id := range sortedKeys(r.Roles) {
		out.Body.Roles = append(out.Body.Roles, api.RoleView{ID: id, RoleRow: r.Roles[id], Unstaffed: slices.Contains(unstaffed, id)})
	}
	out.Body.Tallies = []api.TallyView{}
	for _, t := range r.Tallies {
		row := api.TallyView{ID: t.ID, Name: t.Name}
		if t.None != (alerts.Text{}) {
			row.None = &t.None
		}
		out.Body.Tallies = append(out.Body.Tallies, row)
	}
	out.Body.Moves = []api.MoveView{}
	for _, k := range r.PersonKinds() {
		m := r.MoveOf(k)
		out.Body.Moves = append(out.Body.Moves, api.MoveView{Kind: k, Field: alerts.FieldOf(k), By: emptyIfNil(m.By), At: m.At, From: m.From, Own: m.Own})
	}
	return out, nil
}

func emptyIfNil[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}

// maxPage bounds the incidents in one answer.
const maxPage = 500

type incidentsInput struct {
	Open     bool              `query:"open" doc:"only open incidents"`
	Category string            `query:"category" maxLength:"40"`
	Number   string            `query:"number" maxLength:"9" pattern:"^[0-9]{4} ?[0-9]{4}$" doc:"the number on a receipt"`
	Waiting  bool              `query:"waiting" doc:"only closed incidents that wait for you to verify them or make the follow-up call"`
	Limit    int               `query:"limit" minimum:"1" maximum:"500" default:"100"`
	Before   alerts.IncidentID `query:"before" maxLength:"64" doc:"last id of the previous page"`
}

type incidentsOutput struct{ Body api.IncidentsResponse }

// headersPerRead is how many headers are read at once: an answer that needs few of them does not copy all.
const headersPerRead = 256

// latestFirst yields the headers of the incidents seen before one (empty: of all), the latest first.
func (s *Server) latestFirst(before alerts.IncidentID, open bool) iter.Seq[alerts.IncidentHeader] {
	return func(yield func(alerts.IncidentHeader) bool) {
		for {
			page := s.station.HeadersBefore(before, open, headersPerRead)
			for _, b := range page {
				if !yield(b) {
					return
				}
			}
			if len(page) < headersPerRead {
				return
			}
			before = page[len(page)-1].ID
		}
	}
}

func (s *Server) incidents(_ context.Context, c *call, in *incidentsInput) (*incidentsOutput, error) {
	rules := s.station.Rules()
	if _, known := rules.Categories[in.Category]; in.Category != "" && !known {
		return nil, intake.UnknownCategory(rules, in.Category).At("query.category")
	}
	if in.Number != "" {
		if err := s.limitNumberLookup(c.who); err != nil {
			return nil, err
		}
	}
	out := &incidentsOutput{}
	out.Body.Incidents = []alerts.Shown{}
	out.Body.Cursor = map[alerts.CellID]string{}
	for _, cell := range s.station.Cells() { // before the incidents are listed, so that no change is skipped
		out.Body.Cursor[cell] = s.station.Cursor(cell).String()
	}
	number := strings.ReplaceAll(in.Number, " ", "")
	for b := range s.latestFirst(in.Before, in.Open) {
		if number != "" && alerts.Number(b.ID) != number {
			continue
		}
		if in.Category != "" && b.Category != in.Category {
			continue
		}
		if in.Waiting && !b.Status.Waits() {
			continue
		}
		i, ok := s.station.Incident(b.ID)
		if !ok {
			_, archived := s.station.Archived(b.ID) // in the meantime
			out.Body.Incomplete = out.Body.Incomplete || !archived
			continue
		}
		if number != "" && !rules.MayFindByNumber(c.who.Subject, i) {
			continue
		}
		shown, ok := rules.Show(c.who.Subject, i, s.station.Responder, s.station.Router())
		if !ok || in.Category != "" && shown.Category != in.Category { // the filter must not tell what a correction has sealed
			continue
		}
		s.views.AddActions(c.who.Subject, i, &shown)
		if in.Waiting && (shown.ShownNext == nil || shown.Waiting == "") {
			continue
		}
		if len(out.Body.Incidents) == min(in.Limit, maxPage) {
			out.Body.More = true
			break
		}
		out.Body.Incidents = append(out.Body.Incidents, shown)
		s.views.NoteListed(c.who.Subject, rules.ClassOf(c.who.Subject, i), i)
	}
	return out, nil
}

type incidentInput struct {
	ID alerts.IncidentID `path:"id" maxLength:"64"`
}

type openIncidentInput struct {
	ID  alerts.IncidentID `path:"id" maxLength:"64"`
	Why string            `query:"why" enum:"handling,check,audit,requested" doc:"why you open it, if it is sealed: this is recorded"`
}

type incidentOutput struct{ Body api.IncidentDetail }

func (s *Server) incident(_ context.Context, c *call, in *openIncidentInput) (*incidentOutput, error) {
	i, ok := s.station.Incident(in.ID)
	if !ok {
		return nil, s.incidentGone(c.who.Subject, in.ID)
	}
	rules := s.station.Rules()
	shown, ok := rules.Show(c.who.Subject, i, s.station.Responder, s.station.Router())
	if !ok {
		return nil, unknownIncident()
	}
	s.recordIncidentRead(c.who.Subject, i, in.Why)
	s.views.AddActions(c.who.Subject, i, &shown)
	out := &incidentOutput{Body: api.IncidentDetail{Shown: shown}}
	out.Body.Jurisdiction = s.jurisdiction(c.who, i)
	if rules.MaySeeReceipts(c.who.Subject, i) {
		for _, w := range i.Waves {
			out.Body.Receipts = append(out.Body.Receipts, disclose.WaveReceipts(i, w.Number, s.station.Receipts(i.ID, w.Number)))
		}
	}
	if alerts.Full(rules.ClassOf(c.who.Subject, i)) || i.InHand(c.who.Person) {
		out.Body.LedTo = s.relatedTo(c.who.Subject, i)
	}
	if shown.Mine != nil && shown.Mine.Raised {
		out.Body.GoesOn = s.mergedStatus(i)
		if root := s.mergeTarget(i); root != i { // the reporter sees who is coming to the incident that is worked on
			if on, ok := rules.Show(c.who.Subject, root, s.station.Responder, s.station.Router()); ok {
				out.Body.Coming, out.Body.OnScene, out.Body.Responders = on.Coming, on.OnScene, on.Responders
			}
		}
		if k, ok := s.station.Kept(i.First); ok {
			out.Body.Kept = &k
		}
	}
	return out, nil
}

type eventInput struct {
	Hash string `path:"hash" minLength:"64" maxLength:"64" pattern:"^[0-9a-f]+$"`
}

type eventOutput struct{ Body api.EventResponse }

// event returns how an event is stored. Only people who were given its hash can ask, and the answer says nothing about
// the incident.
func (s *Server) event(_ context.Context, _ *call, in *eventInput) (*eventOutput, error) {
	var h alerts.Hash
	if err := h.UnmarshalText([]byte(in.Hash)); err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give 64 hex digits").At("path.hash")
	}
	k, ok := s.station.Kept(h)
	if !ok {
		return nil, api.NewProblem(http.StatusNotFound, "unknown_event", "this station does not know the event", "it may still be on the way; ask again").At("path.hash")
	}
	out := &eventOutput{}
	out.Body.Event, out.Body.Kept = h, k
	return out, nil
}
