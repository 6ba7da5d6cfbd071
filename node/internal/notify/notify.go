// Package notify decides who gets a text, a webhook call or the loudspeaker, and when: those whom an alarm calls and no
// connected device has reached. Package notifiers sends them. It never makes an event.
//
// The rule not to break: numbers stay at posts and centres, and get into no record, no message to another station, and no
// bundle. A text says only what the public clue card says.
package notify

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/config"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/monitor"
	"hivemesh/node/internal/people"
	"hivemesh/node/internal/presence"
	"hivemesh/node/internal/view"
	"hivemesh/node/notifiers"
)

// Clock is the county's time: a box without a clock battery starts in 1970.
type Clock interface {
	Now() time.Time
	AgreedTime() (time.Time, bool)
}

// Config is what a Notifier is made of.
type Config struct {
	Self     trust.Who
	Settings config.Notifiers
	Clock    Clock
	County   *county.County
	People   *people.Registry
	View     *view.View
	Presence *presence.Tracker
	Monitor  *monitor.Monitor
	// SeenSince returns since when a wave of a given time counts that this station first sees now.
	SeenSince func(at, now time.Time) time.Time
}

// Notifier has the station's ways to reach people; it may have none. Tick is for one goroutine.
type Notifier struct {
	self      trust.Who
	settings  config.Notifiers
	county    *county.County
	people    *people.Registry
	view      *view.View
	presence  *presence.Tracker
	seenSince func(at, now time.Time) time.Time
	log       *zap.Logger // its lines may name people, and a webhook's password

	contacts       map[alerts.PersonID]map[string]string
	problems       []string           // in the contacts file
	queuesToPeople []*notifiers.Queue // in the order in which they are tried
	loudspeaker    *notifiers.Queue

	firstTick       time.Time
	strangersLogged bool
	tried           map[notificationKey]time.Time
	toldOf          map[notificationKey]string // without the wave: how the latest text named the incident
	seen            map[waveKey]time.Time      // when this station first saw a wave
}

// Open starts the configured notifiers.
func Open(cfg Config) (*Notifier, error) {
	n := &Notifier{
		self: cfg.Self, settings: cfg.Settings, county: cfg.County, people: cfg.People, view: cfg.View, presence: cfg.Presence,
		seenSince: cfg.SeenSince, log: cfg.Monitor.PrivateLog().Named("carriers"),
		tried: map[notificationKey]time.Time{}, toldOf: map[notificationKey]string{}, seen: map[waveKey]time.Time{},
	}
	cfg.Monitor.WarnPersonal(n.warnings)
	cfg.Monitor.Hide(hideSecrets)
	cfg.Monitor.Gauges("hive_messages_waiting", "Messages to people without a live link that wait to be sent or sent again, by way.", []string{"way"}, func(sample monitor.Sample) {
		for _, q := range n.queues() {
			sample(float64(q.Waiting()), q.Name())
		}
	})
	if !n.configured() {
		return n, nil
	}
	if err := n.readContacts(); err != nil {
		return nil, err
	}
	if err := n.startQueues(cfg.Clock); err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

func (n *Notifier) configured() bool {
	return n.settings.Contacts != "" || len(n.settings.Loudspeaker) > 0
}

// startQueues is the one list of the ways to notify.
func (n *Notifier) startQueues(clock Clock) error {
	start := func(one notifiers.Notifier) *notifiers.Queue {
		return notifiers.Start(one, n.log, n.alarmOpen, n.recordOutcome)
	}
	if n.settings.Webhook != "" {
		secret, err := readSecret(n.settings.Secret)
		if err != nil {
			return fmt.Errorf("carriers.webhook_secret: %w", err)
		}
		hook, err := notifiers.NewWebhook(n.settings.Webhook, secret, func() time.Time {
			if at, ok := clock.AgreedTime(); ok {
				return at
			}
			return clock.Now()
		})
		if err != nil {
			return fmt.Errorf("carriers.%w", err)
		}
		n.queuesToPeople = append(n.queuesToPeople, start(hook))
	}
	if n.settings.SMS != "" {
		n.queuesToPeople = append(n.queuesToPeople, start(notifiers.NewModem(n.settings.SMS)))
	}
	if len(n.settings.Loudspeaker) > 0 {
		l, err := notifiers.NewLoudspeaker(n.settings.Loudspeaker)
		if err != nil {
			return fmt.Errorf("carriers.%w", err)
		}
		n.loudspeaker = start(l)
	}
	return nil
}

// hideSecrets takes out what may hold a password: the webhook's path and the loudspeaker's arguments.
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
}

// Close stops the notifiers.
func (n *Notifier) Close() (err error) {
	for _, q := range slices.Backward(n.queues()) {
		err = errors.Join(err, q.Close())
	}
	return err
}

func (n *Notifier) queues() []*notifiers.Queue {
	if n.loudspeaker == nil {
		return n.queuesToPeople
	}
	return append(slices.Clone(n.queuesToPeople), n.loudspeaker)
}

// ReachesPeople reports whether this station can notify people, not only sound a loudspeaker.
func (n *Notifier) ReachesPeople() bool { return len(n.queuesToPeople) > 0 }

// CanText reports whether this station has a person's number for SMS.
func (n *Notifier) CanText(who alerts.PersonID) bool { return n.contacts[who]["sms"] != "" }

// Modem returns the function that queues an SMS to any number, or nil if this station has no modem.
func (n *Notifier) Modem() func(phone, text string) error {
	for _, q := range n.queuesToPeople {
		if q.Name() == "sms" {
			return func(phone, text string) error { return q.Put(notifiers.Message{To: phone, Text: text}) }
		}
	}
	return nil
}
