package api

import (
	"errors"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

// Cursor is a position in one cell's record. Everything up to Index was shown; some incidents may have been shown up to
// Seen, if that is greater.
type Cursor struct {
	Epoch, Index uint64
	Seen         uint64
}

// String returns the cursor as clients store it. They must not interpret it.
func (c Cursor) String() string {
	s := strconv.FormatUint(c.Epoch, 36) + "." + strconv.FormatUint(c.Index, 36)
	if c.Seen > 0 {
		s += "." + strconv.FormatUint(c.Seen, 36)
	}
	return s
}

// Furthest is the latest entry that a client with this cursor may have been shown.
func (c Cursor) Furthest() Cursor { return Cursor{Epoch: c.Epoch, Index: max(c.Index, c.Seen)} }

// WithSeen returns c for a client that was shown incidents up to an entry.
func (c Cursor) WithSeen(at Cursor) Cursor {
	if at.Epoch == c.Epoch && at.Index > max(c.Index, c.Seen) {
		c.Seen = at.Index
	}
	return c
}

// Before reports whether c is an earlier position than d in the same record.
func (c Cursor) Before(d Cursor) bool {
	return c.Epoch < d.Epoch || c.Epoch == d.Epoch && c.Index < d.Index
}

// errCursor says that a cursor was not issued by a station.
var errCursor = errors.New("is not a cursor that a station gave")

// ParseCursor accepts only what String returns.
func ParseCursor(s string) (Cursor, error) {
	epoch, rest, ok := strings.Cut(s, ".")
	index, seen, more := strings.Cut(rest, ".")
	if !ok || len(s) > 41 { // three numbers of at most 13 digits in base 36, and two dots
		return Cursor{}, errCursor
	}
	var c Cursor
	var err error
	if c.Epoch, err = strconv.ParseUint(epoch, 36, 64); err != nil {
		return Cursor{}, errCursor
	}
	if c.Index, err = strconv.ParseUint(index, 36, 64); err != nil {
		return Cursor{}, errCursor
	}
	if more {
		if c.Seen, err = strconv.ParseUint(seen, 36, 64); err != nil || c.Seen <= c.Index {
			return Cursor{}, errCursor
		}
	}
	if c.String() != s {
		return Cursor{}, errCursor
	}
	return c, nil
}

// IncidentCursor is HeaderCursor for an incident.
func IncidentCursor(i *alerts.Incident) Cursor {
	for k := len(i.Log) - 1; k >= 0; k-- {
		if l := &i.Log[k]; !l.Provisional {
			return Cursor{Epoch: l.Epoch, Index: l.Index}
		}
	}
	return Cursor{}
}

// HeaderCursor is the position of the incident's last recorded entry; zero if nothing is recorded yet.
func HeaderCursor(b alerts.IncidentHeader) Cursor {
	return Cursor{Epoch: b.Last.Epoch, Index: b.Last.Index}
}
