package mapstore

import (
	"context"
	"errors"
	"os"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
	"hivemesh/cluster/retry"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

const (
	// mapCheckInterval is how often the stored map is verified against the recorded hashes: memory cards decay.
	mapCheckInterval = 24 * time.Hour
	// mapCheckDelay postpones the first check after a start or a reported damage. After a power cut all stations
	// start at once, and alarms come first.
	mapCheckDelay = time.Minute
	// mapCheckValid is how long a check stands, even if other stations report damage.
	mapCheckValid = time.Hour
)

// refetch is the wait before a map that no reachable station has is requested again.
var refetch = retry.Backoff{First: 2 * time.Second, Longest: 5 * time.Minute}

func (lib *Library) run(ctx context.Context) {
	for {
		wait := lib.ensureMap(ctx)
		select {
		case <-ctx.Done():
			return
		case <-lib.wake:
		case <-time.After(wait):
		}
	}
}

// DirectoryChanged wakes run after a possible change of the directory. It never blocks.
func (lib *Library) DirectoryChanged() {
	now, _ := lib.peer.Directory().BaseMap()
	lib.mu.Lock()
	if lib.stopFetch != nil && lib.fetching != now.SHA256 {
		lib.stopFetch()
	}
	lib.mu.Unlock()
	signal(lib.wake)
}

// MemberChanged retries the fetch if the member announces the missing map.
func (lib *Library) MemberChanged(who gossip.Member) {
	if lacks := lib.lacking.Load(); lacks != nil && who.Alive && cluster.AdvertisesMap(who, lacks.SHA256) && lib.lacking.CompareAndSwap(lacks, nil) {
		signal(lib.wake)
	}
}

// ReportDamage schedules a check after another station received a damaged piece.
func (lib *Library) ReportDamage() {
	lib.damageReported.Store(true)
	signal(lib.wake)
}

// ensureMap fetches or verifies the current map and returns when to call it again.
func (lib *Library) ensureMap(ctx context.Context) time.Duration {
	now, is := lib.peer.Directory().BaseMap()
	whole := is && lib.peer.Maps().Has(now.SHA256)
	if !is || whole {
		lib.mapInPlace(now)
	}
	if !is {
		return cluster.KeepUnusedMap
	}
	if lib.damageReported.Swap(false) && time.Since(lib.lastCheck) > mapCheckValid {
		lib.nextCheck = time.Now().Add(min(mapCheckDelay, max(time.Until(lib.nextCheck), 0)))
	}
	if until := time.Until(lib.nextCheck); whole && until > 0 {
		return min(until, cluster.KeepUnusedMap)
	}
	if !whole {
		lib.sweep() // makes room
	}
	got, err := lib.fetch(ctx, now.MapSet)
	if err != nil {
		return lib.retryAfter(ctx, now, err)
	}
	if whole && got > 0 {
		lib.log.Warn("damaged base map repaired", zap.Int("pieces", got))
	}
	lib.lastCheck, lib.retryWait = time.Now(), 0
	lib.nextCheck = lib.lastCheck.Add(mapCheckInterval)
	lib.mapInPlace(now)
	return cluster.KeepUnusedMap
}

// mapInPlace deletes other maps and announces the present one to screens and stations if it changed. A zero hash
// means no map.
func (lib *Library) mapInPlace(now alerts.MapVersion) {
	h := now.SHA256
	lib.fault.Store(nil)
	lib.sweep()
	// The same file may be put in force again with another datum, which moves every pin.
	if lib.announced.SHA256 == h && lib.announced.Datum == now.Datum && lib.announced.Credit == now.Credit {
		return
	}
	lib.announced = now
	lib.peer.AnnounceMap(h)
	lib.view.QueueChange(api.Change{ConfigChanged: true})
}

// sweep deletes all maps but the one in force, the one that screens draw until that has arrived, those that admins
// preview, and the previous one, which gives way on a disk that is nearly full.
func (lib *Library) sweep() {
	d := lib.peer.Directory()
	now, _ := d.BaseMap()
	keep := append(lib.previewed(), now.SHA256)
	if drawn := lib.mapHere(); drawn != nil {
		keep = append(keep, drawn.ID)
	}
	if before := previous(d); lib.peer.Maps().Room(before.Bytes) == nil {
		keep = append(keep, before.SHA256)
	}
	if err := lib.peer.SweepMapsExcept(keep...); err != nil {
		lib.log.Warn("old base map not deleted", zap.Error(err))
	}
}

func (lib *Library) fetch(ctx context.Context, s alerts.MapSet) (int, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	lib.mu.Lock()
	lib.fetching, lib.stopFetch = s.SHA256, stop
	lib.mu.Unlock()
	defer func() {
		lib.mu.Lock()
		lib.stopFetch = nil
		lib.mu.Unlock()
	}()
	if now, _ := lib.peer.Directory().BaseMap(); now.SHA256 != s.SHA256 { // the directory changed before stopFetch was set
		return 0, context.Canceled
	}
	return lib.peer.FetchMap(ctx, cluster.MapName(s))
}

// retryAfter records why the fetch failed and returns the wait before the next attempt.
func (lib *Library) retryAfter(ctx context.Context, now alerts.MapVersion, err error) time.Duration {
	if errors.Is(err, context.Canceled) {
		lib.retryWait = 0
		if ctx.Err() == nil {
			signal(lib.wake) // the directory names another map
		}
		return refetch.Longest
	}
	lib.retryWait = refetch.Next(lib.retryWait)
	text := alerts.Textf("本县的底图（%d MB）还没有取到：%v", "the county's base map (%d MB) has not been fetched yet: %v", now.Bytes>>20+1, err)
	if errors.Is(err, mapfile.ErrNotHere) {
		lib.lacking.Store(&now)
		text = alerts.Textf("本站的底图（%d MB）不完整，连得上的站点也都没有",
			"the county's base map (%d MB) is incomplete here, and no reachable station has it", now.Bytes>>20+1)
	}
	if errors.Is(err, trust.ErrBusy) {
		text = alerts.Textf("本站的底图（%d MB）不完整；其他站点正忙，本站在排队等候",
			"the county's base map (%d MB) is incomplete here; this station waits for its turn at busy stations", now.Bytes>>20+1)
	}
	if lib.fault.Swap(&text) == nil {
		lib.log.Warn("base map not fetched", zap.Error(err))
	}
	return lib.retryWait
}

// troubles says why the current map is missing.
func (lib *Library) troubles() []monitor.Trouble {
	if text := lib.fault.Load(); text != nil {
		return []monitor.Trouble{monitor.Troublef("map_missing", "本站没有取到现行的底图，页面上的地图是旧的或空的。请确认派出所或中心在线；还不行就重新上传底图。原因：%s",
			"This station lacks the current base map, so its pages show an old one or none. Check that a post or centre is online, or upload the map again. The cause: %s", *text)}
	}
	return nil
}

// OpenMap opens the file of a map that is complete here.
func (lib *Library) OpenMap(h alerts.Hash) (*os.File, error) { return lib.peer.Maps().Open(h) }

// BaseMap describes the map in force; nil: the county has none.
func (lib *Library) BaseMap() *api.MapView {
	d := lib.peer.Directory()
	now, is := d.BaseMap()
	if !is {
		return nil
	}
	v := lib.mapView(now)
	if v.Here {
		return v
	}
	for before := range d.MapsBefore() {
		if lib.peer.Maps().Has(before.SHA256) {
			v.Before = lib.mapView(before)
			break
		}
	}
	return v
}

func (lib *Library) mapView(of alerts.MapVersion) *api.MapView {
	return &api.MapView{
		ID: of.SHA256, Title: of.Title, Credit: of.Credit, Datum: of.Datum, Type: of.Type, MinZoom: of.MinZoom, MaxZoom: of.MaxZoom, Bounds: of.Bounds,
		Bytes: of.Bytes, Here: lib.peer.Maps().Has(of.SHA256), By: of.Ref.By, At: alerts.Stamp(of.Ref.At), Version: of.Version,
		Stations: lib.countMapHolders(of.SHA256),
	}
}

// countMapHolders counts the stations that announce the complete map.
func (lib *Library) countMapHolders(h alerts.Hash) (count int) {
	for _, who := range lib.peer.Members() {
		if cluster.AdvertisesMap(who, h) {
			count++
		}
	}
	return count
}
