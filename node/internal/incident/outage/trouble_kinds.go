package outage

import (
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A note quotes the trouble of so many stations, and names so many more. With the limits of a report it fits an event.
const (
	maxQuoted = 3
	maxNamed  = 10
)

// kind is the troubles that share one incident.
type kind struct {
	name     string
	codes    []string
	what, do string
}

var kinds = []kind{
	{"backup", []string{"backup_folder", "backup_failed", "backup_old"}, "备份没有做成", "请检查备份磁盘是否插好、是否已满"},
	{"certificate", []string{"certificate_ends", "certificate_fails"}, "证书没有续上", "请尽快处理，没有有效的证书就连不上"},
	{"disk", []string{"disk_fails", "disk_low"}, "存储快满了或写不进去", "请清理或更换存储卡（硬盘）"},
	{"modem", []string{"modem_fails"}, "短信模块有故障", "请检查模块、天线和 SIM 卡"},
	{"line", []string{"line_fails", "line_lacks_phrases"}, "电话线路不能用", "请按“站点”页的提示处理，再试打电话"},
	{"release_key", []string{"upgrade_no_key"}, "缺少发布公钥，不能远程升级", "请补上本县的 release.pub"},
}

func (k kind) category() string { return alerts.TroublePrefix + k.name }

// CardOf returns what is wrong and what to do for an incident about a trouble, also where its texts are not held.
func CardOf(i *alerts.Incident) alerts.Card {
	for _, k := range kinds {
		if k.category() == i.Raised.Category {
			return alerts.Card{What: k.what, Do: k.do}
		}
	}
	return alerts.Card{What: "站点有故障", Do: "请到“站点”页查看"} // a later program raised it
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
	return &alerts.Raised{
		Category: k.category(), Grade: alerts.Grade4, Place: alerts.Place{Point: at}, Note: strings.Join(lines, "\n"), Card: alerts.Card{What: k.what, Do: k.do},
	}
}
