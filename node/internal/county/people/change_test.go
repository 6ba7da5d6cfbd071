package people

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestOnlyARoleThatIsGivenUndoesItsEnd(t *testing.T) {
	for name, c := range map[string]struct {
		ended  alerts.AccessEnded
		grants *[]alerts.Grant
		lifted bool
	}{
		"a role, given again":           {alerts.AccessEnded{Roles: []alerts.Role{alerts.Officer}}, roles(alerts.Officer), true},
		"a role, and another one given": {alerts.AccessEnded{Roles: []alerts.Role{alerts.Officer}}, roles(alerts.Volunteer), false},
		"all, and a role given":         {alerts.AccessEnded{}, roles(alerts.Volunteer), true},
		"all, and he moves":             {alerts.AccessEnded{}, roles(), false},
		"a phone, and a role given":     {alerts.AccessEnded{Device: "phone"}, roles(alerts.Officer), false},
	} {
		c.ended.Person = "p"
		var now addressCheck
		now.Endings = func(alerts.PersonID) []alerts.Ending { return []alerts.Ending{{AccessEnded: c.ended}} }
		lifts, err := (&register{}).change([]api.PersonChange{{ID: "p", Grants: c.grants}}, now)
		if err != nil || (len(lifts) > 0) != c.lifted {
			t.Errorf("%s: undone %v, %v", name, len(lifts) > 0, err)
		}
	}
}

func roles(list ...alerts.Role) *[]alerts.Grant {
	grants := []alerts.Grant{}
	for _, r := range list {
		grants = append(grants, alerts.Grant{Role: r})
	}
	return &grants
}
