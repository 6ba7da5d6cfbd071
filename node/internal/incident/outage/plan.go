package outage

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/submit"
)

// station is a silent one.
type station struct {
	id        alerts.StationID
	name      string
	at        alerts.Place
	cell      alerts.CellID // of its place
	inVillage bool
	since     time.Time
	orEarlier bool // since is this station's start: it has not met the other
}

// matter is an incident to raise, about one station or many.
type matter struct {
	id    alerts.IncidentID
	about []station
}

// series is the incidents of one station, at most one a day, or of one cell's outages, at most one an hour. Their ids follow from
// the time, so that closed ones are found without reading any.
type series struct {
	name   string
	every  time.Duration
	layout string // writes a time as exactly as every
}

func (s series) id(at time.Time) alerts.IncidentID {
	return alerts.IncidentID(submit.DerivedID("silence|" + s.name + "|" + at.In(alerts.ChinaTime).Format(s.layout)))
}

func (s station) series() series { return series{"station|" + string(s.id), day, time.DateOnly} }

func (a asked) outages() series { return series{"cell|" + string(a.cell), time.Hour, "2006-01-02 15"} }

// asked is what has been raised about silent stations.
type asked struct {
	cell   alerts.CellID
	now    time.Time
	open   []*alerts.Incident // of all cells
	header func(alerts.IncidentID) (alerts.IncidentHeader, bool)
}

// plan returns what is to be raised in the cell, and its open incidents whose silence is over. silent is sorted by since.
func (a asked) plan(silent []station) (raise []matter, done []*alerts.Incident) {
	rest := slices.DeleteFunc(slices.Clone(silent), func(s station) bool {
		return s.cell != a.cell || slices.ContainsFunc(a.open, s.isAbout) || slices.ContainsFunc(a.closed(s.series()), s.isAnsweredBy)
	})
	for _, i := range a.open {
		switch {
		case i.Cell != a.cell:
		case !isOutage(i):
			if !slices.ContainsFunc(silent, func(s station) bool { return s.isAbout(i) }) {
				done = append(done, i)
			}
		default:
			all := len(rest)
			if rest = slices.DeleteFunc(rest, func(s station) bool { return s.orEarlier || s.since.Before(i.RaisedAt) }); all-len(rest) < Many {
				done = append(done, i) // those that are left are asked about singly once it is closed
			}
		}
	}
	for _, h := range a.closed(a.outages()) {
		if others := slices.DeleteFunc(slices.Clone(rest), func(s station) bool { return s.isAnsweredBy(h) }); len(rest)-len(others) >= Many {
			rest = others
		}
	}
	return a.due(rest), done
}

// due returns the incidents for stations that none is about yet.
func (a asked) due(rest []station) (out []matter) {
	hour := a.now.In(alerts.ChinaTime).Hour()
	add := func(of series, about []station) {
		id := of.id(a.now)
		if _, taken := a.header(id); !taken {
			out = append(out, matter{id, about})
		}
	}
	for k, s := range rest {
		switch {
		case a.now.Sub(s.since) < After:
			return out
		case k+Many <= len(rest) && rest[k+Many-1].since.Sub(s.since) <= together:
			add(a.outages(), rest[k:])
			return out
		case !s.inVillage || firstHour <= hour && hour <= lastHour:
			add(s.series(), rest[k:k+1])
		}
	}
	return out
}

// closed returns the closed incidents of a series within askAgain.
func (a asked) closed(of series) (out []alerts.IncidentHeader) {
	for ago := time.Duration(0); ago < askAgain; ago += of.every {
		if h, ok := a.header(of.id(a.now.Add(-ago))); ok && h.Status.Closed() {
			out = append(out, h)
		}
	}
	return out
}

func isOutage(i *alerts.Incident) bool { return i.Home() == i.Station }

func (s station) isAbout(i *alerts.Incident) bool { return !isOutage(i) && i.Home() == s.id }

// isAnsweredBy reports whether a closed incident was raised during this silence. Where its beginning is not known, a cancelled
// one is taken for that of an earlier silence.
func (s station) isAnsweredBy(h alerts.IncidentHeader) bool {
	return h.RaisedAt.After(s.since) || s.orEarlier && h.Status != alerts.StatusCancelled
}
