//go:build linux

package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/faultfs"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/host/config"
)

// After a power cut right after `hive init` returned, the station must be there.
func TestAPowerCutLeavesTheStationThatWasMade(t *testing.T) {
	below, at := t.TempDir(), t.TempDir()
	f, err := faultfs.Mount(below, at, nil)
	if errors.Is(err, faultfs.ErrNoFUSE) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(at, "post")
	made := Init(Founding{
		Who:    trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: "hancun-post", Name: "韩村镇派出所"},
		Config: Config{Dir: dir, HTTP: config.DefaultHTTP, Mesh: config.DefaultMesh, Links: LinksLAN, Log: "info"},
		Tables: Tables{County: configs.County, Rules: configs.Rules},
	})
	if err := errors.Join(made, f.CutPower(), f.Unmount()); err != nil {
		t.Fatal(err)
	}
	left := filepath.Join(below, "post")
	cfg, err := LoadConfig(filepath.Join(left, ConfigFile))
	if err != nil || cfg.Dir != dir {
		t.Errorf("its config is %+v, %v", cfg, err)
	}
	if _, err := trust.LoadIdentity(filepath.Join(left, config.IdentityDir)); err != nil {
		t.Errorf("who it is: %v", err)
	}
	if _, err := trust.OpenAuthority(filepath.Join(left, config.AuthorityDir)); err != nil {
		t.Errorf("the county's authority: %v", err)
	}
	for _, name := range []string{config.CountyFile, config.RulesFile, config.CellFile} {
		if b, err := os.ReadFile(filepath.Join(left, name)); err != nil || len(b) == 0 {
			t.Errorf("%s: %d bytes, %v", name, len(b), err)
		}
	}
}
