package main

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"golang.org/x/sys/unix"

	"hivemesh/node/release"
)

// spool is root's side of release.Spool. The station's user can replace the directory and anything in it at any moment, so it
// follows no link, checks each file after opening it, and writes nothing there. Its errors never quote a file's contents.
type spool struct {
	dir   string
	owner uint32
}

func (s spool) openDir() (int, error) {
	return unix.Open(s.dir, unix.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
}

// open opens a plain file of the station's user.
func (s spool) open(name string) (*os.File, error) {
	dir, err := s.openDir()
	if err != nil {
		return nil, fmt.Errorf("open the spool: %w", err)
	}
	defer unix.Close(dir)
	// O_NONBLOCK: opening a FIFO would wait for its writer.
	fd, err := unix.Openat(dir, name, unix.O_RDONLY|unix.O_NOFOLLOW|unix.O_NONBLOCK|unix.O_NOCTTY|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", name, err)
	}
	var st unix.Stat_t
	// The owner tells a hard link to another user's file. The count of links would not: the link may be gone by now.
	if err := unix.Fstat(fd, &st); err != nil || st.Mode&unix.S_IFMT != unix.S_IFREG || st.Uid != s.owner {
		unix.Close(fd)
		return nil, fmt.Errorf("%s is not a plain file of the user %s", name, stationUser)
	}
	return os.NewFile(uintptr(fd), name), nil
}

// read returns one of the small files.
func (s spool) read(name string) ([]byte, error) {
	f, err := s.open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, release.MaxManifest+1))
	if len(b) > release.MaxManifest {
		return nil, fmt.Errorf("%s has more than %d bytes", name, release.MaxManifest)
	}
	return b, err
}

func (s spool) request() (release.Request, error) {
	b, err := s.read(release.RequestFile)
	if err != nil {
		return release.Request{}, err
	}
	var r release.Request
	if json.Unmarshal(b, &r) != nil || !r.Valid() {
		return release.Request{}, errors.New("the request is malformed")
	}
	return r, nil
}

// take removes the request, and reports whether it was still r. A later request stays for the next run.
func (s spool) take(r release.Request) (bool, error) {
	now, errRead := s.request()
	if errRead == nil && now != r {
		return false, nil
	}
	removed, err := s.remove(release.RequestFile)
	return removed && errRead == nil, err
}

func (s spool) healthy(version string) bool {
	b, err := s.read(release.HealthyFile)
	return err == nil && strings.TrimSpace(string(b)) == version
}

// remove makes a name disappear whatever it is, since systemd starts the installer for as long as it sees a request.
func (s spool) remove(name string) (removed bool, err error) {
	dir, err := s.openDir()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return false, nil
	case errors.Is(err, unix.ENOTDIR), errors.Is(err, unix.ELOOP): // a link or a file in the directory's place
		return false, unix.Unlink(s.dir)
	case err != nil:
		return false, fmt.Errorf("open the spool: %w", err)
	}
	defer unix.Close(dir)
	err = unix.Unlinkat(dir, name, 0)
	if errors.Is(err, unix.EISDIR) { // root does not walk the station's trees
		err = unix.Renameat(dir, name, dir, name+"."+rand.Text())
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("remove %s: %w", name, err)
	}
	return true, unix.Fsync(dir)
}
