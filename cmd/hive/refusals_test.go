package main

import (
	"strings"
	"testing"
)

// Refusals are shared between commands, and once gave advice that fitted only another command.
func TestARefusalFitsItsCommand(t *testing.T) {
	ownCounty(t)
	for _, args := range []string{"stations add 北石村 --township 河西乡", "stations add 南石村 --township 河西乡", "people add 韩梅 --home 南石村 --role volunteer"} {
		if out, err := hive(t, strings.Fields(args)...); err != nil {
			t.Fatalf("hive %s: %v\n%s", args, err, out)
		}
	}
	for _, c := range []struct{ locale, args, once, never string }{
		{"C", "cells form hexi --township 河西乡", "no running station to start its record. Check the township's name and boxes", "present status"},
		{"zh_CN", "cells form hexi --township 河西乡", "没有建立片区 hexi：它在线的站点不够", "not_open"},
		{"C", "cells merge lianhe --into lianhe", "the home cell not at all", "present status"},
		{"C", "changes undo stations", "give them another home first", "send the text"},
		{"zh_CN", "changes undo stations", "韩梅", "bad_paper"},
		{"C", "matters raise fire place.grid=nowhere", "known are", "%!"},
		{"zh_CN", "matters raise fire place.grid=nowhere", "没有这个网格", "known are"},
	} {
		t.Setenv("LC_ALL", c.locale)
		_, err := hive(t, strings.Fields(c.args)...)
		if err == nil {
			t.Fatalf("hive %s is not refused", c.args)
		}
		var said strings.Builder
		printError(&said, err)
		if strings.Count(said.String(), c.once) != 1 || strings.Contains(said.String(), c.never) {
			t.Errorf("hive %s: want %q once and no %q in\n%s", c.args, c.once, c.never, &said)
		}
	}
}
