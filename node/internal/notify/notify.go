// Package notify climbs the ladder for each person whom an incident summons and no open page has reached: a text after ten
// seconds, then a call. It takes their answers, tells them of the end, and also informs groups, the loudspeaker and, from a box
// that is cut off, the post's duty number. All of that, and every try of a warning, goes through one exchange.
// Package sipline and those under notifiers send; package push has the ladder's first step.
//
// The rule not to break: numbers get into no record, no log, no message to another station, and no bundle. Stations agree on who
// sends only as well as the network allows: twice is better than never.
package notify

import (
	"context"
	"errors"
	"io"
	"net/url"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/internal/notify/modemcheck"
	"hivemesh/node/internal/notify/operatortexts"
	"hivemesh/node/internal/notify/quota"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/modem"
)

// Peer is what this package needs of the cluster. Its time is the county's: a box without a clock battery starts in 1970.
type Peer interface {
	Now() time.Time
	AgreedTime() (time.Time, bool)
	Cells() []alerts.CellID
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what a Notifier is made of.
type Config struct {
	Dir      string // the station's directory
	Settings config.Notifiers
	Peer     Peer
	Bell     *bell.Bell
	Presence *presence.Tracker
	Monitor  *monitor.Monitor
	Warnings *warning.Room

	// InForce returns Settings with the budgets and the duty number that count now; nil: those of Settings.
	InForce func() config.Notifiers
	// OpenModem opens the device of Settings.SMS; nil: it is a serial line.
	OpenModem func(device string) (io.ReadWriteCloser, error)
	// PassOn takes what comes to the station's number and is no answer, as lifeline.Line.Take does.
	PassOn func(context.Context, lifeline.Message) (lifeline.Taken, error)
	// Phrases returns the recordings that the loudspeaker plays for an alarm; nil: it plays tones.
	Phrases func(category string, place alerts.Place) [][]byte
	// Voice says what the line's calls say.
	Voice Voice
	// Recording returns the WAV file in which a desk says a warning, or nil if this station lacks it.
	Recording func(context.Context, alerts.WarningVoice) []byte
	// OpenLine opens the line of Settings.SIP; nil: sipline.Open.
	OpenLine func(sipline.Config) Dialler
}

// Notifier has the station's ways to reach people; it may have none.
type Notifier struct {
	cfg  Config
	bell *bell.Bell
	log  *zap.Logger // its lines may name people, and a webhook's password

	ctx     context.Context // ends at Close
	stop    context.CancelFunc
	running sync.WaitGroup // what is being sent

	// Set by Start.
	seenSince func(at, now time.Time) time.Time
	contacts  map[alerts.PersonID]map[string]string
	problems  []alerts.Text // in the files that the settings name
	unsent    bool          // some problems are not those of the line or the loudspeaker, which report their own
	modem     *modem.Modem
	line      Dialler
	ways      []*way
	saver     *saver

	mu              sync.Mutex // the tick, what is being sent and the modem's callbacks take it
	ladders         map[ladderKey]*ladder
	budget          quota.Budget
	alarms          map[alerts.IncidentID]*alarm
	inTransit       map[string]*inTransit // by number
	card            card
	sending         []*sending // the oldest first
	outdated        bool       // a key has answered an alarm since the tick, whose next calls wait for the next one
	firstTick       time.Time
	strangersLogged bool

	claims claims
	costs  costs

	tester     *modemcheck.Tester
	lineTester *modemcheck.Tester
	operator   *operatortexts.Inbox
}

// New returns a notifier that sends nothing before Start.
func New(cfg Config) *Notifier {
	if cfg.InForce == nil {
		cfg.InForce = func() config.Notifiers { return cfg.Settings }
	}
	n := &Notifier{
		cfg: cfg, bell: cfg.Bell, log: cfg.Monitor.PrivateLog().Named("carriers"),
		ladders: map[ladderKey]*ladder{}, alarms: map[alerts.IncidentID]*alarm{}, inTransit: map[string]*inTransit{},
		costs: costs{of: map[alerts.StationID]costsForm{}, refused: map[costKey]bool{}},
	}
	n.ctx, n.stop = context.WithCancel(context.Background())
	cfg.Peer.HandleTopic(claimTopic, n.receiveClaim)
	cfg.Peer.HandleTopic(costsTopic, n.receiveCosts)
	n.newModemRooms()
	return n
}

// Start opens the configured ways. seenSince returns since when something of a given time counts that this station first sees
// now. Close must be called after an error too.
func (n *Notifier) Start(seenSince func(at, now time.Time) time.Time) error {
	n.seenSince = seenSince
	n.cfg.Monitor.Trouble(n.troubles)
	n.cfg.Monitor.Hide(hideSecrets)
	n.cfg.Monitor.Gauges("hive_messages_waiting", "Messages to people without a live link that wait to be sent or sent again, by way.", []string{"way"}, func(sample monitor.Sample) {
		n.mu.Lock()
		defer n.mu.Unlock()
		for _, w := range n.ways {
			sample(float64(len(w.queue)), w.name)
		}
	})
	if n.cfg.Settings.Contacts != "" && !n.bell.Self.Kind.Trusted() {
		return alerts.Mistakef("carriers.contacts：本站的类型是 %s，而人员的电话只能存放在派出所和中心",
			"carriers.contacts: this is a station of kind %s; people's numbers are kept at police posts and centres only", n.bell.Self.Kind)
	}
	c := readChannels(n.cfg.Settings, n.signedTime)
	if !n.bell.Self.Kind.Trusted() {
		c.line = nil // lineTrouble says so
	}
	n.contacts, n.problems, n.unsent = c.contacts, c.problems, c.unsent
	for _, w := range n.problems {
		n.log.Warn(w.En)
	}
	n.mu.Lock() // the modem may have a text for us at once
	defer n.mu.Unlock()
	if n.openWays(c); len(n.ways) > 0 {
		n.loadLocked()
	}
	if n.cfg.Settings.SIP != nil {
		n.lineTester.AttachLine(n.testCall)
	}
	return nil
}

// hideSecrets takes out what may hold a password or a number.
func hideSecrets(cfg *config.Station) {
	set := &cfg.Notifiers
	if u, err := url.Parse(set.Webhook); err != nil {
		set.Webhook = monitor.LeftOut
	} else if set.Webhook != "" {
		set.Webhook = u.Scheme + "://" + u.Host
	}
	if len(set.Loudspeaker) > 1 {
		set.Loudspeaker = []string{set.Loudspeaker[0], monitor.LeftOut}
	}
	if set.SIP != nil {
		set.SIP = new(*set.SIP)
		for _, text := range []*string{&set.SIP.Number, &set.SIP.Login} {
			if *text != "" {
				*text = monitor.LeftOut
			}
		}
	}
	if set.DutyNumber != "" {
		set.DutyNumber = monitor.LeftOut
	}
}

// Close stops all ways. Nobody may call Tick any more.
func (n *Notifier) Close() (err error) {
	n.tester.Close()
	n.lineTester.Close()
	n.mu.Lock()
	n.stop() // with the lock, so that nothing begins during the wait
	n.mu.Unlock()
	if n.line != nil {
		err = n.line.Close() // which ends its calls
	}
	n.running.Wait()
	for _, w := range n.ways {
		if w.close != nil {
			err = errors.Join(err, w.close())
		}
	}
	if n.saver != nil {
		n.mu.Lock()
		n.saveLocked()
		n.mu.Unlock()
		n.saver.close()
	}
	return err
}

// Tick takes every step that is due. One goroutine calls it, once a second.
func (n *Notifier) Tick() {
	if len(n.ways) == 0 {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	now := time.Now()
	n.logStrangers(now)
	n.renewBudgetLocked()
	n.cfg.Presence.SetTexting(n.worksLocked(api.BySMS) || n.worksLocked(api.ByWebhook))
	n.cfg.Presence.SetCalling(n.worksLocked(byLine))
	n.cfg.Presence.SetShortages(n.shortagesLocked())
	n.cfg.Presence.SetWarningWays(n.warningWaysLocked())
	n.clearQueuesLocked()
	open := n.alarmsLocked(now)
	n.costsLocked(open, now)
	for _, a := range open {
		a.told = n.toldOfAlikeLocked(a)
		n.tellPlacesLocked(a, now)
		n.climbLocked(a, now)
	}
	n.followTransitLocked(now)
	n.standInLocked(now)
	n.followUpLocked(open, now)
	n.reviewCallsLocked()
	n.serveLocked()
	n.claimLocked(now)
	n.saveLocked()
}

// ReachesPeople reports whether this is a post or centre that can notify people. A village is never told where people are.
func (n *Notifier) ReachesPeople() bool {
	return n.bell.Self.Kind.Trusted() && (n.way(api.BySMS) != nil || n.way(api.ByWebhook) != nil || n.line != nil)
}

// Lists reports whether the contacts file has a person's number.
func (n *Notifier) Lists(who alerts.PersonID) bool { return n.contacts[who][api.BySMS] != "" }

// Modem returns the function that queues an SMS to any number, or nil if this is no post or centre with a modem.
func (n *Notifier) Modem() func(phone, text string) error {
	if n.way(api.BySMS) == nil || !n.bell.Self.Kind.Trusted() {
		return nil
	}
	return n.sendCode
}
