package web

import (
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
)

// oversight tells an auditor or admin which lines of the lists of reads and erasures concern his areas.
type oversight struct {
	*disclose.Outlook
	who       alerts.Subject
	territory *alerts.Territory
	incident  func(alerts.IncidentID) (*alerts.Incident, bool)
	past      History // nil: this station keeps none
	known     map[alerts.IncidentID]bool
}

// limited reports whether he oversees only a part of the county.
func (o *oversight) limited() bool {
	return o.who.Bounds != nil && slices.ContainsFunc(o.territory.Areas, func(a alerts.Area) bool { return !oversees(o.who.In(a.ID)) })
}

// covers reports whether an incident lies in his areas. One whose place this station cannot tell does not.
func (o *oversight) covers(ctx context.Context, in alerts.IncidentID) bool {
	if covered, asked := o.known[in]; asked {
		return covered
	}
	o.known[in] = false
	if i, ok := o.incident(in); ok {
		o.known[in] = oversees(o.who.Within(i.Raised.Place))
	} else if o.past != nil {
		f, _, ok, err := o.past.Steps(ctx, in, true)
		o.known[in] = ok && err == nil && oversees(o.who.In(f.Area))
	}
	return o.known[in]
}

// reads returns the readings of incidents in his areas, and the other readings at stations there.
func (o *oversight) reads(ctx context.Context, all []api.Read) (out []api.Read) {
	for _, r := range all {
		var his bool
		switch {
		case r.Incident != "":
			his = o.covers(ctx, r.Incident)
		case len(r.Listed) > 0:
			r.Listed = slices.DeleteFunc(slices.Clone(r.Listed), func(in alerts.IncidentID) bool { return !o.covers(ctx, in) })
			his = len(r.Listed) > 0
		default:
			his = oversees(o.At(r.Station))
		}
		if his {
			out = append(out, r)
		}
	}
	return out
}

func (s *auditServer) oversightOf(who alerts.Subject) *oversight {
	return &oversight{s.views.OutlookOf(who), who, s.county.Territory(), s.incidents.Incident, s.history, map[alerts.IncidentID]bool{}}
}

func oversees(who alerts.Subject) bool { return who.Has(alerts.Auditor, alerts.Admin) }
