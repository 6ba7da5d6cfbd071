package losses

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

var today = time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC)

func named(zh string) alerts.Text { return alerts.Text{Zh: zh, En: zh} }

func testRules() *alerts.Rules {
	desk := alerts.Move{By: []alerts.Role{alerts.Dispatcher}, At: []alerts.StationKind{alerts.PolicePost}}
	return &alerts.Rules{
		Categories: map[string]alerts.Category{
			"home":  {Name: named("家庭暴力"), Sealed: true},
			"lamp":  {Name: named("路灯")},
			"spare": {Name: named("备用")},
			"dispute": {Name: named("纠纷"), Template: alerts.Template{
				Village: []alerts.VillageTier{{}},
				Asks: []alerts.Question{
					{ID: "about", Choices: []alerts.Coded{{ID: "land"}, {ID: "wages"}}},
					{ID: "blows", Choices: []alerts.Coded{{ID: "yes"}, {ID: "no"}}, Post: []string{"yes"}},
				},
				Steps: []alerts.StepRow{{ID: "hear", Needed: true}},
				Codes: []alerts.Outcome{{Coded: alerts.Coded{ID: "agreed"}}, {Coded: alerts.Coded{ID: "court"}}},
			}},
		},
		Moves: map[alerts.Kind]alerts.Move{
			alerts.KindAssigned: desk, alerts.KindResolved: desk, alerts.KindRulesSet: {By: []alerts.Role{alerts.Admin}},
		},
		Roles:  map[alerts.Role]alerts.RoleRow{"power": {Name: named("供电所"), As: alerts.DepartmentDesk}, "court": {Name: named("法院"), As: alerts.DepartmentDesk}},
		Skills: map[string]alerts.Text{"dog": named("搜救犬"), "boat": named("驾船")},
		Rounds: []alerts.Round{{ID: "lanes", Category: "lamp", Grid: "b"}},
	}
}

var inA, inB, inC = alerts.Point{Lon: 116.5, Lat: 39.3}, alerts.Point{Lon: 116.6, Lat: 39.3}, alerts.Point{Lon: 116.7, Lat: 39.3}

// testAreas are the townships east, with the grids a and b, and west, with c.
func testAreas() map[string]*alerts.Area {
	return map[string]*alerts.Area{
		"east": {ID: "east", Name: "东镇", Kind: alerts.AreaTownship},
		"west": {ID: "west", Name: "西镇", Kind: alerts.AreaTownship},
		"a":    {ID: "a", Name: "甲村", Kind: alerts.AreaGrid, Parent: "east", Centre: &inA, Radius: 400, People: []alerts.PersonID{"worker"}},
		"b":    {ID: "b", Name: "乙村", Kind: alerts.AreaGrid, Parent: "east", Centre: &inB, Radius: 400},
		"c":    {ID: "c", Name: "丙村", Kind: alerts.AreaGrid, Parent: "west", Centre: &inC, Radius: 400},
	}
}

func territoryOf(areas map[string]*alerts.Area) *alerts.Territory {
	var t alerts.Territory
	for _, key := range []string{"east", "west", "a", "b", "c"} {
		if a := areas[key]; a != nil {
			t.Areas = append(t.Areas, *a)
		}
	}
	return t.Indexed()
}

// incident has the number n.
func incident(n int, category, grid string) *alerts.Incident {
	return &alerts.Incident{
		ID: alerts.IncidentID(fmt.Sprintf("%08x", n)), Status: alerts.StatusReported,
		Raised: alerts.Raised{Category: category, Place: alerts.Place{Grid: grid, Point: testAreas()[grid].Centre}},
	}
}

func testCounty() County {
	lamp, dispute := incident(1, "lamp", "a"), incident(2, "dispute", "b")
	lamp.Referrals = []alerts.Referral{{Referred: alerts.Referred{Department: "power"}}}
	dispute.GuidedAnswers, dispute.Claimed = map[string]string{"about": "land"}, "agreed"
	return County{
		Rules: testRules(), Territory: territoryOf(testAreas()), Now: today,
		Admin: alerts.Subject{Person: "admin", Roles: []alerts.Role{alerts.Admin}},
		People: []Person{
			{ID: "admin", Grants: []alerts.Grant{{Role: alerts.Admin}}},
			{ID: "desk", Name: "李静", Grants: []alerts.Grant{{Role: alerts.Dispatcher, Area: "east"}}},
			{ID: "next-week", Grants: []alerts.Grant{{Role: alerts.Officer, Area: "east", From: today.AddDate(0, 0, 7)}}},
			{ID: "retired", Grants: []alerts.Grant{{Role: alerts.Dispatcher, Area: "east", Until: today}}, Skills: []string{"dog"}},
			{ID: "lineman", Grants: []alerts.Grant{{Role: "power"}}},
			{ID: "worker", Grants: []alerts.Grant{{Role: alerts.GridWorker}}, Skills: []string{"dog"}},
		},
		Stations:  []Station{{Name: "丙村站", Township: "西镇", Place: &inC}},
		Cells:     []Cell{{ID: "main", Followed: true}},
		Incidents: []*alerts.Incident{lamp, dispute},
	}
}

// summary is one line for each loss: kind, id, people and the last digit of incidents.
func summary(t *testing.T, list []api.Loss) (out []string) {
	t.Helper()
	for _, l := range list {
		line := strings.TrimSpace(l.Kind + " " + l.ID)
		for _, p := range l.People {
			line += " @" + string(p.ID)
		}
		for _, n := range l.Incidents {
			line += " #" + strings.TrimLeft(n, "0")
		}
		if said := l.Describe(0); strings.Contains(said, "%!") || l.What.Zh == "" || l.Do.En == "" {
			t.Errorf("%s is described as %q", line, said)
		}
		out = append(out, line)
	}
	return out
}

func editCategory(r *alerts.Rules, id string, edit func(*alerts.Category)) {
	c := r.Categories[id]
	edit(&c)
	r.Categories[id] = c
}

func TestRulesSayWhatTheyTakeAway(t *testing.T) {
	for _, c := range []struct {
		name string
		edit func(*alerts.Rules)
		want []string
	}{
		{"nothing", func(*alerts.Rules) {}, nil},
		{"what nobody uses", func(r *alerts.Rules) {
			delete(r.Categories, "spare")
			delete(r.Roles, "court")
			delete(r.Skills, "boat")
			r.Categories["dispute"].Asks[0].Choices = []alerts.Coded{{ID: "land"}}
		}, nil},
		{"stricter", func(r *alerts.Rules) {
			r.Keep = 10
			editCategory(r, "spare", func(c *alerts.Category) { c.Sealed = true })
		}, nil},
		{"a department", func(r *alerts.Rules) { delete(r.Roles, "power") }, []string{"role power @lineman #1"}},
		{"a department counts as something else", func(r *alerts.Rules) { r.Roles["power"] = alerts.RoleRow{As: alerts.Volunteer} }, []string{"role power @lineman #1"}},
		{"a department removed and added again", func(r *alerts.Rules) {
			r.Roles["own_1"] = r.Roles["power"]
			delete(r.Roles, "power")
		}, []string{"role power @lineman #1"}},
		{"a skill", func(r *alerts.Rules) { delete(r.Skills, "dog") }, []string{"skill dog @worker"}},
		{"a category", func(r *alerts.Rules) { delete(r.Categories, "lamp") }, []string{"category lamp #1"}},
		{"a choice", func(r *alerts.Rules) { r.Categories["dispute"].Asks[0].Choices[0].ID = "field" }, []string{"question dispute.about #2"}},
		{"a question", func(r *alerts.Rules) { r.Categories["dispute"].Asks[0].ID = "why" }, []string{"question dispute.about #2"}},
		{"an outcome that a mediator has reported", func(r *alerts.Rules) { r.Categories["dispute"].Codes[0].ID = "settled" }, []string{"category dispute.codes.agreed #2"}},
		{"an answer that named the post", func(r *alerts.Rules) { r.Categories["dispute"].Asks[1].Post = nil }, []string{"seal dispute.blows"}},
		{"a seal", func(r *alerts.Rules) { editCategory(r, "home", func(c *alerts.Category) { c.Sealed = false }) }, []string{"seal home"}},
		{"a sealed category", func(r *alerts.Rules) { delete(r.Categories, "home") }, []string{"seal home"}},
		{"words everywhere", func(r *alerts.Rules) { r.Texts = map[string]alerts.Holders{"note": alerts.HeldEverywhere} }, []string{"texts dispute,lamp,spare"}},
		{"fewer years", func(r *alerts.Rules) { editCategory(r, "lamp", func(c *alerts.Category) { c.Keep = 1 }) }, []string{"keep lamp"}},
		{"a round's grid misspelt", func(r *alerts.Rules) { r.Rounds[0].Grid = "bb" }, []string{"round lanes"}},
		{"admins locked out", func(r *alerts.Rules) { r.Moves[alerts.KindRulesSet] = alerts.Move{By: []alerts.Role{alerts.Auditor}} }, []string{"action rules_set"}},
		{"resolved by somebody who starts next week", func(r *alerts.Rules) {
			r.Moves[alerts.KindResolved] = alerts.Move{By: []alerts.Role{alerts.Officer}}
		}, []string{"action resolved", "orphaned #1 #2"}},
		{"a step for a role of nobody", func(r *alerts.Rules) { r.Categories["dispute"].Steps[0].By = []alerts.Role{"court"} }, []string{"orphaned #2"}},
	} {
		next := testRules()
		c.edit(next)
		got := OfRules(testCounty(), next)
		if diff := cmp.Diff(c.want, summary(t, got)); diff != "" {
			t.Errorf("%s: (-want +got)\n%s", c.name, diff)
		}
		for _, l := range got {
			if strings.ContainsAny(l.What.Zh+l.Do.Zh, "abcdefghijklmnopqrstuvwxyz") {
				t.Errorf("%s: the clerk reads an id or a word of the YAML: %s %s", c.name, l.What.Zh, l.Do.Zh)
			}
		}
	}
}

func TestEveryActionOfTheShippedRulesHasAChineseName(t *testing.T) {
	var shipped alerts.Rules
	if err := textfile.YAML(configs.Rules, &shipped); err != nil {
		t.Fatal(err)
	}
	for _, k := range shipped.PersonKinds() {
		if actionNames[k] == "" {
			t.Errorf("%s has no name", k)
		}
	}
}

func TestATerritorySaysWhatItTakesAway(t *testing.T) {
	for _, c := range []struct {
		name   string
		edit   func(map[string]*alerts.Area)
		want   []string
		advice string
	}{
		{"nothing", func(map[string]*alerts.Area) {}, nil, ""},
		{"another name, and an id that nobody uses", func(a map[string]*alerts.Area) { a["a"].Name, a["c"].ID = "新村", "c2" }, nil, ""},
		{"a township's id", func(a map[string]*alerts.Area) { a["east"].ID, a["a"].Parent, a["b"].Parent = "1310", "1310", "1310" },
			[]string{"area east @desk @next-week", "orphaned #1 #2"}, "to 1310: keep the id east"},
		{"a grid's id and name", func(a map[string]*alerts.Area) { a["a"].ID, a["a"].Name = "a2", "新村" }, []string{"area a #1"}, "to a2: keep the id a"},
		{"a grid", func(a map[string]*alerts.Area) { delete(a, "b") }, []string{"area b #2", "round lanes"}, "keep the area"},
		{"a file without people", func(a map[string]*alerts.Area) { a["a"].People = nil }, []string{"workers a @worker"}, ""},
		{"a village in another township", func(a map[string]*alerts.Area) { a["b"].Parent = "west" }, []string{"bounds east @desk @next-week", "orphaned #2"}, ""},
		{"a township's name", func(a map[string]*alerts.Area) { a["west"].Name = "西街道" }, []string{"township west"}, ""},
		{"a station's grid", func(a map[string]*alerts.Area) { delete(a, "c") }, []string{"station 丙村站"}, ""},
	} {
		areas := testAreas()
		c.edit(areas)
		got := OfTerritory(testCounty(), territoryOf(areas))
		if diff := cmp.Diff(c.want, summary(t, got)); diff != "" {
			t.Errorf("%s: (-want +got)\n%s", c.name, diff)
		} else if c.advice != "" && !strings.Contains(got[0].Do.En, c.advice) {
			t.Errorf("%s: the advice is %q, want %q in it", c.name, got[0].Do.En, c.advice)
		}
	}
}

// An admin must not learn where a sealed incident is by trying to remove one village after the other.
func TestSealedIncidentsAreNotListed(t *testing.T) {
	with := func(grid string) County {
		c := testCounty()
		c.Incidents = append(c.Incidents, incident(7, "home", grid))
		return c
	}
	for _, gone := range []string{"a", "b", "c"} {
		areas := testAreas()
		delete(areas, gone)
		got := OfTerritory(with("a"), territoryOf(areas))
		if diff := cmp.Diff(got, OfTerritory(with("c"), territoryOf(areas))); diff != "" || got[len(got)-1].Kind != "sealed" {
			t.Errorf("without %s: %v\n%s", gone, summary(t, got), diff)
		}
	}
	if got := OfTerritory(with("a"), territoryOf(testAreas())); got != nil {
		t.Errorf("the same territory: %v", summary(t, got))
	}
	next := testRules()
	next.Categories["family"] = next.Categories["home"]
	delete(next.Categories, "home")
	county := with("a")
	county.Stations[0].Older = true
	got := OfRules(county, next)
	if !slices.Equal(summary(t, got), []string{"seal home", "sealed"}) || !strings.Contains(got[0].Do.En, "to family") || !strings.Contains(got[0].What.En, "丙村站") {
		t.Errorf("a sealed category with another id: %+v", got)
	}
}

func TestCellsThatAreNotHeldHereAreNamed(t *testing.T) {
	c, next := testCounty(), testRules()
	c.Cells = append(c.Cells, Cell{ID: "far"})
	if got := OfRules(c, next); got != nil {
		t.Errorf("the same rules: %v", summary(t, got))
	}
	delete(next.Categories, "spare")
	if got := summary(t, OfRules(c, next)); !slices.Equal(got, []string{"unchecked"}) {
		t.Errorf("a category that the other cell may use: %v", got)
	}
}

func TestAConfirmationCoversTheTextAndThePeopleThatWereShown(t *testing.T) {
	shown := []api.Loss{{Kind: "area", ID: "a", People: []api.Loser{{ID: "desk"}}}}
	code := Confirmation([]byte("text"), shown)
	if Confirmation([]byte("other"), shown) == code {
		t.Error("it confirms another text")
	}
	if shown[0].Incidents = []string{"1"}; Confirmation([]byte("text"), shown) != code {
		t.Error("a new incident voids it")
	}
	if shown[0].People = append(shown[0].People, api.Loser{ID: "new"}); Confirmation([]byte("text"), shown) == code {
		t.Error("it confirms the loss of somebody who was not shown")
	}
}

func TestAnAlarmThatCallsNobodyToTheSceneIsALoss(t *testing.T) {
	fire := func(rings []float64, wakes ...alerts.Role) *alerts.Rules {
		r := testRules()
		r.Roles["night_desk"] = alerts.RoleRow{Name: named("夜班台"), As: alerts.Dispatcher}
		r.Categories["fire"] = alerts.Category{Name: named("火情"), Rings: rings, Wakes: append(wakes, alerts.Dispatcher, alerts.CountyCentre, alerts.KioskRole)}
		return r
	}
	near, lost := []float64{1000}, []string{"category fire.wakes"}
	for _, c := range []struct {
		name          string
		before, after *alerts.Rules
		want          []string
	}{
		{"every responder unticked", fire(near, alerts.Volunteer), fire(near), lost},
		{"a desk of the county's own is left", fire(near, alerts.Volunteer), fire(near, "night_desk"), lost},
		{"every ring removed", fire(near, alerts.Volunteer), fire(nil, alerts.Volunteer), lost},
		{"a new alarm for desks only", testRules(), fire(near), lost},
		{"officers are left", fire(near, alerts.Volunteer, alerts.Officer), fire(near, alerts.Officer), nil},
		{"accepted before", fire(near), fire(near), nil},
	} {
		county := testCounty()
		county.Rules = c.before
		if diff := cmp.Diff(c.want, summary(t, OfRules(county, c.after))); diff != "" {
			t.Errorf("%s: (-want +got)\n%s", c.name, diff)
		}
	}
}
