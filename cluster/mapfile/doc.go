// Package mapfile stores the county's base map, a file of up to 512 MB, and fetches it from other stations. The packages of
// a release travel in the same way, in a store of their own.
//
// It transfers small steps and pauses after each for as long as the step took, so that an alarm on the same link waits
// for one step at most. A transfer resumes after a restart, from any station that has the map.
//
// The one rule: a piece, from a peer or from disk, is used only after its hash was compared with the list that the
// record names.
package mapfile
