package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/session"
)

// checkAction refuses what the rules would accept but what cannot be meant: a person or skill that the county does not
// know, or a call to somebody whom alarms of the category never reach, so that the dispatcher would wait in vain.
func (s *actionServer) checkAction(w *session.Principal, d *action, i *alerts.Incident) error {
	by := w.Person
	if err := s.county.Rules().MayInTeam(w.Subject, d.body, mergeTarget(s.incidents, i)); err != nil {
		return err
	}
	if err := s.checkAnswer(w.Subject, d.body, i); err != nil {
		return err
	}
	if err := checkOwnReport(s.county.Rules(), w, d.body, i); err != nil {
		return err
	}
	switch b := d.body.(type) {
	case *alerts.Led:
		return s.checkLeader(b, i)
	case *alerts.SectorGiven:
		return checkSearcher(b.Person, mergeTarget(s.incidents, i))
	case *alerts.Messaged:
		return s.checkMessage(w.Subject, b, i)
	case *alerts.MediatorAsked:
		return s.nameMediators(by, b, i)
	case *alerts.Described:
		return s.checkDescription(i, b)
	case *alerts.Asked:
		return s.checkChosen(i.Raised.Category, b.Answers, "body.answers")
	case *alerts.TakenBack:
		return s.checkSlip(w.Subject, b, i)
	case *alerts.Returned:
		if !s.county.Rules().MayReturn(w.Subject, i) {
			return api.NewProblem(http.StatusConflict, "not_sent", "only somebody who was assigned, or is on the way, can return an incident", "if you cannot answer an alarm, decline it").At("body.kind")
		}
	case *alerts.Rated:
		if !mergeTarget(s.incidents, i).Status.Closed() {
			return api.NewProblem(http.StatusConflict, "not_over", "the incident is still being worked on", "rate it when the work is over").At("body.kind")
		}
	case *alerts.CheckedIn:
		return s.checkCheckIn(w.Subject, b, mergeTarget(s.incidents, i))
	case *alerts.SupportRequested:
		if (&alerts.Event{Kind: d.Kind, Client: d.ID}).MissedCheckIn() > 0 {
			return api.NewProblem(http.StatusUnprocessableEntity, "invalid", "stations use this id for a missed check-in", "use a random id").At("body.id")
		}
		if call := i.RecentSupportCall(w.Subject, s.now()); call != nil {
			p := api.NewProblem(http.StatusConflict, string(alerts.Stands), "your previous call for support is still open: all police roles and the dispatchers were called", "call again if nobody answers").At("body.kind")
			p.Lost = &api.Lost{Event: call.Event, Kind: alerts.KindSupportRequested, By: call.By, At: alerts.Stamp(call.At)}
			return p
		}
	case *alerts.SupportSettled:
		if call, _ := i.SupportCall(b.Call); call != nil && call.By != by && !w.Subject.Within(i.Raised.Place).Dispatches() {
			return &alerts.Denied{Reason: "a call for support is settled by its caller, or by the desk of its area"}
		}
	case *alerts.ReopenAsked: // the judge knows nobody's village
		return api.NewProblem(http.StatusForbidden, "forbidden", "a review group asks through its own list", "use POST /v1/reviews/{key}/reopen").At("body.kind")
	case *alerts.TakenOn:
		for _, desk := range s.county.Desks() {
			if in := desk.Incoming; in != nil && in.Event == b.Taking && in.By != by {
				p := api.NewProblem(http.StatusConflict, string(alerts.Stands), "somebody else is taking over this desk", "whoever takes the desk over acknowledges its incidents").At("body.taking")
				p.Lost = lostTo(in)
				return p
			}
		}
	case *alerts.Assigned:
		if p, known := s.county.Person(b.Person); !known {
			return unknownPerson("body.person")
		} else if len(p.Roles) == 0 {
			return hasLeft("body.person")
		}
	case *alerts.Referred:
		return s.checkStaffed(i, b.Department)
	case *alerts.WaveCalled:
		if !i.PlausibleWave(b.Number) {
			return api.NewProblem(http.StatusUnprocessableEntity, "invalid", fmt.Sprintf("wave %d: the next one is %d", b.Number, i.NextWave()), "omit the number").At("body.wave")
		}
		rules := s.county.Rules()
		if b.Wide && rules.CategoryOf(i).PoliceOnly() {
			return api.NewProblem(http.StatusUnprocessableEntity, "police_alone", "alarms of this category never call the public", "omit wide").At("body.wide")
		}
		for _, skill := range b.Skills {
			if _, known := rules.Skills[skill]; !known {
				p := api.NewProblem(http.StatusUnprocessableEntity, "unknown_skill", "the county's rules have no skill "+strconv.Quote(skill), "use one of the known skills").At("body.skills")
				p.Known = sortedKeys(rules.Skills)
				return p
			}
		}
		for _, id := range b.To {
			who, known := s.county.Person(id)
			if !known {
				return unknownPerson("body.to")
			}
			if who := rules.RolesCalledInstead(i, b.Wide, who.Roles); who != nil {
				p := api.NewProblem(http.StatusUnprocessableEntity, "not_woken", "alarms of this category do not call "+string(id),
					"call somebody with one of the roles named, or assign this person").At("body.to")
				p.Missing = who
				return p
			}
		}
	}
	return nil
}

// checkSlip refuses to take back what the person is not offered. The judge knows neither the time nor a kiosk's visitor.
func (s *actionServer) checkSlip(who alerts.Subject, b *alerts.TakenBack, i *alerts.Incident) error {
	offered := func(u alerts.ShownUndo) bool { return u.Event == b.Event && s.now().Before(time.Time(u.Until)) }
	if slices.ContainsFunc(s.views.Next(who, i).Undo, offered) {
		return nil
	}
	return api.NewProblem(http.StatusConflict, "too_late", "this cannot be taken back: somebody has acted on it, a day has passed, or it is not yours",
		"name an event of the incident's undo, or ask the desk").At("body.event")
}

// checkCheckIn refuses a timer that would not run. i is the incident that is worked on.
func (s *actionServer) checkCheckIn(who alerts.Subject, b *alerts.CheckedIn, i *alerts.Incident) error {
	if b.Minutes != 0 && i.Status.Closed() {
		return api.NewProblem(http.StatusConflict, string(alerts.Ended), "the incident is closed, so no timer runs", "tell somebody by telephone where you are").At("body.minutes")
	}
	return s.county.Rules().MayCheckIn(who, b, i)
}

// evidenceTimeout is how long the station searches other stations for a photo given as evidence. It usually has the
// photo already, since the client uploads it here.
const evidenceTimeout = 2 * time.Second

// checkEvidence refuses evidence that names a photo which no reachable station has. The answer is final (409, not 503):
// a client that kept retrying would hold back its later requests.
func (s *actionServer) checkEvidence(ctx context.Context, b alerts.Body) error {
	ctx, cancel := context.WithTimeout(ctx, evidenceTimeout)
	defer cancel()
	for _, photo := range alerts.EvidencePhotos(b) {
		if _, err := s.photos.Photo(ctx, photo); err != nil && !errors.Is(err, api.ErrPhotoAtPost) {
			return api.NewProblem(http.StatusConflict, "photo_not_here", api.ErrPhotoNotHere.Error(), "upload the photo to this station again").At("body.evidence").
				InChinese("照片没有保存下来，请重新拍照提交")
		}
	}
	return nil
}

// checkVoice refuses a voice message while a station of the county would refuse the event because of it.
func (s *actionServer) checkVoice(b alerts.Body) error {
	if len(alerts.VoicesIn(b)) == 0 {
		return nil
	}
	older := &api.OlderStationsError{}
	for _, st := range s.members.Stations() {
		if st.Format < alerts.FormatVoice {
			older.Stations = append(older.Stations, st.ID)
		}
	}
	if len(older.Stations) == 0 {
		return nil
	}
	return api.NewProblem(http.StatusConflict, "older_stations", "stations run an older program, which knows no voice messages: "+older.Names(),
		"write it, or upgrade them first").At("body.voice").InChinese("这些站点的程序太旧，还不能收语音：" + older.Names() + "。请改用文字")
}

func unknownPerson(where string) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "unknown_person", "the county has no such person", "use an id of GET /v1/people").At(where)
}

// complete adds what the station knows better than the client: the point of a named place, and the time of a sighting
// reported just now.
func (s *actionServer) complete(d *action, i *alerts.Incident) error {
	locate := func(p *alerts.Place) error {
		if p == nil {
			return nil
		}
		if p.Point == nil && p.Grid == "" {
			*p, _ = s.county.Territory().ResolveLandmark(*p, i.Raised.Place.Grid) // unknown names are kept as words
			return nil
		}
		at, err := s.county.Locate(*p)
		if err == nil {
			*p = at
		}
		return err
	}
	switch b := d.body.(type) {
	case *alerts.Appointed:
		if !b.Off {
			return intake.CheckNotPast("at", b.At, s.now())
		}
	case *alerts.Wished:
		return intake.CheckNotPast("at", b.At, s.now())
	case *alerts.Messaged:
		if b.Visit != nil {
			return intake.CheckNotPast("visit", *b.Visit, s.now())
		}
	case *alerts.Stepped:
		if b.Due != nil {
			return intake.CheckNotPast("due", *b.Due, s.now())
		}
	case *alerts.Clue:
		if b.SeenAt.IsZero() {
			b.SeenAt = s.now()
		} else if err := s.checkSeenAt(i, "seen_at", b.SeenAt); err != nil {
			return err
		}
		b.SeenAt = b.SeenAt.UTC().Truncate(time.Millisecond)
		if b.Seen { // a village's name does not say which part of it was searched
			s.placeSighting(&b.Place, i)
		}
		return locate(&b.Place)
	case *alerts.LastSeen:
		if err := s.checkSeenAt(i, "at", b.At); err != nil {
			return err
		}
		b.At = b.At.UTC().Truncate(time.Millisecond)
		s.placeSighting(b.Place, i)
		return locate(b.Place)
	case *alerts.CheckedIn:
		b.At, b.Began, b.Person = b.At.UTC().Truncate(time.Millisecond), s.now().UTC().Truncate(time.Millisecond), ""
	case *alerts.MeetingSet:
		return locate(b.Place)
	case *alerts.SectorsDrawn:
		return s.completeSectors(b, i)
	case *alerts.Transferred:
		if err := knownCell(s.county, b.To); err != nil {
			return err.At("body.to")
		}
	case *alerts.Corrected:
		return s.completeCorrected(b, i, locate)
	case *alerts.Responded:
		b.At = s.ownPlace(b.At)
		return locate(b.At)
	case *alerts.SupportRequested:
		b.Place = s.ownPlace(b.Place)
		return locate(b.Place)
	}
	return nil
}

// placeSighting gives a place in words the position that they name, read like a reporter's answer to where. A landmark comes
// first, being more exact than its village.
func (s *actionServer) placeSighting(p *alerts.Place, i *alerts.Incident) {
	if s.places == nil || p == nil || p.Point != nil || p.Grid != "" {
		return
	}
	here := i.Raised.Place.Grid
	if _, isLandmark := s.county.Territory().ResolveLandmark(*p, here); isLandmark {
		return
	}
	// Given the incident's point, Find would take the name of its village for that point.
	if at, _ := s.places.Find(p.Words, alerts.Place{Grid: here}); at.Point != nil {
		p.Point, p.Radius, p.Grid = at.Point, at.Radius, at.Grid
	}
}

// ownPlace returns where somebody says that he is, or nil if his device does not know. His action counts all the same.
func (s *actionServer) ownPlace(p *alerts.Place) *alerts.Place {
	if p != nil && p.Point != nil && !s.county.Territory().Locates(*p.Point, p.Radius) {
		return nil
	}
	return p
}

// completeCorrected adds the point of a named place, and what the new category says.
func (s *actionServer) completeCorrected(b *alerts.Corrected, i *alerts.Incident, locate func(*alerts.Place) error) error {
	rules := s.county.Rules()
	if _, known := rules.Categories[b.Category]; !known && b.Category != "" {
		return intake.UnknownCategory(rules, b.Category).At("body.category")
	}
	if err := locate(b.Place); err != nil {
		return err
	}
	if at := b.Place; at != nil && (at.Point == nil || s.county.Territory().FarFromCounty(*at.Point)) {
		return api.NewProblem(http.StatusUnprocessableEntity, "no_place", "the place is none of the county's", "give lon and lat, or a grid or landmark of GET /v1/grids").At("body.place")
	}
	rules.CompleteCorrected(b, i)
	return nil
}

// checkSeenAt refuses a sighting at an impossible time, or one too old to help the search.
func (s *actionServer) checkSeenAt(i *alerts.Incident, field string, at time.Time) error {
	if i.PlausibleSighting(at, s.now()) {
		return nil
	}
	return api.NewProblem(http.StatusUnprocessableEntity, "not_then", fmt.Sprintf("%s, %s, is in the future, or more than 30 days before the incident was raised", field, at.In(alerts.ChinaTime).Format(time.DateTime)),
		"check the date; a clue needs no time if it was just now").At("body." + field)
}

// checkChosen refuses the choice of somebody who is no mediator: whoever made it would believe that he is asked.
func (s *actionServer) checkChosen(category string, answers map[string]string, where string) error {
	for q, id := range s.intake.UnknownMediators(category, answers) {
		no := api.NewProblem(http.StatusUnprocessableEntity, "unknown_person", "there is no mediator "+strconv.Quote(string(id)), "choose one of GET /v1/mediators, or nobody").At(where + "." + q)
		for _, p := range s.views.Mediators(s.members.Self()) {
			no.Known = append(no.Known, string(p.ID))
		}
		return no
	}
	return nil
}
