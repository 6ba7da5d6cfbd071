package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"hivemesh/cmd/hive/internal/sleep"
)

// usage is what a process has used since its start.
type usage struct {
	at            time.Time
	cpu           time.Duration
	resident, own int // bytes of memory, with and without pages of files
	written       int // bytes of the pages that it has had the kernel write to a disk
}

func usageOf(pid int) (usage, error) {
	u := usage{at: time.Now()}
	var errs [4]error
	u.cpu, errs[0] = cpuTime(pid)
	u.resident, errs[1] = procBytes(pid, "status", "VmRSS")
	u.own, errs[2] = residentMemory(pid)
	u.written, errs[3] = procBytes(pid, "io", "write_bytes")
	return u, errors.Join(errs[:]...)
}

// residentMemory returns the resident memory of a process in bytes, without pages of files, which the kernel takes back
// when it needs them.
func residentMemory(pid int) (int, error) { return procBytes(pid, "status", "RssAnon") }

// procBytes returns a size from a file of a process in /proc, whose lines are like "key: 12" or "key: 12 kB".
func procBytes(pid int, file, key string) (int, error) {
	path := fmt.Sprintf("/proc/%d/%s", pid, file)
	text, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, key+":"); ok {
			value, kb := strings.CutSuffix(strings.TrimSpace(value), " kB")
			n, err := strconv.Atoi(value)
			if kb {
				n <<= 10
			}
			return n, err
		}
	}
	return 0, fmt.Errorf("%s has no %s", path, key)
}

// cpuTimesAtRest is cpuTimes once the processes have done what they had put off, such as indexing: a program that falls behind
// with that must not look cheaper.
func cpuTimesAtRest(ctx context.Context, pids []int) (time.Duration, error) {
	const (
		look      = time.Second // the history gathers for that long
		resting   = look / 4
		mostLooks = 5
	)
	used, err := cpuTimes(pids)
	for k := 0; k < mostLooks && err == nil; k++ {
		if err := sleep.For(ctx, look); err != nil {
			return 0, err
		}
		before := used
		if used, err = cpuTimes(pids); used-before < resting {
			break
		}
	}
	return used, err
}

// cpuTimes returns the processor time that some processes have used together.
func cpuTimes(pids []int) (sum time.Duration, err error) {
	for _, pid := range pids {
		used, err := cpuTime(pid)
		if err != nil {
			return 0, err
		}
		sum += used
	}
	return sum, nil
}

// cpuTime returns the processor time that a process has used. /proc has it only in hundredths of a second.
func cpuTime(pid int) (time.Duration, error) {
	const scheduled = 2 // CPUCLOCK_SCHED; the clock's id is what clock_getcpuclockid(3) returns on Linux
	var used unix.Timespec
	if err := unix.ClockGettime(int32(^pid<<3|scheduled), &used); err != nil {
		return 0, fmt.Errorf("processor time of process %d: %w", pid, err)
	}
	return time.Duration(used.Nano()), nil
}
