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
	"node/internal/host/config",
	"node/internal/fleet/wipe",
	"node/internal/host/devices",
	"node/internal/host/monitor",
	"node/internal/host/accesslog",
	"node/internal/host/listen",
	"node/internal/host/certs",
	"node/internal/county",
	"node/internal/county/people",
	"node/internal/county/tokens",
	"node/internal/incident/view",
	"node/internal/incident/durability",
	"node/internal/incident/presence",
	"node/internal/incident/searchgrid",
	"node/internal/incident/archive",
	"node/internal/incident/attachments",
	"node/internal/fleet/retired",
	"node/internal/incident/ledger",
	"node/internal/incident/submit",
	"node/internal/fleet/cards",
	"node/internal/office/mapstore",
	"node/internal/notify/phrases",
	"node/internal/fleet/rollout",
	"node/internal/office/lists",
	"node/internal/incident/readlog",
	"node/internal/fleet/pairing",
	"node/internal/office/admin",
	"node/internal/office/changes",
	"node/internal/county/secondfactor",
	"node/internal/incident/scheduler",
	"node/internal/incident/outage",
	"node/internal/notify/bell",
	"node/internal/notify/warning",
	"node/internal/notify/push",
	"node/internal/notify/lifeline",
	"node/internal/host/meshcall",
	"node/internal/notify/modemcheck",
	"node/internal/notify/operatortexts",
	"node/internal/notify",
	"node/internal/inputs",
	"node/internal/fleet/health",
	"node/internal/fleet/retirement",
	"node/internal/fleet/backup",
	"node/internal/fleet/status",
	"node/internal/fleet/maintenance",
}

var belowRooms = []string{
	"alerts", "configs", "node/api",
	"cluster", "cluster/disk", "cluster/documents", "cluster/gossip", "cluster/mapfile", "cluster/media", "cluster/pending", "cluster/record", "cluster/trust", "cluster/wire",
	"node/access", "node/basemap", "node/basemap/pmtiles", "node/basemap/roads", "node/history", "node/notifiers", "node/notifiers/ntfy", "node/notifiers/robot", "node/release", "node/sheet", "node/textfile",
	"node/internal/notify/sipline",
	"node/internal/county/audience", "node/internal/incident/conceal", "node/internal/incident/news", "node/internal/county/personchange", "node/internal/office/rulesform", "node/internal/notify/quota",
	"node/internal/notify/asked", "node/internal/county/rights", "node/internal/fleet/unpaired",
	"node/notifiers/modem", "node/notifiers/ntfy", "node/notifiers/robot", "node/notifiers/speaker",
	"node/internal/host/acme", "node/internal/formats/geofile", "node/internal/office/losses", "node/internal/county/publicurl", "node/internal/incident/intake",
	"node/internal/host/accessline", "node/internal/host/agreedtime", "node/internal/county/villages", "node/internal/county/rounds",
	"node/internal/office/territoryfile", "node/internal/formats/yamledit", "node/internal/formats/speech",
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
			if len(structsNaming(f, "trust.Identity")) > 0 && p.name() != "node" && p.name() != "node/internal/county/tokens" {
				doors[p.name()] = true
			}
		}
	}
	if len(doors) != 1 || !doors["node/internal/incident/submit"] {
		t.Errorf("events can be made in %v, want node/internal/incident/submit alone", slices.Sorted(maps.Keys(doors)))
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
