// Package clock keeps the time that a county's stations agree on. Posts and centres give it; a station that has it counts on
// by its monotonic clock, and follows them only in small steps.
//
// It never sets the machine's clock, and sends nothing: its user carries the Readings between stations.
//
// The one rule: once a time has settled, only Confirm, here or at another post, moves it by more than MaxStep. Texts are deleted
// and certificates end by this time, so expiry pauses after a confirmation that moves it far.
package clock
