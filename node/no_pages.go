//go:build nopages

package node

import "io/fs"

// pages returns neither screens nor manual. The tag is for tests: go test keeps a result until the test's program changes, and a
// program that embeds the pages changes with every comma in them.
func pages() (screens, manual fs.FS) { return nil, nil }
