package node

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
)

func (h *markerHunt) searchDisks() {
	groups := map[string]string{post: "post", caojiawu: "post", xinzhuang: "own box", zhangyong: "other boxes", works: "other boxes"}
	for _, at := range allStations {
		h.searchDisk(&finder{name: "the disk of " + at, group: groups[at]}, h.configs[at].Dir)
	}
}

func (h *markerHunt) searchDisk(disk *finder, dir string) {
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		b, err := os.ReadFile(path)
		where := strings.Split(strings.TrimPrefix(path, dir), string(filepath.Separator))[1]
		h.scan(disk, where, b)
		for hash, k := range h.markers {
			if k.hash != "" && bytes.Contains(b, k.sample) {
				h.note(disk, where, hash)
			}
		}
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}
}

// searchRestored restores a post's backup beside the running county, and searches what is written.
func (h *markerHunt) searchRestored(r Restore) {
	h.t.Helper()
	r.Dir, r.OthersGone = h.t.TempDir(), true
	if out, err := RestoreBackup(h.t.Context(), r); err != nil || out.Erasures == 0 || out.Photos == 0 {
		h.t.Fatalf("restored %+v: %v", out, err)
	}
	h.searchDisk(&finder{name: "a restored disk", group: "post"}, r.Dir)
	h.check("after a restore")
}

// exportedThoughSealed reports whether the marker is of a sealed incident, and a file is among the routes where it was found.
func (k *marker) exportedThoughSealed(where string) bool {
	return maps.Equal(k.of.readers, sealedReaders) && (strings.Contains(where, ".csv") || strings.Contains(where, ".xlsx"))
}
