//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"hivemesh/alerts"
)

// On the centre's machine.
const (
	backupFolder = "/mnt/backup/hive"
	backupKey    = stickDir + "/backup.key"
)

// backupDisk returns where this process finds the disk that outlives the centre.
func backupDisk() string { return filepath.Join(workDir(), countyDir, "backup-disk") }

func backupMount() string { return backupDisk() + ":" + filepath.Dir(backupFolder) }

// closedWithPhoto returns an incident that is over, and its photo. The width makes one photo differ from another.
func (c *boxCounty) closedWithPhoto(ctx context.Context, width int) (a raisedAlarm, photo alerts.Hash, err error) {
	if a, err = c.alarm(ctx); err != nil {
		return a, photo, err
	}
	if photo, err = c.addPhoto(ctx, a, width, 240); err != nil {
		return a, photo, err
	}
	if err := eventually(ctx, stepWait, func() error { _, err := c.fetchPhoto(ctx, photo); return err }); err != nil {
		return a, photo, err
	}
	return a, photo, c.resolve(ctx, a)
}

// backUp does not wait for the night: a station that starts without a recent backup makes one by the same schedule.
func (c *boxCounty) backUp(ctx context.Context) (err error) {
	if c.backedUp, c.photo, err = c.closedWithPhoto(ctx, 320); err != nil {
		return err
	}
	if c.erased, c.erasedPhoto, err = c.closedWithPhoto(ctx, 336); err != nil {
		return err
	}
	if _, err := c.awaitWhole(ctx, machineWait); err != nil {
		return err
	}
	if err := c.post.machine.sh("systemctl stop hive; hive backup setup %s --new-key %s; systemctl start hive", backupFolder, backupKey); err != nil {
		return err
	}
	if err := c.awaitBackup(ctx, 0); err != nil {
		return err
	}
	if _, err := c.awaitWhole(ctx, machineWait); err != nil {
		return err
	}
	if _, err := c.asAdmin("erase", string(c.erased.Incident), "--reason", "当事人要求"); err != nil {
		return err
	}
	return c.awaitBackup(ctx, 1)
}

// awaitBackup waits until the folder has a backup with both photos, and so many orders to erase that came after it.
func (c *boxCounty) awaitBackup(ctx context.Context, erasures int) error {
	return eventually(ctx, machineWait, func() error {
		var found struct{ Photos, Erasures int }
		err := askJSON(c.post.machine, &found, "hive", "restore", backupFolder, "--key", backupKey, "--check")
		if err == nil && (found.Photos < 2-erasures || found.Erasures != erasures) {
			err = fmt.Errorf("the backup has %+v", found)
		}
		if err != nil {
			pause(ctx, watchEvery)
		}
		return err
	})
}

func (c *boxCounty) loseCentre(ctx context.Context) (err error) {
	if err := c.post.machine.pullPlug(); err != nil {
		return err
	}
	c.later, err = c.alarm(ctx)
	return err
}

// restoreCentre keeps the new machine from the other stations, so that all it shows comes from the backup's folder.
func (c *boxCounty) restoreCentre(ctx context.Context) error {
	for _, s := range c.county.stations[1:] {
		if err := errors.Join(c.county.fabric.cut(c.post.k, s.k), c.county.fabric.cut(s.k, c.post.k)); err != nil {
			return err
		}
	}
	if err := c.plugIn(ctx, c.post, nil, backupMount()); err != nil {
		return err
	}
	// The image is a release behind.
	if err := c.post.machine.sh("dpkg --install %s; hive restore %s --key %s; systemctl restart hive",
		filepath.Join(stickDir, debOf(goodVersion)), backupFolder, backupKey); err != nil {
		return err
	}
	return c.checkRestored(ctx)
}

func (c *boxCounty) checkRestored(ctx context.Context) error {
	if err := c.awaitWords(ctx, c.backedUp); err != nil {
		return err
	}
	if _, err := c.fetchPhoto(ctx, c.photo); err != nil {
		return err
	}
	i, err := readIncident(ctx, c.desk().WithTimeout(stepWait), c.erased.Incident)
	if err != nil {
		return err
	}
	if i.Note == c.erased.words {
		return errors.New("the words that were erased are back")
	}
	if _, err := c.fetchPhoto(ctx, c.erasedPhoto); !isRefusal(err) {
		return fmt.Errorf("the photo that was erased is not refused: %v", err)
	}
	return nil
}

func (c *boxCounty) rejoinCentre(ctx context.Context) error {
	if err := c.county.fabric.reset(); err != nil {
		return err
	}
	if err := c.awaitCounty(ctx, goodVersion); err != nil {
		return err
	}
	return errors.Join(c.checkRestored(ctx), c.resolve(ctx, c.later))
}
