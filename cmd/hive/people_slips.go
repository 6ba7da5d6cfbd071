package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/slipsheet"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// notJoinedFlags choose among the people who have not joined.
type notJoinedFlags struct {
	Township string   `help:"Only the villages of this township." placeholder:"NAME"`
	Village  []string `help:"Only these villages or stations, by name or id." placeholder:"NAME"`
	Who      []string `help:"Only these people, by name or id." placeholder:"NAME"`
}

// notJoined fetches the chosen people who have not joined, and warns of stations that could not tell.
func (f notJoinedFlags) notJoined(ctx context.Context, to console, at *remote) (list api.NotJoinedResponse, err error) {
	err = at.get(ctx, "/v1/slips", &list)
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Status == http.StatusNotFound && p.Code != "demo" {
		return list, alerts.Mistakef("%s 的程序是旧版本，不能打印邀请条。请先升级，或用 --url 指定别的派出所。",
			"%s runs an older program, which has no slips: upgrade it, or name another post with --url", at.url)
	}
	if err != nil {
		return list, explainProblem(err)
	}
	var unsure []string
	for _, s := range list.Unsure {
		unsure = append(unsure, cmp.Or(s.Name, string(s.ID)))
	}
	if len(unsure) > 0 {
		fmt.Fprintln(to.err, say("注意：这些站点没能报全谁已经加入（不在线、版本旧或设备太多），在那里加入的人可能仍在名单上：%s",
			"warning: people who joined at these stations may still be listed (down, an older program, or too many devices): %s", strings.Join(unsure, ", ")))
	}
	var stations stationList
	if len(f.Village) > 0 {
		if stations, err = fetchStations(ctx, at.get); err != nil {
			return list, err
		}
	}
	list.Villages, err = f.choose(list.Villages, stations)
	return list, err
}

func (f notJoinedFlags) choose(all []api.NotJoinedVillage, stations stationList) ([]api.NotJoinedVillage, error) {
	if f.Township != "" {
		if all = slices.DeleteFunc(all, func(v api.NotJoinedVillage) bool { return v.Township != f.Township }); len(all) == 0 {
			return nil, notAmongUnjoined(f.Township)
		}
	}
	villages, people := map[string][]string{}, map[string][]string{}
	stations.all = nil // a name need only be unique among these
	for _, v := range all {
		stations.all = append(stations.all, api.StationView{ID: v.ID, Name: v.Name, Township: v.Township})
	}
	for _, text := range f.Village {
		villages[text] = nil
		for _, s := range stations.matches(text) {
			villages[text] = append(villages[text], string(s.ID))
		}
	}
	keep, err := oneEach(f.Village, villages)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(v api.NotJoinedVillage) bool { return !keep(string(v.ID)) })
	for _, v := range all {
		for _, p := range v.People {
			people[p.Name], people[string(p.ID)] = append(people[p.Name], string(p.ID)), []string{string(p.ID)}
		}
	}
	if keep, err = oneEach(f.Who, people); err != nil {
		return nil, err
	}
	for k := range all {
		all[k].People = slices.DeleteFunc(all[k].People, func(p api.NotJoinedPerson) bool { return !keep(string(p.ID)) })
	}
	return slices.DeleteFunc(all, func(v api.NotJoinedVillage) bool { return len(v.People) == 0 }), nil
}

// oneEach finds the one id that each name stands for, and returns a test for those ids. Without names it passes all.
func oneEach(names []string, ids map[string][]string) (func(id string) bool, error) {
	chosen := map[string]bool{}
	for _, name := range names {
		switch found := ids[name]; len(found) {
		case 0:
			return nil, notAmongUnjoined(name)
		case 1:
			chosen[found[0]] = true
		default:
			return nil, alerts.Mistakef("叫“%s”的不止一个。请加上 --township 或 --village，或改用编号：%s",
				"several are called %s: add --township or --village, or use the id: %s", name, strings.Join(found, ", "))
		}
	}
	return func(id string) bool { return len(names) == 0 || chosen[id] }, nil
}

func notAmongUnjoined(name string) error {
	return alerts.Mistakef("还没加入的名单里没有“%s”：可能是名字写得不对，也可能都已加入或不能发邀请条。hive people not-joined 列出全部名单。",
		"%s is not among the people who have not joined: check the spelling; hive people not-joined shows the whole list", name)
}

type peopleNotJoinedCmd struct {
	sessionFlags   `embed:""`
	notJoinedFlags `embed:""`
	jsonFlag
}

func (c peopleNotJoinedCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	list, err := c.notJoined(ctx, to, at)
	if err != nil {
		return err
	}
	return c.print(to, list, func() {
		rows := [][]string{headings("乡镇,村,姓名,电话,邀请条有效至", "township,village,name,telephone,slip until")}
		for _, v := range list.Villages {
			for _, p := range v.People {
				slip := "-"
				if p.SlipUntil != nil {
					slip = formatLastDay(time.Time(*p.SlipUntil))
				}
				rows = append(rows, []string{or(v.Township, "-"), v.Name, p.Name, or(sheet.FormatPhone(p.Phone), "-"), slip})
			}
		}
		table(to.out, rows)
		fmt.Fprintln(to.out, say("%d 人还没加入", "not joined yet: %d", len(rows)-1))
	})
}

type peopleSlipsCmd struct {
	sessionFlags   `embed:""`
	notJoinedFlags `embed:""`
	All            bool   `help:"Every village of the county."`
	To             string `help:"The file to write; it must not exist yet." default:"slips.html" placeholder:"FILE"`
	Days           int    `help:"Number of days for which the slips are valid, including today." default:"14"`
	Again          bool   `help:"Also make slips for people who have an unused one. Their old slips become void." xor:"earlier"`
	Void           bool   `help:"Void the unused slips of these people, and make no new ones." xor:"earlier"`
}

func (peopleSlipsCmd) Help() string {
	return `Writes a file that you open in a browser and print on A4. It has a slip with a QR code for each member of the public who has
no device yet. A slip works once. The first person to scan it is signed in as the person named on it, so delete the file
after printing.

    hive people slips --village 辛屯村
    hive people slips --township 韩村镇 --days 7 --to hancun.html
    hive people slips --who 林晓 --again             # replaces a lost slip

People who have an unused slip of this station keep it and get no new one, unless you add --again.`
}

func (c peopleSlipsCmd) Run(ctx context.Context, to console) error {
	if !c.All && c.Township == "" && len(c.Village)+len(c.Who) == 0 {
		return alerts.Mistakef("请说明给谁：--village 村、--township 乡镇、--who 姓名，或 --all 全县。", "choose the people with --village, --township, --who or --all")
	}
	if c.Days < 1 {
		return alerts.Mistakef("--days 至少是 1 天。", "--days must be at least 1")
	}
	ctx, cancel := context.WithTimeout(ctx, 2*peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	list, err := c.notJoined(ctx, to, at)
	if err != nil {
		return err
	}
	with, without := bySlip(list.Villages)
	if c.Void {
		return voidSlips(ctx, to, at, with)
	}
	ask := api.PrintSlipsRequest{People: without, Days: c.Days}
	if c.Again {
		ask.People, ask.Voids = append(without, with...), len(with)
	} else if len(with) > 0 {
		fmt.Fprintln(to.out, say("%d 人已有邀请条，继续有效，不再重印。加上 --again 会作废旧条、重新生成。",
			"%d have an unused slip, which stays valid; --again voids it and makes a new one", len(with)))
	}
	if len(ask.People) == 0 {
		fmt.Fprintln(to.out, say("没有人需要新的邀请条，没有生成文件。", "nobody needs a new slip; no file was written"))
		return nil
	}
	if err := c.write(ctx, to, at, ask); err != nil {
		return err
	}
	if k := slices.IndexFunc(list.Villages, func(v api.NotJoinedVillage) bool { return !v.Public }); k >= 0 {
		fmt.Fprintln(to.err, say("注意：%s 可能只在县里自己的网络内才能打开。发下去之前，请先让一个人用自己的手机试一张。",
			"warning: %s may open only in the county's own network; have one person try a slip before you hand out the rest", list.Villages[k].Address))
	}
	return nil
}

// bySlip returns the people who have an unused slip, and the others.
func bySlip(villages []api.NotJoinedVillage) (with, without []alerts.PersonID) {
	for _, v := range villages {
		for _, p := range v.People {
			if p.SlipUntil != nil {
				with = append(with, p.ID)
			} else {
				without = append(without, p.ID)
			}
		}
	}
	return with, without
}

// write makes the slips and their file. It creates the file first: the station gives the links only once.
func (c peopleSlipsCmd) write(ctx context.Context, to console, at *remote, ask api.PrintSlipsRequest) error {
	file, err := os.OpenFile(c.To, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return alerts.Mistakef("%s 已经存在，里面可能有还没打印的邀请条。请用 --to 另起一个文件名。", "%s exists, and may hold slips that are not printed yet: name another file with --to", c.To)
	}
	if err != nil {
		return alerts.Mistakef("不能创建文件 %s，请用 --to 另选位置（%v）", "%s cannot be created; choose another place with --to (%v)", c.To, err)
	}
	var made api.SlipsResponse
	if err := at.post(ctx, "/v1/slips", ask, &made); err != nil {
		return errors.Join(explainProblem(err), file.Close(), os.Remove(c.To))
	}
	out := bufio.NewWriter(file)
	pages, err := slipsheet.Write(out, made)
	if err := errors.Join(err, out.Flush(), file.Close()); err != nil {
		return alerts.Mistakef("邀请条已生成，但 %s 没有写完。请加上 --again 重新生成（%v）", "the slips were made, but %s is incomplete: repeat with --again (%v)", c.To, err)
	}
	if ask.Voids > 0 {
		fmt.Fprintln(to.out, say("以前的 %d 张邀请条已作废。", "earlier slips voided: %d", ask.Voids))
	}
	fmt.Fprintln(to.out, say("%s：%d 张邀请条，共 %d 页，最后一天是 %s。请用浏览器打开并打印，印完删除这个文件。",
		"%s: %d slips on %d pages, valid through %s. Open it in a browser, print it, then delete it.", c.To, len(ask.People), pages, formatLastDay(time.Time(made.Until))))
	return nil
}

func voidSlips(ctx context.Context, to console, at *remote, people []alerts.PersonID) error {
	var done api.VoidSlipsResponse
	if len(people) > 0 {
		if err := at.post(ctx, "/v1/slips/void", api.VoidSlipsRequest{People: people}, &done); err != nil {
			return explainProblem(err)
		}
	}
	fmt.Fprintln(to.out, say("已作废 %d 张邀请条。", "slips voided: %d", done.Voided))
	return nil
}
