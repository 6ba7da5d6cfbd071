// Package session issues and checks the tokens of signed-in people, kiosks and residents' phones, and limits how much one
// session may ask. It never checks a password, card or key: its caller has done that before it opens a session.
//
// The rule to keep: a token names a person and never a role. Roles are read anew at every use, so that an ended role or device
// takes effect at once. Age ends no session: lifetime.go and watch.go say what it takes away.
package session
