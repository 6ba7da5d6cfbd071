//go:build linux

package main

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"aead.dev/minisign"

	"hivemesh/node/release"
)

const (
	nobody = 65534 // the station's user on a box
	// rootSetting makes the test program an installer for that root, so that it can be killed and its kept copy can run.
	rootSetting = "HIVE_TEST_INSTALLER_ROOT"
)

func TestMain(m *testing.M) {
	root := os.Getenv(rootSetting)
	if root == "" {
		os.Exit(m.Run())
	}
	os.Setenv("INSTALLER", strconv.Itoa(os.Getpid()))
	in := newInstaller(root, nobody, nobody, slog.Default())
	in.trial, in.free = 0, plenty
	if err := in.run(); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

func plenty(string) (int64, error) { return 1 << 40, nil }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func put(t *testing.T, path, text string, mode os.FileMode) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o755))
	must(t, os.WriteFile(path, []byte(text), mode))
}

// box is a temporary root with real packages, handled by the real dpkg. Only systemctl is replaced. It and the packages' program
// note their calls in the file calls.
type box struct {
	*installer
	t   *testing.T
	key minisign.PrivateKey
}

// pack describes a tiny package.
type pack struct {
	name, version, arch string
	control             string            // further fields
	program             string            // in place of a working one
	scripts             map[string]string // without their first line
}

// reportsHealthy, as a postinst, plays a station that starts and reaches its county.
func reportsHealthy(version string) string {
	return fmt.Sprintf(`f="$DPKG_ROOT%s/healthy"; echo %s >"$f"; chown %d "$f"`, release.SpoolDir, version, nobody)
}

func good(version string) pack {
	return pack{name: release.Station, version: version, scripts: map[string]string{"postinst": reportsHealthy(version)}}
}

func silent(version string) pack { return pack{name: release.Station, version: version} }

func kiosk(version string) pack { return pack{name: release.Kiosk, version: version, arch: "all"} }

// newBox returns a box with the county's key, on which the packages were installed by hand.
func newBox(t *testing.T, installed ...pack) *box {
	for _, tool := range []string{"dpkg", "dpkg-repack", "apt-get"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("needs Debian's %s", tool)
		}
	}
	if os.Geteuid() != 0 {
		t.Skip("needs root, for dpkg-repack and for files of two users")
	}
	root := t.TempDir()
	must(t, errors.Join(os.Chmod(filepath.Dir(root), 0o755), os.Chmod(root, 0o755)))
	put(t, root+"/var/lib/dpkg/status", "", 0o644)
	put(t, root+"/calls", "", 0o644)
	put(t, root+"/tools/systemctl", "#!/bin/sh\necho \"systemctl $*\" >>"+root+"/calls\n", 0o755)
	must(t, errors.Join(os.Chown(root+"/calls", nobody, nobody), os.MkdirAll(root+release.SpoolDir, 0o700), os.MkdirAll(root+"/var/log", 0o755)))
	t.Setenv("PATH", root+"/tools:"+os.Getenv("PATH")+":/usr/sbin:/sbin")
	t.Setenv("DPKG_FORCE", "script-chrootless") // the root has no shell

	b := &box{installer: newInstaller(root, nobody, nobody, slog.New(slog.NewTextHandler(t.Output(), nil))), t: t}
	b.free = plenty
	var public minisign.PublicKey
	public, b.key = keyOf(t, 1)
	put(t, root+release.KeyFile, public.String(), 0o644)
	for _, p := range installed {
		b.byHand(p)
	}
	return b
}

func keyOf(t *testing.T, seed byte) (minisign.PublicKey, minisign.PrivateKey) {
	public, private, err := minisign.GenerateKey(rand.NewChaCha8([32]byte{seed}))
	must(t, err)
	return public, private
}

func (b *box) byHand(p pack) {
	_, err := output("dpkg", "--root="+b.root, "--log="+b.root+"/var/log/dpkg.log", "--install", b.build(p))
	must(b.t, err)
}

func (p pack) architecture() string { return cmp.Or(p.arch, runtime.GOARCH) }

func (b *box) build(p pack) string {
	t, dir := b.t, b.t.TempDir()
	put(t, dir+"/DEBIAN/control", fmt.Sprintf("Package: %s\nVersion: %s\nArchitecture: %s\nInstalled-Size: 1024\nHive-Format: 14\n"+
		"Maintainer: Test <test@example.invalid>\nDescription: test\n%s", p.name, p.version, p.architecture(), p.control), 0o644)
	put(t, dir+"/usr/bin/"+p.name, cmp.Or(p.program, fmt.Sprintf("#!/bin/sh\necho \"%s $1 as $(id -u)\" >>%s/calls\n", p.version, b.root)), 0o755)
	put(t, dir+"/etc/"+p.name+".conf", p.version, 0o644)
	put(t, dir+"/DEBIAN/conffiles", "/etc/"+p.name+".conf\n", 0o644)
	for _, name := range []string{"preinst", "postinst", "prerm", "postrm"} {
		put(t, dir+"/DEBIAN/"+name, "#!/bin/sh\n"+p.scripts[name]+"\n", 0o755)
	}
	_, err := output("dpkg-deb", "-Znone", "--build", dir, dir+".deb")
	must(t, err)
	return dir + ".deb"
}

// request does what a station does with a release of these packages. The manifest names them as claim says, if there is one.
func (b *box) request(claim func(*release.Manifest), packs ...pack) {
	m := release.Manifest{Version: packs[0].version, Format: 12}
	bodies := map[string]string{}
	for _, p := range packs {
		body, err := os.ReadFile(b.build(p))
		must(b.t, err)
		sum := fmt.Sprintf("%x", sha256.Sum256(body))
		m.Packages, bodies[sum] = append(m.Packages, release.Package{Name: p.name, Arch: p.architecture(), Size: int64(len(body)), SHA256: sum}), string(body)
	}
	if claim != nil {
		claim(&m)
	}
	signed, err := release.Sign(m, b.key)
	must(b.t, err)
	spool := release.Spool(b.spool.dir)
	must(b.t, spool.Put(signed, m.Packages[0].Arch, func(p release.Package) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(bodies[p.SHA256])), nil
	}))
	must(b.t, spool.Request(release.Request{ID: "first", Version: m.Version}))
	_, err = output("chown", "-R", strconv.Itoa(nobody), b.spool.dir)
	must(b.t, err)
}

func (b *box) spooled(name string) string { return filepath.Join(b.spool.dir, name) }

// start runs the installer in virtual time, with others beside it, and returns how long it took.
func (b *box) start(beside ...func()) (took time.Duration) {
	synctest.Test(b.t, func(t *testing.T) {
		var others sync.WaitGroup
		defer others.Wait()
		for _, f := range beside {
			others.Go(f)
		}
		began := time.Now()
		must(t, b.run())
		took = time.Since(began)
	})
	return took
}

// boot runs the installer as a process, as its unit does, and reports whether it was killed.
func (b *box) boot() (killed bool) {
	program := b.work(keptProgram)
	if _, err := os.Stat(program); err != nil {
		program, err = os.Executable()
		must(b.t, err)
	}
	_, err := command{args: []string{program}, env: []string{rootSetting + "=" + b.root}}.run()
	if err != nil && strings.Contains(err.Error(), "signal: killed") {
		return true
	}
	must(b.t, err)
	return false
}

func (b *box) read(path string) string {
	text, err := os.ReadFile(b.root + path)
	must(b.t, err)
	return string(text)
}

func (b *box) state() release.State {
	s, err := release.ReadState(b.root + release.StateFile)
	must(b.t, err)
	return s
}

// ends checks the outcome, the station's version, and that systemd would not start the installer again.
func (b *box) ends(phase release.Phase, reason release.Reason, version string) {
	b.t.Helper()
	if s := b.state(); s.Phase != phase || s.Reason != reason {
		b.t.Errorf("state %+v, want %s %s", s, phase, reason)
	}
	b.has(release.Station, version)
	if program := b.read(stationProgram); !strings.Contains(program, `"`+version+" ") {
		b.t.Errorf("the program is not that of %s: %q", version, program)
	}
	for _, trigger := range []string{b.spooled(release.RequestFile), b.work()} {
		if _, err := os.Lstat(trigger); err == nil {
			b.t.Errorf("%s is left", trigger)
		}
	}
}

// has checks the installed version of a package; an empty one means that it is absent.
func (b *box) has(name, version string) {
	b.t.Helper()
	if c, err := b.dpkg.installed(name); err != nil || c.version != version || c.configured() != (version != "") {
		b.t.Errorf("%s is %+v (%v), want version %q", name, c, err, version)
	}
}
