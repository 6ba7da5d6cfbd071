package rollout

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"aead.dev/minisign"

	"hivemesh/node/release"
)

func TestABoxWithoutAKeyOrAWayBackSaysSo(t *testing.T) {
	dir := t.TempDir()
	box := Box{KeyFile: filepath.Join(dir, "release.pub"), Repack: filepath.Join(dir, "dpkg-repack")}
	public, _, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if got := (Box{KeyFile: box.KeyFile}).troubles(); len(got) != 0 {
		t.Errorf("not installed from the package: %v", got)
	}
	if got := box.troubles(); len(got) != 1 || got[0].Code != "upgrade_no_key" {
		t.Errorf("without a key: %v", got)
	}
	for _, step := range []struct {
		file string
		want int
	}{{box.KeyFile, 1}, {box.Repack, 0}} {
		if err := os.WriteFile(step.file, []byte(public.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := box.troubles(); len(got) != step.want {
			t.Errorf("with %s: %v", filepath.Base(step.file), got)
		}
	}
}

func TestABoxThatIsWipedKeepsOnlyTheVersionOnTrialThatItRuns(t *testing.T) {
	for running, kept := range map[string]bool{"1.1.0": false, "1.2.0": true} {
		dir := t.TempDir()
		box := Box{Version: running, Spool: release.Spool(dir), StateFile: filepath.Join(dir, "state.json")}
		if err := os.WriteFile(box.StateFile, []byte(`{"phase":"trial","version":"1.2.0"}`), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := box.Settle(); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(filepath.Join(dir, release.HealthyFile)); (err == nil) != kept {
			t.Errorf("running %s: %v", running, err)
		}
	}
}

func TestAnAlarmsAgeIsGivenFromItsFirstHour(t *testing.T) {
	for hours, want := range []string{"附近的报警还没有结束。", "附近的报警还没有结束，已 1 小时。"} {
		if got := (report{State: alarmNearby, Hours: hours}).text(nil).Zh; !strings.HasPrefix(got, want) {
			t.Errorf("after %d hours: %s", hours, got)
		}
	}
}
