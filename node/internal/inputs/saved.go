package inputs

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// memoryFile holds the memory of this station's devices. Without it, what a device still says is raised once more.
	memoryFile = "inputs.json"
	// saveEvery is how often mere times are saved: a box's memory card wears out.
	saveEvery = 15 * time.Minute
)

func (rc *Receiver) load() map[alerts.InputID]*device {
	var all map[alerts.InputID]memory
	b, err := os.ReadFile(filepath.Join(rc.cfg.Dir, memoryFile))
	if err == nil {
		err = json.Unmarshal(b, &all)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		rc.log.Warn("the last state of the inputs cannot be read; alarms and faults that still last are raised again", zap.Error(err))
		all = nil
	}
	out := make(map[alerts.InputID]*device, len(all))
	for id, m := range all {
		out[id] = newDevice(m)
	}
	return out
}

// keepSaved writes the memory when it has changed, and once more at the end.
func (rc *Receiver) keepSaved(ctx context.Context) {
	tick := time.NewTicker(saveEvery)
	defer tick.Stop()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-tick.C:
		case <-rc.save:
		}
		if err := rc.write(); err != nil {
			rc.log.Warn("the state of the inputs was not saved", zap.Error(err))
		}
	}
}

func (rc *Receiver) write() error {
	all := map[alerts.InputID]memory{}
	for _, id := range rc.recorded().own {
		all[id] = rc.device(id).remembered()
	}
	if len(all) == 0 {
		return nil
	}
	b, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(rc.cfg.Dir, memoryFile), b, 0o600)
}
