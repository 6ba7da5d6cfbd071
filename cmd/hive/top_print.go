package main

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// adviceWidth is the number of columns at which advice is wrapped.
	adviceWidth = 78
	// cellWidth is the number of columns at which a cell is cut, in a table that is too wide.
	cellWidth = 20
)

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
func (c county) print(w io.Writer, before county, width int) {
	count, names := map[string]int{}, map[alerts.StationID]string{}
	for _, s := range c.health.Stations {
		count[s.State]++
		names[s.ID] = s.Name
	}
	printWrapped(w, "", say("%[1]s  %[4]s 连得上 %[3]d 个站点中的 %[2]d 个；%[5]d 个未装设备；该站有 %[6]d 个故障（hive status）",
		"%s  %d of %d stations reached by %s; %d without a box; troubles there: %d (hive status)",
		c.at.In(alerts.ChinaTime).Format(time.TimeOnly), count[api.StationUp], len(c.health.Stations)-count[api.StationPlanned], or(names[c.mesh.Station], string(c.mesh.Station)),
		count[api.StationPlanned], len(c.mesh.Warnings)))
	if !c.health.Collects {
		printWrapped(w, "", say("要看各站的详细情况，请以管理员身份向派出所或指挥中心查询（--url）。",
			"For the details of other stations, ask an up-to-date police post or centre (--url), as an admin."))
	}
	printTroubles(w, c.health.Stations)
	if n := count[api.StationUnknown]; n > 0 && !c.health.CutOff {
		printWrapped(w, "? ", say("%d 个站点情况不明：该站刚启动或刚恢复联网，还在联系它们。一分钟后仍联系不上的算作失联。",
			"Not known yet: %d. This station has just started or got its link back; those that it does not reach within a minute count as silent.", n))
	}
	printBackups(w, c.health.Stations)
	fmt.Fprintln(w)
	rows := [][]string{headings("片区,主站点,投票站点,条目,每秒,待记录", "cell,leader,voters,entries,a second,pending")}
	for _, x := range c.mesh.Cells {
		if x.Into == "" {
			rows = append(rows, []string{string(x.Cell), or(string(x.Leader), say("无", "NONE")), joinNames(x.Voters), formatUint(x.Index), before.rate(c, x), strconv.Itoa(x.Pending)})
		}
	}
	cut := fittedTable(w, rows, width)
	fmt.Fprintln(w)
	rows = [][]string{headings("站点,名称,需要处理,最近联系,版本,站点屏,连接方式,短信模块,大喇叭,剩余 MB,时钟误差,证书有效期至,页面,未结警情,落后,待记录,内存 MB,本月流量 MB,上月流量 MB",
		"station,name,needs a look,last contact,version,kiosk,reached,modem,loudspeaker,free MB,clock,certificate until,screens,open incidents,behind,pending,memory MB,MB this month,MB last month")}
	for _, s := range c.health.Stations {
		rows = append(rows, stationRow(s, names))
	}
	if fittedTable(w, rows, width) || cut {
		fmt.Fprintln(w, say("  全部各栏：hive top --wide", "  all columns: hive top --wide"))
	}
}

// fittedTable writes a table. If that is too wide, it cuts long cells, leaves out the last columns, and reports true.
func fittedTable(w io.Writer, rows [][]string, width int) (cut bool) {
	if cut = columnsThatFit(rows, width) < len(rows[0]); cut {
		for _, row := range rows {
			for k := 1; k < len(row); k++ { // an id stays whole: commands take it
				row[k] = cutCell(asLine(row[k]))
			}
		}
		n := max(1, columnsThatFit(rows, width))
		for k, row := range rows {
			rows[k] = row[:min(n, len(row))]
		}
	}
	table(w, rows)
	return cut
}

func columnsThatFit(rows [][]string, width int) int {
	for k := range rows[0] {
		widest := 0
		for _, row := range rows {
			if k < len(row) {
				widest = max(widest, columns(asLine(row[k])))
			}
		}
		if width -= 2 + widest; width < 0 {
			return k
		}
	}
	return len(rows[0])
}

func cutCell(s string) string {
	if columns(s) <= cellWidth {
		return s
	}
	runes := []rune(s)
	for columns(string(runes)) > cellWidth-2 {
		runes = runes[:len(runes)-1]
	}
	return string(runes) + ".."
}

// printBackups writes a line for each station that makes backups.
func printBackups(w io.Writer, stations []api.StationHealth) {
	for _, s := range stations {
		if s.Report == nil || !s.Report.BacksUp {
			continue
		}
		when := say("未见备份", "none found")
		if s.Report.LastBackup != nil {
			when = formatStamp(s.Report.LastBackup, "2006-01-02 15:04")
		}
		printWrapped(w, "", say("最近备份（%s）：%s", "last backup (%s): %s", or(s.Name, string(s.ID)), when))
	}
}

// printTroubles writes the words of the first station that has each kind of trouble, and how many have it.
func printTroubles(w io.Writer, stations []api.StationHealth) {
	var kinds []api.Trouble
	at := map[string][]string{}
	for _, s := range stations {
		for k, t := range s.Troubles {
			if at[t.Code] == nil {
				kinds = append(kinds, t)
			}
			if !slices.ContainsFunc(s.Troubles[:k], func(x api.Trouble) bool { return x.Code == t.Code }) {
				at[t.Code] = append(at[t.Code], or(s.Name, string(s.ID)))
			}
		}
	}
	for _, t := range kinds {
		names := at[t.Code]
		where := listed(names)
		if len(names) > 3 {
			where = say("%d 个站点", "%d stations", len(names))
		}
		printWrapped(w, "! ", fmt.Sprintf("%s (%s): %s", t.Code, where, withCauses(t.Text)))
	}
}

// unbroken matches what stays on one line: up to a blank or a wide character, with the Chinese punctuation around it.
var unbroken = regexp.MustCompile(`[（“]*[^ \x{2E80}-\x{FFEF}]*(?:（[^ \x{2E80}-\x{FFEF}]*)?.[，。；、：？！）”]*`)

// printWrapped writes one paragraph, indented by the width of mark.
func printWrapped(w io.Writer, mark, text string) {
	line := mark
	for _, word := range unbroken.FindAllString(asLine(text)+" ", -1) {
		if columns(line+word) > adviceWidth && word != " " {
			fmt.Fprintln(w, strings.TrimRight(line, " "))
			line = pad("", columns(mark))
		}
		line += word
	}
	fmt.Fprintln(w, strings.TrimRight(line, " "))
}

// statesInChinese translates the states of stations, kiosks, devices and disks, a station's role in a cell, and an audit's verdicts.
var statesInChinese = map[string]string{
	api.KioskOff: "未装", api.KioskNone: "无", api.KioskAudible: "有声音", api.KioskMute: "静音", api.KioskDown: "已关闭",
	api.DeviceStarting: "正在启动", api.DeviceWorks: "正常", api.DeviceFails: "故障", api.StationUnknown: "情况不明",
	api.StepRunning: "进行中", api.StepPassed: "通过", api.StepFailed: "未通过", api.StepUnsure: "不确定", api.StepSkipped: "未测",
	"roomy": "充足", "low": "不足", "shed": "很少", "yielding": "将满",
	"leader": "主站点", "voter": "投票站点", "follower": "跟随", api.Arriving: "正在接收",
	"expelled": "已清退", "replaced": "已更换", "left": "已退出",
	sameFigure: "一致", differentFigure: "不一致",
}

func stateWord(state string) string { return nameOrID(or(statesInChinese[state], state), state) }

func stationRow(s api.StationHealth, names map[alerts.StationID]string) []string {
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
	r := s.Report
	switch {
	case s.Older:
		return append(row, say("旧版本", "older"), "-", reachWords(s, names))
	case r == nil:
		return append(row, "-", "-", reachWords(s, names))
	}
	return append(row, or(r.Version, say("未标明", "unknown")), stateWord(r.Kiosk), reachWords(s, names),
		stateWord(r.Modem), stateWord(r.Loudspeaker), formatUint(r.DiskFree>>20),
		say("%d 秒", "%d s", r.ClockSkew), formatStamp(r.CertificateUntil, time.DateOnly),
		fmt.Sprint(r.Screens), fmt.Sprint(r.Open), formatUint(r.Behind), fmt.Sprint(r.Pending), formatUint(r.Memory>>20),
		trafficMB(r.TrafficThisMonth), trafficMB(r.TrafficLastMonth))
}

// trafficMB gives a dash for a station that has reported nothing.
func trafficMB(bytes uint64) string {
	if bytes == 0 {
		return "-"
	}
	return formatUint(bytes >> 20)
}

func reachWords(s api.StationHealth, names map[alerts.StationID]string) string {
	switch {
	case len(s.Via) > 0:
		var relays []string
		for _, id := range s.Via {
			relays = append(relays, or(names[id], string(id)))
		}
		return say("经 %s", "through %s", listed(relays))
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
