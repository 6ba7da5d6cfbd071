package node

import (
	"cmp"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/release"
)

// packagedVersion is set by the linker in make package, and never changes after that.
var packagedVersion string

// Version returns the version of the package that the program came in, or else what Source returns.
func Version() string {
	if packagedVersion != "" {
		return packagedVersion
	}
	return Source()
}

// thisBox describes this machine for upgrades. The installer looks after the station in the package's own directory only, and
// never reads HIVE_RELEASE_KEY.
func thisBox(cfg Config) rollout.Box {
	box := rollout.Box{
		Version: packagedVersion, Arch: runtime.GOARCH, KeyFile: cmp.Or(os.Getenv("HIVE_RELEASE_KEY"), release.KeyFile), StateFile: release.StateFile,
	}
	if dir, _ := filepath.Abs(cfg.Dir); packagedVersion != "" && dir == filepath.Dir(release.SpoolDir) {
		box.Spool, box.Repack = release.SpoolDir, "/usr/bin/dpkg-repack"
	}
	return box
}

// Source returns the commit that the program was built from, or its tag.
func Source() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return unknownVersion
	}
	return versionOf(info)
}

const (
	unknownVersion = "of unknown version (built outside its repository)"
	withChanges    = " with changes"
	shortRevision  = 12 // digits that identify a commit
)

func versionOf(info *debug.BuildInfo) string {
	revision, changed := "", false
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			revision = s.Value
		case "vcs.modified":
			changed = s.Value == "true"
		}
	}
	tag := info.Main.Version
	if tag == "(devel)" || strings.HasPrefix(tag, "v0.0.0-") { // pseudo-versions that Go derives from the commit
		tag = ""
	}
	switch {
	case tag != "" && !changed:
		return tag
	case revision == "":
		return unknownVersion
	case changed:
		return revision[:min(shortRevision, len(revision))] + withChanges
	}
	return revision[:min(shortRevision, len(revision))]
}

// briefVersion returns a version without English words, for screens in any language: "" if it is unknown.
func briefVersion(v string) string {
	if v == unknownVersion {
		return ""
	}
	return strings.Replace(v, withChanges, "+", 1)
}
