package main

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

type statusCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (statusCmd) Help() string {
	return `The output is one station's view. Another station's view may differ while links are down. If HIVE_TOKEN is set, the command
tries that session before the one saved by hive login. It sends the token only to this machine, and to the https address of
HIVE_URL or hive login.`
}

const statusWait = 5 * time.Second

func (c statusCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return err
	}
	var m api.MeshInfo
	if err := at.get(ctx, "/v1/mesh", &m); err != nil {
		return at.noAnswer("status", err)
	}
	if c.JSON {
		m.Zh = nil
	}
	return c.print(to, m, func() { printStatus(to, m) })
}

func printStatus(to console, m api.MeshInfo) {
	fmt.Fprintln(to.out, say("站点 %s 所见的情况（版本 %s，进程 %d）：", "As station %s sees it (version %s, process %d):", m.Station, m.Version, m.PID))
	printOwnTroubles(to, m)
	printSection(to, say("网页", "pages"), headings("网址,站点屏地址,证书有效期至", "people open,the kiosk opens,certificate until"),
		[]string{or(m.Web.URL, "-"), or(m.Web.Kiosk, "-"), formatStamp(m.Web.Until, time.DateOnly)})
	if r := m.Report; r != nil { // an older station has none
		printSection(to, say("设备", "devices"), headings("站点屏,短信模块,大喇叭,模块语音播报", "kiosk,modem,loudspeaker,modem speaks"),
			[]string{orDash(r.Kiosk), orDash(r.Modem), orDash(r.Loudspeaker), speechWord(r)})
		if l := r.Line; l != nil {
			printSection(to, say("电话线路", "telephone line"), headings("状态,可同时打,今天还能打", "state,lines,calls left today"),
				[]string{stateWord(l.State), fmt.Sprint(l.Lines), fmt.Sprint(l.LeftToday)})
		}
	}
	printSection(to, say("磁盘", "disk"), headings("空间,剩余 MB,占位文件,写入失败,故障", "room,free MB,ballast,failed writes,trouble"),
		[]string{stateWord(m.Disk.Level), formatUint(m.Disk.Free >> 20), yesNo(m.Disk.Ballast), formatUint(m.Disk.Failed), troubleCell(m.Disk.Error)})
	printSection(to, say("警情", "incidents"), append(headings("已保存,未结束", "held,open"), say("占用内存 MB", "memory in use, MB")),
		[]string{strconv.Itoa(m.Held.Incidents), strconv.Itoa(m.Held.Open), formatUint(m.Held.Memory >> 20)})
	printMembers(to, m)
	printRecords(to, m)
	printAuthority(to, m)
	printTraffic(to, m.Traffic)
}

// printOwnTroubles prints each trouble once. The warnings repeat the troubles with their details; those of an older station are
// further problems.
func printOwnTroubles(to console, m api.MeshInfo) {
	warnings := slices.Clone(m.Warnings)
	for _, t := range m.Troubles {
		text := withCauses(t.Text)
		if k := slices.IndexFunc(warnings, func(w string) bool { return strings.HasPrefix(w, t.Text.En) }); k >= 0 {
			text = translated(m, warnings[k])
			warnings = slices.Delete(warnings, k, k+1)
		}
		fmt.Fprintf(to.out, "! %s\n", text)
	}
	for _, w := range warnings {
		fmt.Fprintf(to.out, "! %s\n", translated(m, w))
	}
}

// translated returns a text of a station's status in the user's language. An older station sends only English.
func translated(m api.MeshInfo, en string) string {
	return withCauses(alerts.Text{Zh: or(m.Zh[en], en), En: en})
}

// printSection prints a table under a title.
func printSection(to console, title string, rows ...[]string) {
	fmt.Fprintln(to.out, "\n"+title)
	table(to.out, rows)
}

func printMembers(to console, m api.MeshInfo) {
	rows := [][]string{headings("站点,名称,状态,网址,站间网络地址,进程,连接方式", "station,name,state,http,mesh,process,reached")}
	for _, x := range m.Members {
		state := say("在线", "alive")
		if !x.Alive {
			state = say("连不上", "not reached")
		}
		pages := x.HTTP
		if u, err := url.Parse(pages); err == nil && isLoopback(u.Host) && x.Station != m.Station {
			pages = say("%s（仅本机）", "%s", pages) // the address stays: a demo's stations share the reader's machine
		}
		rows = append(rows, []string{string(x.Station), x.Name, state, pages, x.Mesh, strconv.Itoa(x.PID), howReached(x)})
	}
	printSection(to, say("成员", "members"), rows...)
}

func printRecords(to console, m api.MeshInfo) {
	rows := [][]string{headings("片区,本站角色,主站点,投票站点,纪元,条目,落后,待记录,哈希链,上游,层级,下游数,故障",
		"cell,role here,leader,voters,epoch,index,lag,pending,chain,source,depth,feeds,trouble")}
	for _, x := range m.Cells {
		var voters []string
		for _, v := range x.Voters {
			voters = append(voters, string(v))
		}
		chain := x.Chain[:min(12, len(x.Chain))]
		if x.Into != "" { // a merged cell has no leader, and that is no fault
			rows = append(rows, []string{string(x.Cell), say("已并入 %s", "ended: see %s", x.Into), "-", "-", formatUint(x.Epoch), formatUint(x.Index), "-", "-", chain, "-", "-", "-", "-"})
			continue
		}
		rows = append(rows, []string{
			string(x.Cell), stateWord(x.Role), or(string(x.Leader), say("无", "none")), strings.Join(voters, ","), formatUint(x.Epoch), formatUint(x.Index),
			formatUint(x.Lag), strconv.Itoa(x.Pending), chain, or(string(x.Source), "-"), strconv.Itoa(x.Depth), strconv.Itoa(x.Feeds), or(translated(m, x.Trouble), "-"),
		})
	}
	printSection(to, say("片区", "cells"), rows...)
}

// orDash returns the state of a kiosk or device, or "-" where there is none: scripts take "none" for a missing leader.
func orDash(state string) string {
	if state == api.DeviceNone {
		return "-"
	}
	return stateWord(state)
}

// speechWord says whether the modem can speak, as far as that is known.
func speechWord(r *api.StationReport) string {
	switch {
	case r.ModemSpeaks == nil:
		return "-"
	case *r.ModemSpeaks:
		return say("能", "yes")
	case r.Modem != api.DeviceWorks: // it may not have been asked yet
		return "-"
	}
	return say("不能", "no")
}

// howReached says in a few words how others reach a station.
func howReached(m api.MeshMember) string {
	var relays []string
	for _, s := range m.Via {
		relays = append(relays, string(s))
	}
	switch {
	case m.Reach == api.ReachDirect && !m.Alive:
		return say("开机时直连", "directly, when it is up")
	case m.Reach == api.ReachDirect:
		return say("直连", "directly")
	case m.Reach != api.ReachRelayed:
		return say("未检查", "not checked")
	case len(relays) == 0:
		return say("连不上，也没有中转", "cannot be dialled, has no relay")
	}
	return say("经 %s", "through %s", listed(relays))
}

// printAuthority prints the expelled and departed stations and the gossip key, with the entries of the home cell's record
// that hold them.
func printAuthority(to console, m api.MeshInfo) {
	entry := func(n uint64, none string) string {
		if n == 0 {
			return none
		}
		return say("第 %d 条", "entry %d", n)
	}
	none := say("尚未记入", "not yet")
	if m.Key.Generation == trust.FirstKeyGeneration {
		none = "-"
	}
	rows := [][]string{
		headings("对象,内容,签发时间,记入记录", "subject,what,signed,on the record"),
		{say("通信密钥", "gossip key"), say("第 %d 代", "generation %d", m.Key.Generation), "-", entry(m.Key.Entry, none)},
	}
	for _, g := range m.Gone {
		none := "-"
		if g.Why == trust.Expelled.String() {
			none = say("尚未记入", "not yet")
		}
		at := inLanguage(alerts.Text{Zh: formatStamp(&g.At, time.DateTime), En: time.Time(g.At).Format(time.DateTime)})
		rows = append(rows, []string{nameOrID(strings.TrimSpace(g.Name+" "+string(g.Station)), g.Station), stateWord(g.Why), at, entry(g.Entry, none)})
	}
	printSection(to, say("根密钥签发的决定", "signed by the authority"), rows...)
}

func yesNo(b bool) string {
	if b {
		return say("有", "yes")
	}
	return say("无", "no")
}

// printTraffic prints the bytes a protocol: metered links are paid by the gigabyte.
func printTraffic(to console, list []api.MeshTraffic) {
	rows, sum := [][]string{append(headings("协议,接收,发送", "protocol,in,out"), say("近期每秒", "a second, lately"))}, 0.0
	for _, x := range list {
		rows = append(rows, []string{x.Protocol, formatUint(x.In), formatUint(x.Out), fmt.Sprintf("%.0f", x.Rate)})
		sum += x.Rate
	}
	rows = append(rows, []string{say("合计", "all"), "", "", fmt.Sprintf("%.0f", sum)})
	printSection(to, say("站间网络端口的流量（字节，含 TLS；headers 是包头、确认包和重传）", "bytes over the mesh port (TLS included; headers: packet headers, acknowledgements and retransmissions)"), rows...)
}

func formatUint(n uint64) string { return strconv.FormatUint(n, 10) }

func or(s, instead string) string {
	if s == "" {
		return instead
	}
	return s
}
