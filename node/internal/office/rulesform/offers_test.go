package rulesform

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/ruleoffers"
)

const allOffers = "settle raises hospital refused calls service visits proposals review errands broken liaison lamps water"

func released(t *testing.T, commit string, replace ...string) string {
	t.Helper()
	text, err := os.ReadFile("../../host/config/testdata/rules-" + commit + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	for k := 0; k < len(replace); k += 2 {
		if !strings.Contains(string(text), replace[k]) {
			t.Fatalf("the rules have no %q", replace[k])
		}
	}
	return strings.NewReplacer(replace...).Replace(string(text))
}

func take(ids string) (lines []string) {
	for id := range strings.FieldsSeq(ids) {
		lines = append(lines, "take offers "+id)
	}
	return lines
}

// edited returns the form after edits that must make no mistake, and its rules.
func edited(t *testing.T, text string, lines ...string) (*api.RulesForm, *alerts.Rules) {
	t.Helper()
	form, err := places.Fill(text, text, edits(lines...))
	if err != nil {
		t.Fatalf("%q: %v", lines, err)
	} else if len(form.Mistakes) > 0 {
		t.Fatalf("%q: %v", lines, form.Mistakes)
	}
	r, _ := Read(form.Text)
	return form, r
}

func inState(list []api.RuleOffer, state string) string {
	var ids []string
	for _, o := range list {
		if o.State == state {
			ids = append(ids, o.ID)
		}
	}
	return strings.Join(ids, " ")
}

func offered(t *testing.T, c ruleoffers.County, text string) []api.RuleOffer {
	t.Helper()
	r, err := Read(text)
	if err != nil {
		t.Fatal(err)
	}
	return c.List(r, text)
}

func TestEarlierRulesTakeEveryOfferAndKeepTheirComments(t *testing.T) {
	now, _ := Read(shipped)
	for _, commit := range []string{"63f5deb", "ca5fc7b"} {
		all := allOffers
		if commit == "63f5deb" { // it has no court
			all = strings.Replace(all, " liaison", "", 1)
		}
		text := released(t, commit, "calls: 3", "# 县里定的\ncalls: 2")
		if got := inState(offered(t, places.County, text), api.OfferOpen); got != all {
			t.Fatalf("%s is offered %s", commit, got)
		}
		form, r := edited(t, text, take(all)...)
		if got := inState(form.Offers, api.OfferTaken); got != all || len(offered(t, places.County, form.Text)) > 0 {
			t.Errorf("%s: taken are %s, and on offer %v", commit, got, offered(t, places.County, form.Text))
		}
		for _, comment := range regexp.MustCompile(`# .*`).FindAllString(text, -1) {
			if !strings.Contains(form.Text, comment) {
				t.Errorf("%s has lost %q", commit, comment)
			}
		}
		if r.Calls != 2 || strings.Count(form.Text, "*responders") != strings.Count(text, "*responders") {
			t.Errorf("%s has lost a value of its own, or the list that its moves share", commit)
		}
		for _, id := range []string{"proposal", "errand"} {
			if diff := cmp.Diff(now.Categories[id], r.Categories[id]); diff != "" {
				t.Errorf("%s: %s (-shipped +got)\n%s", commit, id, diff)
			}
		}
		for id, c := range r.Categories {
			if diff := cmp.Diff(now.Categories[id].Raises, c.Raises); diff != "" {
				t.Errorf("%s: what answers make of %s (-shipped +got)\n%s", commit, id, diff)
			}
			if diff := cmp.Diff(now.Categories[id].Codes, c.Codes, cmpopts.SortSlices(func(a, b alerts.Outcome) bool { return a.ID < b.ID })); len(c.Rings) > 0 && diff != "" {
				t.Errorf("%s: the outcomes of %s (-shipped +got)\n%s", commit, id, diff)
			}
		}
		for _, k := range []alerts.Kind{alerts.KindFollowedUp, alerts.KindJudged} {
			if !slices.Contains(r.Moves[k].By, alerts.Dispatcher) {
				t.Errorf("%s: %s is for %v", commit, k, r.Moves[k].By)
			}
		}
		for k, m := range r.Moves {
			for _, group := range []alerts.Role{"proposal_group", "review_group", "errand_group"} {
				if slices.Contains(m.By, group) != slices.Contains(now.Moves[k].By, group) || r.Roles[group] != now.Roles[group] {
					t.Errorf("%s: %s in %s is not as shipped", commit, group, k)
				}
			}
		}
		dispute, facility := r.Categories["dispute"], r.Categories["public_facility"]
		inAnyOrder := cmpopts.SortSlices(func(a, b string) bool { return a < b })
		if len(dispute.Codes[0].Needs) > 0 || !slices.Contains(dispute.Villagers(), alerts.GridWorker) || !cmp.Equal(dispute.Asks[1].Post, now.Categories["dispute"].Asks[1].Post, inAnyOrder) {
			t.Errorf("%s: a dispute is %+v", commit, dispute.Template)
		}
		if len(facility.Refers) != 2 || facility.Refers[1].To != "water" || facility.Clocks.Department+r.Clocked[4].Department == 0 {
			t.Errorf("%s: a facility is %+v", commit, facility.Template)
		}
		for _, line := range form.Differences {
			if regexp.MustCompile(`[A-Za-z%]`).MatchString(line.Zh) {
				t.Errorf("%s: the clerk reads %s", commit, line.Zh)
			}
		}
	}
}

func TestAnOfferFitsWhatTheCountyHasChanged(t *testing.T) {
	text := released(t, "ca5fc7b", "needs: [agreement]", "needs: [hear, agreement]", "  power: {", "  own_power: {",
		"  support_requested: {by: *responders}", "  support_requested: {by: *responders}\n  checked_in: {by: *responders}")
	_, r := edited(t, text, take("settle lamps errands errands")...)
	if needs := r.Categories["dispute"].Codes[0].Needs; !slices.Equal(needs, []string{"hear"}) {
		t.Errorf("an agreement needs %v", needs)
	}
	if c := r.Categories["public_facility"]; len(c.Asks) != 1 || c.Refers[0].To != "own_power" {
		t.Errorf("a facility is %+v", c.Template)
	}
	if slices.Contains(r.Moves[alerts.KindCheckedIn].By, "errand_group") || !slices.Contains(r.Moves[alerts.KindOnScene].By, "errand_group") {
		t.Errorf("the list that moves share: %v and %v", r.Moves[alerts.KindCheckedIn].By, r.Moves[alerts.KindOnScene].By)
	}
	edited(t, released(t, "63f5deb", "answer: 4h", "answer: 30m"), take("settle errands")...) // too short for the village's turns
}

func TestWhatCannotApplyIsNotOffered(t *testing.T) {
	older := ruleoffers.County{Older: func(format uint64) bool { return format > alerts.FormatTallies }}
	without, _ := edited(t, released(t, "ca5fc7b"), "remove categories dispute", "remove categories public_facility")
	for _, c := range []struct {
		name, text string
		county     ruleoffers.County
		want       string
	}{
		{"a new county", shipped, places.County, "lamps water"},
		{"an older station", released(t, "ca5fc7b"), older, "settle hospital refused calls service proposals review errands broken"},
		{"no such categories", without.Text, places.County, "raises hospital refused calls service visits proposals review errands liaison"},
		{"ids and names in other use", released(t, "ca5fc7b", "  visit:\n", "  errand:\n", "  union: {", "  review_group: {", "zh: 共青团", "zh: 民意参政组",
			"Water company}, as: department_desk", "Water company}, as: volunteer"), places.County, "settle raises hospital refused calls service visits broken liaison lamps"},
		{"another question", strings.Replace(shipped, "{id: lamp,", "{id: light,", 1), places.County, "water"},
		{"no answer is to raise", regexp.MustCompile(`raises:\n(      - .*\n)+`).ReplaceAllString(shipped, "raises: []\n"), places.County, "lamps water"},
		{"all goes elsewhere", fill(t, in("public_facility", "refers.all.to=民政所")...).Text, places.County, ""},
	} {
		if got := inState(offered(t, c.county, c.text), api.OfferOpen); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
	list := offered(t, ruleoffers.County{Staffed: []alerts.Role{"power"}}, shipped)
	if list[0].Warning != nil || list[1].Warning == nil || !strings.Contains(list[1].Warning.Zh, "供水公司") {
		t.Errorf("only the water company has nobody: %+v", list)
	}
}

func TestAnAnsweredOfferIsNotMadeAgain(t *testing.T) {
	form, _ := edited(t, shipped, "decline offers water")
	if want := []string{"不采用新办法“自来水坏了直接转供水公司”，以后不再提醒"}; !slices.Equal(chinese(form.Differences), want) {
		t.Errorf("the review says %q", chinese(form.Differences))
	}
	if saved, _ := places.Fill(form.Text, shipped, edits("decline offers water")); len(saved.Differences) > 0 {
		t.Errorf("once it is in force, the page still waits for %v", saved.Differences)
	}
	form, _ = edited(t, form.Text, "take offers lamps", "remove roles review_group")
	form, _ = edited(t, form.Text, in("public_facility", "refers.about.lamp.to=")...)
	if open, declined := inState(form.Offers, api.OfferOpen), inState(form.Offers, api.OfferDeclined); open != "" || declined != "review lamps water" {
		t.Errorf("open: %q; declined: %q", open, declined)
	}
	if _, r := edited(t, form.Text, "take offers water"); len(r.Categories["public_facility"].Refers) != 1 {
		t.Error("a declined offer cannot be taken")
	}
	for _, line := range []string{"take offers nothing", "take categories fire", "remove offers water"} {
		if form := fill(t, line); len(form.Mistakes) != 1 || form.Text != shipped {
			t.Errorf("%s: %v", line, form.Mistakes)
		}
	}
}

func TestSignInRulesWaitForEveryStation(t *testing.T) {
	for _, older := range []bool{false, true} {
		p := Places{County: ruleoffers.County{Older: func(format uint64) bool { return older && format >= alerts.FormatRights }}}
		form, err := p.Fill(shipped, shipped, nil)
		if err != nil {
			t.Fatal(err)
		}
		if offered := form.Rows[len(form.Rows)-1].Section == signIn; offered == older {
			t.Errorf("an older station: %v; offered: %v", older, offered)
		}
	}
}
