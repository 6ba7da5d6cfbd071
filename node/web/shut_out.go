package web

import (
	"net/http"

	"hivemesh/node/api"
)

// shutOutOperations are all that a phone may use after another phone of its person has shut it out, beside what everybody may.
// Incidents are shown to it by alerts.Rules.KeptFromDevice.
var shutOutOperations = map[string]bool{
	raiseID: true, actID: true, photoID: true, showPhotoID: true, signOutID: true, activeID: true, listWarningsID: true,
	"list-incidents": true, "get-incident": true, "get-event": true, "who-am-i": true,
}

func shutOutRefused() *api.Problem {
	return api.NewProblem(http.StatusForbidden, "shut_out", "another device of this person has shut this one out; it only raises reports and follows its own",
		"ask at a police post")
}
