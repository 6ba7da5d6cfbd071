// Package disclose makes those parts of what a person is shown that responses and websocket frames have in common: what he
// may do in an incident, and what his areas leave him of people, desks and stations. It never changes an incident.
//
// The rule to keep: what both ways show is decided here, so that neither can show more than the other.
package disclose
