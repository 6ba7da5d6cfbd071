package people

import (
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// errOwnRoles is the refusal under the county's rule that nobody changes his own roles.
var errOwnRoles = alerts.Mistakef("本县规定不能改动自己的角色、范围、期限和所属站点。请另一位管理员办理",
	"in this county nobody changes his own roles, their areas and times, or his own station; ask another admin")

func ownRolesRefused() error { return api.ProblemOf(http.StatusForbidden, "forbidden", errOwnRoles) }

// RolesFixed reports whether the county's rules forbid by to change the roles of who.
func (r *Registry) RolesFixed(by alerts.Subject, who alerts.PersonID) bool {
	return by.Person != "" && by.Person == who && r.county.Rules().SignIn.Value().NoOwnRoles
}

// checkOwnRoles refuses a change of one's own grants. The station counts too: it decides whom a role sees and invites.
func (r *Registry) checkOwnRoles(by alerts.Subject, h *HomeChange) error {
	for _, c := range h.Changes {
		if !r.RolesFixed(by, c.ID) {
			continue
		}
		home, _ := r.ListedHome(c.ID)
		regranted := c.Grants != nil && !slices.EqualFunc(*c.Grants, r.Grants(c.ID), sameTerms)
		if regranted || c.Remove || r.registerHome(h.Home) != home {
			return ownRolesRefused()
		}
	}
	return nil
}

func sameTerms(a, b alerts.Grant) bool {
	return a.Role == b.Role && a.Area == b.Area && a.From.Equal(b.From) && a.Until.Equal(b.Until)
}

// CheckOwnRolesIn refuses rules by which a role of their maker would count as another one, or would appear or disappear.
func (r *Registry) CheckOwnRolesIn(by alerts.Subject, next *alerts.Rules) error {
	own := r.Grants(by.Person)
	if r.RolesFixed(by, by.Person) && !slices.EqualFunc(r.county.Rules().Effective(own), next.Effective(own), sameTerms) {
		return api.NewConfigError(errOwnRoles)
	}
	return nil
}
