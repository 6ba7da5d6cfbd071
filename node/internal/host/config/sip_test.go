package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/alerts"
)

func loadSIP(t *testing.T, keys ...string) (Station, error) {
	path := filepath.Join(t.TempDir(), "station.yaml")
	if err := os.WriteFile(path, []byte("dir: data\ncarriers:\n  sip:\n    "+strings.Join(keys, "\n    ")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return Load(path)
}

// YAML would read these as an octal and a positive number.
func TestALinesNumbersNeedNoQuotes(t *testing.T) {
	c, err := loadSIP(t, "gateway: 192.168.1.20", "lines: 30", "number: 03166620110", "login: +863166620110", "prefix: 00")
	if got := c.Notifiers.SIP; err != nil || got.Number != "03166620110" || got.Login != "+863166620110" || got.Prefix != "00" {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestAMistakeInTheLineIsNamedWithoutItsPassword(t *testing.T) {
	for keys, says := range map[string]string{
		"lines: 30":                               "sip.gateway",
		"gateway: sip:hive:pa55@pbx|lines: 30":    "sip.gateway",
		"gateway: 192.168.1.20：5060|lines: 30":    "sip.gateway",
		"gateway: pbx|lines: 201":                 "from 1 to 200",
		"gateway: pbx|lines: 1|listen: 5062":      "sip.listen",
		"gateway: pbx|lines: 1|register: true":    "sip.register",
		"gateway: pbx|lines: 1|number: 0316-66":   "sip.number",
		"gateway: pbx|lines: 1|password: pa55":    "password",
		"gateway: pbx|login: a|secret: pa55":      "in a file",
		"gateway: pbx|secret: pa55|lines: thirty": "lines",
	} {
		_, err := loadSIP(t, strings.Split(keys, "|")...)
		if err == nil {
			t.Errorf("%q is accepted", keys)
		} else if said := alerts.TextOf(err); strings.Contains(said.Zh+said.En, "pa55") || !strings.Contains(said.En, says) {
			t.Errorf("%q: %v", keys, said)
		}
	}
}
