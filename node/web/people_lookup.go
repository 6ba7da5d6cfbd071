package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// These routes give the parts of GET /v1/people that a screen shows. Each tells, and searches, only what that list tells the
// same viewer.

const (
	namesDoc    = "The entries of GET /v1/people with these ids. Ids that it does not have are left out."
	registerDoc = "The first entries of GET /v1/people that match, and how many match at each home. Each word of `q` must be part of the " +
		"name, the phone number, the name of a role or the name of the home. People whose whole name is `q`, or a word of it, come first."
	staffingDoc = "Which roles the people of GET /v1/people have at some homes and grids. A desk learns from it that a village has nobody to take a matter."
)

// maxLookedUp keeps the line of a request within the 8 KiB that nginx takes by default.
const maxLookedUp = 100

func tooManyIDs(where string) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "invalid", fmt.Sprintf("a request may name %d ids", maxLookedUp), "ask in several parts").At(where)
}

func (s *peopleServer) lookupRoutes(r *router) {
	names := get("/v1/names", "look-up-people", "Look up people by id", "people")
	names.Description = namesDoc
	add(r, anyone, names, s.names)
	register := get("/v1/register", "search-people", "Search people", "people")
	register.Description = registerDoc
	add(r, anyone, register, s.search)
	staffing := get("/v1/staffing", "list-staffing", "List the roles that are staffed at some places", "people")
	staffing.Description = staffingDoc
	add(r, anyone, staffing, s.staffing)
}

type namesInput struct {
	IDs []string `query:"id" doc:"at most 100, separated by commas"`
}

type namesOutput struct{ Body api.NamesResponse }

func (s *peopleServer) names(_ context.Context, c *call, in *namesInput) (*namesOutput, error) {
	v, err := s.viewerOf(c)
	if err != nil {
		return nil, err
	}
	if len(in.IDs) > maxLookedUp {
		return nil, tooManyIDs("query.id")
	}
	var asked []alerts.Person
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.IDs))) {
		if p, ok := s.county.Person(alerts.PersonID(id)); ok {
			asked = append(asked, p)
		}
	}
	out := &namesOutput{api.NamesResponse{PeopleResponse: v.list(asked)}}
	out.Body.Namesakes = s.namesakes(v, withNames(out.Body.PeopleResponse))
	return out, nil
}

// withNames returns the people of a list whose names it tells, also those who have left, with what tells namesakes apart.
func withNames(list api.PeopleResponse) (out []api.PersonView) {
	for _, p := range list.People {
		out = append(out, api.PersonView{PersonInfo: api.PersonInfo{ID: p.ID, Name: p.Name, Roles: p.Roles, Home: p.Home}, Phone: p.Phone})
	}
	for _, p := range list.Former {
		out = append(out, api.PersonView{PersonInfo: api.PersonInfo{ID: p.ID, Name: p.Name, Roles: []alerts.Role{}, Home: p.Home}})
	}
	return slices.DeleteFunc(out, func(p api.PersonView) bool { return p.Name == "" })
}

// namesakes returns the others whom a screen must know to name these people unmistakably. It adds role and home to a name that
// anybody shares, and more if those read the same.
func (s *peopleServer) namesakes(v peopleViewer, of []api.PersonView) (out []api.PersonView) {
	told := map[alerts.PersonID]bool{}
	for _, p := range of {
		told[p.ID] = true
	}
	var homeNames map[alerts.StationID]string // found on demand
	for _, p := range of {
		all, shared := s.peopleNamed(p.Name), false
		if len(all) < 2 {
			continue
		}
		if homeNames == nil {
			homeNames = map[alerts.StationID]string{}
			for _, st := range s.homes.all() {
				homeNames[st.ID] = st.Name
			}
		}
		for k, o := range all {
			if o.ID == p.ID || shared && homeNames[o.Home] != homeNames[p.Home] {
				continue
			}
			for _, seen := range withNames(v.list(all[k : k+1])) {
				if shared = true; !told[o.ID] {
					told[o.ID], out = true, append(out, seen)
				}
			}
		}
	}
	return out
}

func (s *peopleServer) peopleNamed(name string) []alerts.Person {
	if s.named != nil {
		return s.named(name)
	}
	key := alerts.NameKey(name)
	return slices.DeleteFunc(slices.Clone(s.county.People()), func(p alerts.Person) bool { return alerts.NameKey(p.Name) != key })
}

type registerInput struct {
	Q     string           `query:"q" maxLength:"100" doc:"words, separated by blanks"`
	Home  alerts.StationID `query:"home" maxLength:"64"`
	Duty  alerts.Duty      `query:"duty" enum:"dispatcher,duty_officer,patrol" doc:"only people who can be planned for this duty"`
	Limit int              `query:"limit" minimum:"0" maximum:"5000" default:"200" doc:"0: only count. The maximum is that of one home's people."`
}

type registerOutput struct{ Body api.RegisterResponse }

// matchesAt is the people of one home who match a search.
type matchesAt struct {
	api.HomeCount
	// Indexes of the county's people: those whose whole name was asked for, and the others. No more than the limit of each.
	named, others []int
}

func (s *peopleServer) search(_ context.Context, c *call, in *registerInput) (*registerOutput, error) {
	v, err := s.viewerOf(c)
	if err != nil {
		return nil, err
	}
	people, homes := s.county.People(), s.homes.all()
	words, byHome := newPeopleWords(in.Q, s.county.Rules(), homes), map[alerts.StationID]*matchesAt{}
	for k, p := range people {
		if in.Home != "" && p.Home != in.Home || in.Duty != "" && !canBePlanned(p, in.Duty) {
			continue
		}
		seen, ok := v.brief(p)
		if !ok || !words.match(seen) {
			continue
		}
		at := byHome[p.Home]
		if at == nil {
			at = &matchesAt{HomeCount: api.HomeCount{Home: p.Home}}
			byHome[p.Home] = at
		}
		at.People++
		list := &at.others
		if words.spell(seen.Name) {
			list = &at.named
		}
		if len(*list) < in.Limit {
			*list = append(*list, k)
		}
		if len(p.Roles) == 0 {
			at.Ended++
		}
	}
	counts, first := []api.HomeCount{}, []alerts.Person{}
	var named, others []int
	for _, at := range inOrderOf(homes, byHome) {
		counts, named, others = append(counts, at.HomeCount), append(named, at.named...), append(others, at.others...)
	}
	for _, k := range append(named, others...)[:min(len(named)+len(others), in.Limit)] {
		first = append(first, people[k])
	}
	return &registerOutput{api.RegisterResponse{People: v.list(first).People, Homes: counts}}, nil
}

func canBePlanned(p alerts.Person, duty alerts.Duty) bool {
	return duty.Suits(p) && slices.ContainsFunc(p.Roles, func(r alerts.Role) bool { return r != alerts.Reporter })
}

// inOrderOf sorts matches by the order of the homes. Those of a village that was removed come last.
func inOrderOf(homes []api.StationInfo, byHome map[alerts.StationID]*matchesAt) []*matchesAt {
	rank := map[alerts.StationID]int{}
	for k, st := range homes {
		rank[st.ID] = k - len(homes)
	}
	return slices.SortedFunc(maps.Values(byHome), func(a, b *matchesAt) int {
		return cmp.Or(cmp.Compare(rank[a.Home], rank[b.Home]), cmp.Compare(a.Home, b.Home))
	})
}

// peopleWords are the words of a search for people, and the texts beside name and number that they are looked for in. All are
// in lower case.
type peopleWords struct {
	words  []string
	number string // all words as one telephone number, or a part of one; empty if they are none
	rules  *alerts.Rules
	roles  map[alerts.Role]string
	homes  map[alerts.StationID]string
}

func newPeopleWords(q string, rules *alerts.Rules, homes []api.StationInfo) *peopleWords {
	w := &peopleWords{words: strings.Fields(strings.ToLower(q)), rules: rules, roles: map[alerts.Role]string{}, homes: map[alerts.StationID]string{}}
	if digits, err := sheet.Digits(q); err == nil {
		w.number = sheet.PlainPhone(digits)
	}
	named := map[string]int{}
	for _, st := range homes {
		named[st.Name]++
	}
	for _, st := range homes {
		name := st.Name
		if named[name] > 1 { // screens then add the township
			name += "（" + st.Township + "）"
		}
		w.homes[st.ID] = strings.ToLower(name)
	}
	return w
}

func (w *peopleWords) match(p api.PersonView) bool {
	if w.number != "" && strings.Contains(p.Phone, w.number) {
		return true
	}
	for _, word := range w.words {
		inRole := func(r alerts.Role) bool { return strings.Contains(w.role(r), word) }
		if !strings.Contains(p.Phone, word) && !strings.Contains(w.homes[p.Home], word) && !slices.ContainsFunc(p.Roles, inRole) &&
			!strings.Contains(strings.ToLower(p.Name), word) && !dottedIn(p.Name, word) {
			return false
		}
	}
	return true
}

// dottedIn reports whether a word with a dot is in a name, whichever dot either has.
func dottedIn(name, word string) bool {
	key := alerts.NameKey(word)
	return strings.Contains(key, "·") && strings.Contains(alerts.NameKey(name), key)
}

// spell reports whether one of the words, or all together, are the whole name.
func (w *peopleWords) spell(name string) bool {
	if len(w.words) == 0 {
		return false
	}
	key := strings.ToLower(alerts.NameKey(name))
	return slices.ContainsFunc(w.words, func(word string) bool { return alerts.NameKey(word) == key }) || key == alerts.NameKey(strings.Join(w.words, ""))
}

func (w *peopleWords) role(r alerts.Role) string {
	if _, known := w.roles[r]; !known {
		name := w.rules.RoleName(r)
		w.roles[r] = strings.ToLower(name.Zh + " " + name.En)
	}
	return w.roles[r]
}

type staffingInput struct {
	Homes []string `query:"home" doc:"ids of villages and stations, separated by commas"`
	Grids []string `query:"grid" doc:"ids of grids, separated by commas; at most 100 together with the homes"`
}

type staffingOutput struct{ Body api.StaffingResponse }

func (s *peopleServer) staffing(_ context.Context, c *call, in *staffingInput) (*staffingOutput, error) {
	v, err := s.viewerOf(c)
	if err != nil {
		return nil, err
	}
	if len(in.Homes)+len(in.Grids) > maxLookedUp {
		return nil, tooManyIDs("query")
	}
	homes, grids := rolesAt[alerts.StationID](in.Homes), rolesAt[string](in.Grids)
	for _, p := range s.county.People() {
		if homes[p.Home] == nil && !slices.ContainsFunc(p.Grids, func(g string) bool { return grids[g] != nil }) {
			continue
		}
		if seen, ok := v.brief(p); ok {
			addRoles(homes, seen.Home, seen.Roles)
			for _, grid := range seen.Grids {
				addRoles(grids, grid, seen.Roles)
			}
		}
	}
	return &staffingOutput{api.StaffingResponse{Homes: homes, Grids: grids}}, nil
}

// rolesAt returns an empty list of roles for each place.
func rolesAt[Place ~string](places []string) map[Place][]alerts.Role {
	out := map[Place][]alerts.Role{}
	for _, p := range places {
		out[Place(p)] = []alerts.Role{}
	}
	return out
}

// addRoles adds roles to the list of a place, if it has one.
func addRoles[Place ~string](to map[Place][]alerts.Role, at Place, roles []alerts.Role) {
	for _, r := range roles {
		if has := to[at]; has != nil && !slices.Contains(has, r) {
			to[at] = append(has, r)
		}
	}
}
