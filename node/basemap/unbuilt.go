package basemap

import (
	"regexp"
	"slices"
	"strings"
)

// A road that is planned, being built or given up is left off the map: a route over it would promise minutes that nobody
// can keep.

var (
	unbuiltWords = regexp.MustCompile(`规划|在建|拟建|待建|未建|建设中|建筑中|施工中|未通车|未开工|废弃|\b(proposed|planned|construction|abandoned|disused|razed|dismantled)\b`)
	builtWords   = regexp.MustCompile(`现状|已建|已通车|^建成`)
	// planners are offices and plans in the name of a file, which say nothing about its roads: 自然资源和规划局道路.
	planners = regexp.MustCompile(`规划(分?局|院|所|科|股|委|设计|研究|[和与]?自然资源|资源)`)
	// remark is what stands in brackets after a name. The name itself does not count: many a street is called 规划路.
	remark = regexp.MustCompile(`[(（][^()（）]*[)）]`)
)

// stateProperties are properties (in lower case) that say whether a road exists, besides those that say what it is.
var stateProperties = []string{"状态", "建设状态", "建设情况", "建设性质", "道路状态", "规划状态", "现状", "性质", "zt", "jszt", "status", "state"}

// unbuilt reports whether a line's properties, or else the names of its layer and file, say that it does not exist.
func unbuilt(p map[string]string, from []string) bool {
	if p["abandoned"] == "yes" || p["disused"] == "yes" {
		return true
	}
	said := slices.Concat(valuesOf(p, stateProperties), valuesOf(p, []string{"highway", "railway"}), valuesOf(p, classProperties),
		remark.FindAllString(nameOf(p), -1), from)
	for _, text := range said {
		if builtWords.MatchString(text) {
			return false
		}
		if unbuiltWords.MatchString(planners.ReplaceAllString(strings.ReplaceAll(text, "_", " "), "")) {
			return true
		}
	}
	return false
}

// valuesOf returns those of some properties that a feature has, in lower case.
func valuesOf(p map[string]string, keys []string) (values []string) {
	for _, key := range keys {
		if v := p[key]; v != "" {
			values = append(values, strings.ToLower(v))
		}
	}
	return values
}
