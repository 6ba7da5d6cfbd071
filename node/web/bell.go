package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Bell is what a station knows of the push apps that are subscribed to it.
type Bell interface {
	// Listening reports whether an app is subscribed here to one of a person's addresses.
	Listening(alerts.PersonID) bool
	// TestRing pushes a test to a person's apps after a delay. It does not block.
	TestRing(who alerts.PersonID, after time.Duration)
}

// noBell is the Bell of a station that pushes nothing.
type noBell struct{}

func (noBell) Listening(alerts.PersonID) bool          { return false }
func (noBell) TestRing(alerts.PersonID, time.Duration) {}

const (
	bellDoc    = "For the person and admins, at police posts, centres and the person's own station."
	setBellDoc = "For the person and admins, at a police post or centre. It answers when the change is recorded and in use at this station. " +
		"A shift of the roster overrides quiet hours and days off, and an open page that is on duty rings all the same."
	pushAddressDoc = "At a police post or centre. A person signed in with a card gets an address for that device, in place of its earlier one. " +
		"Whoever may invite the person gets one for a new device, whose id begins with `ntfy:`. The address ends with its device, " +
		"and with its maker's right until the person confirms it. " +
		"Only its hash is stored, so that it is shown once."
	confirmAddressDoc = "For the person, signed in with a card at a police post or centre. The address then ends with that device, and no longer " +
		"with its maker. To remove an address, end its device."
	testRingDoc = "For the person and whoever may invite them. It rings the apps that are subscribed at this station, also in quiet hours."
)

var (
	// bellChangeRate applies to one person: each change is an entry in the county's record, which every station keeps.
	bellChangeRate = session.Rate{PerSecond: 1. / 600, Burst: 10}
	// testRingRate applies to one person. It allows trying a phone's settings one by one.
	testRingRate = session.Rate{PerSecond: 1. / 60, Burst: 10}
)

// bellChangeTries limits how often a change is made again because another change of the register was recorded first.
const bellChangeTries = 4

// bellServer shows and changes how a person's telephone is rung.
type bellServer struct {
	members     Members
	county      County
	registry    PeopleRegistry
	tracker     eventTracker
	bell        Bell
	sources     rightSources
	attempts    *attemptLimits
	invitations *invitations
	phones      *phoneDirectory
	demo        bool
	now         func() time.Time

	turn chan struct{} // held from a change until it is recorded: of two that are pending, the record takes one
}

func newBellServer(p *parts) *bellServer {
	return &bellServer{
		members: p.members, county: p.county, registry: p.registry, tracker: p.tracker, bell: p.bell, attempts: p.attempts,
		sources: p.sources, invitations: p.invitations, phones: p.phoneDirectory, demo: p.demo, now: p.now, turn: make(chan struct{}, 1),
	}
}

func (s *bellServer) routes(r *router) {
	const path = "/v1/people/{person}/bell"
	add(r, signedIn, withDoc(get(path, "get-bell", "Get how a person's telephone is rung", "people"), bellDoc), s.showBell)
	add(r, signedIn, withDoc(post(path, "set-bell", "Set quiet hours and days off", 200, "people"), setBellDoc), s.setBell)
	add(r, signedIn, withDoc(post(path+"/addresses", "add-push-address", "Create a push address for one device", 200, "people"), pushAddressDoc), s.addAddress)
	add(r, signedIn, withDoc(post(path+"/test", "test-bell", "Ring a person's push apps as a test", 200, "people"), testRingDoc), s.testRing)
	add(r, signedIn, withDoc(post(path+"/confirm", "confirm-push-address", "Take over a push address that somebody else made", 200, "people"), confirmAddressDoc), s.confirmAddress)
	add(r, signedIn, withDoc(post("/v1/people/{person}/unrung", "preview-unrung", "Get who would lose a push address by a change of a person", 200, "people"), unrungDoc), s.unrungBy)
	add(r, signedIn, withDoc(get("/v1/unrung", "list-unrung", "List who loses a push address within 14 days, when its maker's role expires", "people"), unrungDoc), s.unrungSoon)
}

type bellOutput struct{ Body api.BellView }

func (s *bellServer) showBell(_ context.Context, c *call, in *personPath) (*bellOutput, error) {
	if c.who.Person != in.Person && !c.who.Has(alerts.Admin) {
		return nil, needsAdmin("only the person and admins may see and change this")
	}
	if _, ok := s.county.Person(in.Person); !ok {
		return nil, personNotFound()
	}
	contact, here := s.registry.Contact(in.Person)
	if !here {
		return nil, postsOnly("this station does not hold the person's settings")
	}
	now, b := s.now(), bellOf(contact)
	v := api.BellView{
		Rest: restView(b.Rest, now), HasNumber: contact.Phone != "", Addresses: addressViews(s.registry, b, c.who), Listening: s.bell.Listening(in.Person),
		Lifeline: b.Lifeline, Changeable: c.who.Kind.Trusted(),
	}
	if !s.county.Directory().OnShift(now)[in.Person] {
		v.Resting = b.Rest.At(now)
	}
	return &bellOutput{v}, nil
}

type setBellInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.SetBellRequest
}

func (s *bellServer) setBell(ctx context.Context, c *call, in *setBellInput) (*bellOutput, error) {
	was, err := s.showBell(ctx, c, &personPath{in.Person})
	if err != nil {
		return nil, err
	}
	station, err := bellAuthority(c, in.Body.PassOver)
	if err != nil {
		return nil, err
	}
	now := s.now()
	rest, err := parseRest(in.Body.Rest, now)
	if err != nil {
		return nil, err
	}
	if reflect.DeepEqual(restView(rest, now), was.Body.Rest) {
		return was, nil
	}
	if err := s.change(ctx, station, api.PersonChange{ID: in.Person, Rest: &rest}, in.Body.PassOver); err != nil {
		return nil, err
	}
	return s.showBell(ctx, c, &personPath{in.Person})
}

type testRingInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.TestRingRequest
}

type testRingOutput struct{ Body api.TestRingResponse }

func (s *bellServer) testRing(_ context.Context, c *call, in *testRingInput) (*testRingOutput, error) {
	if _, err := s.ringable(c.who, in.Person, true); err != nil {
		return nil, err
	}
	if wait := s.attempts.take(time.Now(), attempt{"test ring", string(in.Person), testRingRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "this person's telephone was tested too often", "alarms ring it all the same")
	}
	s.bell.TestRing(in.Person, time.Duration(in.Body.After)*time.Second)
	return &testRingOutput{api.TestRingResponse{Listening: s.bell.Listening(in.Person)}}, nil
}

// ringable returns a person who has a role, if w may invite them, or is that person and orSelf is set.
func (s *bellServer) ringable(w *session.Principal, id alerts.PersonID, orSelf bool) (alerts.Person, error) {
	p, ok := s.county.Person(id)
	if !ok || len(p.Roles) == 0 {
		return p, personNotFound()
	}
	if orSelf && w.Person == id || s.sources.Rights().MayInvite(w.Subject, p) {
		return p, nil
	}
	if alerts.MayInvite(w.Subject, w.HomeStation, p) {
		return p, outsideArea()
	}
	return p, api.NewProblem(http.StatusForbidden, "forbidden", "this is for the person's own enrolled phone, and for whoever may invite the person",
		"do it on that phone, or ask an admin")
}

// bellAuthority returns this station, which changes a bell with its own authority, unless it may not for this request.
func bellAuthority(c *call, passOver []alerts.StationID) (alerts.Subject, error) {
	switch {
	case !c.who.Kind.Trusted():
		return alerts.Subject{}, postsOnly("the bell can only be changed at police posts and centres")
	case len(passOver) > 0 && !c.who.Has(alerts.Admin):
		return alerts.Subject{}, needsAdmin("only an admin may pass over stations").At("body.pass_over")
	}
	return alerts.Subject{Station: c.who.Station, Kind: c.who.Kind}, requireSecure(c)
}

// change makes a change, and returns when it is in use here.
func (s *bellServer) change(ctx context.Context, station alerts.Subject, change api.PersonChange, passOver []alerts.StationID) error {
	use := attempt{"bell", string(change.ID), bellChangeRate}
	if change.AddPush != nil && (*change.AddPush)[0].Maker != "" { // others must not use up her own changes
		use = attempt{"bell by others", string(change.ID), bellChangeRate}
	}
	if wait := s.attempts.take(time.Now(), use); wait > 0 {
		return tooManyAttempts(wait, "this person's bell was changed too often", "the settings stay as they are")
	}
	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-ctx.Done():
		s.attempts.refund(use)
		return changeProblem(errors.New("earlier changes are not recorded yet"))
	}
	for try := 1; ; try++ {
		p, _ := s.county.Person(change.ID)
		taken, err := s.registry.ChangePeople(ctx, station, uuid.NewString(), p.Home, []api.PersonChange{change}, passOver...)
		if err != nil {
			s.attempts.refund(use)
			return changeProblem(err)
		}
		kept, err := s.tracker.await(ctx, taken, maxWait)
		if !kept.Recorded && err == nil {
			return api.NewProblem(http.StatusServiceUnavailable, "not_recorded", "the change is not recorded yet, and may still take effect",
				"try again when more stations are connected")
		}
		if kept.Refused != alerts.Stale || try == bellChangeTries {
			return err
		}
	}
}

func bellOf(c alerts.Contact) alerts.Bell {
	if c.Bell == nil {
		return alerts.Bell{}
	}
	return *c.Bell
}

func addressViews(registry PeopleRegistry, b alerts.Bell, asker *session.Principal) []api.PushAddressView {
	list := []api.PushAddressView{}
	for _, a := range b.Push {
		v := api.PushAddressView{Device: a.Device, Since: alerts.Stamp(a.Since), This: a.Device == asker.Device, Unconfirmed: a.Maker != ""}
		if v.Unconfirmed {
			maker, _ := registry.Contact(a.Maker)
			v.MadeBy = maker.Name
		} else if asker.Method == api.AuthCard {
			v.Newer = a.Through != "" && a.Through != asker.Device && a.Since.After(asker.ProvenAt)
		}
		list = append(list, v)
	}
	return list
}

// restView leaves out an absence that is over.
func restView(r alerts.Rest, now time.Time) api.RestView {
	v := api.RestView{DaysOff: r.DaysOff}
	if r.QuietFrom != r.QuietUntil {
		clock := func(minute int) string { return fmt.Sprintf("%02d:%02d", minute/60, minute%60) }
		v.QuietFrom, v.QuietUntil = clock(r.QuietFrom), clock(r.QuietUntil)
	}
	if r.AwayUntil.After(now) {
		v.AwayUntil = new(alerts.Stamp(r.AwayUntil.UTC()))
	}
	return v
}

// parseRest returns one form for settings that mean the same, so that saving them again changes nothing.
func parseRest(v api.RestView, now time.Time) (r alerts.Rest, err error) {
	if v.QuietFrom != v.QuietUntil {
		from, errFrom := time.Parse("15:04", v.QuietFrom)
		until, errUntil := time.Parse("15:04", v.QuietUntil)
		if errFrom != nil || errUntil != nil {
			return r, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "quiet hours need a beginning and an end", "give quiet_from and quiet_until, or neither").At("body.rest")
		}
		r.QuietFrom, r.QuietUntil = from.Hour()*60+from.Minute(), until.Hour()*60+until.Minute()
	}
	if slices.ContainsFunc(v.DaysOff, func(d time.Weekday) bool { return d < time.Sunday || d > time.Saturday }) {
		return r, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "a day off is not a day of the week", "give 0 for Sunday to 6 for Saturday").At("body.rest.days_off")
	}
	r.DaysOff = slices.Compact(slices.Sorted(slices.Values(v.DaysOff)))
	if v.AwayUntil != nil && time.Time(*v.AwayUntil).After(now) {
		r.AwayUntil = time.Time(*v.AwayUntil).UTC().Truncate(time.Second)
	}
	return r, nil
}
