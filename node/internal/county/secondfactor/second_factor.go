// Package secondfactor checks the second factor that a county may demand with every password. It never checks a password and
// opens no session: its caller does both.
//
// The rule not to break: signing in never waits for another station. A factor counts here from the moment it is set up, and
// reaches the register's secrets, which only posts and centres hold, when the record can be reached.
package secondfactor

import (
	"context"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/accessline"
)

// liftLife is how long a lifted second factor waits for the admin's sign-in.
const liftLife = time.Hour

// Peer is what the room needs of the cluster.
type Peer interface {
	Now() time.Time
	Skew() time.Duration
	TimeDispute() (time.Time, bool)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
	HandleTopic(topic string, h cluster.TopicHandler)
}

// Config is what Factors is made of.
type Config struct {
	Self   trust.Who
	Dir    string // for a file that only the station may read
	Write  access.Write
	Peer   Peer
	KindOf func(alerts.StationID) (alerts.StationKind, bool)
	County *county.County
	People *people.Registry
	Door   people.Governor
	Log    *zap.Logger

	LacksTimeServer func() bool
}

// Factors checks codes, and sets and lifts second factors.
type Factors struct {
	cfg     Config
	wake    chan struct{}
	stop    context.CancelFunc
	running sync.WaitGroup
	saving  sync.Mutex // keeps the versions of the file in order

	mu     sync.Mutex
	state  state
	lifted map[alerts.PersonID]time.Time // until when, by this machine's clock
}

// New reads what the station has stored, and listens for the codes that other posts have taken.
func New(cfg Config) *Factors {
	f := &Factors{cfg: cfg, wake: make(chan struct{}, 1), lifted: map[alerts.PersonID]time.Time{}}
	f.load()
	cfg.Peer.HandleTopic(usedTopic, f.receiveUsed)
	return f
}

// Of returns the secret of a person's factor; empty: there is none.
func (f *Factors) Of(s alerts.Secret) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	if w, waits := f.state.Waiting[s.ID]; waits && w.appliesTo(s) {
		return w.Factor
	}
	return s.Factor
}

// SignIn checks the second factor of somebody who has given the right password. Whoever has none sets one up. Errors are
// problems.
func (f *Factors) SignIn(ctx context.Context, s alerts.Secret, code, offered string) error {
	if f.takeLift(s.ID) {
		f.set(s, "")
		f.note(ctx, "lift-factor", s.ID)
		return nil
	}
	if f.Of(s) != "" {
		return f.Confirm(s, code)
	}
	if err := f.CheckNew(s.Login, code, offered); err != nil {
		return err
	}
	f.set(s, offered)
	f.note(ctx, "new-factor", s.ID)
	return nil
}

// note writes a line about somebody of the staff into the log of access.
func (f *Factors) note(ctx context.Context, what string, whom alerts.PersonID) {
	if f.cfg.People.ListedAsStaff(whom) {
		accessline.Note(ctx, accessline.Line{Kind: accessline.Credentials, What: what, Whom: whom})
	}
}

// Confirm checks the code of a factor that the person has already. Errors are problems.
func (f *Factors) Confirm(s alerts.Secret, code string) error {
	secret := f.Of(s)
	switch {
	case secret == "":
		return api.NewProblem(http.StatusConflict, "no_factor", "the county demands a second factor, and you have none yet", "sign in again to set it up")
	case code == "":
		return api.NewProblem(http.StatusUnauthorized, "otp_needed", "the county demands a code with the password",
			"send it again with otp, the six digits from the authenticator app").At("body.otp")
	}
	return f.use(secret, code)
}

// CheckNew offers a new secret, or checks that the person's app has the one that was offered. It stores no factor. The secret
// comes back with the request, so that any post can finish what another began. Errors are problems.
func (f *Factors) CheckNew(login, code, offered string) error {
	if offered != "" && code != "" {
		return f.use(offered, code)
	}
	p := api.NewProblem(http.StatusUnauthorized, "otp_setup", "the county demands a second factor, which is not set up yet",
		"add factor to an authenticator app, and send the request again with otp and otp_secret").At("body.otp")
	p.Factor = newSetup(f.cfg.County.Title(), login)
	return p
}

// Lift lets one admin sign in once at this station with the password alone, which also removes his factor. Errors are
// alerts.Mistakes.
func (f *Factors) Lift(login string) (until time.Time, _ error) {
	secret, known := f.cfg.People.Credentials(login)
	person, _ := f.cfg.People.Person(secret.ID)
	switch {
	case !f.cfg.Self.Kind.Trusted():
		return until, alerts.Mistakef("村里的站点不验证密码。请在派出所或中心的机器上运行", "a village's station checks no passwords; run this at a post or centre")
	case !f.cfg.County.Rules().SignIn.Value().SecondFactor:
		return until, alerts.Mistakef("本县没有要求动态码，用密码就能登录", "the county demands no second factor; the password is enough")
	case !known:
		return until, alerts.Mistakef("没有 %q 这个登录名。也可以填电话或姓名", "there is no login %q; a telephone number or a name works too", login)
	case !person.Has(alerts.Admin):
		return until, alerts.Mistakef("%q 不是管理员。请管理员重新邀请此人", "%q is no admin; an admin can invite this person again", login)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	until = time.Now().Add(liftLife)
	f.lifted[secret.ID] = until
	return until, nil
}

func (f *Factors) takeLift(who alerts.PersonID) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	until := f.lifted[who]
	delete(f.lifted, who)
	return time.Now().Before(until)
}
