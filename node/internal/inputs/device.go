package inputs

import (
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/inputs/signal"
)

// selfTestLasts is how long after a sensor's test button its alarm is a drill. Gateways send the last value of that button
// again with every report, so that only its change counts.
const selfTestLasts = time.Minute

// onlineWithin is how soon after a lost device's report its gateway calls it online, if the report was the device's own.
const onlineWithin = 10 * time.Second

// device is what this station knows of one of its inputs.
type device struct {
	raising sync.Mutex                   // held while a signal is decided and raised, which may wait for the disk; guards what follows
	last    incident                     // the zero value: none is known
	active  time.Time                    // when it last gave a signal that belonged to last
	stuck   time.Time                    // since when it has signalled without an open incident
	told    map[api.InputFault]time.Time // when each last raised a small matter
	news    intake.RepeatFilter
	alarms  *rate.Limiter
	matters *rate.Limiter

	mu         sync.Mutex // never held while waiting; guards what follows
	memory     memory
	selfTestAt time.Time
	reportedAt time.Time // its last live message, even if the gateway called it offline
	version    uint64    // of the input
	versionAt  time.Time // when this station first saw it
	raisedAt   time.Time
	wasDrill   bool
}

// memory is what outlasts a restart. Gateways send the last values again then, and these must not raise anything twice.
type memory struct {
	Alarm      condition     `json:"alarm,omitzero"`
	SelfTest   bool          `json:"self_test,omitempty"`
	Offline    bool          `json:"offline,omitempty"`
	Silent     condition     `json:"silent,omitzero"`
	LowBattery condition     `json:"low_battery,omitzero"`
	Tampered   condition     `json:"tampered,omitzero"`
	Stuck      condition     `json:"stuck,omitzero"`
	NoBroker   condition     `json:"no_broker,omitzero"`
	Broken     condition     `json:"broken,omitzero"`
	Unlisted   condition     `json:"unlisted,omitzero"`
	NoAlarm    condition     `json:"no_alarm,omitzero"`
	NoCategory condition     `json:"no_category,omitzero"`
	Heard      time.Time     `json:"heard,omitzero"`
	Quiet      time.Duration `json:"quiet,omitempty"` // how long the station has listened since; no clock can falsify that

	Noticed string `json:"noticed,omitempty"` // what the sensor is in alarm for

	// What is known of the device under Topic.
	Topic   string         `json:"topic,omitempty"`
	Listing signal.Listing `json:"listing,omitempty"`
	Usable  signal.State   `json:"usable,omitempty"` // On for good after one such message: a button's reports lack its action
}

// hearAlarm notes a sensor's state. Its alarm is due again when it notices something more, such as gas beside smoke.
func (m *memory) hearAlarm(s signal.Signal) {
	before := strings.Split(m.Noticed, signal.Separator)
	isNew := func(one string) bool { return !slices.Contains(before, one) }
	more := m.Noticed != "" && slices.ContainsFunc(strings.Split(s.Noticed, signal.Separator), isNew)
	m.Alarm.Due = m.Alarm.Due || more
	m.Alarm.set(s.Alarm == signal.On)
	m.Noticed = s.Noticed
}

// hearFitness notes whether the device can raise an alarm at all. A gateway's list outweighs single messages.
func (m *memory) hearFitness(s signal.Signal) {
	switch {
	case s.Listing == signal.Publishing && m.Listing != signal.Unlisted:
	case s.Listing != 0:
		m.Listing = s.Listing
	}
	if s.Alarm != signal.Unsaid {
		s.Usable = signal.On
	}
	m.Usable = max(m.Usable, s.Usable)
	byMessages := m.Listing == 0 || m.Listing == signal.Publishing
	m.Unlisted.set(m.Listing == signal.Unlisted)
	m.NoAlarm.set(m.Listing == signal.Useless || byMessages && m.Usable == signal.Off)
}

// follow forgets what a gateway has said under another topic.
func (m *memory) follow(topic string) {
	if m.Topic != "" && m.Topic != topic {
		m.Offline, m.Listing, m.Usable = false, 0, signal.Unsaid
		m.hearFitness(signal.Signal{})
	}
	m.Topic = topic
}

// condition is something that holds for a while, and raises one incident each time.
type condition struct {
	On  bool `json:"on,omitempty"`
	Due bool `json:"due,omitempty"` // it has not raised its incident yet

	// Of a fault.
	Matter alerts.IncidentID `json:"matter,omitempty"` // the last that it raised
	Once   bool              `json:"once,omitempty"`   // the device will not say when it is over, so it lasts as long as the matter
}

func (c *condition) hear(s signal.State) {
	switch s {
	case signal.On:
		c.On, c.Due = true, c.Due || !c.On
	case signal.Off:
		c.On = false // a cover that was opened and closed again is still due
	case signal.Once:
		c.Due, c.Once = true, true
	}
}

func (c *condition) set(on bool) {
	c.On, c.Due = on, on && (c.Due || !c.On)
}

func newDevice(m memory) *device {
	return &device{
		memory: m, told: map[api.InputFault]time.Time{},
		alarms: rate.NewLimiter(rate.Every(alarmEvery), alarmsAtOnce), matters: rate.NewLimiter(rate.Every(matterEvery), mattersAtOnce),
	}
}

func (rc *Receiver) device(id alerts.InputID) *device {
	rc.mu.Lock()
	defer rc.mu.Unlock()
	if rc.devices[id] == nil {
		rc.devices[id] = newDevice(memory{})
	}
	return rc.devices[id]
}

// remember changes the memory of a device, and has it looked at and saved if more than its times has changed.
func (rc *Receiver) remember(d *device, change func(*memory)) memory {
	d.mu.Lock()
	defer d.mu.Unlock()
	before := d.memory
	change(&d.memory)
	if before.Heard, before.Quiet = d.memory.Heard, d.memory.Quiet; before != d.memory {
		wake(rc.look)
	}
	if before.Tampered.Due = d.memory.Tampered.Due; before != d.memory { // a covered camera says so each second
		wake(rc.save)
	}
	return d.memory
}

func (d *device) remembered() memory {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.memory
}

// hear notes all that a signal says except its alarm.
func (rc *Receiver) hear(id alerts.InputID, d *device, s signal.Signal) {
	now := rc.cfg.Peer.Now()
	rc.remember(d, func(m *memory) {
		m.follow(rc.topicOf(id))
		m.hearFitness(s)
		// Only the gateway ends what it has called offline: at its start it repeats a dead device's last report.
		back := m.Offline && s.Offline == signal.Off && time.Since(d.reportedAt) < onlineWithin
		if s.Offline != signal.Unsaid {
			m.Offline = s.Offline == signal.On
		}
		if !s.Stored {
			d.reportedAt = time.Now()
		}
		if !m.Offline && (!s.Stored || back) {
			m.Heard, m.Quiet = now, 0
			m.Silent.set(false)
		}
		if s.SelfTest != signal.Unsaid {
			if s.SelfTest == signal.On && !m.SelfTest && !s.Stored {
				d.selfTestAt = time.Now()
			}
			m.SelfTest = s.SelfTest == signal.On
		}
		m.Tampered.hear(s.Tamper)
		if m.LowBattery.hear(s.LowBattery); s.LowBattery == signal.Off {
			m.LowBattery.Due = false
		}
		if s.Broken != signal.Unsaid {
			m.Broken.set(s.Broken == signal.On)
		}
	})
}

// topicOf is called while a memory is changed, so that no memory goes back to an earlier topic.
func (rc *Receiver) topicOf(id alerts.InputID) string { return rc.recorded().inputs[id].Settings.Topic }

// modeOf returns what an input's signals do now. A test or pause ends by the stations' time, and also when this station has
// seen it last its length: its clock may stand still.
func (rc *Receiver) modeOf(in alerts.InputSet, d *device) alerts.InputMode {
	mode := in.ModeAt(rc.cfg.Peer.Now())
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.version != in.Version {
		d.version, d.versionAt = in.Version, time.Now()
	}
	switch {
	case mode == alerts.InputRevoked, mode != alerts.InputOn && time.Since(d.versionAt) < in.Lasts():
		return mode
	case time.Since(d.selfTestAt) < selfTestLasts:
		return alerts.InputTesting
	}
	return alerts.InputOn
}
