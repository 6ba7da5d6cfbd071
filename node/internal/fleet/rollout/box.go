package rollout

import (
	"errors"
	"io/fs"
	"os"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/monitor"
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

// Settle ends an upgrade at a box that is about to be wiped. It withdraws a request, and keeps a version on trial: that has reached
// the county, and the one before might not know how to finish the wipe.
func (b Box) Settle() error {
	in, err := b.installer()
	if err != nil || b.Spool == "" {
		return err
	}
	if in.Phase == release.Trial && in.Version == b.Version {
		return b.Spool.Healthy(b.Version)
	}
	_, err = b.Spool.Withdraw()
	return err
}

func (b Box) installer() (release.State, error) {
	if b.Spool == "" {
		return release.State{}, nil
	}
	return release.ReadState(b.StateFile)
}

// troubles warns of a box that would refuse every upgrade, while it may still be on the technician's bench. A station that was not
// installed from the package takes none anyway.
func (b Box) troubles() []monitor.Trouble {
	if b.Repack == "" {
		return nil
	}
	if _, err := b.key(); err != nil {
		return []monitor.Trouble{{Code: "upgrade_no_key", Text: alerts.Textf(
			"没有可用的发布公钥，不能远程升级。村里的设备请换一台：写好镜像后，开机前把本县的 release.pub 和 county.json 放在一起。派出所或中心请技术人员把它放到 %s。",
			"It has no usable release key, and takes no upgrade over the mesh. Replace a box with one that had the county's release.pub beside county.json at its first boot. At a post or centre, have a technician put it there as %s.",
			release.KeyFile)}}
	}
	if _, err := os.Stat(b.Repack); err == nil {
		return nil
	}
	return []monitor.Trouble{{Code: "upgrade_no_way_back", Text: alerts.Text{
		Zh: "这台设备缺少 dpkg-repack，不能远程升级。请换一台用镜像装的设备，或请装它的技术人员运行 apt-get install dpkg-repack。",
		En: "This box lacks dpkg-repack, and will refuse every upgrade over the mesh. Replace it with a box made from the image, or have the technician who installed it run apt-get install dpkg-repack.",
	}}}
}

func (b Box) key() (release.Key, error) { return release.ReadKey(b.KeyFile) }

// keyFor returns the county's release key, or an error that says how to get it here. A new key is the last resort, since every box
// would need it by hand; an offered release proves that the county has one.
func (b Box) keyFor(offered *alerts.Rollout) (release.Key, error) {
	key, err := b.key()
	switch {
	case !errors.Is(err, fs.ErrNotExist):
	case offered != nil:
		err = alerts.Mistakef("本站缺少发布公钥。请技术人员把本县现有的 release.pub 放回本站的 %s，可以从其他站点的同一位置复制。",
			"This station lacks the release key. Have a technician put the county's existing release.pub back as %s; other stations have it in the same place.",
			release.KeyFile)
	default:
		err = alerts.Mistakef("本站没有发布公钥，不能远程升级。如果本县已有发布密钥，请技术人员把现有的 release.pub 放回本站的 %s，可以从其他站点的同一位置复制。"+
			"只有本县从来没有发布密钥时，才用 hive release key 生成，并放到每台设备上。",
			"This station has no release key, and takes no upgrade. If the county has a key, have a technician put the existing release.pub back as %s; "+
				"other stations have it in the same place. Only if the county never had one, make it with hive release key and put it on every box.",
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
