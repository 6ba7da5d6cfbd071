package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"hivemesh/node/release"
)

const (
	// lockTime is how long a request waits for another package manager. Going back waits again and again.
	lockTime = 15 * time.Minute
	// minInstallTime is left to dpkg however short the trial is.
	minInstallTime = 2 * time.Minute
	goBackTime     = 15 * time.Minute
	// commandTime bounds every other program. systemd needs 90 s to stop a station that hangs.
	commandTime = 5 * time.Minute
	pollEvery   = time.Second
	maxDetail   = 400
)

// What the work directory holds. hive-install.service names the kept program too.
const (
	newDir      = "new"
	backDir     = "back"
	keptProgram = "hive-install"
)

const (
	stationUnit    = "hive.service"
	stationProgram = "/usr/bin/hive"
)

// installer upgrades the system under root, which is empty for the running one.
type installer struct {
	root     string
	uid, gid uint32 // of the station
	spool    spool
	dpkg     dpkg
	trial    time.Duration
	// installTime bounds dpkg. The package's script waits for the station to start, so a station that hangs is noticed here.
	installTime time.Duration
	free        func(dir string) (int64, error)
	log         *slog.Logger
}

func newInstaller(root string, uid, gid uint32, log *slog.Logger) *installer {
	return &installer{root: root, uid: uid, gid: gid, spool: spool{root + release.SpoolDir, uid}, dpkg: dpkg{root},
		trial: release.TrialTime, installTime: release.TrialTime, free: freeSpace, log: log}
}

func (in *installer) dir() string { return filepath.Dir(in.root + release.StateFile) }

func (in *installer) work(names ...string) string {
	return filepath.Join(in.dir(), "work", filepath.Join(names...))
}

// run finishes an interrupted upgrade, or else answers one request. A refusal and a way back that was taken are no errors.
func (in *installer) run() error {
	if err := os.MkdirAll(in.dir(), 0o755); err != nil {
		return err
	}
	dir, err := os.Open(in.dir())
	if err != nil {
		return err
	}
	defer dir.Close()
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return fmt.Errorf("another installer is running: %w", err)
	}
	s, err := release.ReadState(in.root + release.StateFile)
	if err != nil {
		return err
	}
	if s.MayGoBack() {
		return in.resume(s)
	}
	if _, err := os.Stat(in.work()); err == nil {
		return in.cleanUp() // this may be the kept copy; a request is for the installed program
	}
	return in.answer()
}

func (in *installer) answer() error {
	req, err := in.spool.request()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	s := release.State{Request: req.ID, Version: req.Version}
	if err != nil {
		return in.refuse(s, because(release.BadSpool, err))
	}
	m, err := in.verify(req)
	if err != nil {
		return in.refuse(s, err)
	}
	// The lock is held to the end of the trial, so that going back never waits for Debian's updates.
	lock, err := in.dpkg.lock(lockTime)
	if err != nil {
		return in.refuse(s, err)
	}
	defer lock.Close()
	if err := in.prepare(&s, m); err != nil {
		return in.refuse(s, err)
	}
	s.Phase = release.Installing
	if err := in.record(s); err != nil {
		return in.refuse(s, err)
	}
	switch taken, err := in.spool.take(req); {
	case err != nil:
		return in.refuse(s, because(release.BadSpool, err))
	case !taken:
		return in.refuse(s, because(release.Withdrawn, errors.New("the request is gone")))
	}
	return in.install(s)
}

// refuse answers a request for which nothing was changed. It removes the request even if the answer cannot be written.
func (in *installer) refuse(s release.State, why error) error {
	s.Phase, s.Reason, s.Detail = release.Refused, reasonOf(why), oneLine(why)
	_ = os.RemoveAll(in.work(newDir)) // makes room on a full disk; finish reports what cannot be removed
	err := in.finish(s)
	_, errTake := in.spool.take(release.Request{ID: s.Request, Version: s.Version})
	return errors.Join(err, errTake)
}

func (in *installer) install(s release.State) error {
	if err := in.dpkg.install(in.work(newDir), in.installTime); err != nil {
		return in.goBack(s, release.InstallFailed, err)
	}
	s.Phase = release.Trial
	if err := in.record(s); err != nil {
		return in.goBack(s, release.InstallFailed, err)
	}
	for start := time.Now(); !in.spool.healthy(s.Version); time.Sleep(pollEvery) {
		if time.Since(start) >= in.trial { // monotonic: setting the clock changes nothing
			return in.goBack(s, release.Unhealthy, fmt.Errorf("the station did not report healthy within %v", in.trial))
		}
	}
	s.Phase = release.Kept
	return in.finish(s)
}

// resume ends an upgrade that a power cut or a failure has left open. An interrupted trial is not repeated: the new version
// may be what brought the box down.
func (in *installer) resume(s release.State) error {
	if _, err := in.spool.take(release.Request{ID: s.Request, Version: s.Version}); err != nil {
		in.log.Warn("could not remove the request", "error", err)
	}
	if s.Phase == release.Trial && s.Reason == "" && in.spool.healthy(s.Version) {
		s.Phase = release.Kept
		return in.finish(s)
	}
	lock, err := in.dpkg.lock(24 * time.Hour)
	if err != nil {
		return err
	}
	defer lock.Close()
	if now, err := in.dpkg.installed(release.Station); err == nil && now.configured() && now.version != s.From && now.version != s.Version {
		s.Phase, s.Reason, s.Detail = release.Refused, release.Withdrawn, "version "+now.version+" has been installed by hand"
		return in.finish(s)
	}
	return in.goBack(s, release.Interrupted, errors.New("the installer was stopped in phase "+string(s.Phase)))
}

// goBack installs the packages that were there before. It goes on past every step that it can do without.
func (in *installer) goBack(s release.State, reason release.Reason, why error) error {
	if s.Reason == "" {
		s.Reason, s.Detail = reason, oneLine(why)
	}
	in.attempt("make room", os.RemoveAll(in.work(newDir)))
	in.attempt("record the reason", in.record(s))
	in.attempt("stop the station", systemctl("stop", stationUnit))
	in.attempt("settle the station's data", in.settle())
	err := in.dpkg.install(in.work(backDir), goBackTime)
	in.attempt("start the station", systemctl("start", "--no-block", stationUnit))
	// dpkg's database decides, not its exit status: that is 0 for a package that it skipped, and 1 if only a script failed.
	if now, errNow := in.dpkg.installed(release.Station); errNow != nil || now.version != s.From || !now.unpacked() {
		return errors.Join(fmt.Errorf("go back to %s: hive %s is %s", s.From, now.version, now.status), err, errNow)
	}
	in.attempt("configure the old packages", err)
	s.Phase = release.WentBack
	return in.finish(s)
}

// settle has the new program finish what a killed station left undone. One that cannot even start has left nothing.
func (in *installer) settle() error {
	_, err := command{
		args: []string{in.root + stationProgram, "downgrade", "--dir", filepath.Dir(in.spool.dir)},
		user: &syscall.Credential{Uid: in.uid, Gid: in.gid}, limit: minInstallTime,
	}.run()
	return err
}

func (in *installer) attempt(step string, err error) {
	if err != nil {
		in.log.Warn("a step of going back failed", "step", step, "error", err)
	}
}

func systemctl(args ...string) error {
	_, err := output(append([]string{"systemctl"}, args...)...)
	return err
}

func (in *installer) finish(s release.State) error {
	if err := in.record(s); err != nil {
		return err
	}
	return in.cleanUp()
}

func (in *installer) cleanUp() error { return os.RemoveAll(in.work()) }

func (in *installer) record(s release.State) error {
	in.log.Info("upgrade", "version", s.Version, "from", s.From, "phase", s.Phase, "reason", s.Reason, "detail", s.Detail)
	return writeFile(in.root+release.StateFile, 0o644, func(w io.Writer) error { return json.NewEncoder(w).Encode(s) })
}

// refusal is an error with the code that the station is told.
type refusal struct {
	reason release.Reason
	error
}

func because(reason release.Reason, err error) error {
	if err == nil {
		return nil
	}
	return refusal{reason, err}
}

func (r refusal) Unwrap() error { return r.error }

func reasonOf(err error) release.Reason {
	if errors.Is(err, syscall.ENOSPC) {
		return release.NoSpace
	}
	if r, ok := errors.AsType[refusal](err); ok {
		return r.reason
	}
	return release.Failed
}

// oneLine returns an error as printable ASCII. Of a long one it keeps both ends: programs print their verdict last.
func oneLine(err error) string {
	line := strings.Join(strings.FieldsFunc(err.Error(), func(r rune) bool { return r <= ' ' || r > '~' }), " ")
	if len(line) <= maxDetail {
		return line
	}
	const head, gap = 60, " ... "
	return line[:head] + gap + line[len(line)-(maxDetail-head-len(gap)):]
}
