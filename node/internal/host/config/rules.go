package config

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/internal/formats/yamledit"
	"hivemesh/node/textfile"
)

// LoadRules reads rules.yaml strictly, or the shipped rules if path is empty.
func LoadRules(path string) (*alerts.Rules, error) {
	r, _, err := ReadRules(path)
	return r, err
}

// ReadRules is LoadRules and also returns the text.
func ReadRules(path string) (*alerts.Rules, []byte, error) {
	text := configs.Rules
	if path != "" {
		file, err := textfile.Read(path)
		if err != nil {
			return nil, nil, alerts.Mistakef("%v", "rules %v", err)
		}
		text = []byte(file)
	}
	shipped, err := shippedRules()
	if err != nil || bytes.Equal(text, configs.Rules) {
		return shipped, text, err
	}
	r, err := ParseRules(text, false)
	if err != nil {
		return nil, nil, alerts.Mistakef("规则文件 %s：%v", "rules %s: %v", path, err)
	}
	addEnglishCards(r, shipped)
	return r, text, nil
}

// ParseRules reads rules strictly. In recorded rules, rows that earlier programs did not know are taken from the
// shipped rules.
func ParseRules(text []byte, recorded bool) (*alerts.Rules, error) {
	var r alerts.Rules
	if err := textfile.YAML(text, &r); err != nil {
		return nil, err
	}
	if recorded {
		shipped, err := shippedRules()
		if err != nil {
			return nil, err
		}
		for k, m := range shipped.Moves {
			if _, there := r.Moves[k]; !there && r.Moves != nil {
				m.By = slices.DeleteFunc(slices.Clone(m.By), func(role alerts.Role) bool { return !role.Valid() }) // the county may lack these rows
				r.Moves[k] = m
			}
		}
		addEnglishCards(&r, shipped)
	}
	if err := r.Check(); err != nil {
		return nil, err
	}
	return &r, nil
}

// shippedRules are parsed once: that is a good part of a start. Nobody may change them.
var shippedRules = sync.OnceValues(func() (*alerts.Rules, error) {
	var shipped alerts.Rules
	if err := textfile.YAML(configs.Rules, &shipped); err != nil {
		return nil, err
	}
	return &shipped, shipped.Check()
})

// addEnglishCards adds the English text to cards that equal the shipped ones: rules from earlier programs have none.
func addEnglishCards(r, shipped *alerts.Rules) {
	for id, c := range r.Categories {
		if own := shipped.Categories[id]; c.CardEn == (alerts.Card{}) && c.Card == own.Card {
			c.CardEn = own.CardEn
			r.Categories[id] = c
		}
	}
}

// ForLastRelease returns a file of rules without the key raises, with which a program before alerts.FormatFacts does not start.
// A file that does not have the key is returned as it is, and so is one that cannot be edited.
func ForLastRelease(file []byte) []byte {
	text, err := textfile.Decode(file)
	var r alerts.Rules
	if err != nil || !strings.Contains(text, "raises") || textfile.YAML(file, &r) != nil {
		return file
	}
	doc := yamledit.Open(text)
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		doc.Remove("categories", id, "raises")
	}
	older, err := doc.Text()
	if err != nil || older == text {
		return file
	}
	return []byte(older)
}

// versionLine matches the line that says which version a rules file is based on.
var versionLine = regexp.MustCompile(`(?m)^version:[ \t]*[0-9]+`)

// CheckRulesText refuses a text of valid rules that no station could put in force: one that is too large for the record,
// or whose version cannot be counted up.
func CheckRulesText(text string) error {
	if !versionLine.MatchString(text) {
		return alerts.Mistakef("规则文件中的 version 必须单独占一行，如“version: 1”", "version: write it on a line of its own, as in \"version: 1\"")
	}
	_, _, err := alerts.SplitConfig([]byte(text))
	return err
}

// WithEarlierRules returns rules that the county has set, as the successor of those that it set before and of the station's own
// file: an incident is held as closely as any of them said. Each is read when it is first needed, since a county may have had
// hundreds. One that this program cannot read is passed over.
func WithEarlierRules(r *alerts.Rules, d *alerts.Directory, own *alerts.Rules) *alerts.Rules {
	earlier := func() *alerts.Rules { return own }
	for _, l := range d.Log {
		set, ok := l.Event.Body.(*alerts.ConfigSet)
		if !ok || set.Config != alerts.KindRulesSet || !l.Verdict.Accepted() || set.Version >= r.Version {
			continue
		}
		before := earlier
		earlier = sync.OnceValue(func() *alerts.Rules {
			text, err := d.ConfigText(alerts.ConfigVersion{Digest: set.Digest, Parts: set.Parts})
			if err != nil {
				return before()
			}
			whole, err := ParseRules(text, true)
			if err != nil {
				return before()
			}
			return (&alerts.Rules{Version: whole.Version, Categories: whole.Categories, Texts: whole.Texts}).After(before)
		})
	}
	return r.After(earlier)
}

// WithVersion returns the text of rules with another number in its version line.
func WithVersion(text []byte, version uint64) []byte {
	return versionLine.ReplaceAll(text, []byte("version: "+strconv.FormatUint(version, 10)))
}
