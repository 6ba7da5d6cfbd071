package main

import (
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// timerSlack is how late the kernel may wake a thread that sleeps; its default is 50 µs. While any goroutine runs, the Go
// runtime's monitor naps for 20 µs at a time, and each time it wakes it takes a core from the work: a sixth of an alert's
// processor time on two cores. A station's own timers run for tens of milliseconds.
const timerSlack = 500 * time.Microsecond

// relaxTimers sets timerSlack for all threads of the process; later ones inherit it. The runtime refuses that in a program
// that was built with cgo, which then only works harder.
func relaxTimers() {
	_, _, _ = syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(timerSlack.Nanoseconds()), 0)
}
