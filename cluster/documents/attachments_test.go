package documents

import (
	"errors"
	"syscall"
	"testing"

	"go.uber.org/zap"

	"hivemesh/cluster/disk"
)

// A snapshot is written from Each. If it passed over a disk that fails, the snapshot would lack every text and look whole.
func TestEachReportsADiskThatFails(t *testing.T) {
	var bad disk.FaultInjector
	s := OpenAttachments(disk.WithFaults(bad.Faults()), t.TempDir(), zap.NewNop())
	defer s.Close()
	if _, err := s.Put("an incident", []byte("a text")); err != nil {
		t.Fatal(err)
	}
	bad.Fail(syscall.EIO, func(op disk.Op) bool { return op.Kind == disk.OpRead })
	if err := s.Each(func([]byte) error { return nil }); !errors.Is(err, syscall.EIO) {
		t.Errorf("got %v, want the disk's error", err)
	}
}
