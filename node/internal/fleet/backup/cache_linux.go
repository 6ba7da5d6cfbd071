package backup

import (
	"os"

	"golang.org/x/sys/unix"
)

// dropFromCache makes the next read of a flushed file come from its disk, where the file system allows it.
func dropFromCache(f *os.File) { _ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) }
