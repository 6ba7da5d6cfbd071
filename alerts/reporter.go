package alerts

import (
	"slices"
	"strings"
)

// What the reporter may still do about an incident, and what others see of it.

// foundCode is the common prefix of resolution codes for a person who was found, unharmed or not.
const foundCode = "found"

// Found reports whether the alarm ended because the person was found: by its resolution code, or by an end
// request that a dispatcher followed.
func (i *Incident) Found() bool {
	if i.Ended == nil {
		return false
	}
	if l := i.Line(i.Ended.Event); l != nil {
		if b, ok := l.Event.Body.(*Resolved); ok {
			return strings.HasPrefix(b.Code, foundCode)
		}
	}
	return i.MergedInto == "" && i.saidFound()
}

// publicOutcomes are the resolution codes of alarms that say nothing of anybody's injuries or guilt. A kiosk shows the outcome
// to whoever stands there, and a reporter may be a passer-by. A county's own codes may mean anything, and are not told.
var publicOutcomes = []string{"found_safe", "dealt_with", "handed_police", "handed_service", "unfounded"}

// OutcomeFor returns what the reporter of m is told of how the alarm i has ended: a resolution code, "found" if he learns no
// more than that, or nothing. m is i, or was merged into it.
func (r *Rules) OutcomeFor(i, m *Incident) string {
	if i.Ended == nil || len(i.Waves) == 0 || r.Confidential(i) || r.Confidential(m) {
		return ""
	}
	switch code := resolvedWith(i); {
	case slices.Contains(publicOutcomes, code):
		return code
	case strings.HasPrefix(code, foundCode), i.Ended.Kind == KindStoodDown && i.Found():
		return foundCode
	}
	return ""
}

// resolvedWith returns the code of the latest ending, or "".
func resolvedWith(i *Incident) string {
	if l := i.Line(i.Latest[FieldOutcome].Event); l != nil {
		if b, ok := l.Event.Body.(*Resolved); ok {
			return b.Code
		}
	}
	return ""
}
