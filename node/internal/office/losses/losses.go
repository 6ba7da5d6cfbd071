// Package losses says what new rules, a new territory or a new list of stations would take away: from people, stations,
// inputs, rounds and unfinished incidents.
//
// It only compares: it reads no clock and no disk, and changes nothing. An incident that is sealed, or that the admin may not
// read, is never listed, and no other line of the result depends on it: one line says that there are such.
package losses

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// County is what a change is compared with.
type County struct {
	Rules     *alerts.Rules
	Territory *alerts.Territory
	Admin     alerts.Subject // who makes the change, and reads the result
	Now       time.Time
	People    []Person
	Stations  []Station
	Cells     []Cell
	Incidents []*alerts.Incident // open, or waiting for the check or the follow-up call
	Inputs    []alerts.InputSet  // not revoked
}

// Person is somebody of a register, with the grants that were not revoked.
type Person struct {
	ID     alerts.PersonID
	Name   string
	Home   alerts.StationID
	Grants []alerts.Grant
	Skills []string

	HasPassword bool
}

// Station is a village or station of the county, with or without a box.
type Station struct {
	Name     string
	Township string // by name
	Place    *alerts.Point
	Older    bool // its program decides by the rules in force alone whether an incident is sealed
}

// Cell is a cell that has not been merged into another.
type Cell struct {
	ID        alerts.CellID
	Townships []string // by name
	Followed  bool     // its incidents are among County.Incidents
}

// Confirmation returns the code with which an admin accepts these losses of this text. It changes with the things and people
// named, but not with the incidents: in a busy county those change faster than anybody reads.
func Confirmation(text []byte, list []api.Loss) string {
	h := sha256.New()
	h.Write(text)
	for _, l := range list {
		fmt.Fprintf(h, "\n%q %q", l.Kind, l.ID)
		for _, p := range l.People {
			fmt.Fprintf(h, " %q", p.ID)
		}
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

// comparison collects the losses of one change.
type comparison struct {
	County
	rules     *alerts.Rules     // after the change
	territory *alerts.Territory // after the change

	list     []api.Loss
	sealed   map[*alerts.Incident]bool // those that may not be listed
	removals bool                      // something disappears that an incident may name
}

func compare(c County, rules *alerts.Rules, territory *alerts.Territory) *comparison {
	x := &comparison{County: c, rules: rules, territory: territory, sealed: map[*alerts.Incident]bool{}}
	for _, i := range c.Incidents {
		if c.Rules.Sealed(i) || !alerts.Full(c.Rules.ClassOf(c.Admin, i)) {
			x.sealed[i] = true
		}
	}
	return x
}

func (x *comparison) add(l api.Loss) { x.list = append(x.list, l) }

// addIfFelt adds a loss only if it names somebody or something.
func (x *comparison) addIfFelt(l api.Loss) {
	if len(l.People)+len(l.Incidents) > 0 {
		x.add(l)
	}
}

// people returns those who lose something, by id. People whose roles are all over lose nothing.
func (x *comparison) people(loses func(Person) bool) (out []api.Loser) {
	for _, p := range x.People {
		if loses(p) && x.holds(p, func(alerts.Grant) bool { return true }) {
			one := api.Loser{ID: p.ID}
			if x.Admin.Has(alerts.Admin) {
				one.Name = p.Name
			}
			out = append(out, one)
		}
	}
	slices.SortFunc(out, func(a, b api.Loser) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// holds reports whether p has such a grant, now or from a later day on.
func (x *comparison) holds(p Person, is func(alerts.Grant) bool) bool {
	return slices.ContainsFunc(p.Grants, func(g alerts.Grant) bool { return (g.Until.IsZero() || g.Until.After(x.Now)) && is(g) })
}

func (x *comparison) holders(is func(alerts.Grant) bool) []api.Loser {
	return x.people(func(p Person) bool { return x.holds(p, is) })
}

// incidents returns the numbers of the affected incidents that are not sealed.
func (x *comparison) incidents(affected func(*alerts.Incident) bool) (numbers []string) {
	for _, i := range x.Incidents {
		if !x.sealed[i] && affected(i) {
			numbers = append(numbers, alerts.Number(i.ID))
		}
	}
	return numbers
}

// result ends the list with what cannot be named.
func (x *comparison) result() []api.Loss {
	// All or none, and no number: otherwise trying one village or category after the other would tell of a sealed incident.
	if len(x.sealed) > 0 && (x.removals || len(x.list) > 0) {
		x.add(api.Loss{
			Kind: "sealed",
			What: alerts.Textf("另有未办完的保密警情可能受影响，不予列出", "unfinished sealed incidents may be affected, and are not listed"),
			Do:   alerts.Textf("请调度员在更改后查看这些警情", "ask a dispatcher to look at them after the change"),
		})
	}
	var unseen, townships []string
	for _, c := range x.Cells {
		if !c.Followed {
			unseen, townships = append(unseen, string(c.ID)), append(townships, c.Townships...)
		}
	}
	if len(unseen) > 0 && (x.removals || len(x.list) > 0) {
		x.add(api.Loss{
			Kind: "unchecked",
			What: alerts.Textf("本站不保存%[2]s的警情，未能核对", "this station does not hold the incidents of the cells %[1]s, so they were not checked",
				strings.Join(unseen, ", "), cmp.Or(strings.Join(townships, "、"), "其他片区")),
			Do: alerts.Textf("请在县指挥中心的站点更改", "make the change at the county centre's station"),
		})
	}
	return x.list
}

// keepID is the remedy for something that only got another id.
func keepID(old, now string) alerts.Text {
	return alerts.Textf("看来只是编号改成了 %[2]s：请在文件中保留原编号 %[1]s，名称可以改", "only its id seems to have changed, to %[2]s: keep the id %[1]s in the file; its name may change", old, now)
}

// shorten joins the first limit names, and counts the others; 0: all.
func shorten(names []string, limit int) alerts.Text {
	if limit == 0 || len(names) <= limit {
		return alerts.Text{Zh: strings.Join(names, "、"), En: strings.Join(names, ", ")}
	}
	return alerts.Textf("%s……（另有 %d 个）", "%s … (+%d)", shorten(names[:limit], 0), len(names)-limit)
}
