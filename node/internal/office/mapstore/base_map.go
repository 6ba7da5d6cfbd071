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

func (m *Library) run(ctx context.Context) {
	for {
		wait := m.ensureMap(ctx)
		select {
		case <-ctx.Done():
			return
		case <-m.wake:
		case <-time.After(wait):
		}
	}
}

// DirectoryChanged wakes run after a possible change of the directory. It never blocks.
func (m *Library) DirectoryChanged() {
	now, _ := m.peer.Directory().BaseMap()
	m.mu.Lock()
	if m.stopFetch != nil && m.fetching != now.SHA256 {
		m.stopFetch()
	}
	m.mu.Unlock()
	signal(m.wake)
}

// MemberChanged retries the fetch if the member announces the missing map.
func (m *Library) MemberChanged(who gossip.Member) {
	if lacks := m.lacking.Load(); lacks != nil && who.Alive && cluster.AdvertisesMap(who, lacks.SHA256) && m.lacking.CompareAndSwap(lacks, nil) {
		signal(m.wake)
	}
}

// ReportDamage schedules a check after another station received a damaged piece.
func (m *Library) ReportDamage() {
	m.damageReported.Store(true)
	signal(m.wake)
}

// ensureMap fetches or verifies the current map and returns when to call it again.
func (m *Library) ensureMap(ctx context.Context) time.Duration {
	now, is := m.peer.Directory().BaseMap()
	whole := is && m.peer.Maps().Has(now.SHA256)
	if !is || whole {
		m.mapInPlace(now)
	}
	if !is {
		return cluster.KeepUnusedMap
	}
	if m.damageReported.Swap(false) && time.Since(m.lastCheck) > mapCheckValid {
		m.nextCheck = time.Now().Add(min(mapCheckDelay, max(time.Until(m.nextCheck), 0)))
	}
	if until := time.Until(m.nextCheck); whole && until > 0 {
		return min(until, cluster.KeepUnusedMap)
	}
	if !whole {
		m.sweep() // makes room
	}
	got, err := m.fetch(ctx, now.MapSet)
	if err != nil {
		return m.retryAfter(ctx, now, err)
	}
	if whole && got > 0 {
		m.log.Warn("damaged base map repaired", zap.Int("pieces", got))
	}
	m.lastCheck, m.retryWait = time.Now(), 0
	m.nextCheck = m.lastCheck.Add(mapCheckInterval)
	m.mapInPlace(now)
	return cluster.KeepUnusedMap
}

// mapInPlace deletes other maps and announces the present one to screens and stations if it changed. A zero hash
// means no map.
func (m *Library) mapInPlace(now alerts.MapVersion) {
	h := now.SHA256
	m.fault.Store(nil)
	m.sweep()
	// The same file may be put in force again with another datum, which moves every pin.
	if m.announced.SHA256 == h && m.announced.Datum == now.Datum && m.announced.Credit == now.Credit {
		return
	}
	m.announced = now
	m.peer.AnnounceMap(h)
	m.view.QueueChange(api.Change{ConfigChanged: true})
}

// sweep deletes all maps but the one in force, the one that screens draw until that has arrived, those that admins
// preview, and the previous one, which gives way on a disk that is nearly full.
func (m *Library) sweep() {
	d := m.peer.Directory()
	now, _ := d.BaseMap()
	keep := append(m.previewed(), now.SHA256)
	if drawn := m.mapHere(); drawn != nil {
		keep = append(keep, drawn.ID)
	}
	if before := previous(d); m.peer.Maps().Room(before.Bytes) == nil {
		keep = append(keep, before.SHA256)
	}
	if err := m.peer.SweepMapsExcept(keep...); err != nil {
		m.log.Warn("old base map not deleted", zap.Error(err))
	}
}

func (m *Library) fetch(ctx context.Context, s alerts.MapSet) (int, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	m.mu.Lock()
	m.fetching, m.stopFetch = s.SHA256, stop
	m.mu.Unlock()
	defer func() {
		m.mu.Lock()
		m.stopFetch = nil
		m.mu.Unlock()
	}()
	if now, _ := m.peer.Directory().BaseMap(); now.SHA256 != s.SHA256 { // the directory changed before stopFetch was set
		return 0, context.Canceled
	}
	return m.peer.FetchMap(ctx, cluster.MapName(s))
}

// retryAfter records why the fetch failed and returns the wait before the next attempt.
func (m *Library) retryAfter(ctx context.Context, now alerts.MapVersion, err error) time.Duration {
	if errors.Is(err, context.Canceled) {
		m.retryWait = 0
		if ctx.Err() == nil {
			signal(m.wake) // the directory names another map
		}
		return refetch.Longest
	}
	m.retryWait = refetch.Next(m.retryWait)
	text := alerts.Textf("本县的底图（%d MB）还没有取到：%v", "the county's base map (%d MB) has not been fetched yet: %v", now.Bytes>>20+1, err)
	if errors.Is(err, mapfile.ErrNotHere) {
		m.lacking.Store(&now)
		text = alerts.Textf("本站的底图（%d MB）不完整，连得上的站点也都没有",
			"the county's base map (%d MB) is incomplete here, and no reachable station has it", now.Bytes>>20+1)
	}
	if errors.Is(err, trust.ErrBusy) {
		text = alerts.Textf("本站的底图（%d MB）不完整；其他站点正忙，本站在排队等候",
			"the county's base map (%d MB) is incomplete here; this station waits for its turn at busy stations", now.Bytes>>20+1)
	}
	if m.fault.Swap(&text) == nil {
		m.log.Warn("base map not fetched", zap.Error(err))
	}
	return m.retryWait
}

// warnings says why the current map is missing.
func (m *Library) warnings() []alerts.Text {
	if text := m.fault.Load(); text != nil {
		return []alerts.Text{*text}
	}
	return nil
}

// OpenMap opens the file of a map that is complete here.
func (m *Library) OpenMap(h alerts.Hash) (*os.File, error) { return m.peer.Maps().Open(h) }

// BaseMap describes the map in force; nil: the county has none.
func (m *Library) BaseMap() *api.MapView {
	d := m.peer.Directory()
	now, is := d.BaseMap()
	if !is {
		return nil
	}
	v := m.mapView(now)
	if v.Here {
		return v
	}
	for before := range d.MapsBefore() {
		if m.peer.Maps().Has(before.SHA256) {
			v.Before = m.mapView(before)
			break
		}
	}
	return v
}

func (m *Library) mapView(of alerts.MapVersion) *api.MapView {
	return &api.MapView{
		ID: of.SHA256, Title: of.Title, Credit: of.Credit, Datum: of.Datum, Type: of.Type, MinZoom: of.MinZoom, MaxZoom: of.MaxZoom, Bounds: of.Bounds,
		Bytes: of.Bytes, Here: m.peer.Maps().Has(of.SHA256), By: of.Ref.By, At: alerts.Stamp(of.Ref.At), Version: of.Version,
		Stations: m.countMapHolders(of.SHA256),
	}
}

// countMapHolders counts the stations that announce the complete map.
func (m *Library) countMapHolders(h alerts.Hash) (count int) {
	for _, who := range m.peer.Members() {
		if cluster.AdvertisesMap(who, h) {
			count++
		}
	}
	return count
}
