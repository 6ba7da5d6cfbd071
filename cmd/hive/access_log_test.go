package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"hivemesh/cluster/disk"
	"hivemesh/node"
)

func TestCommandsOnADirectoryLeaveALine(t *testing.T) {
	commands := commandLine(t).Leaves(true)
	for _, name := range loggedCommands {
		if !slices.ContainsFunc(commands, func(c *kong.Node) bool { return c.Path() == name && c.Target.FieldByName("Dir").IsValid() }) {
			t.Errorf("there is no command %s with a directory", name)
		}
	}
	_, dir, _ := initOwnCounty(t)
	if _, err := hive(t, "people", "first-admin", "--config", filepath.Join(dir, node.ConfigFile)); err != nil {
		t.Fatal(err)
	}
	left, _ := disk.Glob(dir, "access-command.*")
	if len(left) != 1 {
		t.Fatalf("lines left for the station: %v", left)
	}
	if text, _ := os.ReadFile(left[0]); !strings.Contains(string(text), `"what":"people-first-admin","result":"ok"`) {
		t.Errorf("the line is %s", text)
	}
}
