package main

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// adviceWidth is the number of columns at which advice is wrapped.
const adviceWidth = 78

// healthOfMembers makes do with who is reached, for an older station and for a person who may not see more.
func healthOfMembers(m api.MeshInfo, at time.Time) api.CountyHealth {
	var silent, up []api.StationHealth
	for _, x := range m.Members {
		s := api.StationHealth{ID: x.Station, Name: x.Name, State: api.StationUp, Reach: x.Reach, Via: x.Via, Troubles: []api.Trouble{}}
		if x.Alive {
			up = append(up, s)
			continue
		}
		s.State = api.StationSilent
		s.Troubles = []api.Trouble{{Code: "silent", Text: alerts.Text{Zh: "连不上。请检查它的电源和网络。", En: "Not reached. Check its power and its link."}}}
		silent = append(silent, s)
	}
	return api.CountyHealth{Station: m.Station, At: alerts.Stamp(at), Stations: append(silent, up...)}
}

// print writes each kind of trouble once, so that a screen has room for all, and then the tables; rates are since before.
func (c county) print(w io.Writer, before county) {
	count := map[string]int{}
	for _, s := range c.health.Stations {
		count[s.State]++
	}
	fmt.Fprintln(w, say("%[1]s  %[4]s 连得上 %[3]d 个站点中的 %[2]d 个；%[5]d 个未装设备；该站有 %[6]d 条提醒（hive status）",
		"%s  %d of %d stations reached by %s; %d without a box; warnings there: %d (hive status)",
		c.at.In(alerts.ChinaTime).Format(time.TimeOnly), count[api.StationUp], len(c.health.Stations)-count[api.StationPlanned], c.mesh.Station,
		count[api.StationPlanned], len(c.mesh.Warnings)))
	if !c.health.Collects {
		printWrapped(w, "", say("要看各站的详细情况，请以管理员身份向派出所或指挥中心查询（--url）。",
			"For the details of other stations, ask an up-to-date police post or centre (--url), as an admin."))
	}
	printTroubles(w, c.health.Stations)
	fmt.Fprintln(w)
	rows := [][]string{headings("片区,主站,表决站,条目,每秒,待记录", "cell,leader,voters,entries,a second,pending")}
	for _, x := range c.mesh.Cells {
		if x.Into == "" {
			rows = append(rows, []string{string(x.Cell), or(string(x.Leader), "NONE"), joinNames(x.Voters), formatUint(x.Index), before.rate(c, x), strconv.Itoa(x.Pending)})
		}
	}
	table(w, rows)
	fmt.Fprintln(w)
	rows = [][]string{headings("站点,名称,需要处理,最近联系,连接方式,版本,站点屏,短信模块,大喇叭,剩余 MB,时钟误差,证书有效期至,页面,未结事件,落后,待记录,内存 MB",
		"station,name,needs a look,last contact,reached,version,kiosk,modem,loudspeaker,free MB,clock,certificate until,screens,open incidents,behind,pending,memory MB")}
	for _, s := range c.health.Stations {
		rows = append(rows, stationRow(s))
	}
	table(w, rows)
}

// printTroubles writes the words of the first station that has each kind of trouble, and how many have it.
func printTroubles(w io.Writer, stations []api.StationHealth) {
	var kinds []api.Trouble
	at := map[string][]string{}
	for _, s := range stations {
		for _, t := range s.Troubles {
			if at[t.Code] == nil {
				kinds = append(kinds, t)
			}
			at[t.Code] = append(at[t.Code], nameOrID(s.Name, s.ID))
		}
	}
	for _, t := range kinds {
		names := slices.Compact(at[t.Code])
		where := listed(names)
		if len(names) > 3 {
			where = say("%d 个站点", "%d stations", len(names))
		}
		printWrapped(w, "! ", fmt.Sprintf("%s (%s): %s", t.Code, where, inLanguage(t.Text)))
	}
}

// printWrapped writes one paragraph. It breaks lines at blanks, and after wide characters.
func printWrapped(w io.Writer, mark, text string) {
	line, word := mark, ""
	for _, r := range asLine(text) + " " {
		if word += string(r); r != ' ' && columns(string(r)) < 2 {
			continue
		}
		if columns(line+word) > adviceWidth && !strings.ContainsAny(word, "，。；、：") {
			fmt.Fprintln(w, strings.TrimRight(line, " "))
			line = strings.Repeat(" ", len(mark))
		}
		line, word = line+word, ""
	}
	fmt.Fprintln(w, strings.TrimRight(line, " "))
}

// statesInChinese translates the states of stations, kiosks and devices.
var statesInChinese = map[string]string{
	api.KioskOff: "未装", api.KioskNone: "无", api.KioskAudible: "有声音", api.KioskMute: "静音", api.KioskDown: "已关闭",
	api.DeviceStarting: "正在启动", api.DeviceWorks: "正常", api.DeviceFails: "故障", api.StationUnknown: "情况不明",
}

func stateWord(state string) string { return nameOrID(or(statesInChinese[state], state), state) }

func stationRow(s api.StationHealth) []string {
	var codes []string
	for _, t := range s.Troubles {
		codes = append(codes, t.Code)
	}
	if s.State == api.StationUnknown {
		codes = append(codes, stateWord(s.State))
	}
	row := []string{string(s.ID), s.Name, or(strings.Join(codes, ","), "-")}
	switch s.State {
	case api.StationPlanned:
		return append(row, say("未装设备", "no box yet"))
	case api.StationUp:
		row = append(row, say("刚才", "now"))
	default:
		row = append(row, formatStamp(s.LastContact, "2006-01-02 15:04"))
	}
	row = append(row, reachWords(s))
	r := s.Report
	switch {
	case s.Older:
		return append(row, say("旧版本", "older"))
	case r == nil:
		return row
	}
	return append(row, r.Version, stateWord(r.Kiosk), stateWord(r.Modem), stateWord(r.Loudspeaker), formatUint(r.DiskFree>>20),
		fmt.Sprintf("%d s", r.ClockSkew), formatStamp(r.CertificateUntil, time.DateOnly),
		fmt.Sprint(r.Screens), fmt.Sprint(r.Open), formatUint(r.Behind), fmt.Sprint(r.Pending), formatUint(r.Memory>>20))
}

func reachWords(s api.StationHealth) string {
	switch {
	case len(s.Via) > 0:
		return say("经 %s", "through %s", joinNames(s.Via))
	case s.Reach == api.ReachRelayed:
		return say("中转", "relayed")
	case s.Reach == api.ReachDirect:
		return say("直连", "directly")
	}
	return "-"
}

func formatStamp(at *alerts.Stamp, layout string) string {
	if at == nil {
		return "-"
	}
	return time.Time(*at).In(alerts.ChinaTime).Format(layout)
}

// rate returns how many entries a second a cell's record has grown by since an earlier look.
func (c county) rate(now county, cell api.MeshCell) string {
	for _, old := range c.mesh.Cells {
		if old.Cell == cell.Cell && old.Epoch == cell.Epoch && cell.Index >= old.Index {
			return fmt.Sprintf("%.1f", float64(cell.Index-old.Index)/now.at.Sub(c.at).Seconds())
		}
	}
	return "-"
}
