package mapstore

import (
	"context"
	"crypto/rand"
	"maps"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// previewTime is how long a preview can be confirmed.
const previewTime = time.Hour

// preview is a map that an admin has uploaded and is looking at.
type preview struct {
	built
	confirm string
	inForce uint64 // the version that it was compared with
	until   time.Time
	made    *api.Submitted // once it was confirmed
}

// Preview implements api.MapCheck.
func (u *upload) Preview(ctx context.Context, by alerts.Subject, as api.MapSettings) (api.MapPreview, error) {
	made, err := u.build(as)
	if err != nil {
		return api.MapPreview{}, mapError(err)
	}
	return u.keeper.compare(ctx, by, made), nil
}

// compare makes a map the admin's preview, against the one in force now.
func (lib *Library) compare(ctx context.Context, by alerts.Subject, made built) api.MapPreview {
	now, _ := lib.peer.Directory().BaseMap()
	p := preview{built: made, confirm: rand.Text(), inForce: now.Version, until: time.Now().Add(previewTime)}
	lib.mu.Lock()
	lib.previews[by.Person] = p
	lib.mu.Unlock()
	at := lib.peer.Now()
	view := lib.mapView(alerts.MapVersion{MapSet: made.set, Version: now.Version + 1, Ref: alerts.Ref{By: by.Person, At: at}})
	return api.MapPreview{Map: *view, Imported: made.imported, Warnings: lib.review(ctx, made, view), Confirm: p.confirm, Until: alerts.Stamp(at.Add(previewTime))}
}

// ConfirmMap puts an admin's preview in force. Errors are *api.Problem and those of Door.Govern. The refusal of a stale
// preview carries a new one, so that the files need not be uploaded again.
func (lib *Library) ConfirmMap(ctx context.Context, by alerts.Subject, confirm string) (api.Submitted, error) {
	lib.mu.Lock()
	p, ok := lib.previews[by.Person]
	lib.mu.Unlock()
	if !ok || p.confirm != confirm || time.Now().After(p.until) || !lib.peer.Maps().Has(p.set.SHA256) {
		return api.Submitted{}, api.NewProblem(http.StatusConflict, "preview_expired",
			"the preview has expired, so nothing was changed; upload the files again", "")
	}
	if p.made != nil {
		return *p.made, nil
	}
	if now, _ := lib.peer.Directory().BaseMap(); now.Version != p.inForce {
		stale := errStale()
		stale.Preview = new(lib.compare(ctx, by, p.built))
		return api.Submitted{}, stale
	}
	t, err := lib.door.Govern(ctx, by, confirm, &p.set)
	lib.mu.Lock()
	defer lib.mu.Unlock()
	if err == nil && lib.previews[by.Person].confirm == confirm {
		p.made = &t
		lib.previews[by.Person] = p
	}
	return t, err
}

// previewed forgets the previews that have expired, and returns the maps of the others.
func (lib *Library) previewed() (all []alerts.Hash) {
	lib.mu.Lock()
	defer lib.mu.Unlock()
	maps.DeleteFunc(lib.previews, func(_ alerts.PersonID, p preview) bool { return time.Now().After(p.until) })
	for _, p := range lib.previews {
		all = append(all, p.set.SHA256)
	}
	return all
}
