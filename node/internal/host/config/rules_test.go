package config

import (
	"os"
	"testing"
)

// A county keeps the rules that it was founded with.
func TestTheRulesOfEarlierReleasesLoad(t *testing.T) {
	for _, release := range []string{"63f5deb", "ca5fc7b"} {
		text, err := os.ReadFile("testdata/rules-" + release + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		for _, recorded := range []bool{true, false} {
			r, err := ParseRules(text, recorded)
			if err != nil {
				t.Fatalf("%s, recorded %v: %v", release, recorded, err)
			}
			if _, has := r.Roles["errand_group"]; has || len(r.Categories["dispute"].Codes[0].Needs) == 0 {
				t.Errorf("%s: the rules have changed by themselves", release)
			}
		}
	}
}
