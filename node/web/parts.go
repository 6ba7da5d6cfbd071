package web

import (
	"context"
	"io/fs"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/live"
	"hivemesh/node/web/internal/session"
)

// parts are what the servers of the routes are built from. Each constructor copies those that its server uses; nothing keeps
// the whole.
type parts struct {
	// The station.
	members    Members
	health     Health
	county     County
	incidents  Incidents
	submitter  Submitter
	governor   Governor
	photos     Photos
	responders Responders
	deliveries Deliveries
	signer     Signer
	registry   PeopleRegistry
	maps       Maps
	readLog    ReadLog
	changes    ConfigChanges
	history    History // nil: this station keeps none
	phones     Phones  // nil: every station serves the phones of its own people
	phrases    Phrases // nil: this station keeps none
	bell       Bell
	sources    rightSources
	homes      homes
	numbered   func(ctx context.Context, number string) (map[alerts.IncidentID]time.Time, error)
	named      func(name string) []alerts.Person

	mapPreviews MapPreviews // nil: this station makes none
	accessLog   accessLog   // nil: this station keeps none
	costs       costs       // may be nil

	// Alerts and websockets.
	intake       intake.Intake
	tracked      trackedSubmitter
	tracker      eventTracker
	sockets      sessionSockets
	watchBriefly func() // makes other stations report presence
	upgrade      func(w http.ResponseWriter, r *http.Request, token string)
	views        *disclose.Views

	// Sessions.
	sessions   *session.Store
	warnings   warnings // may be nil
	rateLimits *session.Limits
	attempts   *attemptLimits
	access     *access.Service
	factors    secondFactors

	// What several servers do alike.
	site           *site
	problems       *problemLog
	files          *staticFiles
	decisions      *decisions
	recorder       *readRecorder
	notes          *accessNotes
	phoneDirectory *phoneDirectory
	cards          *cardIssuer
	starter        *sessionStarter
	passwords      *passwords
	keys           *securityKeys
	invitations    *invitations
	registers      *registerWriter

	demo        bool
	countyName  string
	countyTitle string
	ui          fs.FS
	manualFS    fs.FS
	webRoot     func() []byte
	text        func(phone, text string) error // nil: this station has no modem
	now         func() time.Time
	background  *sync.WaitGroup // work that continues after a response
	metrics     *metrics
	log         *zap.Logger
}

// buildShared builds what several servers use, each after what it needs.
func (p *parts) buildShared(closed context.Context, hub *live.Hub, station writePath) {
	p.tracker = eventTracker{hub.TrackEvent, station, closed}
	p.sockets, p.watchBriefly, p.upgrade = hub, hub.WatchBriefly, hub.Upgrade
	p.problems, p.files = newProblemLog(p), &staticFiles{}
	p.tracked = trackedSubmitter{p.submitter, p.tracker, p.problems}
	p.intake = station.Intake().Through(p.tracked)
	p.decisions, p.recorder, p.registers = newDecisions(p), newReadRecorder(p), newRegisterWriter(p)
	p.phoneDirectory, p.cards, p.starter, p.keys = newPhoneDirectory(p), newCardIssuer(p), newSessionStarter(p), newSecurityKeys(p)
	p.passwords, p.invitations, p.notes = newPasswords(p), newInvitations(p), newAccessNotes(p)
}
