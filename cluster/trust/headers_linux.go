package trust

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// optionTimestamps is TCPI_OPT_TIMESTAMPS of linux/tcp.h.
const optionTimestamps = 1

// segmentsOf returns the kernel's counters of a TCP connection; false if it is closed.
func segmentsOf(c syscall.RawConn) (s segments, ok bool) {
	err := c.Control(func(fd uintptr) {
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		if ok = err == nil; ok {
			s = segments{in: info.Segs_in, out: info.Segs_out, resent: info.Bytes_retrans, timestamps: info.Options&optionTimestamps != 0}
		}
	})
	return s, ok && err == nil
}
