package api

import (
	"time"

	"hivemesh/alerts"
)

// Counts are numbers of devices by receipt state, each including the later ones.
type Counts struct {
	Sent     int `json:"sent"`
	Reached  int `json:"reached"`
	Opened   int `json:"opened"`
	Released int `json:"released"`
}

// WaveReceipts is the number of devices that a wave reached, over all stations.
type WaveReceipts struct {
	Wave     int `json:"wave"`
	Sent     int `json:"sent"`
	Reached  int `json:"reached"`
	Opened   int `json:"opened"`
	Answered int `json:"answered"`
}

// DeliveryUpdate is how far one wave got with one person, at one station or by one notifier.
type DeliveryUpdate struct {
	Person   alerts.PersonID
	Wave     int
	Rung     alerts.DeliveryStatus
	At       time.Time // by this machine's clock
	Notifier string    // empty: the websocket
	Reason   string    // for unreachable
	Opened   bool      // the alarm had been opened, even if it is released now
}

// DeliveryStatus is who was called to an incident, and how far the alarm got with each.
type DeliveryStatus struct {
	People []DeliveryRow
	More   int // number of people not listed
}

// DeliveryRow is one person of a DeliveryStatus.
type DeliveryRow struct {
	Person   alerts.PersonID       `json:"person"`
	Wave     int                   `json:"wave" doc:"the latest wave that called the person"`
	State    alerts.DeliveryStatus `json:"state" enum:"unreachable,sent,reached,opened,released" doc:"delivery of the alarm; the person's answer is in answer"`
	At       alerts.Stamp          `json:"at"`
	Home     alerts.StationID      `json:"home,omitempty"`
	Notifier string                `json:"carrier,omitempty" doc:"how it was delivered; absent: by websocket"`
	Reason   string                `json:"reason,omitempty" doc:"why the person is unreachable"`
	Answer   alerts.Kind           `json:"answer,omitempty" enum:"accepted,declined,en_route,on_scene,released"`
	Distance *float64              `json:"distance,omitempty" doc:"metres from the last known position, or from the home station"`
	Bell     BellSteps             `json:"bell,omitzero" doc:"what was tried beside the page, for the person's latest wave"`
}

// The ways to ring a telephone, as DeliveryRow.Notifier names them.
const (
	ByPush    = "push"
	BySMS     = "sms"
	ByCall    = "call"
	ByWebhook = "webhook"
)

// Why a telephone was not rung, besides alerts.RestQuietHours and alerts.RestDayOff.
const (
	BellWaiting    = "waiting"
	BellNoNumber   = "no_number"
	BellLandline   = "landline"
	BellNotNearest = "not_nearest"
	BellBudget     = "budget"
	BellShare      = "share"      // the unconfirmed alarm's source, or its kind of source, has used up its share
	BellAlike      = "alike"      // he has a message about an alike alarm
	BellCostly     = "costly"     // the incident has spent its half on calling again and further calls; see Cost
	BellCardLimit  = "card_limit" // see ShortageCardLimit
	BellEnough     = "enough"
	BellNoAnswer   = "no_answer"
	BellFailed     = "carrier_failed"
)

// What else may become of a call by a SIP line.
const (
	BellRinging     = "ringing"
	BellBusy        = "busy"
	BellWrongNumber = "wrong_number"
	BellStopped     = "stopped" // the station hung up before anybody picked up
	BellHungUp      = "hung_up" // the call ended before the message had been said once
	BellHeardOut    = "heard_out"
	BellKeyPressed  = "key_pressed"
)

// BellSteps says for each way to ring a telephone what became of it: sent, or why not. An empty one was not tried.
type BellSteps struct {
	Push    string `json:"push,omitempty" doc:"sent, quiet_hours or day_off"`
	SMS     string `json:"sms,omitempty" doc:"sent, waiting, quiet_hours, day_off, no_number, landline, not_nearest, budget, share, alike, costly, card_limit, enough, carrier_failed, or unknown: the sending station fell silent"`
	Call    string `json:"call,omitempty" doc:"as sms, and no_answer; sent: somebody or a mailbox picked up. By a SIP line also ringing, busy, wrong_number, stopped, hung_up, heard_out or key_pressed"`
	Webhook string `json:"webhook,omitempty" doc:"as sms"`
}

// Cost is an incident's account on one way of one station. Its extras are calling again, and calls beyond a wave's first 30.
type Cost struct {
	Station alerts.StationID `json:"station"`
	Way     string           `json:"way" enum:"sms,call,line" doc:"call is the modem's"`
	Left    int              `json:"left" doc:"of today's budget"`
	Spent   int              `json:"spent" doc:"today, on calling again and on calls beyond a wave's first 30"`
	Allowed int              `json:"allowed" doc:"how many more of those are sent before a dispatcher must go on"`
	Held    bool             `json:"held,omitempty" doc:"some wait for that now"`
}

// Equal reports whether two rows have the same content.
func (r DeliveryRow) Equal(o DeliveryRow) bool {
	near := r.Distance == nil && o.Distance == nil || r.Distance != nil && o.Distance != nil && *r.Distance == *o.Distance
	at := time.Time(r.At).Equal(time.Time(o.At))
	r.Distance, o.Distance, r.At, o.At = nil, nil, alerts.Stamp{}, alerts.Stamp{}
	return near && at && r == o
}

// Forecast is how many people an alarm would reach, and how many of them would come.
type Forecast struct {
	Rings    []RingForecast `json:"rings"`
	Asked    int            `json:"asked" doc:"stations asked for their connected people, including this one"`
	Answered int            `json:"answered" doc:"stations that answered in time"`
	Alarms   int            `json:"alarms" doc:"number of past alarms of the category that accept is based on"`
	Hours    bool           `json:"hours,omitempty" doc:"only alarms at this time of day were used"`
	Within   float64        `json:"within" doc:"accept counts acceptances within this many seconds"`
}

// RingForecast is the forecast for everybody within one ring.
type RingForecast struct {
	Ring      float64 `json:"ring" doc:"radius in metres"`
	People    int     `json:"people" doc:"registered people whom the alarm would call"`
	Reachable int     `json:"reachable" doc:"of these, on duty with a connected device, and not working on another alarm"`
	Accept    *int    `json:"accept,omitempty" doc:"of these, how many are expected to accept; absent: too few past alarms"`
}

// ForecastQuery is the alarm that a forecast is for.
type ForecastQuery struct {
	Category string
	Place    alerts.Place
	Rings    []float64
	Wide     bool // as for a wave that calls the public as well
}

// Position is where a person is.
type Position struct {
	Person alerts.PersonID `json:"person"`
	Point  alerts.Point    `json:"place"`
	At     time.Time       `json:"at"`             // by this machine's clock
	Step   alerts.Kind     `json:"step,omitempty"` // latest answer to the open incident that the person works on

	Accuracy int           `json:"accuracy,omitempty"` // metres; 0: not given
	ByHand   bool          `json:"by_hand,omitempty"`  // set on the map, not by the device
	Still    time.Duration `json:"still,omitempty"`    // how long before At the device came to Point
}

// Presence is who is connected to one station and on duty: units and people working on incidents by id, everybody as
// counts by map square and roles.
type Presence struct {
	Station   alerts.StationID
	At        time.Time // when this station received it
	Units     []alerts.PersonID
	Listeners []alerts.ListenerCount
}
