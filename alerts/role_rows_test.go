package alerts

import (
	"slices"
	"strings"
	"testing"
)

// countyRules has a power company, which counts as a department, and a trade union, which counts as a mediator.
func countyRules(t *testing.T) *Rules {
	t.Helper()
	r := *shippedRules(t)
	r.Roles = map[Role]RoleRow{
		"power": {Name: Text{"供电所", "Power company"}, As: DepartmentDesk},
		"union": {Name: Text{"工会", "Trade union"}, As: Mediator},
	}
	for _, group := range []Role{"proposal_group", "errand_group", CourtLiaison} { // the shipped categories name them
		r.Roles[group] = shippedRules(t).Roles[group]
	}
	return &r
}

func TestARoleOfTheCountysOwnCountsAsAShippedOne(t *testing.T) {
	r := countyRules(t)
	given := []Grant{{Role: "union", Area: "hancun"}, {Role: Volunteer}, {Role: "forest"}}
	var roles []Role
	for _, g := range r.Effective(given) {
		roles = append(roles, g.Role)
		if (g.Role == Mediator) != (g.Area == "hancun") && g.Role != "union" {
			t.Errorf("%s holds in %q", g.Role, g.Area)
		}
	}
	if want := []Role{Volunteer, "union", Mediator}; !slices.Equal(roles, want) {
		t.Fatalf("the roles are %v, want %v", roles, want)
	}
	who := Subject{Person: "p", Roles: roles, Home: "s", Kind: Village}
	if err := r.May(who, Action(KindFeedback), nil); err != nil {
		t.Errorf("somebody of the union may not report back, as a mediator may: %v", err)
	}
	if held := r.Held(roles); !slices.Equal(held, []Role{Volunteer, "union"}) {
		t.Errorf("people would call him %v", held)
	}
	both := []Role{Mediator, "union"}
	if held := r.Held(both); !slices.Equal(held, both) {
		t.Errorf("a mediator who is also of the union is called %v", held)
	}
	if PublicSide([]Role{"power", DepartmentDesk}) || !PublicSide(roles) {
		t.Error("a department is of the public side, or a mediator is not")
	}
}

func TestAListMayNameARoleOfTheCountysOwn(t *testing.T) {
	r := countyRules(t)
	r.Moves = cloned(r.Moves)
	note := r.Moves[KindNote]
	note.By = []Role{"power"}
	r.Moves[KindNote] = note
	if err := r.Check(); err != nil {
		t.Fatal(err)
	}
	for role, may := range map[Role]bool{"power": true, "water": false} {
		who := Subject{Person: "p", Roles: []Role{role, DepartmentDesk}, Kind: Village}
		if err := r.May(who, Action(KindNote), nil); (err == nil) != may {
			t.Errorf("%s may write a note: %v", role, err)
		}
	}
}

func TestRowsForRolesAreChecked(t *testing.T) {
	for want, break_ := range map[string]func(*Rules){
		"roles.officer: this is a shipped role": func(r *Rules) { r.Roles["officer"] = r.Roles["power"] },
		"write the id in small letters":         func(r *Rules) { r.Roles["供电"] = r.Roles["power"] },
		"roles.water.name: give zh and en":      func(r *Rules) { r.Roles["water"] = RoleRow{As: DepartmentDesk} },
		`roles.water.as: "power" is no shipped`: func(r *Rules) { r.Roles["water"] = RoleRow{Text{"水", "Water"}, "power"} },
		"nothing counts as admin":               func(r *Rules) { r.Roles["boss"] = RoleRow{Text{"长", "Boss"}, Admin} },
		"a sealed matter calls the public side": func(r *Rules) {
			c := r.Categories["domestic_violence"]
			c.Wakes = append(slices.Clone(c.Wakes), "union")
			r.Categories["domestic_violence"] = c
		},
		`categories.fire.handles: there is no role "fire_brigade"; there are`: func(r *Rules) {
			c := r.Categories["fire"]
			c.Handles = []Role{"fire_brigade"}
			r.Categories["fire"] = c
		},
	} {
		r := countyRules(t)
		r.Categories = cloned(r.Categories)
		break_(r)
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
	if err := countyRules(t).CheckRole("forest"); err == nil || !strings.Contains(err.Error(), "volunteer") || !strings.Contains(err.Error(), "power") {
		t.Errorf("an unknown role is refused with %v", err)
	}
}
