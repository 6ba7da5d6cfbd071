package outage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A note quotes the trouble of so many stations, and names so many more. With the limits of a report it fits an event.
const (
	maxQuoted = 3
	maxNamed  = 10
)

// maxTitleChars keeps a title within one line of a push.
const maxTitleChars = 40

// kind is the troubles that share one incident. Every code is a kind of its own, unless it is in groups.
type kind struct {
	name     string
	codes    []string
	what, do string // empty: the trouble's first sentence, and seeStations

	after time.Duration // replaces troubleAfter
	quiet time.Duration // replaces backFor
}

const seeStations = "请到“站点”页查看办法"

// silence is the stations that cannot report. The admins hear of them only if the village or the desk has not mended it soon.
const silence = "silent"

// groups are the kinds that need more than their code. Stations of format 15 raise the first six, under these names.
var groups = []kind{
	{name: "backup", codes: []string{"backup_folder", "backup_failed", "backup_old"}, what: "备份没有做成", do: "请检查备份磁盘是否插好、是否已满"},
	{name: "certificate", codes: []string{"certificate_ends", "certificate_fails"}, what: "证书没有续上", do: "请尽快处理，没有有效的证书就连不上"},
	{name: "disk", codes: []string{"disk_fails", "disk_low"}, what: "存储快满了或写不进去", do: seeStations},
	{name: "modem", codes: []string{"modem_fails"}, what: "短信模块有故障", do: "请检查模块、天线和 SIM 卡"},
	{name: "line", codes: []string{"line_fails", "line_lacks_phrases"}, what: "电话线路不能用", do: "请按“站点”页的提示处理，再试打电话"},
	{name: "release_key", codes: []string{"upgrade_no_key"}, what: "缺少发布公钥，不能远程升级", do: seeStations},
	{name: silence, codes: []string{"silent", "cut_off", "never_came"}, what: "站点失联，那里收不到报警", do: "请让人检查电源和网络", after: silentAfter},
	// A station does not report this for a quarter of an hour after it starts.
	{name: "no_time_server", codes: []string{"no_time_server"}, quiet: 20 * time.Minute},
}

// kindOf returns the kind that has this code or name.
func kindOf(code string) kind {
	for _, k := range groups {
		if k.name == code || slices.Contains(k.codes, code) {
			return k
		}
	}
	return kind{name: code, codes: []string{code}}
}

func kindOfIncident(i *alerts.Incident) kind {
	return kindOf(strings.TrimPrefix(i.Raised.Category, alerts.TroublePrefix))
}

func (k kind) category() string { return alerts.TroublePrefix + k.name }

// CardOf returns what is wrong and what to do for an incident about a trouble, also where its texts are not held.
func CardOf(i *alerts.Incident) alerts.Card {
	k := kindOfIncident(i)
	return alerts.Card{What: cmp.Or(k.what, i.Raised.Card.What, "站点有故障"), Do: cmp.Or(k.do, seeStations)}
}

// titleOf returns the first sentence of a trouble's words.
func titleOf(words string) string {
	if end := strings.IndexAny(words, "。："); end > 0 {
		words = words[:end]
	}
	return fmt.Sprintf("%.*s", maxTitleChars, words)
}

// at returns the station's words for its trouble of this kind; empty if it has none.
func (k kind) at(s api.StationHealth) string {
	for _, t := range s.Troubles {
		if slices.Contains(k.codes, t.Code) {
			return t.Text.Zh
		}
	}
	return ""
}

// raised returns the incident about stations that have this trouble. The same words are quoted once.
func (k kind) raised(about []api.StationHealth, at *alerts.Point) *alerts.Raised {
	var lines, others []string
	for _, s := range about {
		quoted := slices.ContainsFunc(lines, func(l string) bool { return strings.HasSuffix(l, k.at(s)) })
		if quoted || len(lines) == maxQuoted {
			others = append(others, s.Name)
		} else {
			lines = append(lines, s.Name+"："+k.at(s))
		}
	}
	if len(others) > 0 {
		named := strings.Join(others[:min(len(others), maxNamed)], "、")
		if len(others) > maxNamed {
			named += "等"
		}
		lines = append(lines, fmt.Sprintf("另有 %d 个站点也有这类故障：%s。", len(others), named))
	}
	card := alerts.Card{What: cmp.Or(k.what, titleOf(k.at(about[0]))), Do: cmp.Or(k.do, seeStations)}
	return &alerts.Raised{Category: k.category(), Grade: alerts.Grade4, Place: alerts.Place{Point: at}, Note: strings.Join(lines, "\n"), Card: card}
}
