// Package presence holds the soft state that stations exchange: who is connected, where people are, and whom each alarm
// has reached. It is all in memory, and never makes an event.
//
// The rule not to break: any message may be lost, late or repeated. Counts and delivery states only advance, and what
// matters is sent again.
package presence

import (
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/agreedtime"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Members() []gossip.Member
	SetWantsPositions(bool)
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
	Now() time.Time
}

// Devices are those that are connected to this station.
type Devices interface {
	// LocalPresence is who is connected and on duty.
	LocalPresence() api.Presence
	// Reachable counts by ring whom an alarm would reach.
	Reachable(api.ForecastQuery) []int
}

// Notifier reaches people who have no connected device.
type Notifier interface {
	// ReachesPeople reports whether it is a post's or centre's and can notify anybody, Lists whether its contacts file has a
	// number for a person.
	ReachesPeople() bool
	Lists(alerts.PersonID) bool
}

// Config is what a Tracker is made of.
type Config struct {
	Self    trust.Who
	Peer    Peer
	County  *county.County
	People  *people.Registry
	View    *view.View
	Monitor *monitor.Monitor
}

// Tracker is this station's part of the soft state, and what it has heard of the other stations'.
type Tracker struct {
	self     trust.Who
	peer     Peer
	clock    *agreedtime.Clock // the tables hold times of this machine; other stations and screens get the agreed time
	county   *county.County
	people   *people.Registry
	view     *view.View
	monitor  *monitor.Monitor
	devices  atomic.Pointer[Devices] // nil while the station starts
	notifier Notifier

	receipts   *receipts        // how many devices got each wave
	deliveries *deliveryTracker // which people got each wave
	positions  *positions
	colleagues *Colleagues
	connected  *presenceTable // who is connected at which station
	bells      bellTable      // who can be rung by which station
	forecasts  forecasts
	ticks      int // calls of Tick
}

// New returns a tracker that takes what other stations send.
func New(cfg Config) *Tracker {
	self, clock := cfg.Self.Station, agreedtime.New(cfg.Peer.Now)
	t := &Tracker{
		self: cfg.Self, peer: cfg.Peer, clock: clock, county: cfg.County, people: cfg.People, view: cfg.View, monitor: cfg.Monitor,
		receipts: newReceipts(self), deliveries: newDeliveryTracker(self), positions: newPositions(clock), connected: newPresenceTable(self),
		colleagues: newColleagues(clock),
	}
	t.view.Watch(t.deliveries.incidentChanged)
	// Malformed messages are dropped.
	t.peer.HandleTopic(receiptsTopic, t.receiveReceipts)
	t.peer.HandleTopic(deliveryTopic, t.receiveDelivery)
	t.peer.HandleTopic(forecastAskTopic, t.answerForecast)
	t.peer.HandleTopic(forecastReplyTopic, t.receiveForecast)
	t.peer.HandleTopic(presenceTopic, func(_ string, from alerts.StationID, b []byte) { _ = t.connected.merge(from, b) })
	t.peer.HandleTopic(bellsTopic, func(_ string, from alerts.StationID, b []byte) { _ = t.bells.merge(from, b) })
	t.peer.HandleTopic(positionsTopic, func(_ string, _ alerts.StationID, b []byte) { _ = t.positions.merge(b, t.county.Territory()) })
	t.peer.HandleTopic(askTopic, func(_ string, from alerts.StationID, b []byte) { _ = t.colleagues.receiveAsk(from, b) })
	t.peer.HandleTopic(answerTopic, func(_ string, from alerts.StationID, b []byte) { _ = t.colleagues.receiveAnswer(from, b) })
	return t
}

// SetNotifier must be called before anybody asks for candidates or watches positions. A notifier that reaches people needs
// the delivery status from other stations.
func (t *Tracker) SetNotifier(n Notifier) {
	t.notifier = n
	if n.ReachesPeople() {
		t.peer.SetWantsPositions(true)
	}
}

// SetDevices must be called before the first Tick.
func (t *Tracker) SetDevices(d Devices) { t.devices.Store(&d) }

// Tick sends what has changed, and drops what is old. One goroutine calls it, once a second.
func (t *Tracker) Tick() {
	t.ticks++
	if t.ticks%forgetEvery == 0 {
		t.forgetReceipts()
	}
	t.sharePositions()
	t.shareColleagues()
	t.updateDeliveries()
	t.sharePresence()
	t.shareBells()
}
