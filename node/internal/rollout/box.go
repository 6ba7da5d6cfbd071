package rollout

import (
	"errors"
	"io/fs"
	"os"

	"hivemesh/alerts"
	"hivemesh/node/internal/monitor"
	"hivemesh/node/release"
)

// Box is the machine that a station runs on. The zero Box has neither key nor installer.
type Box struct {
	Version   string // of the package that the running program came in; empty: it came in none
	Arch      string
	KeyFile   string
	Spool     release.Spool // empty: no installer looks after this station
	StateFile string
	Repack    string // the program with which the installer saves its way back
}

// Format returns the format that the station may announce now.
func (b Box) Format() uint64 { return formatOf(b.installer()) }

func formatOf(s release.State, unread error) uint64 {
	switch {
	case unread != nil:
		return alerts.FormatRollout // every program that can be a way back reads it
	case s.MayGoBack():
		return uint64(min(max(s.FromFormat, 1), alerts.FormatCurrent))
	}
	return alerts.FormatCurrent
}

func (b Box) installer() (release.State, error) {
	if b.Spool == "" {
		return release.State{}, nil
	}
	return release.ReadState(b.StateFile)
}

// troubles warns of a box that has the key but would refuse every upgrade, while it may still be on the technician's bench.
func (b Box) troubles() []monitor.Trouble {
	if _, err := os.Stat(b.Repack); b.Repack == "" || err == nil {
		return nil
	}
	if _, err := b.key(); err != nil {
		return nil
	}
	return []monitor.Trouble{{Code: "upgrade_no_way_back", Text: alerts.Text{
		Zh: "这台设备缺少 dpkg-repack，不能远程升级。请技术人员在设备上运行 apt-get install dpkg-repack。",
		En: "This box lacks dpkg-repack, and will refuse every upgrade over the mesh. Have a technician run apt-get install dpkg-repack on it.",
	}}}
}

// key returns the county's release key, or an error that says how to turn upgrades on.
func (b Box) key() (release.Key, error) {
	key, err := release.ReadKey(b.KeyFile)
	if errors.Is(err, fs.ErrNotExist) {
		err = alerts.Mistakef("远程升级还没有开启：本站没有发布公钥。请技术人员用 hive release key 生成本县的发布密钥，并把 release.pub 放到每台设备的 %s。",
			"Upgrades over the mesh are off: this station has no release key. Have a technician make the county's key with hive release key, and put release.pub on every box as %s.",
			release.KeyFile)
	}
	return key, err
}

// verify returns the manifest of the offered release if this box's key signed it, and otherwise the state that says why not.
func (b Box) verify(r *alerts.Rollout) (release.Manifest, state) {
	key, err := b.key()
	if err != nil {
		return release.Manifest{}, noKey
	}
	m, err := key.Verify(signed(r))
	if err != nil || m.Version != r.Version || len(m.Packages) != len(r.Pieces) {
		return release.Manifest{}, wrongKey
	}
	return m, ""
}

func signed(r *alerts.Rollout) release.Signed {
	return release.Signed{Manifest: r.Manifest, Signature: r.Signature}
}
