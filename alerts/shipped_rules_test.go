package alerts

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"
)

func shippedRules(t testing.TB) *Rules {
	t.Helper()
	b, err := os.ReadFile("../configs/rules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var r Rules
	if err := yaml.UnmarshalWithOptions(b, &r, yaml.Strict()); err != nil {
		t.Fatal(err)
	}
	if err := r.Check(); err != nil {
		t.Fatal(err)
	}
	return &r
}

// A county that has not taken the shipped rows hears the same answers at its desk.
func TestTheUsualRaisesAreTheShippedRows(t *testing.T) {
	r := shippedRules(t)
	for id, c := range r.Categories {
		shipped := c.Raises
		c.Raises = nil
		r.Categories[id] = c
		if usual, own := raisesOf(r, id); own || !slices.Equal(usual, shipped) {
			t.Errorf("%s: without the key it has %v, and the shipped rows are %v", id, usual, shipped)
		}
	}
}

// The shipped rules keep the safety guarantees, whoever edits them.
func TestShippedTables(t *testing.T) {
	r := shippedRules(t)
	var ids, sealed, policeOnly, dull []string
	orders := map[int]string{}
	for id, c := range r.Categories {
		ids = append(ids, id)
		if c.Sealed {
			sealed = append(sealed, id)
		}
		if len(c.Rings) == 0 {
			dull = append(dull, id)
		} else if !hasAnyRole(c.Wakes, publicRoles) {
			policeOnly = append(policeOnly, id)
		}
		if c.Card.What == "" || c.Card.Dont == "" {
			t.Errorf("%s: the card does not say what it is, or what not to do", id)
		}
		if hasAnyRole(c.Wakes, []Role{Reporter}) {
			t.Errorf("%s wakes mere reporters", id)
		}
		if other, twice := orders[c.Order]; twice && c.Order != 0 {
			t.Errorf("%s and %s have one place on the kiosk", id, other)
		}
		orders[c.Order] = id
	}
	for name, list := range map[string]struct{ got, want []string }{
		"categories": {ids, strings.Fields(`abduction assistance dispute domestic_violence emergency errand fire fire_hazard fraud help inspection missing
			other panic proposal public_facility security security_hazard service sexual_assault suspicious test traffic violence visit`)},
		"sealed":      {sealed, []string{"domestic_violence", "sexual_assault"}},
		"police only": {policeOnly, strings.Fields("domestic_violence panic security sexual_assault suspicious violence")},
		"no alarm":    {dull, strings.Fields("assistance dispute errand fire_hazard fraud inspection other proposal public_facility security_hazard service visit")},
	} {
		slices.Sort(list.got)
		if diff := cmp.Diff(list.want, list.got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// In the shipped permissions, only trusted stations sign decisions (Check), roles of the public decide nothing, and
// auditors only correct the work of others.
func TestShippedMoves(t *testing.T) {
	r := shippedRules(t)
	notTheDesks := map[Kind]bool{KindSupervised: true, KindConcluded: true} // for supervisors and posts
	atTheDesk := []Kind{KindDeskAsked, KindDeskTaken, KindRosterPlanned}    // directory events for dispatchers
	for _, kind := range kindsWhere(func(row kindRow) bool { return row.maker != admins && !row.attaches() }) {
		if kind == KindLed {
			continue // it ends nothing, and a village that is cut off must be able to lead its own search
		}
		for _, role := range append([]Role{Reporter, Auditor, Admin, DepartmentDesk}, publicRoles...) {
			for _, at := range []StationKind{Village, PolicePost, CountyOffice} {
				d := r.denied(kind, "p", ActorContext{Roles: []Role{role}, Kind: at}, &Incident{RaisedBy: "p"})
				governs := role == Admin && InDirectory(kind) && !slices.Contains(atTheDesk[:2], kind) && at.Trusted()
				oversees := role == Auditor && slices.Contains([]Kind{KindSupervised, KindVerified, KindReopened}, kind) && at.Trusted()
				if FieldOf(kind) != "" && (d == nil) != (governs || oversees) {
					t.Errorf("%s: %s at %s may", kind, role, at)
				}
			}
		}
		if FieldOf(kind) == "" && kind != KindWave {
			continue
		}
		for _, at := range []StationKind{Village, Enterprise, School, Hospital, Checkpoint, Market, Mobile} {
			if r.denied(kind, "p", ActorContext{Roles: []Role{Dispatcher, Officer}, Kind: at}, nil) == nil {
				t.Errorf("%s: signed at a %s", kind, at)
			}
		}
		if d := r.denied(kind, "p", ActorContext{Roles: []Role{Dispatcher}, Kind: PolicePost}, nil); (d != nil) != (InDirectory(kind) && !slices.Contains(atTheDesk, kind) || notTheDesks[kind]) {
			t.Errorf("%s by a dispatcher: %v", kind, d)
		}
	}
	for _, role := range append([]Role{Reporter, Officer, Dispatcher}, publicRoles...) {
		if d := r.denied(KindRaised, "p", ActorContext{Roles: []Role{role}, Kind: Village}, nil); d != nil {
			t.Errorf("a %s cannot raise: %v", role, d)
		}
	}
}

func TestTablesThatWouldBreakAPromise(t *testing.T) {
	for want, change := range map[string]func(*Rules){
		"decisions are signed at police posts and centres only": func(r *Rules) {
			r.Moves[KindCancelled] = Move{By: dispatchRoles, At: []StationKind{PolicePost, Village}}
		},
		"moves.wave.at":       func(r *Rules) { r.Moves[KindWave] = Move{By: dispatchRoles} },
		"moves.stood_down.at": func(r *Rules) { r.Moves[KindStoodDown] = Move{By: dispatchRoles} },
		"never refused for the status": func(r *Rules) {
			r.Moves[KindClue] = Move{By: dispatchRoles, From: []Status{StatusHandling}}
		},
		"there is no status": func(r *Rules) {
			m := r.Moves[KindGraded]
			m.From = []Status{"asleep"}
			r.Moves[KindGraded] = m
		},
		"moves.on_scene: missing": func(r *Rules) { delete(r.Moves, KindOnScene) },
		"a sealed matter calls the public side": func(r *Rules) {
			c := r.Categories["domestic_violence"]
			c.Wakes = append(slices.Clone(c.Wakes), Volunteer)
			r.Categories["domestic_violence"] = c
		},
	} {
		r := shippedRules(t)
		change(r)
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}
