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
