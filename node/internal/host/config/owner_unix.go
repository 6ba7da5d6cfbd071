//go:build unix

package config

import (
	"errors"
	"os"
	"syscall"
)

// GiveTo gives files to the owner of dir. Without it, files written by an operator as root could not be read by the
// station.
func GiveTo(dir string, files ...string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || os.Geteuid() != 0 {
		return nil
	}
	var errs []error
	for _, f := range files {
		errs = append(errs, os.Lchown(f, int(owner.Uid), int(owner.Gid)))
	}
	return errors.Join(errs...)
}

// GiveOpen is GiveTo for an open file or folder. It leaves a file with a second name alone, which may be anybody's.
func GiveOpen(dir string, f *os.File) error {
	if os.Geteuid() != 0 {
		return nil
	}
	home, err := os.Stat(dir)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	owner, now := home.Sys().(*syscall.Stat_t), info.Sys().(*syscall.Stat_t)
	needless := owner.Uid == 0 || owner.Uid == now.Uid // a trial in a directory of root's takes nothing from the real station
	if needless || !info.IsDir() && now.Nlink > 1 {
		return nil
	}
	return f.Chown(int(owner.Uid), int(owner.Gid))
}

// Seize makes a directory root's alone, so that its owner cannot swap a file in it for a link while root works there. give
// hands a file to the former owner, and release the directory. For any other user than root they do nothing.
func Seize(dir string) (give func(file string) error, release func() error, err error) {
	info, err := os.Stat(dir)
	if err != nil {
		return nil, nil, err
	}
	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || os.Geteuid() != 0 {
		return func(string) error { return nil }, func() error { return nil }, nil
	}
	give = func(file string) error { return os.Lchown(file, int(owner.Uid), int(owner.Gid)) }
	release = func() error {
		return errors.Join(os.Chmod(dir, info.Mode()), os.Chown(dir, int(owner.Uid), int(owner.Gid)))
	}
	if err := os.Chown(dir, 0, 0); err != nil {
		return nil, nil, err
	}
	if err := os.Chmod(dir, 0o700); err != nil {
		return nil, nil, errors.Join(err, release())
	}
	return give, release, nil
}
