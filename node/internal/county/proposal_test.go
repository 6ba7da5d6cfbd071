package county

import (
	"bytes"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/internal/config"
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
