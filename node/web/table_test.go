package web

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// staffed returns a county with the shipped rules, a police post, and one person for each role, whose role applies in
// an area. The incident is in the township of hancun.
func (v *town) staffed(area string) {
	v.t.Helper()
	v.rules = &alerts.Rules{}
	if err := yaml.UnmarshalWithOptions(configs.Rules, v.rules, yaml.Strict()); err != nil {
		v.t.Fatal(err)
	}
	v.register()
	var changes []api.PersonChange
	for _, r := range personRoles {
		g := alerts.Grant{Role: r, Area: area}
		if r == alerts.Admin {
			g.Area = "" // an admin's role has no area
		}
		name, grants := "R-"+string(r), []alerts.Grant{g}
		changes = append(changes, api.PersonChange{ID: roleID(r), Name: &name, Grants: &grants})
	}
	if _, err := v.at("hancun-post").ChangePeople(v.t.Context(), alerts.Subject{}, "", "hancun-post", changes); err != nil {
		v.t.Fatal(err)
	}
}

func roleID(r alerts.Role) alerts.PersonID { return alerts.PersonID("r-" + r) }

var personRoles = []alerts.Role{
	alerts.Reporter, alerts.Informant, alerts.GridWorker, alerts.GridLeader, alerts.Volunteer, alerts.Guard, alerts.EnterpriseMgr,
	alerts.VillageCadre, alerts.Mediator, alerts.AuxiliaryPolice, alerts.Officer, alerts.Dispatcher, alerts.TownshipCentre,
	alerts.CountyCentre, alerts.DepartmentDesk, alerts.FollowUpCaller, alerts.Auditor, alerts.Admin,
}

// nobody stands for a request without a session.
const nobody alerts.Role = "nobody"

// resident stands for a phone without an account.
const resident alerts.Role = "resident"

func (v *town) roleToken(r alerts.Role) string {
	switch r {
	case nobody:
		return ""
	case alerts.KioskRole:
		return v.claim("hancun-post", session.Claims{Kiosk: "hancun-post", Method: api.AuthKiosk})
	case resident:
		return v.claim("hancun-post", session.Claims{Resident: "7a"})
	}
	return v.deskToken("hancun-post", string(roleID(r)))
}

// letIn reports whether a response shows that the asker may use the route, whatever else is wrong with the request.
func letIn(path string, a answer) bool {
	hidden := strings.Contains(path, "/incidents/") && strings.Contains(a.body, `"code":"unknown_incident"`)
	return a.status != http.StatusUnauthorized && a.status != http.StatusForbidden && !hidden
}

// roleSet is a set of roles, separated by spaces.
type roleSet string

const (
	atDesk   roleSet = "dispatcher township_centre county_centre"
	overseer roleSet = atDesk + " auditor admin"
	inOffice roleSet = overseer + " officer auxiliary_police"
	// called are the roles that an abduction alarm calls.
	called roleSet = "kiosk informant grid_worker grid_leader volunteer guard enterprise_manager village_cadre auxiliary_police officer " + atDesk
	admins roleSet = "admin"
	none   roleSet = ""
)

func (s roleSet) fields() []string {
	f := strings.Fields(string(s))
	slices.Sort(f)
	return f
}

// signedInSet are all roles except nobody.
func signedInSet() roleSet {
	set := string(alerts.KioskRole)
	for _, r := range personRoles {
		set += " " + string(r)
	}
	return roleSet(set)
}

func but(s roleSet, out ...alerts.Role) (rest roleSet) {
	for _, f := range s.fields() {
		if !slices.Contains(out, alerts.Role(f)) {
			rest += " " + roleSet(f)
		}
	}
	return rest
}

// routeRow says who may use a route: for an incident in the area of the role, and in another.
type routeRow struct {
	send       string // the query of a GET, otherwise the body
	own, other roleSet
}

// routeTable has every route of the API, at a police post, for requests from other machines.
func routeTable() map[string]routeRow {
	signed := signedInSet()
	// reports is what a resident's phone may use as well: whatever shows its own reports only, or names whom they may be for.
	reports := signed + " " + roleSet(resident)
	anybody := reports + " " + roleSet(nobody)
	same := func(send string, who roleSet) routeRow { return routeRow{send, who, who} }
	planned := `{"post":"hancun-post","from":"2000-01-03T00:00:00Z","until":"2000-01-04T00:00:00Z","slots":[]}`
	return map[string]routeRow{
		"GET /v1/entry":             same("", anybody),
		"POST /v1/session":          same(`{"login":"x","password":"y"}`, none), // wrong credentials
		"POST /v1/session/key":      same(`{"login":"x"}`, anybody),
		"GET /v1/session":           same("", reports),
		"POST /v1/session/active":   same("", reports),
		"DELETE /v1/session":        same("", reports),
		"POST /v1/enrolments/look":  same(`{"code":"nosuchlink"}`, anybody),
		"POST /v1/enrolments":       same(`{"code":"nosuchlink"}`, anybody),
		"POST /v1/enrolments/lost":  same(`{"phone":"13900000000"}`, anybody),
		"POST /v1/enrolments/kiosk": same(`{"phone":"13900000000"}`, none), // only at the kiosk's own address

		"GET /v1/people":                      same("", signed),
		"GET /v1/names":                       same("", signed),
		"GET /v1/register":                    same("", signed),
		"GET /v1/staffing":                    same("", signed),
		"POST /v1/people":                     same(`{"home":"xinzhuang","name":"x","grants":[{"role":"volunteer"}]}`, admins),
		"GET /v1/people/{person}":             same("", admins),
		"POST /v1/people/{person}":            same(`{"phone":"13900000000"}`, admins),
		"POST /v1/people/{person}/invitation": {"", admins + " " + atDesk, admins},
		"GET /v1/people/{person}/key":         same("", none), // only for oneself
		"POST /v1/people/{person}/key":        same(`{"credential":{},"current_password":"x"}`, none),
		"POST /v1/people/{person}/end":        same(`{"device":"x"}`, admins),
		"POST /v1/stations/{station}/people":  same(`{"people":[{"name":"x","grants":[{"role":"volunteer"}]}]}`, admins),

		"GET /v1/people/{person}/bell":            same("", admins),
		"POST /v1/people/{person}/bell":           same(`{"rest":{}}`, admins),
		"POST /v1/people/{person}/bell/addresses": {"", admins + " " + atDesk, admins},
		"POST /v1/people/{person}/bell/test":      {`{}`, admins + " " + atDesk, admins},
		"POST /v1/people/{person}/bell/confirm":   same(`{"device":"x"}`, none),
		"POST /v1/people/{person}/unrung":         same(`{}`, admins),
		"GET /v1/unrung":                          same("", admins),

		"GET /v1/slips":       same("", admins),
		"POST /v1/slips":      same(`{"people":["x"]}`, admins),
		"POST /v1/slips/void": same(`{"people":["x"]}`, admins),

		"GET /v1/reads":      same("", admins+" auditor"),
		"GET /v1/access-log": same("", admins+" auditor"),
		"GET /v1/held":       same("", but(signed, alerts.KioskRole)),
		"POST /v1/held":      same(`{"code":"nosuchlink"}`, anybody),

		"GET /v1/stations":                  same("", anybody),
		"GET /v1/stations/{station}/phones": same("", anybody),
		"GET /v1/rules":                     same("", anybody),
		"GET /v1/rules/text":                same("", anybody),
		"GET /v1/grids":                     same("", anybody),
		"GET /v1/mediators":                 same("", reports),
		"GET /v1/cells":                     same("", anybody),
		"GET /v1/territory":                 same("", signed),
		"GET /v1/areas":                     same("", signed),
		"POST /v1/areas":                    same(`{"version":99}`, admins),
		"GET /v1/mesh":                      same("", signed),
		"POST /v1/rules":                    same(`{"text":"x"}`, admins),
		"POST /v1/rules/check":              same(`{"text":"x"}`, admins),
		"POST /v1/rules/form":               same(`{}`, admins),
		"GET /v1/rules/offers":              same("", admins),
		"POST /v1/rules/hearing":            same(`{"category":"fire","grid":"xinzhuang"}`, admins),
		"POST /v1/territory/check":          same(`{"text":"x"}`, admins),
		"POST /v1/territory/preview":        same("x", admins),
		"POST /v1/territory":                same(`{"text":"x"}`, admins),
		"POST /v1/cells":                    same(`{"cell":"new"}`, admins),
		"POST /v1/cells/{cell}/merge":       same(`{"into":"yongqing"}`, admins),
		"POST /v1/stations/{station}/cell":  same(`{"cell":"east"}`, admins),

		"GET /v1/stations/{station}/retirement":  same("", admins),
		"POST /v1/stations/{station}/retirement": same(`{"how":"replace","name":"x"}`, admins),

		"POST /v1/lists/{kind}":       same("x", admins),
		"POST /v1/lists/{kind}/check": same("x", admins),
		"GET /v1/lists/people.csv":    same("", signed),
		"GET /v1/lists/people.xlsx":   same("", signed),
		"POST /v1/stations":           same(`{"do":"remove","station":"nowhere"}`, admins),
		"POST /v1/pairings":           same(`{"code":"123456789","station":"nowhere"}`, admins),
		"GET /v1/preparation":         same("", admins),
		"GET /v1/lists/stations.csv":  same("", signed),
		"GET /v1/lists/stations.xlsx": same("", signed),

		"POST /v1/stations/{station}/modem/test": same(`{"phone":"13800138000"}`, admins),
		"GET /v1/stations/{station}/modem/test":  same("", admins),
		"POST /v1/stations/{station}/line/test":  same(`{"phone":"13800138000"}`, admins),
		"GET /v1/stations/{station}/line/test":   same("", admins),

		"POST /v1/clock": same(`{"time":"2000-01-01T00:00:00Z"}`, admins),

		"GET /v1/changes":               same("", admins+" auditor"),
		"GET /v1/changes/waiting":       same("", admins+" auditor"),
		"GET /v1/changes/{index}/undo":  same("", admins),
		"POST /v1/changes/{index}/undo": same("{}", admins),

		"GET /v1/erasures":  same("", admins+" auditor"),
		"POST /v1/erasures": same(`{"incident":"none","reason":"x"}`, admins),

		"POST /v1/alerts":                       same(`{"id":"mine","category":"fire","place":{"grid":"xinzhuang-1"}}`, but(reports, alerts.Admin, alerts.Auditor)),
		"GET /v1/incidents":                     same("", signed),
		"GET /v1/incidents/{id}":                {"", called + " auditor admin", called + " admin"},
		"GET /v1/incidents/{id}/nearby":         {"", called + " auditor admin", called + " admin"},
		"GET /v1/incidents/{id}/chase":          {"", called + " auditor admin", called + " admin"},
		"GET /v1/incidents/{id}/offer":          {"", called + " auditor admin", called + " admin"},
		"GET /v1/incidents/{id}/earlier":        {"", called + " auditor admin", called + " admin"},
		"GET /v1/incidents/{id}/division":       {"", atDesk, none},
		"GET /v1/incidents/{id}/roll":           {"", atDesk, none},
		"GET /v1/incidents/{id}/candidates":     {"", atDesk, none},
		"POST /v1/incidents/{id}/go-on":         {`{"ways":["sms"]}`, atDesk, none},
		"POST /v1/incidents/{id}/surplus":       {`{"people":["x"]}`, atDesk, none},
		"GET /v1/incidents/{id}/similar":        {"", inOffice, admins},
		"GET /v1/incidents/{id}/test":           same("", overseer),
		"GET /v1/incidents/{id}/test.csv":       same("", overseer),
		"POST /v1/incidents/{id}/events clue":   {`{"kind":"clue","words":"x"}`, called, called},
		"POST /v1/incidents/{id}/events graded": {`{"kind":"graded","grade":2}`, atDesk, none},
		"GET /v1/events/{hash}":                 same("", reports),
		"GET /v1/similar":                       same("", signed),
		"GET /v1/reviews":                       same("", signed),
		"POST /v1/reviews/{key}/reopen":         same(`{"kind":"reopen_asked","id":"x","reason":"x"}`, none), // nobody here reviews
		"GET /v1/due":                           same("", signed),
		"GET /v1/forecast":                      same("category=fire&grid=xinzhuang-1", atDesk),
		"GET /v1/way":                           same("from=116.5,39.32&to=116.51,39.33", signed),
		"GET /v1/map":                           same("", anybody),
		"GET /v1/map/{id}":                      same("", anybody),
		"POST /v1/map":                          same("x", "admin"),
		"POST /v1/map/check":                    same("x", "admin"),
		"POST /v1/map/confirm":                  same(`{"confirm":"x"}`, "admin"),
		"DELETE /v1/map":                        same("", "admin"),
		"POST /v1/media":                        same("x", reports),
		"GET /v1/media/{hash}":                  same("", reports),

		"GET /v1/incidents/{id}/covered":  {"", inOffice, admins},
		"POST /v1/incidents/{id}/covered": same(`{}`, none), // nobody has accepted

		"GET /v1/bulletins/{station}":                        same("", reports),
		"POST /v1/bulletins/{station}/notices":               {`{"words":"x","until":"2000-01-01T00:00:00Z"}`, atDesk, none}, // the cadres here are not of that village
		"POST /v1/bulletins/{station}/items/{id}/withdrawal": same(`{}`, none),                                               // an alarm stands on no bulletin

		"GET /v1/stations/health":  same("", overseer),
		"POST /v1/kiosk/heartbeat": same(`{"audible":true}`, none), // only at the kiosk's own address

		"POST /v1/kiosk/visit":           same(`{"visit":"`+strings.Repeat("v", 32)+`"}`, "kiosk"),
		"POST /v1/incidents/{id}/unlock": same(`{"pin":"0000"}`, none), // only at the report's own kiosk

		"GET /v1/phrases":             same("", admins),
		"GET /v1/phrases/{phrase}":    same("", admins),
		"POST /v1/phrases/{phrase}":   same("x", admins),
		"DELETE /v1/phrases/{phrase}": same("", admins),
		"GET /v1/announcement":        same("category=fire", admins),

		"GET /v1/inputs":          same("", admins),
		"POST /v1/inputs":         same(`{"name":"x","station":"x","category":"fire"}`, admins),
		"POST /v1/inputs/{input}": same(`{"do":"test"}`, admins),

		// The room decides who may do what with a warning: see TestWhoMayDoWhatWithAWarning.
		"GET /v1/warnings":                same("", reports),
		"GET /v1/warnings/villages":       same("", signed),
		"POST /v1/warnings/forecast":      same(`{}`, signed),
		"POST /v1/warnings":               same(`{}`, signed),
		"POST /v1/warnings/{id}":          same(`{}`, signed),
		"POST /v1/warnings/{id}/steps":    same(`{}`, signed),
		"GET /v1/warnings/{id}/roll":      same("", signed),
		"GET /v1/warnings/{id}/roll.xlsx": same("", signed),
		"POST /v1/warnings/{id}/answers":  same(`{}`, signed),
		"POST /v1/warnings/{id}/numbers":  same(`{}`, signed),
		"POST /v1/warnings/{id}/replies":  same(`{}`, signed),
		"GET /v1/warnings/{id}/doors":     same("", signed),

		"GET /v1/upgrade":            same("", admins),
		"POST /v1/upgrade":           same(`{"order":"stop"}`, admins),
		"POST /v1/upgrade/release":   same("x", admins),
		"DELETE /v1/upgrade/release": same("", admins),

		"GET /v1/board":                same("", anybody),
		"GET /v1/history":              same("", overseer),
		"GET /v1/history.csv":          same("", overseer),
		"GET /v1/history.xlsx":         same("", overseer),
		"GET /v1/history/{id}":         same("", overseer),
		"GET /v1/reports/figures":      same("", overseer),
		"GET /v1/reports/villages":     same("", overseer),
		"GET /v1/reports/month.csv":    same("", overseer),
		"GET /v1/reports/month.xlsx":   same("", overseer),
		"GET /v1/reports/figures.csv":  same("", overseer),
		"GET /v1/reports/figures.xlsx": same("", overseer),
		"GET /v1/reports/coverage.csv": same("", overseer),

		"GET /v1/ledger":      same("", but(signed, alerts.KioskRole)),
		"GET /v1/ledger.xlsx": same("", but(signed, alerts.KioskRole)),

		"GET /v1/stations/{station}/status":   same("", admins),
		"GET /v1/stations/{station}/log":      same("", admins),
		"GET /v1/stations/{station}/bundle":   same("", admins),
		"POST /v1/stations/{station}/restart": same(`{"run":"a"}`, admins),
		"POST /v1/stations/{station}/devices": same(`{"modem":"auto"}`, admins),

		"GET /v1/stations/{station}/settings":  same("", admins),
		"POST /v1/stations/{station}/settings": same(`{"settings":{}}`, admins),

		"GET /v1/roster":                same("", inOffice),
		"GET /v1/roster/mine":           same("", signed),
		"POST /v1/roster":               same(planned, atDesk+" admin"),
		"GET /v1/desks":                 same("", inOffice),
		"POST /v1/desks/{post}/ask":     same(`{}`, atDesk),
		"POST /v1/desks/{post}/take":    same(`{"taking":"`+strings.Repeat("0a", 32)+`"}`, atDesk),
		"GET /v1/desks/{post}/handover": same("", atDesk+" auditor"),
		"GET /v1/silence":               same("category=fire", overseer),
	}
}

// Each route admits the roles of the table and nobody else. A route without a row fails.
func TestEveryRouteByRole(t *testing.T) {
	table := routeTable()
	for _, area := range []string{"hancun", "caojiawu"} {
		t.Run("roles in "+area, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.staffed(area)
				in := v.raise("xinzhuang", v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk}), `{"id":"a1","category":"abduction","place":{"grid":"xinzhuang-1"}}`)
				v.record()
				paths := strings.NewReplacer("{id}", string(in.Incident), "{hash}", in.Event.String(), "{person}", "villager", "{cell}", "east", "{index}", "1", "{post}", "hancun-post", "{station}", "xinzhuang", "{kind}", "people")
				for key, row := range table {
					want := row.own
					if area != "hancun" {
						want = row.other
					}
					method, rest, _ := strings.Cut(key, " ")
					path, _, _ := strings.Cut(rest, " ")
					got := v.rolesLetIn(method, paths.Replace(path), row.send)
					if diff := cmp.Diff(want.fields(), got.fields()); diff != "" {
						t.Errorf("%s (-want +got): %s", key, diff)
					}
				}
				v.everyRouteHasARow(table)
			})
		})
	}
}

// rolesLetIn returns the roles that may use a route.
func (v *town) rolesLetIn(method, path, send string) (got roleSet) {
	for n, r := range append([]alerts.Role{nobody, resident, alerts.KioskRole}, personRoles...) {
		q := request{method: method, path: path, body: send, token: v.roleToken(r), header: map[string]string{"X-Forwarded-For": fmt.Sprintf("10.0.0.%d", n)}}
		if method == http.MethodGet && send != "" {
			q.path, q.body = path+"?"+send, ""
		}
		if letIn(path, v.ask("hancun-post", q)) {
			got += " " + roleSet(r)
		}
	}
	return got
}

func (v *town) everyRouteHasARow(table map[string]routeRow) {
	v.t.Helper()
	var doc struct{ Paths map[string]map[string]any }
	v.ask("hancun-post", request{method: http.MethodGet, path: "/openapi.json"}).json(v.t, &doc)
	for path, methods := range doc.Paths {
		for method := range methods {
			key := strings.ToUpper(method) + " " + path
			if !slices.ContainsFunc(sortedKeys(table), func(row string) bool { return row == key || strings.HasPrefix(row, key+" ") }) {
				v.t.Errorf("%s has no row in the table of who may: decide, and add it", key)
			}
		}
	}
}
