package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"

	"hivemesh/alerts"
	"hivemesh/node/release"
)

// spareSpace is left free for the station and for dpkg's database.
const spareSpace = 128 << 20

// verify returns the spool's manifest, if the county has signed it and it is the one that was asked for.
func (in *installer) verify(req release.Request) (release.Manifest, error) {
	key, err := readRootsKey(in.root + release.KeyFile)
	if err != nil {
		return release.Manifest{}, because(release.NoKey, err)
	}
	var signed release.Signed
	if signed.Manifest, err = in.spool.read(release.ManifestFile); err != nil {
		return release.Manifest{}, because(release.BadSpool, err)
	}
	if signed.Signature, err = in.spool.read(release.SignatureFile); err != nil {
		return release.Manifest{}, because(release.BadSignature, err)
	}
	m, err := key.Verify(signed)
	switch {
	case errors.Is(err, release.ErrUnsigned):
		return m, because(release.BadSignature, fmt.Errorf("the manifest is not signed with key %s", key.ID()))
	case err != nil:
		return m, because(release.BadPackage, err)
	case m.Version != req.Version:
		return m, because(release.BadSpool, fmt.Errorf("the spool holds version %s", m.Version))
	}
	return m, nil
}

// readRootsKey reads a key that nobody but root can have changed.
func readRootsKey(path string) (release.Key, error) {
	for _, p := range []string{filepath.Dir(path), path} {
		var st syscall.Stat_t
		if err := syscall.Lstat(p, &st); err != nil {
			return release.Key{}, fmt.Errorf("%s: %w", p, err)
		}
		if st.Uid != 0 || st.Mode&0o022 != 0 || st.Mode&syscall.S_IFMT == syscall.S_IFLNK {
			return release.Key{}, fmt.Errorf("%s must belong to root, be writable by root alone, and not be a link", p)
		}
	}
	return release.ReadKey(path)
}

// change is a package to upgrade.
type change struct {
	to   release.Package
	from control
}

// prepare fills the work directory and makes every check, and changes nothing else. It notes the way back in s.
func (in *installer) prepare(s *release.State, m release.Manifest) error {
	station, err := in.dpkg.installed(release.Station)
	if err != nil {
		return err
	}
	s.From, s.FromFormat = station.version, alerts.FormatCurrent // this program came with that package
	if !station.configured() {
		return because(release.NoWayBack, fmt.Errorf("the package hive is %s", station.status))
	}
	if release.Compare(m.Version, station.version) <= 0 {
		return because(release.NotNewer, fmt.Errorf("version %s is installed", station.version))
	}
	changes, err := in.changes(m, station.arch)
	if err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(in.work(newDir), 0o700), os.MkdirAll(in.work(backDir), 0o700)); err != nil {
		return err
	}
	if err := in.copyIn(changes, m.Version); err != nil {
		return err
	}
	if err := in.dpkg.checkDependencies(in.work(newDir)); err != nil {
		return because(release.Dependencies, err)
	}
	for _, c := range changes {
		if err := in.dpkg.repack(c.from, in.work(backDir)); err != nil {
			return because(release.NoWayBack, err)
		}
	}
	if err := errors.Join(in.keepProgram(), syncPath(filepath.Dir(in.dir()))); err != nil {
		return because(release.NoWayBack, err)
	}
	_, err = in.spool.remove(release.HealthyFile) // of an earlier trial
	return because(release.BadSpool, err)
}

// changes returns the release's packages of which this box has an older version. It never adds a package.
func (in *installer) changes(m release.Manifest, arch string) ([]change, error) {
	var changes []change
	for _, p := range m.For(arch) {
		from, err := in.dpkg.installed(p.Name)
		if err != nil {
			return nil, err
		}
		if from.present() && release.Compare(m.Version, from.version) > 0 {
			changes = append(changes, change{p, from})
		}
	}
	if len(changes) == 0 {
		return nil, because(release.BadPackage, fmt.Errorf("the release has no hive for %s", arch))
	}
	return changes, nil
}

// copyIn copies the packages out of the station's reach, and checks that there is room to install them and to go back.
func (in *installer) copyIn(changes []change, version string) error {
	var need int64
	for _, c := range changes {
		if err := in.checkSpace(c.to.Size); err != nil {
			return err
		}
		path := in.work(newDir, c.to.File())
		if err := in.copyPackage(c.to, path); err != nil {
			return err
		}
		got, err := inspect(path) // only now: dpkg-deb must not parse bytes that are not signed
		if err != nil {
			return because(release.BadPackage, err)
		}
		if got.name != c.to.Name || got.arch != c.to.Arch || got.version != version {
			return because(release.BadPackage, fmt.Errorf("%s holds %s %s for %s", c.to.File(), got.name, got.version, got.arch))
		}
		need += got.size + 2*c.from.size // the new files; the old ones packed, and unpacked again
	}
	return in.checkSpace(need)
}

func (in *installer) copyPackage(p release.Package, to string) error {
	from, err := in.spool.open(p.File())
	if err != nil {
		return because(release.BadSpool, err)
	}
	defer from.Close()
	err = writeFile(to, 0o600, func(w io.Writer) error { return p.Copy(w, from) })
	if errors.Is(err, release.ErrDamaged) {
		return because(release.BadPackage, err)
	}
	return err
}

func (in *installer) checkSpace(need int64) error {
	need += spareSpace
	for _, dir := range []string{in.dir(), filepath.Dir(in.root + stationProgram)} {
		free, err := in.free(dir)
		if err != nil {
			return err
		}
		if free < need {
			return because(release.NoSpace, fmt.Errorf("%s has %d MiB free and needs %d", dir, free>>20, need>>20+1))
		}
	}
	return nil
}

func (in *installer) keepProgram() error {
	self, err := os.Open("/proc/self/exe")
	if err != nil {
		return err
	}
	defer self.Close()
	return writeFile(in.work(keptProgram), 0o700, func(w io.Writer) error {
		_, err := io.Copy(w, self)
		return err
	})
}
