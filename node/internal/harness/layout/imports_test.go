package layout

import (
	"slices"
	"strings"
	"testing"
)

// wings are the folders of node/internal, lowest first.
var wings = []string{"formats", "host", "county", "incident", "notify", "inputs", "office", "fleet", "harness"}

// wingOf returns a package's place in wings; -1: it is in none.
func wingOf(name string) int {
	return slices.IndexFunc(wings, func(wing string) bool { return within(name, "node/internal/"+wing) })
}

// isTestSupport reports whether only tests may import a package.
func isTestSupport(name string) bool {
	return within(name, "node/internal/harness") || strings.HasSuffix(name, "test")
}

// An import through a public package, such as node/api, counts too.
func TestAWingImportsOnlyThoseBeforeIt(t *testing.T) {
	for _, p := range packages(t) {
		if !within(p.name(), "node/internal") {
			continue
		}
		wing := wingOf(p.name())
		if wing < 0 {
			t.Errorf("%s is in no wing: move it into one of %v", p.name(), wings)
			continue
		}
		for _, name := range ours(p.Deps) {
			if wingOf(name) > wing || name == "node" || within(name, "node/web", "ui") {
				t.Errorf("%s depends on %s, which stands above the wing %s", p.name(), name, wings[wing])
			}
		}
	}
}

// web.Station is all that node/web and its tests need of a station. This also keeps out every package of the wings that does a
// station's work, since those import cluster.
func TestWebKnowsNoCluster(t *testing.T) {
	isCluster := func(path string) bool {
		return within(path, module+"cluster", "github.com/hashicorp/raft", "github.com/hashicorp/memberlist")
	}
	for _, path := range packageNamed(t, "node/web").Deps {
		if isCluster(path) && path != module+"cluster/wire" {
			t.Errorf("node/web depends on %s", path)
		}
	}
	for _, p := range packages(t) {
		for _, path := range slices.Concat(p.Imports, p.TestImports, p.XTestImports) {
			if within(p.name(), "node/web") && isCluster(path) {
				t.Errorf("%s imports %s", p.name(), path)
			}
		}
	}
}

func TestNoProgramLinksTestSupport(t *testing.T) {
	for _, p := range packages(t) {
		for _, name := range ours(p.Imports) {
			if isTestSupport(name) && !isTestSupport(p.name()) {
				t.Errorf("%s imports %s, which is for tests", p.name(), name)
			}
		}
	}
}

// allowedImports lists what the packages outside node, node/web and the wings may import of this module.
var allowedImports = map[string][]string{
	"alerts":            {},
	"configs":           {},
	"ui":                {},
	"cluster/wire":      {"alerts"},
	"cluster/memnet":    {},
	"cluster/retry":     {},
	"cluster/trust":     {"alerts", "cluster/wire", "cluster/disk", "cluster/internal/busy", "cluster/internal/clock"},
	"cluster/gossip":    {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/gossip/internal/rollcall"},
	"cluster/disk":      {},
	"cluster/faultfs":   {},
	"cluster/pending":   {"alerts", "cluster/wire", "cluster/trust", "cluster/disk"},
	"cluster/record":    {"alerts", "cluster/wire", "cluster/trust", "cluster/disk"},
	"cluster/media":     {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/internal/busy"},
	"cluster/mapfile":   {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/internal/busy"},
	"cluster/documents": {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/internal/busy"},
	"cluster": {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/gossip", "cluster/media", "cluster/pending", "cluster/documents",
		"cluster/mapfile", "cluster/record", "cluster/internal/clock", "cluster/internal/reach", "cluster/internal/relay"},

	"cluster/gossip/internal/rollcall": {"alerts"},
	"cluster/internal/busy":            {},
	"cluster/internal/clock":           {"alerts", "cluster/disk"},
	"cluster/internal/reach":           {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/gossip", "cluster/internal/busy"},
	"cluster/internal/relay":           {"alerts", "cluster/wire", "cluster/trust"},

	"node/notifiers/internal/outbound": {"alerts"},

	"node/textfile":                 {"alerts"},
	"node/sheet":                    {"alerts", "node/textfile"},
	"node/release":                  {"alerts"},
	"node/notifiers":                {"alerts", "node/notifiers/speaker", "node/notifiers/internal/outbound", "node/notifiers/modem"},
	"node/notifiers/ntfy":           {},
	"node/notifiers/robot":          {"alerts", "node/notifiers", "node/notifiers/internal/outbound"},
	"node/basemap":                  {"alerts", "node/internal/formats/geofile", "node/textfile", "node/basemap/mercator", "node/basemap/pmtiles", "node/basemap/tiles"},
	"node/basemap/mercator":         {"alerts"},
	"node/basemap/pmtiles":          {},
	"node/basemap/tiles":            {},
	"node/basemap/sectors":          {"alerts", "node/basemap/mercator", "node/basemap/roads"},
	"node/basemap/roads":            {"alerts", "node/basemap/mercator", "node/basemap/pmtiles", "node/basemap/tiles"},
	"node/history":                  {"alerts"},
	"node/access":                   {"alerts"},
	"node/api":                      {"alerts", "node/basemap"},
	"node/client":                   {"alerts", "node/api"},
	"node/notifiers/modem":          {},
	"node/notifiers/modem/modemsim": {},
	"node/notifiers/speaker":        {"alerts", "node/internal/formats/speech"},

	"node/month":       {"alerts", "node/api", "node/client", "node/textfile"},
	"node/sim/history": {"alerts"},
	"node/sim/mutants": {},
	"node/sim":         {"alerts", "cluster/disk", "cluster/memnet", "cluster/trust", "configs", "node", "node/api", "node/client", "node/sim/history"},
	"cmd/chaos":        {"alerts", "cluster/faultfs", "configs", "node", "node/basemap/pmtiles", "node/api", "node/client", "node/release", "node/sim/history"},
	"cmd/hive": {"alerts", "cluster/disk", "cluster/record", "cluster/trust", "configs", "node", "node/api", "node/basemap", "node/client", "node/release", "node/sheet", "node/textfile", "node/web",
		"cmd/hive/internal/bench", "cmd/hive/internal/local", "cmd/hive/internal/owner", "cmd/hive/internal/replay", "cmd/hive/internal/sleep", "cmd/hive/internal/slipsheet", "cmd/hive/internal/zhhelp"},

	"cmd/hive-firstboot": {"alerts", "cluster/trust", "node/release", "node/textfile"},

	"cmd/hive-install": {"alerts", "node/release"},

	"cmd/hive/internal/owner":  {},
	"cmd/hive/internal/sleep":  {},
	"cmd/hive/internal/local":  {"node", "node/client", "cmd/hive/internal/sleep"},
	"cmd/hive/internal/bench":  {"alerts", "cluster/record", "node", "node/api", "node/client", "cmd/hive/internal/local", "cmd/hive/internal/sleep"},
	"cmd/hive/internal/replay": {"alerts", "configs", "node/api", "node/client", "node/month", "node/textfile", "cmd/hive/internal/sleep"},

	"cmd/hive/internal/zhhelp":    {},
	"cmd/hive/internal/slipsheet": {"alerts", "node/api"},
}

// anywhere is the package that all may import, except alerts: see TestRulesArePure.
const anywhere = "cluster/retry"

func TestImportsRunOneWay(t *testing.T) {
	for name := range allowedImports {
		packageNamed(t, name)
	}
	for _, p := range packages(t) {
		if p.name() == "node" || within(p.name(), "node/web", "node/internal") {
			continue
		}
		may, known := allowedImports[p.name()]
		if !known {
			t.Errorf("%s has no row in allowedImports: give it one", p.name())
			continue
		}
		for _, name := range ours(p.Imports) {
			if name != anywhere && !slices.Contains(may, name) {
				t.Errorf("%s must not import %s", p.name(), name)
			}
		}
	}
}
