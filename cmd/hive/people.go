package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

type peopleCmd struct {
	List       peopleListCmd      `cmd:"" default:"withargs" help:"List the county's people. This is the default."`
	Show       peopleShowCmd      `cmd:"" help:"Show one person, with roles, bell and devices."`
	Add        peopleAddCmd       `cmd:"" help:"Add a person, or everybody on a list."`
	Import     peopleImportCmd    `cmd:"" help:"Add and change people from a list in a workbook or CSV file."`
	Change     peopleChangeCmd    `cmd:"" help:"Change a person's name, telephone, station, roles, skills or lifeline."`
	End        peopleEndCmd       `cmd:"" help:"End a person's access, at once and at every station."`
	Invite     peopleInviteCmd    `cmd:"" help:"Create a link with which a person registers a phone or sets a password, or a push address."`
	Slips      peopleSlipsCmd     `cmd:"" help:"Write a sheet of invitations to print for a village, a township or the county."`
	NotJoined  peopleNotJoinedCmd `cmd:"" help:"List the members of the public who have no device yet, by village."`
	Export     peopleExportCmd    `cmd:"" help:"Export everybody for a spreadsheet, or an empty list to fill in."`
	FirstAdmin firstAdminCmd      `cmd:"" help:"Create a link for the first admin, or for a new admin if none is left."`
	LiftFactor liftFactorCmd      `cmd:"" help:"Let one admin sign in once without the second factor."`

	ResetPassword resetPasswordCmd `cmd:"" help:"Create a link with which an admin sets a new password."`
}

func (peopleCmd) Help() string {
	return `An admin changes the county's people at a police post or centre (hive login), while the county is running:

    hive people add 林晓 --home xinzhuang --role volunteer --phone "138 0013 8000"
    hive people invite 林晓                          # a link for the phone
    hive people invite 林晓 --ntfy                   # an address for the ntfy app, which rings a locked phone
    hive people slips --village 辛屯村               # invitations to print for everybody there who has not joined
    hive people change 王强 --home caojiawu-post --role officer --area 曹家务乡
    hive people end 王强                             # takes seconds, at every reachable station

    hive people export --template > people.csv       # fill it in with Excel or WPS, then
    hive people import people.csv

People, stations, areas, roles and skills are given by id or name. /manual/people in the browser lists what each role may
do.`
}

// peopleTimeout is how long a command waits for the people of a whole county over an office's link.
const peopleTimeout = 30 * time.Second

// people fetches everybody whom the user may see.
func (c *remote) people(ctx context.Context) ([]api.PersonView, error) {
	var all api.PeopleResponse
	if err := c.get(ctx, "/v1/people", &all); err != nil {
		return nil, explainProblem(err)
	}
	return all.People, c.nameRoles(ctx, all.People)
}

// nameRoles leaves of each person's roles those that he was given: a station also sends the shipped role as which one of the
// county's own counts. Admins are sent the grants themselves.
func (c *remote) nameRoles(ctx context.Context, all []api.PersonView) error {
	own := func(p api.PersonView) bool { return len(p.Grants) == 0 && alerts.NeedFormatRoles(p.Roles) }
	if !slices.ContainsFunc(all, own) {
		return nil
	}
	v, err := c.vocabulary(ctx)
	if err != nil {
		return err
	}
	for k := range all {
		all[k].Roles = v.roles.Held(all[k].Roles)
	}
	return nil
}

// findPerson finds somebody by id, by telephone number, or by a name that only one person has.
func (c *remote) findPerson(ctx context.Context, query string) (api.PersonView, error) {
	if station, ok := strings.CutPrefix(query, string(api.KioskPerson(""))); ok {
		id := alerts.StationID(station) // the tablets of a replaced box keep its id
		if !idForm.MatchString(station) {
			ids, err := c.stationIDs(ctx, []string{station})
			if err != nil {
				return api.PersonView{}, err
			}
			id = ids[0]
		}
		return api.PersonView{PersonInfo: api.PersonInfo{ID: api.KioskPerson(id), Name: say("%s 的站点屏", "the kiosk of %s", station), Home: id}}, nil
	}
	all, err := c.people(ctx)
	if err != nil {
		return api.PersonView{}, err
	}
	number, _ := sheet.Digits(query)
	var same []api.PersonView
	for _, p := range all {
		if string(p.ID) == query {
			return p, nil
		}
		if p.Name == query || number != "" && p.Phone != "" && samePhone(p.Phone, number) {
			same = append(same, p)
		}
	}
	switch len(same) {
	case 0:
		return api.PersonView{}, alerts.Mistakef("没有叫“%s”的人。hive people 会列出您能看到的所有人", "nobody here is called %s; hive people lists everybody you may see", query)
	case 1:
		return same[0], nil
	}
	v, _ := c.vocabulary(ctx) // without it, their homes are given by id
	var which []string
	for _, p := range same {
		which = append(which, say("%[1]s（%[4]s，电话 %[5]s）", "%[1]s (%s, %s)", p.ID, p.Name, p.Home, v.stations.name(p.Home), or(sheet.FormatPhone(p.Phone), "无")))
	}
	return api.PersonView{}, alerts.Mistakef("有 %d 个人叫“%s”，请改用电话号码或编号：%s", "%d people are called %s; use the id: %s", len(same), query, listed(which))
}

// samePhone compares telephone numbers in any spelling.
func samePhone(a, b string) bool { return sheet.PlainPhone(a) == sheet.PlainPhone(b) }

type peopleListCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Home string `help:"Only the people of this station." placeholder:"STATION"`
	Role string `help:"Only those with this role." placeholder:"ROLE"`
}

func (c peopleListCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	all, err := at.people(ctx)
	if err != nil {
		return err
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	var home api.StationView
	var role alerts.Role
	if c.Home != "" {
		if home, err = v.stations.find(c.Home); err != nil {
			return err
		}
	}
	if c.Role != "" {
		if role, err = v.parseRole(c.Role); err != nil {
			return err
		}
	}
	some := slices.DeleteFunc(slices.Clone(all), func(p api.PersonView) bool {
		return home.ID != "" && p.Home != home.ID || role != "" && !(alerts.Person{Roles: p.Roles}).Has(role)
	})
	return c.print(to, map[string]any{"people": some}, func() {
		rows := [][]string{headings("姓名,角色,村或站点,电话,编号", "name,roles,station,telephone,id")}
		for _, p := range some {
			rows = append(rows, []string{or(p.Name, "-"), describeRoles(p, v), nameOrID(v.stations.name(p.Home), p.Home), or(sheet.FormatPhone(p.Phone), "-"), string(p.ID)})
		}
		table(to.out, rows)
		fmt.Fprintln(to.out, say("列出 %d 人，共 %d 人", "%d of %d people", len(some), len(all)))
	})
}

// grantsOf returns somebody's roles with their bounds. A demo's station sends roles without any.
func grantsOf(p api.PersonView) []alerts.Grant {
	if len(p.Grants) > 0 {
		return p.Grants
	}
	var all []alerts.Grant
	for _, r := range p.Roles {
		all = append(all, alerts.Grant{Role: r})
	}
	return all
}

// describeRoles lists somebody's roles, with areas and times where the user may see them.
func describeRoles(p api.PersonView, v vocabulary) string {
	var words []string
	for _, g := range grantsOf(p) {
		word := nameOrID(v.roles.RoleName(g.Role).Zh, g.Role)
		if g.Area != "" {
			word += say("（%s）", " in %s", nameOf(v.areas, g.Area))
		}
		if !g.From.IsZero() && time.Now().Before(g.From) {
			word += say(" %s 起", " from %s", formatDay(g.From))
		}
		if !g.Until.IsZero() {
			word += say(" 至 %s", " until %s", formatLastDay(g.Until))
		}
		words = append(words, word)
	}
	list := or(listed(words), say("无", "none"))
	if p.Ended {
		list = say("已停用：%s", "ENDED: %s", list)
	}
	return list
}

type peopleShowCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Who string `arg:"" help:"Id, name or telephone number; kiosk:STATION for the tablets of a station's kiosk."`
}

func (c peopleShowCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	who, err := at.findPerson(ctx, c.Who)
	if err != nil {
		return err
	}
	bell, err := at.bellOf(ctx, who.ID)
	if err != nil {
		return err
	}
	if c.JSON {
		answer := map[string]any{} // with all fields that the station sends
		if err := at.get(ctx, "/v1/people/"+string(who.ID), &answer); err != nil {
			return explainProblem(err)
		}
		if bell != nil {
			answer["bell"] = bell
		}
		return c.print(to, answer, nil)
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	var p api.PersonResponse
	if err := at.get(ctx, "/v1/people/"+string(who.ID), &p); err != nil {
		return explainProblem(err)
	}
	printPerson(to, p, bell, v)
	return nil
}

func printPerson(to console, p api.PersonResponse, bell *api.BellView, v vocabulary) {
	var skills []string
	for _, s := range p.Skills {
		skills = append(skills, nameOrID(nameOf(v.skills, s), s))
	}
	table(to.out, append([][]string{
		{say("姓名", "name"), or(p.Name, "-")},
		{say("编号", "id"), string(p.ID)},
		{say("村或站点", "station"), say("%[2]s", "%s  %s", p.Home, v.stations.name(p.Home))},
		{say("角色", "roles"), describeRoles(p.PersonView, v)},
		{say("电话", "telephone"), or(sheet.FormatPhone(p.Phone), "-")},
		{say("登录名", "login"), or(p.Login, "-")},
		{say("技能", "skills"), or(strings.Join(skills, say("、", ",")), "-")},
	}, bellRows(bell)...))
	fmt.Fprintln(to.out, say("\n本站知道的设备（每个站点只知道自己的）", "\ndevices that this station knows (each station knows its own)"))
	rows := [][]string{headings("设备,名称,加入时间,最近使用", "device,called,let in,last here")}
	for _, d := range p.Devices {
		rows = append(rows, []string{d.Device, or(d.Name, "-"), formatTime(d.Issued), formatTime(d.SeenAt)})
	}
	table(to.out, rows)
}

type peopleInviteCmd struct {
	sessionFlags `embed:""`
	passOverFlag `embed:""`
	jsonFlag
	Who  string `arg:"" help:"Id, name or telephone number; kiosk:STATION for a tablet that is to be that station's kiosk."`
	Ntfy bool   `help:"Create a push address for the ntfy app on one device, instead of a link. Needs a police post or centre."`
}

func (peopleInviteCmd) Help() string {
	return `The link is for one person and one device. It works once, within a day, and only at the station that created it. On a phone
it registers the phone; at a desk it sets the login name and password. The first person to open it is signed in as the
invited person, so hand it over face to face, or send it to a number that you know is correct.

With --ntfy, the command prints an address at which the ntfy app receives the person's alarms on a locked Android phone.
Anyone who has the address can read and answer the alarms until you end that device: hive people end NAME --device DEVICE.`
}

func (c peopleInviteCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	who, err := at.findPerson(ctx, c.Who)
	if err != nil {
		return err
	}
	if c.Ntfy {
		return c.invitePush(ctx, to, at, who)
	}
	i, err := requestInvitation(ctx, to, at, who.ID)
	if err != nil {
		return explainProblem(err)
	}
	page, _, _ := strings.Cut(i.Link, "#")
	if i.Inviter != nil {
		page += say("，站点选%s", " with the station %s", i.Inviter.Name)
	}
	return c.print(to, i, func() {
		fmt.Fprintln(to.out, say("给%s的邀请，只能用一次，有效期到 %s\n\n链接  %s\n数字  %s，输入的地址是 %s",
			"for %s, once, until %s\n\nlink     %s\ndigits   %s, typed at %s", who.Name, formatTime(i.Until), i.Link, i.Digits, page))
	})
}

type firstAdminCmd struct {
	Dir string `station:"" help:"Directory of a police post or centre, running or stopped." placeholder:"DIR"`
	orConfig
}

func (firstAdminCmd) Help() string {
	return `hive init prints a link for the first admin, which works once, within an hour. This command creates a new link. Use it if the
hour has passed, or if the county's only admin has left. It needs write access to the station's directory. If an admin has
only lost the password, use hive people reset-password.`
}

func (c firstAdminCmd) Run(to console) error {
	fmt.Fprintln(to.err, say("这条命令新增一位管理员。原来的管理员只是忘了密码的，请改用 hive people reset-password 姓名",
		"This adds a new admin. If an admin has only forgotten the password, use hive people reset-password NAME instead."))
	return printFirstAdminLink(to, c.Dir)
}

// printFirstAdminLink makes and prints the link by which the first admin registers.
func printFirstAdminLink(to console, dir string) error {
	link, until, err := node.InviteFirstAdmin(dir)
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("\n站点运行后，请第一位管理员在这台电脑的浏览器里打开下面的链接。只能用一次，%s 前有效：\n\n    %s",
		"\nThe first admin, once the station runs, opens this in a browser there, until %s and once:\n\n    %s", until.In(alerts.ChinaTime).Format("15:04"), link))
	return printLinkForOtherPCs(to, dir, link)
}

// printLinkForOtherPCs says how to open elsewhere a link that names the station's own machine.
func printLinkForOtherPCs(to console, dir, link string) error {
	cfg, err := node.LoadConfig(filepath.Join(dir, node.ConfigFile))
	_, code, _ := strings.Cut(link, "#")
	switch {
	case err != nil:
		return err
	case cfg.URL != "":
		fmt.Fprintln(to.out, say("\n站点有了证书以后，也可以在别的电脑上打开：\n\n    %s/enrol#%s",
			"\nor from another PC, once the station has its certificate:\n\n    %s/enrol#%s", strings.TrimRight(cfg.URL, "/"), code))
	case !isLoopback(cfg.HTTP):
		fmt.Fprintln(to.out, say("\n也可以在别的电脑上打开：把链接的开头换成站点的 https 地址（用 hive status 查看）。",
			"\nor from another PC with the station's https address in place of the first part (hive status shows it)."))
	}
	return nil
}
