package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	notJoinedDoc = "Requires an admin at a police post or centre. People of the public side who have no device, push address or password, " +
		"by village. The station asks the other posts and centres and the villages' boxes, which takes up to 10 seconds."
	printSlipsDoc = "Requires an admin at a police post or centre. Makes an invitation for each person, all or none. It enrols one phone, " +
		"has no digits, and sets no password. It is refused when used if the person has left, has a device, or has a role of the staff by then."
	voidSlipsDoc = "Requires an admin at a police post or centre. Voids the unused slips that this station made for these people."
)

// surveyTimeout is how long other stations may take to say who has joined. Those that are late are named.
const surveyTimeout = 10 * time.Second

// unlistedVillage stands for the name of a home that was removed from the county's list. Names of places are Chinese in every language.
const unlistedVillage = "村名不详"

// slipServer lists who has not joined, and makes slips for them.
type slipServer struct {
	homes       homes
	county      County
	registry    PeopleRegistry
	access      *access.Service
	invitations *invitations
	countyTitle string
	demo        bool
	now         func() time.Time

	printing sync.Mutex // two admins must not both find that somebody has no slip yet
}

func newSlipServer(p *parts) *slipServer {
	return &slipServer{
		homes: p.homes, county: p.county, registry: p.registry, access: p.access, invitations: p.invitations,
		countyTitle: p.countyTitle, demo: p.demo, now: p.now,
	}
}

func (s *slipServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/slips", "list-not-joined", "List who has not joined yet", "people"), notJoinedDoc), s.listNotJoined)
	printed := withDoc(post("/v1/slips", "print-slips", "Create invitations to print", 200, "people"), printSlipsDoc)
	voided := withDoc(post("/v1/slips/void", "void-slips", "Void printed invitations", 200, "people"), voidSlipsDoc)
	printed.MaxBodyBytes, voided.MaxBodyBytes = maxConfigBody, maxConfigBody
	add(r, signedIn, printed, s.printSlips)
	add(r, signedIn, voided, s.voidSlips)
}

func slipProblem(status int, code, zh, en string, args ...any) *api.Problem {
	return api.ProblemOf(status, code, alerts.Mistakef(zh, en, args...))
}

func (s *slipServer) mayPrint(w *session.Principal) error {
	switch {
	case !w.Has(alerts.Admin):
		return slipProblem(http.StatusForbidden, "forbidden", "只有管理员可以查看谁还没加入、打印邀请条。", "only an admin may list who has not joined, and print slips")
	case s.demo:
		return slipProblem(http.StatusNotFound, "demo", "演示县不需要邀请：选一个人就能登录。", "the demo county has no invitations")
	case !w.Kind.Trusted():
		return slipProblem(http.StatusForbidden, "not_here", "邀请条只能在派出所或中心打印。", "slips can only be printed at police posts and centres")
	}
	return nil
}

type notJoinedOutput struct{ Body api.NotJoinedResponse }

func (s *slipServer) listNotJoined(ctx context.Context, c *call, _ *struct{}) (*notJoinedOutput, error) {
	if err := s.mayPrint(c.who); err != nil {
		return nil, err
	}
	villages, unsure := s.notJoined(ctx, s.county.People())
	open := s.openSlips()
	for _, v := range villages {
		for k, p := range v.People {
			if until, has := open[p.ID]; has {
				v.People[k].SlipUntil = new(alerts.Stamp(until))
			}
		}
	}
	return &notJoinedOutput{api.NotJoinedResponse{Villages: emptyIfNil(villages), Unsure: emptyIfNil(unsure)}}, nil
}

// notJoined returns those of people who may be given a slip, by village.
func (s *slipServer) notJoined(ctx context.Context, people []alerts.Person) ([]api.NotJoinedVillage, []api.StationName) {
	ctx, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	people = slices.DeleteFunc(slices.Clone(people), func(p alerts.Person) bool { return !s.invitations.slipSuits(p) })
	joined, unsure := s.invitations.joined.Among(ctx, people)
	byHome := map[alerts.StationID][]api.NotJoinedPerson{}
	for _, p := range people {
		if contact, _ := s.registry.Contact(p.ID); !joined[p.ID] {
			byHome[p.Home] = append(byHome[p.Home], api.NotJoinedPerson{ID: p.ID, Name: cmp.Or(contact.Name, p.Name), Roles: p.Roles, Phone: contact.Phone})
		}
	}
	villages := s.villages(byHome)
	for k := range villages {
		v := &villages[k]
		v.People = byHome[v.ID]
		slices.SortStableFunc(v.People, func(a, b api.NotJoinedPerson) int { return cmp.Compare(a.Name, b.Name) }) // a surname stays together
		v.Address, v.Public = s.address(v.People[0].ID, v.ID)
	}
	return villages, unsure
}

// villages names the homes, with or without a box, with each township's together. One that the county no longer lists comes last.
func (s *slipServer) villages(homes map[alerts.StationID][]api.NotJoinedPerson) (out []api.NotJoinedVillage) {
	listed, townships := map[alerts.StationID]bool{}, map[string]int{}
	for _, st := range s.homes.all() {
		if _, seen := townships[st.Township]; !seen {
			townships[st.Township] = len(townships)
		}
		if listed[st.ID] = true; len(homes[st.ID]) > 0 {
			out = append(out, api.NotJoinedVillage{ID: st.ID, Name: st.Name, Township: st.Township})
		}
	}
	slices.SortStableFunc(out, func(a, b api.NotJoinedVillage) int { return townships[a.Township] - townships[b.Township] })
	known := len(out)
	for home := range homes {
		if !listed[home] {
			out = append(out, api.NotJoinedVillage{ID: home, Name: unlistedVillage})
		}
	}
	slices.SortFunc(out[known:], func(a, b api.NotJoinedVillage) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// address returns the origin that a person's slip opens, or "" if phones cannot open it, and whether it is on the internet.
func (s *slipServer) address(who alerts.PersonID, home alerts.StationID) (address string, public bool) {
	at := s.invitations.enrolStation(who)
	address = origin(s.invitations.link(at, access.Codes{}))
	if host, secure := strings.CutPrefix(address, "https://"); !secure || isLoopbackHost(host) {
		return "", false
	}
	best, public := s.invitations.phoneDirectory.phoneStations(home)
	return address, public && slices.ContainsFunc(best, func(st api.StationInfo) bool { return st.ID == at.ID })
}

// openSlips returns until when the unused slips of this station are valid. It leaves out those whose maker has left.
func (s *slipServer) openSlips() map[alerts.PersonID]time.Time {
	open := map[alerts.PersonID]time.Time{}
	for _, i := range s.access.Invitations.Slips(s.now()) {
		if s.invitations.stillStands(i) {
			open[i.Person] = i.Until
		}
	}
	return open
}

type printSlipsInput struct{ Body api.PrintSlipsRequest }

type slipsOutput struct{ Body api.SlipsResponse }

func (s *slipServer) printSlips(ctx context.Context, c *call, in *printSlipsInput) (*slipsOutput, error) {
	if err := s.mayPrint(c.who); err != nil {
		return nil, err
	}
	until, err := slipEnd(s.now(), in.Body.Days)
	if err != nil {
		return nil, err
	}
	villages, unsure, err := s.chosen(ctx, in.Body.People)
	if err != nil {
		return nil, err
	}
	codes, err := s.issue(villages, c.who.AsMaker(), until, in.Body.Voids)
	if err != nil {
		return nil, err
	}
	out := &slipsOutput{api.SlipsResponse{Until: alerts.Stamp(until), County: s.countyTitle, Unsure: emptyIfNil(unsure)}}
	namesakes := s.namesakes()
	for _, v := range villages {
		sheet, at := api.VillageSlips{ID: v.ID, Name: v.Name, Township: v.Township}, s.invitations.enrolStation(v.People[0].ID)
		for _, p := range v.People {
			slip := api.Slip{Person: p.ID, Name: p.Name, Link: s.invitations.link(at, codes[p.ID])}
			if namesakes[nameAtHome{p.Name, v.ID}] > 1 {
				slip.PhoneEnd = p.Phone[max(0, len(p.Phone)-4):]
			}
			sheet.Slips = append(sheet.Slips, slip)
		}
		out.Body.Villages = append(out.Body.Villages, sheet)
	}
	return out, nil
}

// slipEnd returns the midnight after a slip's last day. Today is its first.
func slipEnd(now time.Time, days int) (time.Time, error) {
	const most = int(access.MaxSlipLife / (24 * time.Hour))
	if days < 0 || days > most {
		return now, slipProblem(http.StatusUnprocessableEntity, "invalid", "邀请条的有效期是 1 到 %d 天。", "a slip is valid for 1 to %d days", most).At("body.days")
	}
	year, month, day := now.In(alerts.ChinaTime).Date()
	return time.Date(year, month, day+cmp.Or(days, most), 0, 0, 0, 0, alerts.ChinaTime), nil
}

// chosen returns the people of a request by village, if each of them may be given a slip that a phone can open.
func (s *slipServer) chosen(ctx context.Context, ids []alerts.PersonID) ([]api.NotJoinedVillage, []api.StationName, error) {
	if len(ids) > api.MaxSlipsAtOnce {
		return nil, nil, slipProblem(http.StatusUnprocessableEntity, "invalid", "一次最多打印 %d 张邀请条，请按乡镇分批打印。",
			"at most %d slips are printed at once: print one township at a time", api.MaxSlipsAtOnce).At("body.people")
	}
	missing := map[alerts.PersonID]bool{}
	for _, id := range ids {
		missing[id] = true
	}
	villages, unsure := s.notJoined(ctx, slices.DeleteFunc(slices.Clone(s.county.People()), func(p alerts.Person) bool { return !missing[p.ID] }))
	for _, v := range villages {
		if v.Address == "" {
			return nil, nil, slipProblem(http.StatusConflict, "no_phone_address",
				"“%s”的邀请条印出来手机也打不开：还没有手机能访问的安全网址。请技术人员先给一个派出所或中心配好域名和证书；已有这样的派出所的，请到那里打印。",
				"phones could not open the slips of %s: give a post or centre an https address first, or print at one that has it; see /manual/networks", v.Name)
		}
		for _, p := range v.People {
			delete(missing, p.ID)
		}
	}
	if len(missing) > 0 {
		return nil, nil, slipProblem(http.StatusConflict, "slips_changed",
			"所选的人里有 %d 人已经加入、已经离开或不是群众一方的人员，不能发邀请条。这次一张也没有生成，请按最新的名单再选一次。",
			"%d of these people have joined, have left or are not of the public side; no slip was made: choose again from the latest list", len(missing))
	}
	return villages, unsure, nil
}

// issue makes the slips, if that voids as many earlier ones as the admin was told.
func (s *slipServer) issue(villages []api.NotJoinedVillage, by access.Maker, until time.Time, told int) (map[alerts.PersonID]access.Codes, error) {
	s.printing.Lock()
	defer s.printing.Unlock()
	var people []alerts.PersonID
	open, voids := s.openSlips(), 0
	for _, v := range villages {
		for _, p := range v.People {
			people = append(people, p.ID)
			if _, has := open[p.ID]; has {
				voids++
			}
		}
	}
	if voids != told {
		return nil, slipProblem(http.StatusConflict, "slips_changed",
			"情况有变：所选的人里现在有 %d 人持有未用的邀请条，可能是别的管理员刚打印或作废过。这次一张也没有生成，请按最新的名单再选一次。",
			"%d of these people have an unused slip by now, perhaps from another admin; no slip was made: choose again from the latest list", voids)
	}
	codes, err := s.access.Invitations.IssueSlipsAs(by, people, s.now(), until)
	if errors.Is(err, access.ErrSlipsFull) {
		return nil, api.ProblemOf(http.StatusConflict, "too_many_slips", err)
	}
	if err != nil {
		return nil, err
	}
	byPerson := map[alerts.PersonID]access.Codes{}
	for k, id := range people {
		byPerson[id] = codes[k]
	}
	return byPerson, nil
}

type nameAtHome struct {
	name string
	home alerts.StationID
}

// namesakes counts the people of each name in each village, those who have joined too: a slip must not go to the wrong door.
func (s *slipServer) namesakes() map[nameAtHome]int {
	count := map[nameAtHome]int{}
	for _, p := range s.county.People() {
		contact, _ := s.registry.Contact(p.ID)
		count[nameAtHome{contact.Name, p.Home}]++
	}
	return count
}

type voidSlipsInput struct{ Body api.VoidSlipsRequest }

type voidSlipsOutput struct{ Body api.VoidSlipsResponse }

func (s *slipServer) voidSlips(_ context.Context, c *call, in *voidSlipsInput) (*voidSlipsOutput, error) {
	if err := s.mayPrint(c.who); err != nil {
		return nil, err
	}
	voided, err := s.access.Invitations.VoidSlips(in.Body.People...)
	if err != nil {
		return nil, err
	}
	return &voidSlipsOutput{api.VoidSlipsResponse{Voided: voided}}, nil
}
