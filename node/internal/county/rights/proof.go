package rights

import (
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// CheckProven refuses a step by which whoever finds an admin's page open could get round the county's second factor: making or
// inviting an admin, and weakening the rules for signing in.
func CheckProven(r *alerts.Rules, by alerts.Subject) error {
	if !by.Unproven || !r.SignIn.Value().SecondFactor {
		return nil
	}
	return api.NewProblem(http.StatusUnauthorized, "sign_in_again",
		"to make or invite an admin, or to weaken the rules for signing in, you must have signed in at this post within the last ten minutes",
		"sign in again with your password and a code, or with your security key, and repeat this; an enrolled phone cannot do it")
}

// MakesAdmin reports whether grants make somebody an admin at a time at which he would not have been one.
func MakesAdmin(before, after []alerts.Grant) bool {
	return slices.ContainsFunc(after, func(g alerts.Grant) bool {
		covers := func(had alerts.Grant) bool {
			endsNoSooner := had.Until.IsZero() || !g.Until.IsZero() && !g.Until.After(had.Until)
			return had.Role == alerts.Admin && !g.From.Before(had.From) && endsNoSooner
		}
		return g.Role == alerts.Admin && !slices.ContainsFunc(before, covers)
	})
}

// WeakensSignIn reports whether one of the rules for signing in is looser than it was.
func WeakensSignIn(was, now alerts.SignInRules) bool {
	longerIdle := was.IdleMinutes > 0 && (now.IdleMinutes == 0 || now.IdleMinutes > was.IdleMinutes)
	return longerIdle || was.SecondFactor && !now.SecondFactor || was.NoOwnRoles && !now.NoOwnRoles
}
