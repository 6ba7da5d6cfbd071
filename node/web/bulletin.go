package web

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/bulletin"
)

const (
	bulletinID  = "get-bulletin"
	bulletinDoc = "The notices and publicly answered proposals that stand in a village, named by its station. Residents' phones and " +
		"kiosks may read it. A station shows those of the cells that it follows. A proposal is answered with the event `published`."
	noticeDoc = "For a village's cadres and grid leaders, at its own station or at a post, and for the desk of its area. " +
		"A notice makes no sound, appears in no list of incidents, and ends by itself."
)

// bulletinServer serves the villages' bulletins, and takes notices and withdrawals.
type bulletinServer struct {
	index     *bulletin.Index
	members   Members
	homes     homes
	county    County
	incidents Incidents
	submitter Submitter
	tracker   eventTracker
	now       func() time.Time
}

func newBulletinServer(p *parts, index *bulletin.Index) *bulletinServer {
	return &bulletinServer{
		index: index, members: p.members, homes: p.homes, county: p.county, incidents: p.incidents, submitter: p.submitter, tracker: p.tracker, now: p.now,
	}
}

func (s *bulletinServer) routes(r *router) {
	const path = "/v1/bulletins/{station}"
	add(r, signedIn, withDoc(get(path, bulletinID, "Get a village's notices and answered proposals", "incidents"), bulletinDoc), s.read)
	add(r, signedIn, withDoc(post(path+"/notices", "post-notice", "Post a notice in a village", http.StatusAccepted, "incidents"), noticeDoc), s.post)
	add(r, signedIn, post(path+"/items/{id}/withdrawal", "withdraw-item", "Take a notice or an answered proposal off a bulletin", http.StatusAccepted, "incidents"), s.withdraw)
}

// village returns the bulletin of a station.
func (s *bulletinServer) village(st api.StationInfo) bulletin.Village {
	at, _ := intake.StationPlace(s.county.Territory(), st)
	return bulletin.Village{At: at, Is: func(home alerts.StationID) bool {
		now, _ := s.members.Issuer(home)
		return home == st.ID || now.Station == st.ID
	}}
}

// signer returns the caller as somebody for whom this station signs, wherever he signed in.
func (s *bulletinServer) signer(c *call) alerts.Subject {
	who, self := c.who.Subject, s.members.Self()
	who.Station, who.Kind = self.ID, self.Kind
	return who
}

// mayPost reports whether who may post in a village, and this station could then show the notice.
func (s *bulletinServer) mayPost(who alerts.Subject, st api.StationInfo) bool {
	if s.county.Rules().May(who, alerts.Action(alerts.KindPublished), nil) != nil {
		return false
	}
	at, placed := intake.StationPlace(s.county.Territory(), st)
	return placed && alerts.MayPostNotices(who, st.ID, at) && (st.Cell == "" || slices.Contains(s.county.Cells(), st.Cell))
}

type bulletinInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Manage  bool             `query:"manage" doc:"add what the asker may do"`
}

type bulletinOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.Bulletin
}

func (s *bulletinServer) read(_ context.Context, c *call, in *bulletinInput) (*bulletinOutput, error) {
	st, rules, who := s.homes.codeStation(in.Station), s.county.Rules(), s.signer(c)
	understood, village := s.members.Understands(alerts.FormatAffairs), s.village(st)
	manages := in.Manage && understood && !c.who.Resident
	shown := func(items []bulletin.Item) []api.BulletinItem {
		out := make([]api.BulletinItem, len(items))
		for k, p := range items {
			out[k] = api.BulletinItem{Words: p.Words, Answer: p.Answer, Code: p.Code, At: alerts.Stamp(p.At), Until: alerts.Stamp(p.Ends)}
			if manages && rules.MayWithdraw(who, p.Incident, st.ID, village.At) {
				out[k].ID = p.Incident.ID
			}
		}
		return out
	}
	notices, answers := s.index.Standing(village, s.now())
	out := api.Bulletin{Village: st.ID, Notices: shown(notices), Proposals: shown(answers)}
	if understood {
		out.AnswerWithin = rules.AnswerWithin().Seconds()
	}
	if manages {
		for _, st := range s.homes.all() {
			if s.mayPost(who, st) {
				out.Villages = append(out.Villages, api.BulletinVillage{ID: st.ID, Name: st.Name})
			}
		}
	}
	return &bulletinOutput{"no-store", out}, nil
}

type noticeInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Prefer  string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds until the event is recorded"`
	Body    api.NoticeRequest
}

func (s *bulletinServer) post(ctx context.Context, c *call, in *noticeInput) (*submittedOutput, error) {
	who := s.signer(c)
	st, known := s.homes.find(in.Station)
	if !known || !s.mayPost(who, st) {
		return nil, &alerts.Denied{Reason: "notices are posted by a village's cadres and grid leaders, at its own station or at a post of its cell, and by the desk of its area"}
	}
	id, village := "notice/"+cmp.Or(in.Body.ID, uuid.NewString()), s.village(st)
	text := &alerts.Published{Words: strings.TrimSpace(in.Body.Words), Until: new(in.Body.Until.UTC().Truncate(time.Millisecond))}
	if err := s.checkNotice(text, village, s.incidents.HasRaised(who.Person, id)); err != nil {
		return nil, err
	}
	who.Home = st.ID
	t, err := s.submitter.Raise(ctx, who, id, alerts.NewNotice(village.At))
	if err == nil {
		t, err = s.submitter.Do(ctx, who, t.Incident, id, nil, text)
	}
	if err != nil {
		return nil, err
	}
	s.tracker.track(t, who)
	return s.tracker.respond(ctx, c, in.Prefer, t)
}

// checkNotice refuses a notice before its first event is made. One that is sent again is not refused for its own first attempt.
func (s *bulletinServer) checkNotice(b *alerts.Published, village bulletin.Village, again bool) error {
	now := s.now()
	standing, _ := s.index.Standing(village, now)
	switch n := utf8.RuneCountInString(b.Words); {
	case !s.members.Understands(alerts.FormatAffairs):
		return api.NewProblem(http.StatusConflict, "older_stations", "stations run an older program, which knows no notices", "upgrade them first")
	case n == 0 || n > alerts.MaxNoticeWords:
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", fmt.Sprintf("words has %d characters, and 1 to %d are taken", n, alerts.MaxNoticeWords), "write a short notice").At("body.words")
	case again:
	case !b.Until.After(now) || b.Until.Sub(now) > alerts.MaxNoticeTime:
		return api.NewProblem(http.StatusUnprocessableEntity, "notice_end", fmt.Sprintf("until has passed, or is more than %d days ahead", alerts.MaxNoticeTime/(24*time.Hour)), "choose another day").At("body.until")
	case len(standing) >= alerts.MaxNotices:
		return api.NewProblem(http.StatusConflict, "bulletin_full", fmt.Sprintf("the village has %d notices, which is the limit", alerts.MaxNotices), "withdraw one first")
	}
	return nil
}

type withdrawalInput struct {
	Station alerts.StationID  `path:"station" maxLength:"64"`
	Item    alerts.IncidentID `path:"id" maxLength:"64"`
	Prefer  string            `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds until the event is recorded"`
	Body    api.WithdrawalRequest
}

func (s *bulletinServer) withdraw(ctx context.Context, c *call, in *withdrawalInput) (*submittedOutput, error) {
	who, st := s.signer(c), s.homes.codeStation(in.Station)
	village, d := s.village(st), action{Kind: alerts.KindPublished, ID: cmp.Or(in.Body.ID, uuid.NewString())}
	i, known := s.incidents.Incident(in.Item)
	if !known || !d.isRepeated(who.Person, i) && !(s.index.Lists(village, i) && s.county.Rules().MayWithdraw(who, i, st.ID, village.At)) {
		return nil, &alerts.Denied{Reason: "the village's bulletin has no such item, or it is not yours to withdraw"}
	}
	t, err := s.submitter.Do(ctx, who, i.ID, d.ID, nil, &alerts.Published{Withdrawn: true})
	if err != nil {
		return nil, err
	}
	s.tracker.track(t, who)
	return s.tracker.respond(ctx, c, in.Prefer, t)
}

// checkAnswer refuses an answer from somebody of another village, and whatever else would close a proposal.
func (s *actionServer) checkAnswer(who alerts.Subject, body alerts.Body, i *alerts.Incident) error {
	rules := s.county.Rules()
	switch b, publishes := body.(*alerts.Published); {
	case publishes && (b.Withdrawn || b.Until != nil):
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", "here published answers a proposal", "post and withdraw under /v1/bulletins").At("body")
	case publishes && !rules.AnswersFor(who, i):
		return &alerts.Denied{Reason: "a proposal is answered by whoever of its village has it in hand, or by the desk of its area"}
	case rules.ClosesUnanswered(who, body, i) && s.members.Understands(alerts.FormatAffairs):
		return api.NewProblem(http.StatusConflict, "unanswered", "a proposal closes with the answer to its author", "add the event published").At("body.kind")
	}
	return nil
}
