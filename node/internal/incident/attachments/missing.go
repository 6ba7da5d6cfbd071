package attachments

import (
	"maps"
	"slices"

	"hivemesh/alerts"
)

// Missing counts the texts and the photos that incidents name and that this station should hold, but has not got yet.
// It goes on asking for them.
func (a *Store) Missing() (texts, photos int) {
	lacking := map[alerts.Hash]attachmentRef{}
	a.mu.Lock()
	for _, refs := range a.refs {
		for h, ref := range refs {
			if a.stored[h] == nil {
				lacking[h] = ref
			}
		}
	}
	a.mu.Unlock()
	for h, ref := range lacking {
		if ref.in != alerts.DirectoryID && a.mayHave(a.self.Station, h, ref) && !a.beforeEnd(h, ref) {
			texts++
		}
	}
	a.photos.mu.Lock()
	named := slices.Collect(maps.Keys(a.photos.named))
	a.photos.mu.Unlock()
	for _, h := range named {
		if !a.media.HasPhoto(h) && len(a.photos.refsTo(h)) > 0 {
			photos++
		}
	}
	return texts, photos
}
