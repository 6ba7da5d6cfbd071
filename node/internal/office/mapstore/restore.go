package mapstore

import (
	"context"
	"errors"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/mapfile"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

// restoreWait is how long a step back waits for a file that only other stations have. The next attempt resumes.
const restoreWait = 8 * time.Second

// RestoreMap puts back what was in force before version inForce: the previous map, or none. Errors are *api.Problem and
// those of Door.Govern.
func (lib *Library) RestoreMap(ctx context.Context, by alerts.Subject, clientID string, inForce uint64) (api.Submitted, error) {
	if !lib.importing.TryLock() {
		return api.Submitted{}, api.NewProblem(http.StatusConflict, "map_busy", "another map is being imported at this station; try again when it is finished", "")
	}
	defer lib.importing.Unlock()
	d := lib.peer.Directory()
	now, _ := d.BaseMap()
	if now.Version != inForce || inForce == 0 {
		return api.Submitted{}, errStale()
	}
	before := previous(d)
	if h := before.SHA256; !h.IsZero() && h != now.SHA256 && !lib.peer.Maps().Has(h) {
		if err := lib.fetchPrevious(ctx, before); err != nil {
			return api.Submitted{}, err
		}
	}
	if now, _ := lib.peer.Directory().BaseMap(); now.Version != inForce { // fetching takes a while
		return api.Submitted{}, errStale()
	}
	return lib.door.Govern(ctx, by, clientID, &before)
}

func errStale() *api.Problem {
	return api.NewProblem(http.StatusConflict, "map_changed",
		"the base map in force has changed meanwhile, so nothing was done; look at the one in force first", "")
}

// previous returns what was in force before the latest change; the zero value: no map.
func previous(d *alerts.Directory) alerts.MapSet {
	for before := range d.MapsBefore() {
		if before.Version+1 == d.Map.Version {
			return before.MapSet
		}
		break
	}
	return alerts.MapSet{}
}

// fetchPrevious gets the previous map from other stations: this one may have joined later.
func (lib *Library) fetchPrevious(ctx context.Context, before alerts.MapSet) error {
	ctx, cancel := context.WithTimeout(ctx, restoreWait)
	defer cancel()
	_, err := lib.peer.FetchMap(ctx, cluster.MapName(before))
	switch {
	case err == nil:
		return nil
	case errors.Is(err, mapfile.ErrNoRoom):
		return api.ProblemOf(http.StatusInsufficientStorage, "no_room", alerts.Mistakef("本站的磁盘放不下上一张底图。请到另一个派出所或中心退回", "this station's disk has no room for the previous base map; take the step back at another post"))
	case ctx.Err() != nil, errors.Is(err, trust.ErrBusy):
		err = alerts.Mistakef("本站还没有从别的站点取完上一张底图。请再试一次，会接着取", "this station has not finished fetching the previous base map; try again, and it resumes")
	default:
		err = alerts.Mistakef("本站没有上一张底图的文件，现在连得上的站点也没有。请稍后再试，或在“底图”里重新上传",
			"neither this station nor one in reach has the previous base map; try again later, or upload it again")
	}
	return api.ProblemOf(http.StatusConflict, "map_not_here", err)
}
