package county

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/internal/host/config"
)

// Rules from before cards had English text get it for the cards that equal the shipped ones. Changed cards have none,
// and stations with older programs can read the result.
func TestRulesWithoutEnglishCardsGetTheShippedOnes(t *testing.T) {
	var old []string
	for _, block := range strings.Split(string(configs.Rules), "    card_en:\n") {
		for strings.HasPrefix(block, "      ") {
			_, block, _ = strings.Cut(block, "\n")
		}
		old = append(old, block)
	}
	text := edited(t, []byte(strings.ReplaceAll(strings.Join(old, ""), ", public: true", "")), "what: 附近发生火情", "what: 着火了")
	given, err := config.ParseRules(text, false)
	if err != nil {
		t.Fatal(err)
	}
	if len(old) < 20 || given.NeedsFormatAttachments() {
		t.Errorf("%d cards were taken out of the tables, which still need a new program: %v", len(old)-1, given.NeedsFormatAttachments())
	}
	r, err := config.ParseRules(text, true)
	if err != nil {
		t.Fatal(err)
	}
	if en := r.Categories["missing"].CardEn.What; !strings.HasPrefix(en, "Somebody is missing") {
		t.Errorf("missing: %q", en)
	}
	if en := r.Categories["fire"].CardEn; en != (alerts.Card{}) {
		t.Errorf("a card of the county's own: %v", en)
	}
	if why := olderProgramsMisread(text, given); why != "" {
		t.Errorf("an older program %s", why)
	}
	for was, now := range map[string]string{"archive: 720h": "archive: 30d", "what: 着火了": "what: 0110"} {
		text := edited(t, text, was, now)
		r, err := config.ParseRules(text, false)
		if err != nil {
			t.Fatal(err)
		}
		if olderProgramsMisread(text, r) == "" {
			t.Errorf("an older program is given %s", now)
		}
	}
	if shipped, err := config.LoadRules(""); err != nil || !shipped.NeedsFormatAttachments() {
		t.Errorf("the shipped tables need no new program (%v)", err)
	}
}

func edited(t *testing.T, text []byte, old, now string) []byte {
	t.Helper()
	if !bytes.Contains(text, []byte(old)) {
		t.Fatalf("the tables have no %q", old)
	}
	return bytes.Replace(text, []byte(old), []byte(now), 1)
}

// A county that is founded today may have stations of the last release, which get its rules when they join.
func TestTheLastReleaseCanReadTheShippedRules(t *testing.T) {
	const lastRelease = alerts.FormatTallies
	given := config.ForLastRelease(configs.Rules)
	shipped, err := config.ParseRules(given, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, newer := range newerKeys {
		if newer.format > lastRelease && newer.used(shipped) {
			t.Errorf("the shipped rules use %s", newer.keys)
		}
	}
	// A key or a kind that has no row in newerKeys is found by comparing with the rules of that release.
	text, err := os.ReadFile("../host/config/testdata/rules-ca5fc7b.yaml")
	if err != nil {
		t.Fatal(err)
	}
	known := keysIn(t, text)
	for key := range keysIn(t, given) {
		if !known[key] {
			t.Errorf("the shipped rules use %s, which those of the last release do not", key)
		}
	}
}

// keysIn returns the paths of all keys, without the ids of categories and roles and without positions in lists.
func keysIn(t *testing.T, text []byte) map[string]bool {
	var root any
	if err := yaml.Unmarshal(text, &root); err != nil {
		t.Fatal(err)
	}
	keys := map[string]bool{}
	var walk func(path string, v any)
	walk = func(path string, v any) {
		keys[path] = true
		items, _ := v.([]any)
		for _, item := range items {
			walk(path, item)
		}
		pairs, _ := v.(map[string]any)
		for key, item := range pairs {
			if path == ".categories" || path == ".roles" || strings.HasSuffix(path, "clocks") && path != ".clocks" {
				key = "*"
			}
			walk(path+"."+key, item)
		}
	}
	walk("", root)
	return keys
}
