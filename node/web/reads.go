package web

import (
	"context"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

// ReadLog records who reads what is not for everybody.
type ReadLog interface {
	// RecordRead records that somebody opened a person's entry or a sealed incident, or with neither the list of reads: once an
	// hour. It records nothing while a station of the county runs an older program. Errors are those of Do.
	RecordRead(ctx context.Context, by alerts.Subject, r alerts.EntryRead) error
	// NoteListed notes that these sealed incidents stood in a list or on a live screen of somebody, which is recorded later, once a day
	// for each. It never blocks.
	NoteListed(by alerts.PersonID, list ...alerts.IncidentID)
	// HeldOf searches the records that this station follows for a person's part in incidents, the latest first.
	HeldOf(ctx context.Context, p alerts.PersonID) ([]api.HeldIncident, error)
}

const (
	readsDoc = "For auditors and admins, at stations that keep history: who opened a sealed incident, a person's entry or this list, and " +
		"who had sealed incidents in other lists or on a live screen, the latest first. Reading this list is recorded, too."
	maxReads = 500
)

// auditServer serves auditors and admins: who read what, and the erasure of texts.
type auditServer struct {
	county     County
	incidents  Incidents
	governor   Governor
	responders Responders
	registry   PeopleRegistry
	history    History // nil: this station keeps none
	numbered   func(ctx context.Context, number string) (map[alerts.IncidentID]time.Time, error)
	tracker    eventTracker
	views      *disclose.Views
	recorder   *readRecorder
	now        func() time.Time
}

func newAuditServer(p *parts) *auditServer {
	return &auditServer{
		county: p.county, incidents: p.incidents, governor: p.governor, responders: p.responders, registry: p.registry,
		history: p.history, numbered: p.numbered, tracker: p.tracker, views: p.views, recorder: p.recorder, now: p.now,
	}
}

func (s *auditServer) routes(r *router) {
	reads := get("/v1/reads", "list-reads", "List who read what", "people")
	reads.Description = readsDoc
	add(r, signedIn, reads, s.reads)
	list := get(erasuresPath, "list-erasures", "List orders to erase texts", "incidents")
	list.Description = "For admins and auditors; the latest first."
	add(r, signedIn, list, s.erasures)
	order := post(erasuresPath, "erase-texts", "Erase the texts of an incident", 202, "incidents")
	order.Description = eraseDoc
	add(r, signedIn, order, s.eraseTexts)
}

type readsInput struct {
	From  string `query:"from" maxLength:"40" doc:"from this day (2026-03-01, county time) or RFC 3339 time on"`
	To    string `query:"to" maxLength:"40" doc:"up to this day, included, or time, not included"`
	Limit int    `query:"limit" minimum:"1" maximum:"500" default:"100"`
}

type readsOutput struct {
	Body struct {
		Reads []api.ReadView `json:"reads"`
	}
}

func (s *auditServer) reads(ctx context.Context, c *call, in *readsInput) (*readsOutput, error) {
	if !c.who.Has(alerts.Auditor, alerts.Admin) {
		return nil, needsAdmin("who read what is for auditors and admins")
	}
	from, err := ParseDayOrTime(in.From, 0)
	if err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give a day, as 2026-03-01, or a time").At("query.from")
	}
	to, err := ParseDayOrTime(in.To, 1)
	if err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give a day, as 2026-03-01, or a time").At("query.to")
	}
	if to.IsZero() {
		to = s.now().AddDate(1000, 0, 0) // the county's time may have been ahead
	}
	past, err := requireHistory(s.history)
	if err != nil {
		return nil, err
	}
	list, err := s.readsFor(ctx, c.who.Subject, past, from, to, min(in.Limit, maxReads))
	if err != nil {
		return nil, err
	}
	s.recorder.recordRead(c.who.Subject, alerts.EntryRead{Why: alerts.ReadAudit})
	out := &readsOutput{}
	out.Body.Reads = []api.ReadView{}
	for _, r := range list {
		v := readView(s.county, s.registry, c.who, r)
		v.Name = s.responders.Responder(r.By).Name // whoever audits must know who it was
		if r.Incident != "" {
			v.Number = alerts.Number(r.Incident)
		}
		if r.Person != "" {
			v.Of = s.responders.Responder(r.Person).Name
		}
		out.Body.Reads = append(out.Body.Reads, v)
	}
	return out, nil
}

// readsFor returns the latest readings that concern the areas of who. It looks further back as needed, since those of other
// areas may be most of them.
func (s *auditServer) readsFor(ctx context.Context, who alerts.Subject, past History, from, to time.Time, most int) ([]api.Read, error) {
	o := s.oversightOf(who)
	if !o.limited() {
		return past.Reads(ctx, from, to, most)
	}
	for page := maxReads; ; page *= 4 {
		all, err := past.Reads(ctx, from, to, page)
		if own := o.reads(ctx, all); err != nil || len(own) >= most || len(all) < page {
			return own[:min(len(own), most)], err
		}
	}
}

// readView shows the reader as far as who asks may know him.
func readView(county County, registry PeopleRegistry, who *session.Principal, r api.Read) api.ReadView {
	v := api.ReadView{At: alerts.Stamp(r.At), By: r.By, Station: r.Station, Why: r.Why, Incident: r.Incident, Person: r.Person}
	for _, in := range r.Listed {
		v.Listed = append(v.Listed, api.ListedIncident{Incident: in, Number: alerts.Number(in)})
	}
	if p, ok := county.Person(r.By); ok {
		v.Roles = p.Roles
		if shown, visible := visibleTo(registry, who, p); visible {
			v.Name = shown.Name
		}
	}
	return v
}
