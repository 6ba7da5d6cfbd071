//go:build !linux

package trust

import "syscall"

// segmentsOf returns false: only Linux is asked.
func segmentsOf(syscall.RawConn) (segments, bool) { return segments{}, false }
