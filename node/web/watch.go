package web

import (
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/session"
)

// atAnyAge are the operations that need no password, ever. A page hears of a warning, and of its end, by listing them.
var atAnyAge = []string{raiseID, listWarningsID, signOutID}

// watchTags are the tags of the operations with which a page reads and answers alarms and warnings.
var watchTags = []string{"incidents", "warnings", "duty", "session"}

// watchExceptions are the operations of which their tag says the wrong thing.
var watchExceptions = map[string]bool{
	"list-people": true, "look-up-people": true, "search-people": true, "get-mesh": true, "get-way": true, mapFileID: true,
	"get-announcement": true, "get-phrase": true, "get-bell": true, "warning-roll-xlsx": true,

	"list-erasures": false, "erase-texts": false, "plan-roster": false, "post-notice": false, "withdraw-item": false,
}

func isWatchWork(op *huma.Operation) bool {
	if is, listed := watchExceptions[op.OperationID]; listed {
		return is
	}
	return slices.ContainsFunc(op.Tags, func(tag string) bool { return slices.Contains(watchTags, tag) })
}

// tooOld returns the problem of a session whose person must prove again who he is before an operation, or nil.
func (rt *router) tooOld(c *call, w *session.Principal, op *huma.Operation, now time.Time) *api.Problem {
	p := rt.sessions.Aged(w, now)
	if p == nil || slices.Contains(atAnyAge, op.OperationID) || isWatchWork(op) && rt.sessions.Needed(w, rt.warned) {
		return nil
	}
	if p.Code == "locked" && rt.sessions.NewlyLocked(w) && rt.notes.log != nil && rt.notes.staff(w.Person) {
		rt.notes.write(accessline.Line{Kind: accessline.SignOut, What: "idle", Who: w.Person, From: c.from})
	}
	return p
}

// warned reports whether a warning that concerns somebody is open.
func (rt *router) warned(who alerts.Subject) bool {
	return rt.warnings != nil && slices.ContainsFunc(rt.warnings.List(who).Warnings, func(w api.WarningView) bool { return w.State == "open" })
}
