package main

import (
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"
	"testing"
)

// rooms are the parts of a station, lowest first. Each may import those before it and belowRooms, but neither node nor node/web.
var rooms = []string{
	"node/internal/config",
	"node/internal/wipe",
	"node/internal/devices",
	"node/internal/monitor",
	"node/internal/accesslog",
	"node/internal/listen",
	"node/internal/certs",
	"node/internal/county",
	"node/internal/people",
	"node/internal/tokens",
	"node/internal/view",
	"node/internal/durability",
	"node/internal/presence",
	"node/internal/covered",
	"node/internal/archive",
	"node/internal/attachments",
	"node/internal/retired",
	"node/internal/ledger",
	"node/internal/submit",
	"node/internal/cards",
	"node/internal/maps",
	"node/internal/phrases",
	"node/internal/rollout",
	"node/internal/lists",
	"node/internal/readlog",
	"node/internal/pairing",
	"node/internal/admin",
	"node/internal/changes",
	"node/internal/signin",
	"node/internal/scheduler",
	"node/internal/upkeep",
	"node/internal/bell",
	"node/internal/warning",
	"node/internal/push",
	"node/internal/lifeline",
	"node/internal/meshcall",
	"node/internal/modemcheck",
	"node/internal/operatortexts",
	"node/internal/notify",
	"node/internal/inputs",
	"node/internal/health",
	"node/internal/retirement",
	"node/internal/backup",
	"node/internal/status",
	"node/internal/maintenance",
}

var belowRooms = []string{
	"alerts", "configs", "node/api",
	"cluster", "cluster/disk", "cluster/documents", "cluster/gossip", "cluster/mapfile", "cluster/media", "cluster/pending", "cluster/record", "cluster/trust", "cluster/wire",
	"node/access", "node/basemap", "node/basemap/pmtiles", "node/basemap/roads", "node/history", "node/notifiers", "node/notifiers/ntfy", "node/notifiers/robot", "node/release", "node/sheet", "node/textfile",
	"node/internal/sipline",
	"node/internal/audience", "node/internal/conceal", "node/internal/news", "node/internal/personchange", "node/internal/rulesform", "node/internal/share",
	"node/internal/asked", "node/internal/rights", "node/internal/unpaired",
	"node/notifiers/modem", "node/notifiers/ntfy", "node/notifiers/robot", "node/notifiers/speaker",
	"node/internal/acme", "node/internal/geofile", "node/internal/losses", "node/internal/phones", "node/internal/submit/intake",
	"node/internal/accessline", "node/internal/agreed", "node/internal/villages", "node/internal/rounds",
	"node/internal/territoryfile", "node/internal/yamledit", "node/internal/speech",
	"node/internal/inputs/signal", "node/internal/inputs/plainhttp", "node/internal/inputs/mqtt",
	"node/notifiers/speaker",
}

// Rooms cannot import node. This keeps node's own structs from holding the whole station, and rooms from holding the whole
// cluster: each names in an interface what it needs of that.
func TestNoPartHoldsTheWholeStation(t *testing.T) {
	for _, p := range packages(t) {
		whole := "cluster.Peer"
		if p.name() == "node" {
			whole = "Node"
		} else if !slices.Contains(rooms, p.name()) {
			continue
		}
		for _, f := range parse(t, p.Dir, p.GoFiles) {
			for name := range structsNaming(f, whole) {
				t.Errorf("%s: struct %s holds a %s", p.name(), name, whole)
			}
		}
	}
}

// structsNaming returns the structs in which a type occurs, by the declaration that they are part of.
func structsNaming(f *ast.File, typ string) map[string]bool {
	found, declared := map[string]bool{}, ""
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.TypeSpec:
			declared = n.Name.Name
		case *ast.FuncDecl:
			declared = "in " + n.Name.Name
		case *ast.StructType:
			ast.Inspect(n, func(in ast.Node) bool {
				if e, ok := in.(ast.Expr); ok && types.ExprString(e) == typ {
					found[declared] = true
				}
				return true
			})
		}
		return true
	})
	return found
}

// An event needs the station's signature, and reaches others through the cluster's Put. Package tokens signs other things.
func TestSubmitIsTheOnlyDoorForEvents(t *testing.T) {
	doors := map[string]bool{}
	for _, p := range packages(t) {
		if p.name() != "node" && !slices.Contains(rooms, p.name()) {
			continue
		}
		for _, f := range parse(t, p.Dir, p.GoFiles) {
			ast.Inspect(f, func(n ast.Node) bool {
				if signsOrPuts(n) {
					doors[p.name()] = true
				}
				return true
			})
			if len(structsNaming(f, "trust.Identity")) > 0 && p.name() != "node" && p.name() != "node/internal/tokens" {
				doors[p.name()] = true
			}
		}
	}
	if len(doors) != 1 || !doors["node/internal/submit"] {
		t.Errorf("events can be made in %v, want node/internal/submit alone", slices.Sorted(maps.Keys(doors)))
	}
}

// signsOrPuts reports whether n calls Identity.Sign or Peer.Put, or names the latter in an interface. Of a Sign it looks at
// the arguments, not at the receiver, which may have any name.
func signsOrPuts(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		name := types.ExprString(n.Fun)
		return strings.HasSuffix(name, ".Sign") && len(n.Args) == 1 || strings.HasSuffix(name, "peer.Put")
	case *ast.Field:
		return len(n.Names) == 1 && n.Names[0].Name == "Put" && strings.Contains(types.ExprString(n.Type), "alerts.Event")
	}
	return false
}
