package main

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "hivemesh/"

// allowedImports lists the packages of this module that each may import: cmd → node → {rooms, node/web} → {cluster, node/api} →
// alerts. A new package needs an entry here, or a place in rooms.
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

	"cluster/internal/busy":  {},
	"cluster/internal/clock": {"alerts", "cluster/disk"},
	"cluster/internal/reach": {"alerts", "cluster/wire", "cluster/trust", "cluster/disk", "cluster/gossip", "cluster/internal/busy"},
	"cluster/internal/relay": {"alerts", "cluster/wire", "cluster/trust"},

	"node/notifiers/internal/outbound": {"alerts"},

	"node/textfile":         {"alerts"},
	"node/sheet":            {"alerts", "node/textfile"},
	"node/release":          {"alerts"},
	"node/notifiers":        {"alerts", "node/notifiers/speaker", "node/notifiers/internal/outbound", "node/notifiers/modem"},
	"node/notifiers/ntfy":   {},
	"node/notifiers/robot":  {"alerts", "node/notifiers", "node/notifiers/internal/outbound"},
	"node/basemap":          {"alerts", "node/internal/formats/geofile", "node/textfile", "node/basemap/mercator", "node/basemap/pmtiles", "node/basemap/tiles"},
	"node/basemap/mercator": {"alerts"},
	"node/basemap/pmtiles":  {},
	"node/basemap/tiles":    {},
	"node/basemap/sectors":  {"alerts", "node/basemap/mercator", "node/basemap/roads"},
	"node/basemap/roads":    {"alerts", "node/basemap/mercator", "node/basemap/pmtiles", "node/basemap/tiles"},
	"node/history":          {"alerts"},
	"node/access":           {"alerts"},
	"node/api":              {"alerts", "node/basemap", "node/internal/office/losses"},
	"node/client":           {"alerts", "node/api"},
	"node/web": {"alerts", "node/api", "node/access", "node/basemap", "node/basemap/roads", "node/internal/incident/conceal", "node/internal/office/losses", "node/internal/incident/intake", "node/sheet", "node/textfile",
		"node/notifiers/ntfy", "node/web/internal/bulletin", "node/web/internal/disclose", "node/web/internal/joined", "node/web/internal/live", "node/web/internal/monthly", "node/web/internal/patch", "node/web/internal/session", "node/web/internal/strict",
		"node/release", "node/internal/office/ruleoffers", "node/internal/office/rulesform", "node/internal/office/territoryfile", "node/basemap/pmtiles", "node/basemap/sectors", "node/internal/inputs/plainhttp",
		"node/internal/host/accessline", "node/internal/host/agreedtime", "node/internal/county/audience", "node/internal/county/personchange", "node/internal/county/rights",
		"node/internal/county/rounds", "node/internal/county/villages"},
	"node": slices.Concat(rooms, belowRooms, []string{"node/internal/notify/demophone", "node/internal/fleet/unpaired", "node/web", "ui"}),

	"node/internal/host/acme":          {"alerts", "cluster/disk", "node/textfile"},
	"node/internal/host/acme/acmetest": {},

	"node/notifiers/modem":                 {},
	"node/notifiers/modem/modemsim":        {},
	"node/internal/notify/sipline":         {"alerts"},
	"node/internal/notify/sipline/siptest": {},
	"node/internal/notify/demophone":       {"alerts", "node/api", "node/notifiers/modem/modemsim"},

	"node/internal/formats/geofile": {"alerts", "node/textfile"},

	"node/internal/inputs/signal":       {"alerts"},
	"node/internal/inputs/alertmanager": {"alerts"},
	"node/internal/inputs/hikvision":    {"node/internal/inputs/signal"},
	"node/internal/inputs/plainhttp":    {"alerts", "node/api", "node/internal/inputs/alertmanager", "node/internal/inputs/hikvision", "node/internal/inputs/signal", "node/textfile"},
	"node/internal/inputs/mqtt":         {"alerts", "node/api", "node/internal/inputs/signal"},

	"node/internal/host/agreedtime":  {},
	"node/internal/office/losses":    {"alerts"},
	"node/internal/county/publicurl": {"alerts", "cluster/gossip", "cluster/trust"},

	"node/internal/office/territoryfile": {"alerts", "node/api", "node/internal/formats/geofile", "node/sheet"},
	"node/internal/office/rulesform":     {"alerts", "node/api", "node/internal/county/rounds", "node/internal/office/ruleoffers", "node/internal/formats/yamledit", "node/textfile"},
	"node/internal/office/ruleoffers":    {"alerts", "configs", "node/api", "node/internal/formats/yamledit", "node/textfile"},
	"node/internal/formats/yamledit":     {},

	"node/internal/host/certs/certstest": {"node/internal/host/config"},

	"node/internal/harness/promises": {},

	"node/internal/fleet/unpaired": {"alerts", "cluster/trust"},

	"node/notifiers/speaker":       {"alerts", "node/internal/formats/speech"},
	"node/internal/formats/speech": {},

	"node/internal/harness/roomtest": {"alerts", "cluster", "cluster/disk", "cluster/documents", "cluster/gossip", "cluster/media", "cluster/pending",
		"cluster/record", "cluster/trust", "cluster/wire", "node/internal/host/config", "node/internal/host/monitor"},
	"node/internal/harness/roomtest/lower": {"alerts", "cluster/disk", "node/internal/incident/archive", "node/internal/incident/attachments", "node/internal/county", "node/internal/incident/durability",
		"node/internal/county/people", "node/internal/harness/roomtest", "node/internal/incident/submit", "node/internal/incident/view"},

	"node/web/internal/strict":      {},
	"node/internal/county/rounds":   {"alerts", "node/internal/county/villages"},
	"node/internal/county/villages": {"alerts"},
	"node/web/internal/monthly":     {"alerts", "node/api", "node/internal/county/villages", "node/sheet"},
	"node/web/internal/patch":       {},
	"node/web/internal/joined":      {"alerts", "node/api", "node/access"},
	"node/web/internal/bulletin":    {"alerts", "node/api"},
	"node/web/internal/disclose":    {"alerts", "node/api", "node/internal/host/agreedtime"},
	"node/web/internal/session":     {"alerts", "node/api", "node/access", "node/internal/county/audience", "node/web/internal/strict"},
	"node/web/internal/live": {"alerts", "node/api", "node/access", "node/basemap/roads", "node/internal/host/agreedtime",
		"node/web/internal/disclose", "node/web/internal/patch", "node/web/internal/session", "node/web/internal/strict"},

	"node/internal/incident/conceal":    {"alerts", "cluster/wire"},
	"node/internal/incident/intake":     {"alerts", "node/api"},
	"node/internal/county/audience":     {"alerts", "node/api"},
	"node/internal/county/rights":       {"alerts", "node/access", "node/internal/county/audience"},
	"node/internal/host/accessline":     {"alerts"},
	"node/internal/notify/asked":        {"alerts"},
	"node/internal/notify/quota":        {"alerts"},
	"node/internal/incident/news":       {"alerts"},
	"node/internal/county/personchange": {"alerts", "node/api"},

	"node/month":       {"alerts", "node/api", "node/client", "node/textfile"},
	"node/sim/history": {"alerts"},
	"node/sim/mutants": {},
	"node/sim":         {"alerts", "cluster/disk", "cluster/memnet", "cluster/trust", "configs", "node", "node/api", "node/client", "node/sim/history"},
	"cmd/chaos":        {"alerts", "cluster/faultfs", "configs", "node", "node/basemap/pmtiles", "node/api", "node/client", "node/release", "node/sim/history"},
	"cmd/hive": {"alerts", "cluster/disk", "cluster/record", "cluster/trust", "configs", "node", "node/api", "node/basemap", "node/client", "node/release", "node/sheet", "node/textfile", "node/web",
		"cmd/hive/internal/bench", "cmd/hive/internal/local", "cmd/hive/internal/owner", "cmd/hive/internal/replay", "cmd/hive/internal/sleep", "cmd/hive/internal/slipsheet", "cmd/hive/internal/zhhelp"},

	"cmd/hive-firstboot": {"alerts", "cluster/trust", "node/release", "node/textfile"},

	"cmd/hive-install": {"alerts", "node/release"},
	"cmd/tiers":        {},

	"cmd/hive/internal/owner":  {},
	"cmd/hive/internal/sleep":  {},
	"cmd/hive/internal/local":  {"node", "node/client", "cmd/hive/internal/sleep"},
	"cmd/hive/internal/bench":  {"alerts", "cluster/record", "node", "node/api", "node/client", "cmd/hive/internal/local", "cmd/hive/internal/sleep"},
	"cmd/hive/internal/replay": {"alerts", "configs", "node/api", "node/client", "node/month", "node/textfile", "cmd/hive/internal/sleep"},

	"cmd/hive/internal/zhhelp":    {},
	"cmd/hive/internal/slipsheet": {"alerts", "node/api"},

	"cluster/gossip/internal/rollcall": {"alerts"},
}

// anywhere is the package that all may import, except alerts: see TestRulesArePure.
const anywhere = "cluster/retry"

// impurePackages are packages of the standard library with effects outside the process, or with state for all of it.
var impurePackages = []string{"context", "database", "embed", "expvar", "io/fs", "log", "math/rand", "net", "os", "plugin",
	"runtime", "sync", "syscall", "testing", "unsafe"}

// pkg is a package as go list prints it.
type pkg struct {
	ImportPath, Dir                    string
	Imports, TestImports, XTestImports []string
	GoFiles, IgnoredGoFiles            []string
}

func (p pkg) name() string { return strings.TrimPrefix(p.ImportPath, module) }

// ourPackages asks go list once for all tests.
var ourPackages = sync.OnceValues(func() ([]pkg, error) { return listPackages(module + "...") })

func packages(t *testing.T) []pkg {
	t.Helper()
	all, err := ourPackages()
	if err != nil {
		t.Fatal(err)
	}
	return slices.Clone(all)
}

func listPackages(pattern string) ([]pkg, error) {
	b, err := exec.Command("go", "list", "-json=ImportPath,Dir,Imports,TestImports,XTestImports,GoFiles,IgnoredGoFiles", pattern).Output()
	if err != nil {
		return nil, err
	}
	var all []pkg
	for d := json.NewDecoder(strings.NewReader(string(b))); d.More(); {
		var p pkg
		if err := d.Decode(&p); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}

// within reports whether path is one of the roots or lies under one.
func within(path string, roots []string) bool {
	return slices.ContainsFunc(roots, func(r string) bool { return path == r || strings.HasPrefix(path, r+"/") })
}

func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !strings.Contains(first, ".") && !strings.HasPrefix(path, module)
}

func TestImportsRunOneWay(t *testing.T) {
	all := packages(t)
	if len(all) < len(allowedImports)+len(rooms) {
		t.Errorf("%d packages found, %d have a place in the order of imports", len(all), len(allowedImports)+len(rooms))
	}
	for _, p := range all {
		may, known := allowedImports[p.name()]
		if k := slices.Index(rooms, p.name()); k >= 0 {
			may, known = slices.Concat(rooms[:k], belowRooms), true
		}
		if !known {
			t.Errorf("%s has no place in the order of imports: give it one in this test", p.name())
			continue
		}
		for _, path := range p.Imports {
			if ours, is := strings.CutPrefix(path, module); is && ours != anywhere && !slices.Contains(may, ours) {
				t.Errorf("%s must not import %s", p.name(), ours)
			}
		}
	}
}

// Production, simulation and an auditor's replay judge alike only as long as the rules depend on nothing outside
// their arguments.
func TestRulesArePure(t *testing.T) {
	for _, p := range packages(t) {
		if p.name() != "alerts" {
			continue
		}
		for _, path := range p.Imports {
			if !isStandard(path) || within(path, impurePackages) {
				t.Errorf("alerts is pure, and imports %s", path)
			}
		}
		for _, path := range slices.Concat(p.TestImports, p.XTestImports) {
			if !isStandard(path) && path != module+"alerts" && !within(path, []string{"github.com/google/go-cmp", "github.com/goccy/go-yaml"}) {
				t.Errorf("a test of alerts imports %s", path)
			}
		}
		for _, f := range parse(t, p.Dir, p.GoFiles) {
			for _, name := range clockReads(f) {
				t.Errorf("alerts asks the clock: time.%s", name)
			}
		}
		return
	}
	t.Fatal("package alerts was not found")
}

// clockReads returns the functions of package time in f that read the clock or start timers.
func clockReads(f *ast.File) (names []string) {
	ast.Inspect(f, func(n ast.Node) bool {
		s, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		x, ok := s.X.(*ast.Ident)
		if ok && x.Name == "time" && slices.Contains([]string{"Now", "Since", "Until", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick", "Sleep", "Local"}, s.Sel.Name) {
			names = append(names, s.Sel.Name)
		}
		return true
	})
	return names
}

// The tests of node/web and its packages may not import cluster either: web.Station is all that they need of a station.
func TestWebKnowsNoCluster(t *testing.T) {
	web := slices.DeleteFunc(packages(t), func(p pkg) bool { return !within(p.name(), []string{"node/web"}) })
	if len(web) == 0 {
		t.Fatal("package node/web was not found")
	}
	for _, p := range web {
		for _, path := range slices.Concat(p.Imports, p.TestImports, p.XTestImports) {
			if within(path, []string{module + "cluster", "github.com/hashicorp/raft", "github.com/hashicorp/memberlist"}) {
				t.Errorf("%s imports %s", p.name(), path)
			}
		}
	}
}

func TestEachPackageHasOneComment(t *testing.T) {
	for _, p := range packages(t) {
		docs := 0
		for _, f := range parse(t, p.Dir, slices.Concat(p.GoFiles, p.IgnoredGoFiles)) {
			if f.Doc != nil {
				docs++
			}
		}
		if docs != 1 {
			t.Errorf("%s has %d package comments, want one", p.name(), docs)
		}
	}
}

func parse(t *testing.T, dir string, names []string) []*ast.File {
	t.Helper()
	files := make([]*ast.File, len(names))
	for k, name := range names {
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, name), nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files[k] = f
	}
	return files
}
