// Package conceal decides what stands in an event instead of the reporter of a sealed or silent incident, and instead of the
// places of a sealed one. It signs and stores nothing.
//
// The rule not to break: the id that her device gave the report never gets into an event. With it, a station could compute the
// incident's id and the alias for each person of its register.
package conceal

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// NeedsAlias reports whether a report must hide who makes it. A desk enters the reports of others, and the ids of kiosks,
// inputs and callers, which have a prefix, name no person.
func NeedsAlias(r *alerts.Rules, by alerts.Subject, b alerts.Raised) bool {
	personal := !strings.Contains(strings.TrimPrefix(string(by.Person), string(alerts.ResidentPerson(""))), ":")
	secret := b.Silent || r.Categories[b.Category].Sealed
	return secret && personal && !by.Dispatches()
}

// Alias returns the alias of a reporter, and the attachment that says whose it is. Its salt comes from the device's id for the
// report, so that a retry at any station gives the same alias.
func Alias(by alerts.PersonID, clientID string, in alerts.IncidentID, category string) (alerts.PersonID, *alerts.Attachment, error) {
	salt := sha256.Sum256([]byte("hivemesh alias " + clientID))
	who := &alerts.Attachment{Salt: salt[:], Incident: in, Category: category, Texts: []string{string(by)}}
	doc, err := wire.Canonical.Marshal(who)
	if err != nil {
		return "", nil, fmt.Errorf("hide the reporter: %w", err)
	}
	return by.AliasIn(sha256.Sum256(doc)), who, nil
}

// ClientID returns what an event under an alias has instead of the device's id, which may contain that of the report.
func ClientID(given string) string {
	if given == "" {
		return ""
	}
	sum := sha256.Sum256([]byte("hivemesh client " + given))
	return hex.EncodeToString(sum[:16])
}

// AsReporter reports whether a hidden reporter makes an event under her alias. What she does because her role is called, such as
// 我去, she does in her own name like everybody else.
func AsReporter(r *alerts.Rules, by alerts.Subject, k alerts.Kind) bool {
	move := r.MoveOf(k)
	return move.Own || alerts.PublicSide(by.Roles) && slices.Contains(move.By, alerts.Reporter)
}
