// Package people knows the county's people and their roles: from each station's register in force, or from county.yaml
// until it has one. It fetches registers, and prepares their next versions; it never makes an event.
//
// The rule not to break: whoever asks for a person gets an answer from memory. A revocation takes effect without waiting
// for the disk, another station or the record.
package people
