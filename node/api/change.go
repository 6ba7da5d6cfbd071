package api

import "hivemesh/alerts"

// Change is one change at this station. Exactly one group of fields is set, besides Alone.
type Change struct {
	Alone bool // no other change waits, and the caller holds no lock: a watcher may do brief work before it returns

	Incident *alerts.Incident // its new view; Cursor is the record's position
	Cursor   Cursor
	Urgent   bool // it may start or end an alarm, and precedes other changes

	Event alerts.Hash // an event whose Kept changed
	Kept  Kept

	Refused *Refusal // an event made here was refused

	Wave          int // the wave of ReceiptsOf whose Counts changed
	Counts        Counts
	ReceiptsOf    alerts.IncidentID
	DeliveryOf    alerts.IncidentID // the incident whose Delivery changed
	Delivery      DeliveryStatus
	Stations      bool // the list of stations changed
	ConfigChanged bool // rules, territory or base map changed
	Retired       bool // with Stations: this one was replaced or expelled, and its kiosk needs the list even if it is the same
	Warnings      bool // a warning was sent, changed or ended
	Replies       bool // a reply to a warning came, or was read
}
