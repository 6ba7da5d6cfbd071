package node

import (
	"runtime/debug"
	"strings"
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
	release := info.Main.Version
	if release == "(devel)" || strings.HasPrefix(release, "v0.0.0-") { // pseudo-versions that Go derives from the commit
		release = ""
	}
	switch {
	case release != "" && !changed:
		return release
	case revision == "":
		return unknownVersion
	case changed:
		return revision[:min(shortRevision, len(revision))] + " with changes"
	}
	return revision[:min(shortRevision, len(revision))]
}
