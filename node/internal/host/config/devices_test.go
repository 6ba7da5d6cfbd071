package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDevicesStayWithTheMachineAndNothingOfTheVillage(t *testing.T) {
	want := Station{
		Dir: t.TempDir(), HTTP: "0.0.0.0:8443", Mesh: "0.0.0.0:9000", Kiosk: "127.0.0.1:8000", Power: PowerBattery,
		Notifiers: Notifiers{SMS: "/dev/ttyUSB2", CallsPerDay: new(0), Loudspeaker: []string{"aplay", "-q"}},
	}
	old := want
	old.URL, old.Notifiers.DutyNumber, old.Notifiers.Robots = "https://xicun.example", "6620110", []string{"xicun.robot"}
	if err := DevicesOf(old).Save(old.Dir); err != nil {
		t.Fatal(err)
	}
	got, err := WithDevices(Station{Dir: old.Dir, HTTP: DefaultHTTP})
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

func TestAMistakeAmongTheDevicesNamesItsKey(t *testing.T) {
	for text, want := range map[string]string{"power: sun\n": "power", "seeds: [a:1]\n": "seeds", "": "", "# nothing\n": ""} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, DevicesFile), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := WithDevices(Station{Dir: dir})
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}
