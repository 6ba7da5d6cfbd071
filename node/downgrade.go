package node

import (
	"errors"
	"os"
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/host/config"
)

// Downgrade finishes what a killed station in dir had no time for, so that the released version finds all its data. The
// caller must keep other processes out of dir.
func Downgrade(dir string) error {
	if _, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir)); err != nil {
		return alerts.Mistakef("%s 里没有站点：%v", "no station in %s: %v", dir, err)
	}
	cells, err := os.ReadDir(filepath.Join(dir, config.CellsDir))
	if errors.Is(err, os.ErrNotExist) { // it has not run yet
		return nil
	}
	if err != nil {
		return err
	}
	set, err := openStoppedSet(dir, wire.DecodeEvent)
	if err == nil {
		err = set.Close()
	}
	for _, c := range cells {
		if !c.IsDir() {
			continue // files about a cell, beside its directory
		}
		if e := record.SettleStopped(filepath.Join(dir, config.CellsDir, c.Name())); e != nil {
			err = errors.Join(err, alerts.Mistakef("片区 %s：%v", "cell %s: %v", c.Name(), e))
		}
	}
	return err
}
