package retirement

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// A wipe deletes a retired box's station from its directory, and leaves what the box needs to be paired again. It deletes only
// names that a station writes, since the directory may hold other things, and never the installer's spool.
//
// The rule not to break: the marker is written first and deleted last, and it counts only if it is the authority's revocation of the
// identity beside it. So the identity goes after everything else.

const markerFile = "wiping.gone"

// stationFiles is what a station writes into its directory, apart from its identity.
var stationFiles = []string{
	config.StationFile, config.CountyFile, config.RulesFile, config.CellFile, config.KeyringDir, config.CellsDir, config.PendingFile,
	"access", "acme", "advertised.json", "attachments.db", "ballast", "bell.json", "control.json", "health.cbor", "incidents.cache", "inputs.json",
	"map", "media", "operator.json", "packages", "peers", "people", "people-restored.json", "phrases", "reach.json", "rejoining.json",
	"restored-files", "traffic.cbor", "web.pem", "web-root",
}

var (
	// sideFile matches what package disk adds to the name of a file, and halfWritten what it leaves at a power cut.
	sideFile    = regexp.MustCompile(`(\.journal|\.new|\.damaged-\d+)+$`)
	halfWritten = regexp.MustCompile(`^\.new-\d+$`)
)

// MayWipe reports whether the station in dir may ever be wiped.
func MayWipe(dir string, who trust.Who) bool {
	_, err := os.Lstat(filepath.Join(dir, config.AuthorityDir))
	return !who.Kind.Trusted() && errors.Is(err, fs.ErrNotExist)
}

// BeginWipe saves what the box keeps, and then the marker. The station may still run.
func BeginWipe(cfg config.Station, county trust.Preparation, notice trust.Revocation) error {
	if err := config.DevicesOf(cfg).Save(cfg.Dir); err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(cfg.Dir, config.FormerCountyFile), county.JSON(), 0o600); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(cfg.Dir, markerFile), notice.Signed(), 0o600)
}

// WipeBegun reports whether dir has a marker.
func WipeBegun(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, markerFile))
	return err == nil
}

// FinishWipe completes a wipe that has begun, however far it got. The station must be stopped.
func FinishWipe(dir string) error { return finishWipe(dir, os.Remove) }

func finishWipe(dir string, remove func(path string) error) error {
	stages, err := stagesLeft(dir)
	if err != nil {
		return err
	}
	for _, names := range append(stages, []string{markerFile}) {
		for _, name := range names {
			path := filepath.Join(dir, name)
			info, err := os.Stat(path) // a folder may be a link to another disk
			if err := removeAll(path, err == nil && info.IsDir(), remove); err != nil {
				return fmt.Errorf("wipe the retired station: %w", err)
			}
		}
		if err := disk.SyncDir(dir); err != nil {
			return err
		}
	}
	return nil
}

// stagesLeft returns the names to delete; each stage must be on disk before the next. There are none if the marker does not count.
func stagesLeft(dir string) ([][]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var data []string
	for _, e := range entries {
		if slices.Contains(stationFiles, sideFile.ReplaceAllString(e.Name(), "")) || halfWritten.MatchString(e.Name()) {
			data = append(data, e.Name())
		}
	}
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if errors.Is(err, fs.ErrNotExist) && !slices.Contains(data, config.CellFile) { // interrupted in the last stage
		return [][]string{{config.IdentityDir}}, nil
	}
	if err != nil {
		return nil, err
	}
	marker, err := os.ReadFile(filepath.Join(dir, markerFile))
	if err != nil || !MayWipe(dir, id.Who) || !revokes(marker, id) {
		return nil, err
	}
	return [][]string{data, {config.IdentityDir}}, nil
}

func revokes(marker []byte, id *trust.Identity) bool {
	ring, _ := trust.NewKeyring(id.Root, "") // one in memory cannot fail
	_, err := ring.ApplyRevocation(marker)
	notice, revoked := ring.Revocation(id.Station)
	return err == nil && revoked && notice.Reason != trust.Left
}

// removeAll is os.RemoveAll, but lets an emptied folder stay if it is a mount point.
func removeAll(path string, isDir bool, remove func(string) error) error {
	if !isDir {
		if err := remove(path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if e.Name() == "lost+found" {
			continue
		}
		if err := removeAll(filepath.Join(path, e.Name()), e.IsDir(), remove); err != nil {
			return err
		}
	}
	err = disk.SyncDir(path)
	_ = remove(path)
	return err
}
