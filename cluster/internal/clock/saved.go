package clock

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"time"

	"hivemesh/cluster/disk"
)

const (
	timeFile      = "clock"           // Unix seconds, in 8 bytes
	confirmedFile = "clock-confirmed" // the number of confirmations and the overruled time, in 8 bytes each
	pauseFile     = "clock-pause"     // the seconds that are left of the pause of expiry, in 8 bytes
	// saveEvery is how often the time is saved. A box without a battery clock may lose that much.
	saveEvery = time.Hour
)

// saved is what a Clock remembers over a restart.
type saved struct {
	time          time.Time
	confirmations uint64
	overruled     time.Time
	pause         time.Duration
	unwritten     bool // a confirmation is not on disk yet
}

// load takes a missing or broken file to mean that nothing was saved.
func load(dir string) (s saved) {
	if dir == "" {
		return s
	}
	if b, err := os.ReadFile(filepath.Join(dir, timeFile)); err == nil && len(b) == 8 {
		s.time = time.Unix(int64(binary.BigEndian.Uint64(b)), 0)
	}
	if b, err := os.ReadFile(filepath.Join(dir, confirmedFile)); err == nil && len(b) == 16 {
		s.confirmations, s.overruled = binary.BigEndian.Uint64(b), fromMillis(int64(binary.BigEndian.Uint64(b[8:])))
	}
	if b, err := os.ReadFile(filepath.Join(dir, pauseFile)); err == nil && len(b) == 8 {
		s.pause = time.Duration(min(binary.BigEndian.Uint64(b), uint64(expiryPause/time.Second))) * time.Second
	}
	return s
}

// Save writes the time to disk if that is due. Only a settled and agreed time is saved: otherwise one afternoon with the clock
// in 2090 would end all certificates for good. Calls must not overlap.
func (c *Clock) Save() error {
	c.mu.Lock()
	now, before := c.statusLocked(), c.saved
	if now.Agreed && now.Settled && now.Now.Sub(before.time) >= saveEvery {
		c.saved.time = now.Now
	}
	if now.Pause == 0 || before.pause-now.Pause >= saveEvery {
		c.saved.pause = now.Pause
	}
	c.saved.unwritten = false
	s := c.saved
	c.mu.Unlock()
	if c.cfg.Dir == "" || s == before {
		return nil
	}
	if s.pause > 0 || before.pause > 0 { // first, so that no power cut leaves a time that has leapt without its pause
		left := binary.BigEndian.AppendUint64(nil, uint64(s.pause/time.Second))
		if err := disk.WriteFile(filepath.Join(c.cfg.Dir, pauseFile), left, 0o600); err != nil {
			return err
		}
	}
	err := disk.WriteFile(filepath.Join(c.cfg.Dir, timeFile), binary.BigEndian.AppendUint64(nil, uint64(s.time.Unix())), 0o600)
	if err != nil || s.confirmations == 0 {
		return err
	}
	b := binary.BigEndian.AppendUint64(nil, s.confirmations)
	return disk.WriteFile(filepath.Join(c.cfg.Dir, confirmedFile), binary.BigEndian.AppendUint64(b, uint64(millis(s.overruled))), 0o600)
}
