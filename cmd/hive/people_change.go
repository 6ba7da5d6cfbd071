package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// grantFlags are a person's roles and skills, with the area and time of the roles.
type grantFlags struct {
	Role  []string `help:"A role, such as volunteer or 志愿者; may be repeated." placeholder:"ROLE"`
	Area  string   `help:"Where these roles are valid, such as a township; by default the whole county." placeholder:"AREA"`
	Since string   `help:"First day of these roles: 2026-03-01." placeholder:"DAY"`
	Until string   `help:"Last day of these roles." placeholder:"DAY"`
	Skill []string `help:"A skill, such as first_aid or 急救; may be repeated." placeholder:"SKILL"`
}

func (f grantFlags) grantText() grantText {
	return grantText{strings.Join(f.Role, ","), f.Area, f.Since, f.Until}
}

// passOverFlag is for a county in which a station still runs an older version.
type passOverFlag struct {
	PassOver []string `help:"Do not wait for this station, which ran an older version and is permanently gone; may be repeated." placeholder:"STATION"`
}

type peopleAddCmd struct {
	sessionFlags `embed:""`
	grantFlags   `embed:""`
	passOverFlag `embed:""`
	listFlags    `embed:"" group:"With --from"`
	Name         string `arg:"" optional:"" help:"The person's name."`
	Phone        string `help:"Telephone number."`
	Home         string `help:"Home station." placeholder:"STATION"`
	Lifeline     string `help:"Home address. A call from the person's number to a station's modem or line is then a call for help." placeholder:"ADDRESS"`
	From         string `type:"existingfile" help:"Add everybody on this list, as hive people import does." placeholder:"FILE"`
}

func (c peopleAddCmd) Run(ctx context.Context, to console) error {
	if (c.Name == "") == (c.From == "") {
		return alerts.Mistakef("请写上姓名，或用 --from 指定名单", "give the person's name, or --from with a list")
	}
	if c.From != "" && c.Lifeline != "" {
		return alerts.Mistakef("--lifeline 只能用于一个人，不能用于名单", "--lifeline is for one person, not for a list")
	}
	if c.From != "" {
		return peopleImportCmd{sessionFlags: c.sessionFlags, listFlags: c.listFlags, grantFlags: c.grantFlags, passOverFlag: c.passOverFlag, File: c.From, Home: c.Home}.Run(ctx, to)
	}
	if c.Home == "" || len(c.Role) == 0 {
		return alerts.Mistakef("请用 --home 写明所属的村或站点，用 --role 写明角色", "a new person needs --home (the home station) and --role")
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+peopleTimeout)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	given, err := c.parse(v, c.Home, c.Phone)
	if err != nil {
		return err
	}
	form := api.AddPersonRequest{
		ID: uuid.NewString(), Home: given.Home, Name: c.Name, Phone: orZero(given.Phone), Grants: orZero(given.Grants), Skills: orZero(given.Skills),
		Lifeline: c.Lifeline,
	}
	if form.PassOver, err = v.stations.ids(c.PassOver); err != nil {
		return err
	}
	var t api.PersonChangeResponse
	if err := at.post(ctx, "/v1/people", form, &t); err != nil {
		return explainProblem(err)
	}
	printChanged(to, t.Kept, say("已添加%s，编号 %s", "%s is added as %s", c.Name, t.Person))
	if c.Lifeline != "" {
		at.sayWhomToRing(ctx, to, given.Home)
	}
	fmt.Fprintln(to.out, say("下一步：hive people invite %s", "next:  hive people invite %s", t.Person))
	return nil
}

func orZero[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// printChanged prints what was done, and whether it is in force already.
func printChanged(to console, k api.Kept, done string) {
	fmt.Fprintln(to.out, say("%s；%s", "%s; %s", done, whenInForce(k.Recorded)))
}

func whenInForce(recorded bool) string {
	if recorded {
		return say("已生效", "it counts from now on")
	}
	return say("现在能连上的站点太少，记入县记录后才生效", "it takes effect once the county's record has it, for which too few stations are in reach now")
}

// parse returns a change with what the flags, home and phone give; its other fields are unset.
func (f grantFlags) parse(v vocabulary, home, phone string) (form api.ChangePersonRequest, _ error) {
	if home != "" {
		found, err := v.stations.find(home)
		if err != nil {
			return form, err
		}
		form.Home = found.ID
	}
	if phone != "" {
		number, err := sheet.Phone(phone)
		if err != nil {
			return form, err
		}
		form.Phone = &number
	}
	if len(f.Role) > 0 {
		grants, err := v.parseGrants(f.grantText())
		if err != nil {
			return form, err
		}
		form.Grants = &grants
	}
	if len(f.Skill) > 0 {
		skills, err := v.parseSkills(strings.Join(f.Skill, ","))
		if err != nil {
			return form, err
		}
		form.Skills = &skills
	}
	return form, nil
}

type peopleChangeCmd struct {
	sessionFlags `embed:""`
	grantFlags   `embed:""`
	passOverFlag `embed:""`
	Who          string `arg:"" help:"Id, name or telephone number."`
	Name         string `help:"New name."`
	Phone        string `help:"New telephone number."`
	Home         string `help:"New home station." placeholder:"STATION"`
	Login        string `help:"New login for a desk."`
	Lifeline     string `xor:"lifeline" help:"Home address. A call from the person's number to a station's modem or line is then a call for help." placeholder:"ADDRESS"`
	NoLifeline   bool   `xor:"lifeline" help:"End the lifeline, and erase the home address."`
}

func (peopleChangeCmd) Help() string {
	return `Values that you do not give stay unchanged. --role replaces all of the person's roles, and restores access that was ended.
Without --role, the flags --area, --since and --until apply to the current roles.`
}

func (c peopleChangeCmd) Run(untimed context.Context, to console) error {
	ctx, cancel := context.WithTimeout(untimed, recordTimeout+peopleTimeout)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	who, err := at.findPerson(ctx, c.Who)
	if err != nil {
		return err
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	var bounded []alerts.Grant
	if len(c.Role) == 0 && c.Area+c.Since+c.Until != "" {
		if bounded, err = c.withBounds(grantsOf(who), v); err != nil {
			return err
		}
	}
	form, err := c.parse(v, c.Home, c.Phone)
	if err != nil {
		return err
	}
	if bounded != nil {
		form.Grants = &bounded
	}
	if c.Name != "" {
		form.Name = &c.Name
	}
	if c.Login != "" {
		form.Login = &c.Login
	}
	if c.Lifeline != "" || c.NoLifeline {
		form.Lifeline = &c.Lifeline
	}
	if c.Name+c.Login+c.Home+c.Phone == "" && form.Grants == nil && form.Skills == nil && form.Lifeline == nil {
		return alerts.Mistakef("没有说要改什么：请加上 --name、--phone、--home、--role、--skill 或 --lifeline",
			"nothing to change: use --name, --phone, --home, --role, --skill, --lifeline …")
	}
	form.ID = uuid.NewString()
	if form.PassOver, err = v.stations.ids(c.PassOver); err != nil {
		return err
	}
	if err := at.confirmUnrung(ctx, to, who.ID, api.UnrungRequest{Home: form.Home, Grants: form.Grants}); err != nil {
		return err
	}
	if err = at.changePerson(untimed, to, who, "", form, say("已更改", "changed")); err == nil && c.Lifeline != "" {
		at.sayWhomToRing(ctx, to, cmp.Or(form.Home, who.Home))
	}
	return err
}

// withBounds returns the roles with the bounds that flags give; the others stay.
func (f grantFlags) withBounds(has []alerts.Grant, v vocabulary) ([]alerts.Grant, error) {
	to, err := v.parseBounds(f.grantText())
	if err != nil {
		return nil, err
	}
	if len(has) == 0 {
		return nil, alerts.Mistakef("此人现在没有角色，请同时加上 --role", "the person has no role now; use --role too")
	}
	out := slices.Clone(has)
	for k := range out {
		g := &out[k]
		if f.Area != "" {
			g.Area = to.Area
		}
		if f.Since != "" {
			g.From = to.From
		}
		if f.Until != "" {
			g.Until = to.Until
		}
	}
	return out, nil
}

// changePerson posts a change to the path of one person, with a suffix. It has its own time limit: the user may have been asked first.
func (c *remote) changePerson(ctx context.Context, to console, who api.PersonView, suffix string, form any, done string) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+peopleTimeout)
	defer cancel()
	var t api.PersonChangeResponse
	if err := c.post(ctx, "/v1/people/"+string(who.ID)+suffix, form, &t); err != nil {
		return explainProblem(err)
	}
	printChanged(to, t.Kept, say("%s（%s）%s", "%s (%s) is %s", who.Name, who.ID, done))
	return nil
}

type peopleEndCmd struct {
	sessionFlags `embed:""`
	passOverFlag `embed:""`
	Who          string   `arg:"" help:"Id, name or telephone number; kiosk:STATION with --device or --sign-out."`
	Role         []string `help:"End only this role; may be repeated." placeholder:"ROLE"`
	Device       string   `help:"End only this device, which was lost or sold. hive people show lists them." placeholder:"DEVICE"`
	SignOut      bool     `help:"End only the current devices and sessions. The person can sign in again with a new invitation or the password."`
	Erase        bool     `help:"Also erase name and telephone number at every station."`
}

func (peopleEndCmd) Help() string {
	return `Access ends at each station as soon as the station learns of the change, even before it is recorded: the screen closes, and
the next request is refused. Without a flag, all access ends and the person stays on the list. hive people change --role
restores access.`
}

func (c peopleEndCmd) Run(untimed context.Context, to console) error {
	ctx, cancel := context.WithTimeout(untimed, recordTimeout+peopleTimeout)
	defer cancel()
	given := 0
	for _, is := range []bool{len(c.Role) > 0, c.Device != "", c.SignOut, c.Erase} {
		if is {
			given++
		}
	}
	if given > 1 {
		return alerts.Mistakef("--role、--device、--sign-out 和 --erase 一次只能用一个", "--role, --device, --sign-out and --erase cannot be combined")
	}
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	end := api.EndAccessRequest{ID: uuid.NewString(), Device: c.Device, SignOut: c.SignOut}
	if end.PassOver, err = at.stationIDs(ctx, c.PassOver); err != nil {
		return err
	}
	if len(c.Role) > 0 {
		if end.Roles, err = at.parseRoles(ctx, c.Role); err != nil {
			return err
		}
	}
	who, err := at.findPerson(ctx, c.Who)
	if err != nil {
		return err
	}
	if err := at.confirmUnrung(ctx, to, who.ID, api.UnrungRequest{End: &end}); err != nil {
		return err
	}
	done := say("已停用", "ended")
	if c.Device != "" {
		done = say("的这台设备已停用", "ended on that device only")
	} else if c.SignOut {
		done = say("的所有设备已退出登录", "ended")
	} else if len(c.Role) > 0 {
		done = say("的这些角色已停用", "ended")
	}
	if err := at.changePerson(untimed, to, who, "/end", end, done); err != nil || !c.Erase {
		return err
	}
	return at.changePerson(untimed, to, who, "", api.ChangePersonRequest{ID: uuid.NewString(), Remove: true, PassOver: end.PassOver}, say("的姓名和电话已删除", "erased"))
}

// parseRoles reads the names or ids of roles.
func (c *remote) parseRoles(ctx context.Context, words []string) (out []alerts.Role, err error) {
	v, err := c.vocabulary(ctx)
	if err != nil {
		return nil, err
	}
	for _, word := range words {
		r, err := v.parseRole(word)
		if err != nil {
			return nil, err
		}
		out = append(out, r)
	}
	return out, nil
}
