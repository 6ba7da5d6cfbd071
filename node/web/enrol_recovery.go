package web

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/sheet"
)

// bySMS is the maker of invitations that are sent to a person's registered number.
const bySMS alerts.PersonID = "sms"

const recoveryRemedy = "ask your grid leader or a village cadre for an invitation, face to face, or request a code by SMS at a police post's /enrol"

// recoveryServer serves people who have lost their device.
type recoveryServer struct {
	county      County
	registry    PeopleRegistry
	attempts    *attemptLimits
	access      *access.Service
	cards       *cardIssuer
	invitations *invitations
	notes       *accessNotes
	demo        bool
	text        func(phone, text string) error // nil: this station has no modem
	now         func() time.Time
	background  *sync.WaitGroup // work that continues after a response
	log         *zap.Logger
}

func newRecoveryServer(p *parts) *recoveryServer {
	return &recoveryServer{
		county: p.county, registry: p.registry, attempts: p.attempts, access: p.access, cards: p.cards, invitations: p.invitations,
		notes: p.notes, demo: p.demo, text: p.text, now: p.now, background: p.background, log: p.log,
	}
}

func (s *recoveryServer) routes(r *router) {
	add(r, anyone, withDoc(post("/v1/enrolments/lost", "lost-key", "Request a new invitation by SMS", 202, "session"), recoverBySMSDoc), s.recoverBySMS)
	add(r, anyone, withDoc(post("/v1/enrolments/kiosk", "lost-key-kiosk", "Get how to enrol a new phone", 200, "session"), recoverAtKioskDoc), s.recoverAtKiosk)
}

type phoneInput struct {
	Body struct {
		Phone string `json:"phone" minLength:"5" maxLength:"20" doc:"your registered phone number"`
	}
}

// recoverBySMS sends a new invitation to a known number. It answers before it looks the number up, so that the response
// does not reveal whether it is known.
func (s *recoveryServer) recoverBySMS(_ context.Context, c *call, in *phoneInput) (*struct{}, error) {
	if s.demo {
		return nil, api.NewProblem(http.StatusNotFound, "demo", "the demo county has no invitations", "sign in as anybody of GET /v1/people")
	}
	phone := numberIn(in.Body.Phone)
	if wait := s.attempts.take(time.Now(), attempt{"lost", c.from, recoveryRate}, attempt{"losts", "", allRecoveriesRate}, attempt{"text", phone, smsRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many requests for a code by SMS", "or ask your grid leader or a village cadre for an invitation")
	}
	s.background.Go(func() { s.textInvitation(phone) })
	return nil, nil
}

// textInvitation sends a link to somebody of the public side. Police, dispatchers and admins are invited in person
// only: phone numbers can be taken over.
func (s *recoveryServer) textInvitation(phone string) {
	who := s.byPhone(phone, func(p alerts.Person) bool { return alerts.PublicSide(p.Roles) && s.cards.mayIssueCard(p.ID, "") })
	if s.text == nil || who == "" {
		return
	}
	if s.attempts.take(time.Now(), attempt{"texts", "", allSMSRate}) > 0 {
		s.log.Warn("invitation not sent by SMS: rate limit reached")
		return
	}
	codes, err := s.access.Invitations.Invite(who, bySMS, s.now())
	if err == nil {
		s.notes.invited(accessline.Line{What: "invite-by-text"}, who)
		err = s.text(phone, "【蜂巢】点开链接，重新登录巡防页面（24小时内有效，勿转发）："+s.invitations.link(s.invitations.enrolStation(who), codes))
	}
	if err != nil {
		s.log.Warn("invitation not sent by SMS", zap.Error(err)) // the error names neither number nor person
	}
}

// byPhone is the only person accepted by ok who has this phone number; empty if there are several.
func (s *recoveryServer) byPhone(phone string, ok func(alerts.Person) bool) (found alerts.PersonID) {
	if phone == "" {
		return ""
	}
	for _, p := range s.county.People() {
		contact, here := s.registry.Contact(p.ID)
		if !here || numberIn(contact.Phone) != phone || len(p.Roles) == 0 || !ok(p) {
			continue
		}
		if found != "" {
			return "" // a shared number does not identify anybody
		}
		found = p.ID
	}
	return found
}

// numberIn leaves off the remark that may stand beside a number.
func numberIn(text string) string {
	return sheet.PlainPhone(strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' || r == '+' {
			return r
		}
		return -1
	}, sheet.Narrow(text)))
}

type remedyOutput struct {
	Body struct {
		Remedy string `json:"remedy" doc:"how to get an invitation"`

		Link    string           `json:"link,omitempty" doc:"never given; older programs answered with an invitation"`
		Digits  string           `json:"digits,omitempty" doc:"never given"`
		Until   *alerts.Stamp    `json:"until,omitempty" doc:"never given"`
		Inviter *api.StationName `json:"inviter,omitempty" doc:"never given"`
	}
}

// recoverAtKiosk does not look the number up: anybody can know it.
func (s *recoveryServer) recoverAtKiosk(_ context.Context, c *call, _ *phoneInput) (*remedyOutput, error) {
	if s.demo || !c.kiosk {
		return nil, api.NewProblem(http.StatusForbidden, "not_the_kiosk", "this is only possible at the station's own kiosk", recoveryRemedy).At("body")
	}
	out := &remedyOutput{}
	out.Body.Remedy = "a telephone number alone opens nothing: " + recoveryRemedy
	return out, nil
}
