//go:build !nopages

package node

import (
	"io/fs"

	"hivemesh/ui"
)

// pages returns the screens and the manual that a station serves.
func pages() (screens, manual fs.FS) { return ui.Files(), ui.Manual() }
