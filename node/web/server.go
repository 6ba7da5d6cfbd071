package web

import (
	"context"
	"io/fs"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/inputs/plainhttp"
	"hivemesh/node/web/internal/bulletin"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/live"
	"hivemesh/node/web/internal/session"
)

// Config configures a Server.
type Config struct {
	Station  Station
	History  History              // nil: this station has no history
	Demo     bool                 // sign-in without credentials, on loopback only
	UI       fs.FS                // index.html, kiosk.html, patrol.html, dispatch.html and their assets
	Manual   fs.FS                // Markdown pages and pictures; nil: no manual
	WebRoot  func() []byte        // root certificate (DER) of the county's web authority; nil: it has none
	Registry *prometheus.Registry // shared with the rest of the station; nil: a new one
	Log      *zap.Logger          // nil: no logs
	Now      func() time.Time     // the time that the stations agree on; nil: the system clock

	// Colleagues exchanges the positions that phones show with other stations; nil: they show this station's people only.
	Colleagues live.Colleagues

	County string                         // name of the county
	Access *access.Service                // invitations, devices and passwords; nil: in memory only
	Text   func(phone, text string) error // queues an SMS; nil: this station has no modem
	Phones Phones                         // nil: every station serves the phones of its own people
	Bell   Bell                           // nil: no push app is ever subscribed
	Push   http.Handler                   // serves the paths of push apps; nil: there are none
	// Numbered says when each incident with a number was raised, whoever may see it; nil: texts are erased by id only.
	Numbered func(ctx context.Context, number string) (map[alerts.IncidentID]time.Time, error)
	// Named finds the people whose names have one alerts.NameKey; nil: all people are searched.
	Named func(name string) []alerts.Person
	// Places reads where somebody was seen; nil: words name landmarks only.
	Places alerts.Places

	DemoPhones DemoPhones // nil: the station has no simulated modem
	Phrases    Phrases    // what loudspeakers say; nil: nothing can be recorded here
	Upgrades   Upgrades   // nil: this station has no part in them
	Inputs     Inputs     // nil: this station has no table of inputs

	Clock countyClock // nil: the time of Now is always known, and cannot be confirmed

	Ledgers ledgers // nil: this station keeps no history

	Factors secondFactors // nil: passwords are refused if the county demands a second factor

	Signals plainhttp.Inputs // takes what is sent to the URLs of inputs; nil: there are none

	Previews MapPreviews   // of base maps; nil: a map is only put in force at once
	Changes  ChangeHistory // who changed what; nil: this station does not say
	CatchUp  func()        // puts recorded rules, territory and stations in force; nil: they are as soon as they are recorded

	StationHealth StationHealth   // nil: this station does not know it
	ModemTests    ModemTests      // nil: no modem can be tested from here
	LineTests     ModemTests      // nil: no telephone line can
	Settings      stationSettings // nil: this station keeps none
	Maintenance   maintenance     // nil: no station can be looked into from here
	Covered       CoveredStore    // nil: this station keeps no covered ground
	Warnings      warnings        // nil: this station keeps no warnings
	Costs         costs           // nil: this station knows of no texts or calls

	AccessLog      accessLog      // nil: this station keeps no log of access
	TrustedProxies []netip.Prefix // whose X-Forwarded-For is believed, besides this machine's

	Lists        Lists        // nil: no list can be imported here
	PeopleTables PeopleTables // nil: people cannot be exported here

	StationList StationList                                  // nil: villages and stations cannot be changed here
	Pairing     Pairing                                      // nil: no box can be paired here
	Retirements retirements                                  // nil: no box can be replaced or expelled here
	CountyTitle string                                       // the county's name as people write it; may be empty
	Planned     func() []api.StationInfo                     // the villages and stations that have no box; nil: there are none
	Replaced    func() map[alerts.StationID]alerts.StationID // the present box for each replaced one; nil: there are none
}

// withDefaults fills in what is nil and has a default.
func (cfg Config) withDefaults() Config {
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Clock == nil {
		cfg.Clock = plainClock(cfg.Now)
	}
	if cfg.WebRoot == nil {
		cfg.WebRoot = func() []byte { return nil }
	}
	if cfg.CatchUp == nil {
		cfg.CatchUp = func() {}
	}
	if cfg.Registry == nil {
		cfg.Registry = prometheus.NewRegistry()
	}
	if cfg.Bell == nil {
		cfg.Bell = noBell{}
	}
	if cfg.Access == nil {
		cfg.Access = access.NewInMemory()
	}
	return cfg
}

// Server serves a station's API, pages and websockets.
type Server struct {
	router     *router
	hub        *live.Hub
	health     *healthServer
	enrolment  *enrolServer
	accessLog  *accessServer
	signals    http.Handler
	unwatch    func()         // ends the subscription to changes of stations and bulletins
	endWaits   func()         // answers the requests that wait for the record
	background sync.WaitGroup // work that continues after a response
}

// New returns a running server. It opens no port: pass Handler to an http.Server, and shut that down before Close.
func New(cfg Config) *Server {
	cfg = cfg.withDefaults()
	s, st := &Server{}, cfg.Station
	p := &parts{
		members: st, health: st, county: st, incidents: st, submitter: st, governor: st, photos: st, responders: st, deliveries: st,
		signer: st, registry: st, maps: st, readLog: st, changes: noConfigChanges{}, history: cfg.History, phones: cfg.Phones, phrases: cfg.Phrases, bell: cfg.Bell,

		mapPreviews: cfg.Previews, accessLog: cfg.AccessLog, factors: cfg.Factors, sources: rightSourcesOf(st), warnings: cfg.Warnings, costs: cfg.Costs,

		homes:    homes{st, cfg.Planned, cfg.Replaced},
		named:    cfg.Named,
		numbered: cfg.Numbered,
		views:    disclose.New(st),
		sessions: session.NewStore(st, cfg.Demo, cfg.Now), rateLimits: session.NewLimits(), attempts: newAttemptLimits(), access: cfg.Access,
		demo: cfg.Demo, countyName: cfg.County, countyTitle: cfg.CountyTitle, ui: cfg.UI, manualFS: cfg.Manual, webRoot: cfg.WebRoot, text: cfg.Text, now: cfg.Now,
		background: &s.background, metrics: newMetrics(cfg.Registry), log: cfg.Log.Named("web"),
	}
	if changes, ok := st.(ConfigChanges); ok {
		p.changes = changes
	}
	if cfg.StationHealth != nil {
		p.metrics.local = append(p.metrics.local, cfg.StationHealth.Metrics())
	}
	p.site = newSite(p)
	bulletins := bulletin.New(st)
	s.unwatch = st.Watch(func(c api.Change) { p.site.onChange(c); bulletins.Note(c) }) // before the hub's, which tells clients of a new station
	s.hub = live.New(live.Config{
		Incidents: st, County: st, Presence: st, Colleagues: cfg.Colleagues, Views: p.views,
		Sessions: p.sessions, Limits: p.rateLimits, DevicesOf: cfg.Access.Devices.Of, Now: cfg.Now, KnownTime: cfg.Clock.KnownTime,
		Registry: cfg.Registry, BadInput: p.metrics.bad,
		Gave: func(who alerts.PersonID, numbers []uint64) {
			p.notes.gave(accessline.Line{What: "live", Who: who}, numbers)
		},
	})
	closed, endWaits := context.WithCancel(context.Background())
	s.endWaits = endWaits
	p.buildShared(closed, s.hub, writePathOf(cfg))
	s.router, s.health, s.enrolment = newRouter(p), newHealthServer(p), newEnrolServer(p)
	s.router.push, s.router.proxies, s.accessLog = cfg.Push, cfg.TrustedProxies, newAccessServer(p)
	s.signals = s.router.mountSignals(cfg.Signals)
	for _, subject := range []interface{ routes(*router) }{
		s.health, s.enrolment, s.accessLog,
		newSessionServer(p), newRecoveryServer(p), newPeopleServer(p), newRegisterServer(p), newBellServer(p), newAuditServer(p),
		newHeldServer(p), newConfigServer(p, cfg.StationList), newMapServer(p), newStationServer(p), newCellServer(p), newRaiseServer(p),
		newVisitServer(p),
		newActionServer(p, cfg.Places), newIncidentServer(p), newDispatchServer(p), newTeamServer(p), newNearbyServer(p), newCommTestServer(p), newPhotoServer(p),
		newHistoryServer(p), newBoardServer(p), newDutyServer(p), newSilenceServer(p), newSocketServer(p), newPageServer(p),
		demoPhoneServer{cfg.DemoPhones, cfg.Demo},
		newTerritoryFileServer(p),
		newPhraseServer(p),
		inputServer{cfg.Inputs},
		newReviewServer(p),
		ledgerServer{cfg.Ledgers, p.attempts, p.now},
		newBulletinServer(p, bulletins),
		upgradeServer{cfg.Upgrades, p.tracker},
		newRulesFormServer(p),
		newListServer(p, cfg.Lists, cfg.PeopleTables),
		stationListServer{cfg.StationList},
		pairingServer{cfg.Pairing},
		retirementServer{cfg.Retirements},
		clockServer{cfg.Clock},
		modemTestServer{cfg.ModemTests},
		lineTestServer{modemTestServer{cfg.LineTests}},
		maintenanceServer{cfg.Maintenance},
		settingsServer{cfg.Settings},
		stationHealthServer{cfg.StationHealth, p.county, cfg.Settings},
		coveredServer{cfg.Covered, p.county, p.incidents},
		warningServer{p.warnings},
		newSlipServer(p),
		changeServer{cfg.Changes, p.tracker, p.views},
		newDocServer(p), // last: it describes the routes before it
	} {
		subject.routes(s.router)
	}
	return s
}

// Handler serves all routes.
func (s *Server) Handler() http.Handler { return s.router.handler }

// InputHandler serves the URLs of inputs and nothing else, also over plain HTTP. It is for a listener on the station's own network.
func (s *Server) InputHandler() http.Handler { return s.signals }

// SetDraining moves this station's clients to others before it stops for a while, and keeps them there until it is called
// with false.
func (s *Server) SetDraining(yes bool) {
	if s.health.draining.Store(yes); yes {
		s.hub.MoveClients()
	}
}

// Clients returns how many sockets said hello and are open.
func (s *Server) Clients() int { return s.hub.Clients() }

// LocalPresence is who is connected to this station and on duty.
func (s *Server) LocalPresence() api.Presence { return s.hub.LocalPresence() }

// Reachable counts, for each ring, the connected people on duty whom the alarm would call. People working on another
// alarm are not counted.
func (s *Server) Reachable(a api.ForecastQuery) []int { return s.hub.Reachable(a) }

// AnswerInvitation answers a post or centre at which a phone uses an invitation of this station, or which searches its log of access,
// and a box that has lines for that log.
func (s *Server) AnswerInvitation(from alerts.StationID, request []byte) []byte {
	if answer, asked := s.accessLog.answer(from, request); asked {
		return answer
	}
	return s.enrolment.answerInvitation(from, request)
}

// Close closes every websocket with 4004, and waits until all goroutines have ended.
func (s *Server) Close() {
	s.unwatch()
	s.endWaits()
	s.hub.Close()
	s.background.Wait()
}
