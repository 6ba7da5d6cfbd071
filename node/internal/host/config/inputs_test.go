package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
)

func TestAMistakeNearTheBrokerIsRefusedWithoutItsPassword(t *testing.T) {
	for _, lines := range []string{
		"inputs:\n  brokr: mqtt://hive:secret@127.0.0.1:1883",
		"input:\n  broker: mqtt://hive:secret@127.0.0.1:1883",
		"inputs:\n  broker: hive:secret@127.0.0.1:1883",
		"inputs:\n  broker: mqtt://hive:secret#1@127.0.0.1:1883",
		"inputs:\n  broker: mqtt://hive:secret@127.0.0.1：1883",
		"inputs:\n  listen: 203.0.113.1:8071\n  broker: mqtt://hive:secret@127.0.0.1:1883",
	} {
		path := filepath.Join(t.TempDir(), "station.yaml")
		if err := os.WriteFile(path, []byte("dir: data\n"+lines+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Load(path)
		if err == nil {
			t.Errorf("%q is accepted", lines)
		} else if said := alerts.TextOf(err); strings.Contains(said.Zh+said.En, "secret") || !strings.Contains(said.En, "input") {
			t.Errorf("%q: %v", lines, said)
		}
	}
}
