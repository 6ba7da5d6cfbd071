package warning

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// showsDoors reports whether a warning opens the lifeline households to their villages' responsible people.
func (r *Room) showsDoors(b *book) bool {
	return b.Terms.Move && !b.Terms.Drill && b.open(r.bell.Now())
}

// Doors returns a village's lifeline households to one of its responsible people, once each reading is on file.
func (r *Room) Doors(ctx context.Context, who alerts.Subject, id, village string) ([]api.WarningDoor, error) {
	b, err := r.findOpen(id)
	if err != nil {
		return nil, err
	}
	e, ok := newRoll(b, r.county(0)).entry(village)
	if !ok || !has(e.people, who.Person) {
		return nil, notCalled()
	}
	if !r.showsDoors(b) {
		return nil, problem(http.StatusForbidden, "forbidden", "households are shown only during a real warning to move", "", "只有真的要转移时，才能看要上门的人家")
	}
	if e.lacksDoors && len(e.doors) == 0 {
		return nil, api.NewProblem(http.StatusConflict, "doors_elsewhere", "this station does not have the village's households",
			"open the page at the police post or at the village's own box, or ring the township")
	}
	out := []api.WarningDoor{}
	for _, household := range e.doors {
		if err := r.cfg.Reads.RecordRead(ctx, who, alerts.EntryRead{Person: household, Why: alerts.ReadWarning}); err != nil {
			return nil, err
		}
		c, _ := r.bell.People.Contact(household)
		out = append(out, api.WarningDoor{ID: household, Name: c.Name, Address: c.Lifeline(), Phone: c.Phone})
	}
	return out, nil
}
