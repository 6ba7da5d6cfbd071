package web

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	heldDoc = "The entry in the register with your bell, incidents that you raised or were sent to with what you wrote, and who opened your entry. " +
		"What you reported in confidence is shown only on the device that made the report. A station tells what it holds itself: county centres hold every cell's record."
	showHeldDoc = "The same at a kiosk, for whoever has an invitation's code, which stays unspent. Sealed and silent incidents and all texts " +
		"are left out: somebody may look over the shoulder, or have come by the code."
)

// heldRate: the whole record is searched for each answer.
var heldRate = session.Rate{PerSecond: 1.0 / 60, Burst: 3}

// HeldIncidentView is a person's part in one incident as the API shows it.
type HeldIncidentView struct {
	ID       alerts.IncidentID `json:"id"`
	Number   string            `json:"number" doc:"what people call it by; empty if you only reviewed it"`
	Category string            `json:"category,omitempty"`
	At       alerts.Stamp      `json:"at" doc:"when you first had to do with it"`
	Raised   bool              `json:"raised,omitempty" doc:"you raised it"`
	Sent     bool              `json:"sent,omitempty" doc:"you were sent, or answered the alarm"`
	Wrote    []api.HeldText    `json:"wrote"`
	Years    int               `json:"kept_years" doc:"for how many years after the incident is archived its texts are kept"`
}

func heldView(rules *alerts.Rules, h api.HeldIncident) HeldIncidentView {
	v := HeldIncidentView{
		ID: h.ID, Number: alerts.Number(h.ID), Category: h.Category, At: alerts.Stamp(h.At), Raised: h.Raised, Sent: h.Sent,
		Wrote: emptyIfNil(h.Wrote), Years: rules.YearsKept(h.Category),
	}
	if h.Reviewed && !h.Raised && !h.Sent { // he knows it by its review only, and it may have been corrected since
		v.ID, v.Number, v.Category = alerts.IncidentID(alerts.ReviewKey(h.ID)), "", ""
	}
	return v
}

// recordedReads is a ReadLog that also finds the reads which the directory has forgotten by a wrong time.
type recordedReads interface {
	ReadsOf(context.Context, alerts.PersonID) (*alerts.Directory, error)
}

// heldServer shows people what the station holds about them.
type heldServer struct {
	members     Members
	county      County
	incidents   Incidents
	registry    PeopleRegistry
	readLog     ReadLog
	attempts    *attemptLimits
	recorder    *readRecorder
	invitations *invitations
	now         func() time.Time
}

func newHeldServer(p *parts) *heldServer {
	return &heldServer{
		members: p.members, county: p.county, incidents: p.incidents, registry: p.registry, readLog: p.readLog, attempts: p.attempts,
		recorder: p.recorder, invitations: p.invitations, now: p.now,
	}
}

func (s *heldServer) routes(r *router) {
	held := get("/v1/held", "get-held", "What this station holds about you", "people")
	held.Description = heldDoc
	add(r, signedIn, held, s.held)
	shown := post("/v1/held", "show-held", "What this station holds about whoever has an invitation", 200, "people")
	shown.Description = showHeldDoc
	add(r, anyone, shown, s.showHeld)
}

type heldOutput struct {
	Body struct {
		Person    api.PersonView        `json:"person"`
		Rest      api.RestView          `json:"rest" doc:"when your telephone is not rung"`
		Addresses []api.PushAddressView `json:"addresses" doc:"your devices that get pushes"`
		Station   alerts.StationID      `json:"station" doc:"that holds this"`
		Cells     []alerts.CellID       `json:"cells" doc:"whose records were searched"`
		At        alerts.Stamp          `json:"at"`
		Incidents []HeldIncidentView    `json:"incidents" doc:"the latest first"`
		Reads     []api.ReadView        `json:"reads" doc:"who opened your entry within a year"`
		Partial   bool                  `json:"partial" doc:"sealed and silent incidents and all texts are left out: the phone that reported them and police posts show them"`
	}
}

func (s *heldServer) held(ctx context.Context, c *call, _ *struct{}) (*heldOutput, error) {
	if c.who.Kiosk {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "a kiosk is not a person", "prove who you are with an invitation's code")
	}
	return s.heldBy(ctx, c.who, false)
}

func (s *heldServer) showHeld(ctx context.Context, c *call, in *invitationCodeInput) (*heldOutput, error) {
	i, err := s.invitations.invitation(c, in.Body.Code)
	if err != nil {
		return nil, err
	}
	if _, isKiosk := kioskStation(i.Person); isKiosk || i.Redeemed != nil || setsPasswordOnly(i) || i.IsSlip() {
		return nil, invitationNotFound()
	}
	p, ok := s.county.Person(i.Person)
	if !ok {
		return nil, invitationNotFound()
	}
	who := &session.Principal{HomeStation: p.Home}
	who.Person, who.Station = p.ID, s.members.Self().ID
	// Somebody else may have come by the code: the person finds this in the list of who opened his entry.
	s.recorder.recordRead(who.Subject, alerts.EntryRead{Person: p.ID, Why: alerts.ReadRequested})
	return s.heldBy(ctx, who, true)
}

func (s *heldServer) heldBy(ctx context.Context, who *session.Principal, public bool) (*heldOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"held", string(who.Person), heldRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "what is held about you was shown a moment ago", "print or save that page")
	}
	p, ok := s.county.Person(who.Person)
	if !ok {
		return nil, personNotFound()
	}
	list, err := s.readLog.HeldOf(ctx, who.Person)
	if err != nil {
		return nil, err
	}
	out := &heldOutput{}
	b := &out.Body
	contact, _ := s.registry.Contact(p.ID)
	b.Person = api.PersonView{PersonInfo: infoOf(p), Phone: contact.Phone, Grants: s.registry.Grants(p.ID), Lifeline: contact.Lifeline()}
	b.Rest, b.Addresses = restView(bellOf(contact).Rest, s.now()), addressViews(s.registry, bellOf(contact), who)
	b.Person.Name = cmp.Or(contact.Name, p.Name)
	b.Station, b.Cells, b.At, b.Partial = s.members.Self().ID, emptyIfNil(s.county.Cells()), alerts.Stamp(s.now()), public
	rules := s.county.Rules()
	b.Incidents, b.Reads = []HeldIncidentView{}, []api.ReadView{}
	for _, h := range list {
		if s.withholds(who.Subject, public, h) {
			continue
		}
		if public {
			h.Wrote = nil
		}
		if h.Sealed && !h.Raised && alerts.PublicSide(p.Roles) {
			h.Category = "" // he was called before the desk found what it is
		}
		b.Incidents = append(b.Incidents, heldView(rules, h))
	}
	reads := s.county.Directory()
	if record, ok := s.readLog.(recordedReads); ok {
		if reads, err = record.ReadsOf(ctx, p.ID); err != nil {
			return nil, err
		}
	}
	for l, r := range reads.Reads {
		if r.Person == p.ID {
			b.Reads = append(b.Reads, readView(s.county, s.registry, who, api.Read{EntryRead: *r, By: l.Event.Actor, Station: l.Event.Station, At: l.At}))
		}
	}
	return out, nil
}

// withholds reports whether an incident is left out, at a kiosk or on another device than the one that reported it. The answers
// of an archived incident are not at hand, so it counts as confidential if one of them could have made it so.
func (s *heldServer) withholds(who alerts.Subject, public bool, h api.HeldIncident) bool {
	rules := s.county.Rules()
	i, here := s.incidents.Incident(h.ID)
	if here && (public && rules.Confidential(i) || rules.KeptFromDevice(who, i)) {
		return true
	}
	c, known := rules.Categories[h.Category]
	secret := h.Silent || h.Sealed || c.Sealed || !known
	if public || len(h.Marks) == 0 {
		return secret && (public || who.Predates(h.At))
	}
	elsewhere := slices.ContainsFunc(h.Marks, func(m alerts.DeviceMark) bool { return !who.Made(m) })
	if !elsewhere || who.LetIn.IsZero() || who.Dispatches() || who.Has(alerts.Officer, alerts.Auditor) {
		return false
	}
	return secret || !here && c.MayBeKeptFromVillage()
}
