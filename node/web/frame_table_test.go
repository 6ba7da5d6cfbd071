package web

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// frameRow says who gets or may send a frame: for an alarm in the area of the role, and in another.
type frameRow struct{ own, other roleSet }

func frameTable() map[string]frameRow {
	signed := signedInSet()
	connected := signed + " " + roleSet(resident)
	all := frameRow{connected, connected}
	both := func(who roleSet) frameRow { return frameRow{who, who} }
	persons := but(called, alerts.KioskRole) // the post's kiosk is outside the first ring
	return map[string]frameRow{
		// Sent by clients.
		"hello": all, "ping": all, "duty": all,
		"position": both(but(signed, alerts.KioskRole)), // a kiosk has the position of its station
		"receipt":  both(persons),                       // for an alarm that was received

		// Sent by the server.
		"welcome": all, "stations": all, "stations_patch": all, "papers": all, "warnings": all, "error": all, "pong": all,
		"alarm": both(persons), "stood_down": both(persons),
		"incident":  {called + " auditor admin", called + " admin"},
		"patch":     {called + " auditor admin", called + " admin"},
		"receipts":  {inOffice, admins},
		"roll":      {atDesk, none},
		"refused":   {atDesk, none},
		"kept":      {"dispatcher", none}, // for events that are not recorded yet
		"positions": both(atDesk + " officer auxiliary_police"), "board": both(atDesk),

		"new_device": both(none), // for the person's own devices
		"withdrawn":  both(none), // for pages that show what becomes hidden
	}
}

// Each frame is sent to the roles of the table and nobody else. A frame without a row fails.
func TestEveryFrameByRole(t *testing.T) {
	table := frameTable()
	for _, area := range []string{"hancun", "caojiawu"} {
		t.Run("roles in "+area, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.staffed(area)
				got := v.framesByRole()
				for _, d := range slices.Concat(clientFrames(), serverFrames()) {
					row, ok := table[d.name]
					if !ok {
						t.Errorf("%s has no row in the table of who gets it: decide, and add it", d.name)
					}
					want := row.own
					if area != "hancun" {
						want = row.other
					}
					if diff := cmp.Diff(want.fields(), got[d.name].fields()); diff != "" {
						t.Errorf("%s (-want +got): %s", d.name, diff)
					}
				}
			})
		})
	}
}

// framesByRole raises an alarm with one person of each role connected. It returns who received which frame, and who may
// send which.
func (v *town) framesByRole() map[string]roleSet {
	v.t.Helper()
	links, patched := map[alerts.Role]*phone{}, map[alerts.Role]*phone{}
	for _, r := range append([]alerts.Role{resident, alerts.KioskRole}, personRoles...) {
		links[r] = v.dial("hancun-post", nil)
		links[r].say(fmt.Sprintf(`{"type":"hello","token":%q,"device":"d","position":{"lon":116.5,"lat":39.32}}`, v.roleToken(r)))
		patched[r] = v.dial("hancun-post", nil, "hive.v4")
		patched[r].say(fmt.Sprintf(`{"type":"hello","token":%q,"device":"e"}`, v.roleToken(r)))
	}
	synctest.Wait() // everybody is there before the alarm
	in := v.raise("xinzhuang", v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk}), `{"id":"a1","category":"abduction","place":{"grid":"xinzhuang-1"}}`)
	synctest.Wait()
	out := map[string]roleSet{}
	for _, frame := range []string{
		`{"type":"position","place":{"lon":116.501,"lat":39.32}}`, `{"type":"duty","duty":true}`, `{"type":"ping"}`,
		`{"type":"receipt","incident":"` + string(in.Incident) + `","wave":1,"state":"opened"}`,
	} {
		for r, p := range links {
			before := len(p.got("error"))
			p.say(frame)
			if len(p.got("error")) == before {
				var f struct{ Type string }
				_ = json.Unmarshal([]byte(frame), &f)
				out[f.Type] += " " + roleSet(r)
			}
		}
	}
	sleepTicks()
	v.record()
	v.act("hancun-post", v.roleToken(alerts.Dispatcher), in.Incident, `{"kind":"graded","grade":2}`)
	v.record()
	i, _ := v.at("hancun-post").Incident(in.Incident)
	for _, post := range []alerts.StationID{"hancun-post", "caojiawu-post"} { // one of two simultaneous decisions is refused
		v.put(alerts.Event{Station: post, Incident: in.Incident, Actor: "dispatcher", Client: string(post), Saw: i.Latest[alerts.FieldAlarm].Event, Body: &alerts.StoodDown{}})
	}
	v.put(alerts.Event{Station: "hancun-post", Incident: in.Incident, Actor: "dispatcher", Body: &alerts.Note{Words: "x"}}) // long enough for patches
	synctest.Wait()
	v.record()
	v.tellStations()
	v.renameStation("xinzhuang")
	sleepTicks()
	for r, p := range links {
		p.say(`{"type":"nonsense"}`)
		for _, d := range serverFrames() {
			if len(p.got(d.name)) > 0 || strings.HasSuffix(d.name, "patch") && len(patched[r].got(d.name)) > 0 {
				out[d.name] += " " + roleSet(r)
			}
		}
		out["hello"] += " " + roleSet(r)
	}
	return out
}
