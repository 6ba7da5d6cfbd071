package territoryfile

import (
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// The usual names of fields and columns, likeliest first. DLMC is the type of land in the national surveys.
var (
	typeFields    = []string{"类型", "类别", "种类", "设施类型", "设备类型", "水源类型", "水源类别", "地类名称", "DLMC", "LX", "type", "kind"}
	titleFields   = []string{"名称", "设施名称", "水源名称", "消火栓名称", "坑塘名称", "设备名称", "MC", "name:zh", "name"}
	numberFields  = []string{"编号", "消火栓编号", "水源编号", "设备编号", "BH", "ref"}
	siteFields    = []string{"点位名称", "场所名称", "地点名称", "位置名称", "点位", "场所"}
	addressFields = slices.Concat(
		[]string{"具体位置", "详细位置", "位置描述"},
		joined([]string{"安装", "放置", "设置", "存放", "摆放", "配置", "布设", "投放", "所在", "设备"}, []string{"位置", "地点", "点位", "场所", "地址"}),
		[]string{"位置", "具体地点", "详细地点", "详细地址", "具体地址", "地址", "地点", "DZ", "defibrillator:location", "address", "location"})
	stateFields = []string{"状态", "使用状态", "运行状态", "设备状态", "完好情况", "是否完好", "是否可用", "ZT", "status"}
)

// joined returns each of the first words followed by each of the second.
func joined(first, second []string) (out []string) {
	for _, a := range first {
		for _, b := range second {
			out = append(out, a+b)
		}
	}
	return out
}

// onlyKind matches a name that says no more than hydrant or defibrillator: 室外消火栓, 自动体外除颤器(AED). 地下 says where to look.
var onlyKind = regexp.MustCompile(`(?i)^(` + anyWord(alerts.Hydrant) + `|` + anyWord(alerts.Defibrillator) +
	`|除颤机|hydrant|defibrillator|fire|室外|市政|地上|便携|式|[半全]?自动|体外|心脏|设备|[^\pL\pN])+$`)

// osmNearby has the tags of OpenStreetMap for each kind. emergency=aed is the former tag of defibrillators.
var osmNearby = map[[2]string]alerts.NearbyKind{
	{"emergency", "fire_hydrant"}: alerts.Hydrant, {"emergency", "defibrillator"}: alerts.Defibrillator, {"emergency", "aed"}: alerts.Defibrillator,
	{"emergency", "fire_water_pond"}: alerts.Pond, {"emergency", "water_tank"}: alerts.Pond, {"emergency", "suction_point"}: alerts.Pond,
	{"water", "pond"}: alerts.Pond,
}

// kindWords finds each kind in a text. A word for a pond is part of many names of places (水塘村, 池塘路), so it must end the
// name, or be followed by what follows it in the title of a list.
var kindWords = map[alerts.NearbyKind]*regexp.Regexp{
	alerts.Hydrant:       regexp.MustCompile(`(?i)` + anyWord(alerts.Hydrant) + `|hydrant`),
	alerts.Defibrillator: regexp.MustCompile(`(?i)除颤|(^|[^a-z])aeds?($|[^a-z])|defibrillator`),
	alerts.Pond: regexp.MustCompile(`(?i)(` + anyWord(alerts.Pond) + `)($|\P{Han}|[和及与]|台账|清单|名单|名录|统计|分布|一览|明细|位置|点位|登记|汇总|信息|数据|表|图)` +
		`|(^|[^a-z])ponds?($|[^a-z])`),
}

func anyWord(k alerts.NearbyKind) string { return strings.Join(k.Words(), "|") }

// outOfOrder matches the states of what cannot be used; 无损坏 and 无故障 are not among them.
var outOfOrder = regexp.MustCompile(`(?i)^(否|no|坏)$|(^|[^无未])(损坏|故障|停用|报废|拆除|废弃|填埋|干涸)|无水|不可用|不能用|无法使用|待修|维修中|broken|out of order`)

func kindsIn(text string) []alerts.NearbyKind {
	if text == "" {
		return nil
	}
	text = sheet.Narrow(text)
	return slices.DeleteFunc(alerts.NearbyKinds(), func(k alerts.NearbyKind) bool { return !kindWords[k].MatchString(text) })
}

// kindNamed returns the kind that the name or type of one thing says, or "". 水塘 旁消火栓 is a hydrant.
func kindNamed(text string) alerts.NearbyKind {
	kinds := kindsIn(text)
	if len(kinds) > 1 {
		kinds = slices.DeleteFunc(kinds, func(k alerts.NearbyKind) bool { return k == alerts.Pond })
	}
	if len(kinds) != 1 {
		return ""
	}
	return kinds[0]
}

// kindTitled returns the kind of all that stands under these titles, the nearest first. The first that names any decides.
// 清水塘_村界 is a file of borders.
func kindTitled(titles ...string) alerts.NearbyKind {
	for _, title := range titles {
		if kinds := kindsIn(title); len(kinds) == 1 && !strings.Contains(title, "村界") && !strings.Contains(title, "边界") {
			return kinds[0]
		} else if len(kinds) > 0 {
			break
		}
	}
	return ""
}

// taggedKind returns the kind that a feature's tags of OpenStreetMap say, or "".
func taggedKind(f *feature) alerts.NearbyKind {
	for _, key := range []string{"emergency", "water"} {
		if k := osmNearby[[2]string{key, f.text(key)}]; k != "" {
			return k
		}
	}
	return ""
}

// landmarkType returns the type of a landmark in the station's own format, with an office's word for a kind replaced.
func landmarkType(said string) string {
	if k := kindNamed(said); k != "" {
		return string(k)
	}
	return said
}
