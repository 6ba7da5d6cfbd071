package config_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"hivemesh/configs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify"
	"hivemesh/ui"
)

// TestTheManualsExamples: every YAML example in the manual is accepted by a station. Its first key tells which file
// it is for.
func TestTheManualsExamples(t *testing.T) {
	pages, err := fs.Glob(ui.Manual(), "*.md")
	if err != nil {
		t.Fatal(err)
	}
	loaded := map[string]int{}
	for _, page := range pages {
		text, err := fs.ReadFile(ui.Manual(), page)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range regexp.MustCompile("(?s)( *)```yaml(\n.*?)```").FindAllStringSubmatch(string(text), -1) {
			example := strings.ReplaceAll(block[2], "\n"+block[1], "\n")[1:] // without the indentation of a list
			first, _, _ := strings.Cut(example, ":")
			loaded[first]++
			if err := loadExample(t, first, example); err != nil {
				t.Errorf("%s: %v", page, err)
			}
		}
	}
	for _, first := range []string{"dir", "people", "categories"} {
		if loaded[first] == 0 {
			t.Errorf("no example begins with %s", first)
		}
	}
}

func loadExample(t *testing.T, first, text string) error {
	t.Helper()
	rules := first == "categories" || first == "roles"
	if rules { // beside the shipped ones
		shipped := string(configs.Rules)
		if first == "roles" { // instead of those
			shipped = regexp.MustCompile(`(?m)^roles:\n(  .*\n)*`).ReplaceAllString(shipped, "")
			text += "categories:\n"
		}
		text = strings.Replace(shipped, "\ncategories:\n", "\n"+text, 1)
		if text == shipped {
			t.Fatal("the shipped rules have no categories")
		}
	}
	if !rules && first != "people" && first != "dir" { // some keys of a station's config
		text = "dir: station\n" + text
	}
	path := filepath.Join(t.TempDir(), "example.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	switch {
	case rules:
		_, err := config.LoadRules(path)
		return err
	case first == "people":
		_, _, err := notify.LoadContacts(path)
		return err
	}
	_, err := config.Load(path)
	return err
}

// TestTheShippedConfigNamesEveryKey of a station's config, and none that does not exist. The manual refers to it for them.
func TestTheShippedConfigNamesEveryKey(t *testing.T) {
	text, err := os.ReadFile("../../../../configs/station.yaml")
	if err != nil {
		t.Fatal(err)
	}
	named := map[string]bool{}
	for _, key := range regexp.MustCompile(`(?m)^(?:# )?([a-z_]+):`).FindAllStringSubmatch(string(text), -1) {
		named[key[1]] = true
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[config.Station]()) {
		key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		if !named[key] {
			t.Errorf("%s is not in configs/station.yaml", key)
		}
		delete(named, key)
	}
	for key := range named {
		t.Errorf("configs/station.yaml names %s, which no station knows", key)
	}
}
