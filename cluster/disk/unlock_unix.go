//go:build unix

package disk

import (
	"os"
	"syscall"
)

// unlock releases bbolt's lock on a read-only file. bbolt leaves that to the file's closing, which a child process delays until its exec.
func unlock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_UN) }
