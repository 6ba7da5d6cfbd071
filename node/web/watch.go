package web

import (
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/session"
)

// atAnyAge are the operations that need no password, ever. A page hears of a warning, and of its end, by listing them.
var atAnyAge = []string{raiseID, listWarningsID, signOutID}

// besideAWatch are the operations that a page needs to answer any alarm or warning: people, map and photos.
var besideAWatch = []string{
	"who-am-i", activeID, "get-event", photoID, showPhotoID, "list-people", "look-up-people", "search-people", "get-bell",
	"get-mesh", "get-way", mapFileID, "get-forecast", "get-silence", "get-announcement", "get-phrase",
	"get-roster", "my-slots", "list-desks", "list-due", "all-similar",
}

// answersWatch reports whether a request reads or answers an open alarm, a warning, or an incident made of a village's reply. An
// alarm opens no other incident: whoever finds a desk unattended can raise one.
func (rt *router) answersWatch(ctx huma.Context, w *session.Principal) bool {
	op := ctx.Operation()
	switch {
	case !rt.sessions.KeepsWatch(w):
		return false
	case strings.HasPrefix(op.Path, "/v1/incidents/{id}"):
		in := alerts.IncidentID(ctx.Param("id"))
		return slices.Contains(rt.sessions.Ringing(w), in) || w.Dispatches() && rt.sessions.MadeOfReply(in)
	case strings.HasPrefix(op.Path, warningsPath):
		return rt.warned(w.Subject)
	}
	return slices.Contains(besideAWatch, op.OperationID) && (len(rt.sessions.Ringing(w)) > 0 || rt.warned(w.Subject))
}

// tooOld returns the problem of a session whose person must prove again who he is before a request, or nil.
func (rt *router) tooOld(ctx huma.Context, c *call, w *session.Principal, now time.Time) *api.Problem {
	p := rt.sessions.Aged(w, now)
	if p == nil || slices.Contains(atAnyAge, ctx.Operation().OperationID) || rt.answersWatch(ctx, w) {
		return nil
	}
	if p.Code == "locked" && rt.sessions.NewlyLocked(w) && rt.notes.log != nil && rt.notes.staff(w.Person) {
		rt.notes.write(accessline.Line{Kind: accessline.SignOut, What: "idle", Who: w.Person, From: c.from})
	}
	return p
}

// warned reports whether a warning that concerns somebody is open, or has unread replies.
func (rt *router) warned(who alerts.Subject) bool {
	return rt.warnings != nil && slices.ContainsFunc(rt.warnings.List(who).Warnings, func(w api.WarningView) bool { return w.State == "open" || w.Unread > 0 })
}
