package roomtest

import (
	"github.com/google/uuid"

	"hivemesh/alerts"
)

// Dispatcher works at Post.
const Dispatcher alerts.PersonID = "disp-li"

// NewID returns the id of an incident that does not exist yet.
func NewID() alerts.IncidentID { return alerts.IncidentID(uuid.NewString()) }

// Alert returns what a person raises of a category in Box's village, with the category's defaults and without texts.
func (c *Cluster) Alert(by alerts.PersonID, category string) *alerts.Raised {
	b := &alerts.Raised{Category: category, Place: alerts.Place{Grid: string(Box), Point: &alerts.Point{Lon: 116.5, Lat: 39.32}}}
	c.Rules.CompleteRaised(b, c.Subject(by))
	return b
}

// RecordClosed records n incidents that Dispatcher has raised and cancelled.
func (c *Cluster) RecordClosed(n int) (list []alerts.IncidentID) {
	c.t.Helper()
	for range n {
		in := NewID()
		c.Record(Post, Dispatcher, in, c.Alert(Dispatcher, "service"))
		c.Record(Post, Dispatcher, in, &alerts.Cancelled{Reason: "误报"})
		list = append(list, in)
	}
	return list
}
