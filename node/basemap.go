package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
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

// baseMap keeps the county's current base map complete at this station and deletes older ones.
type baseMap struct {
	n         *Node
	wake      chan struct{}
	cancel    context.CancelFunc
	done      chan struct{}
	importing sync.Mutex // held while a map is being imported

	damageReported atomic.Bool                       // another station received a damaged piece from here
	lacking        atomic.Pointer[alerts.MapVersion] // the map that no reachable station could provide
	fault          atomic.Pointer[string]            // why the current map is missing, for Warnings

	mu        sync.Mutex
	fetching  alerts.Hash
	stopFetch context.CancelFunc // cancels the running fetch

	// Used by run only:
	announced alerts.MapVersion // the map that this station announces to others
	nextCheck time.Time         // when the file is verified next
	lastCheck time.Time         // when it was verified last
	retryWait time.Duration     // before the next attempt to fetch
}

func newBaseMap(n *Node) *baseMap {
	return &baseMap{n: n, wake: make(chan struct{}, 1), done: make(chan struct{})}
}

// start follows the directory until close.
func (m *baseMap) start() {
	ctx, cancel := context.WithCancel(context.Background())
	m.cancel, m.nextCheck = cancel, time.Now().Add(mapCheckDelay)
	go m.run(ctx)
}

func (m *baseMap) close() error {
	m.cancel()
	<-m.done
	return nil
}

func (m *baseMap) run(ctx context.Context) {
	defer close(m.done)
	for {
		timer := time.NewTimer(m.ensureMap(ctx))
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-m.wake:
		case <-timer.C:
		}
		timer.Stop()
	}
}

func (m *baseMap) wakeUp() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// directoryChanged wakes run after a possible change of the directory. It never blocks.
func (m *baseMap) directoryChanged() {
	now, _ := m.n.peer.Directory().BaseMap()
	m.mu.Lock()
	if m.stopFetch != nil && m.fetching != now.SHA256 {
		m.stopFetch()
	}
	m.mu.Unlock()
	m.wakeUp()
}

// memberChanged retries the fetch if the member announces the missing map.
func (m *baseMap) memberChanged(who gossip.Member) {
	if lacks := m.lacking.Load(); lacks != nil && who.Alive && cluster.AdvertisesMap(who, lacks.SHA256) && m.lacking.CompareAndSwap(lacks, nil) {
		m.wakeUp()
	}
}

// reportDamage schedules a check after another station received a damaged piece.
func (m *baseMap) reportDamage() {
	m.damageReported.Store(true)
	m.wakeUp()
}

// ensureMap fetches or verifies the current map and returns when to call it again.
func (m *baseMap) ensureMap(ctx context.Context) time.Duration {
	now, is := m.n.peer.Directory().BaseMap()
	whole := is && m.n.peer.Maps().Has(now.SHA256)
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
	got, err := m.fetch(ctx, now.MapSet)
	if err != nil {
		return m.retryAfter(ctx, now, err)
	}
	if whole && got > 0 {
		m.n.log.Warn("damaged base map repaired", zap.Int("pieces", got))
	}
	m.lastCheck, m.retryWait = time.Now(), 0
	m.nextCheck = m.lastCheck.Add(mapCheckInterval)
	m.mapInPlace(now)
	return cluster.KeepUnusedMap
}

// mapInPlace deletes other maps and announces the present one to screens and stations if it changed. A zero hash
// means no map.
func (m *baseMap) mapInPlace(now alerts.MapVersion) {
	h := now.SHA256
	m.fault.Store(nil)
	if err := m.n.peer.SweepMaps(h); err != nil {
		m.n.log.Warn("old base map not deleted", zap.Error(err))
	}
	// The same file may be put in force again with another datum, which moves every pin.
	if m.announced.SHA256 == h && m.announced.Datum == now.Datum && m.announced.Credit == now.Credit {
		return
	}
	m.announced = now
	m.n.peer.AnnounceMap(h)
	m.n.view.queueChange(api.Change{ConfigChanged: true})
}

func (m *baseMap) fetch(ctx context.Context, s alerts.MapSet) (int, error) {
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
	if now, _ := m.n.peer.Directory().BaseMap(); now.SHA256 != s.SHA256 { // the directory changed before stopFetch was set
		return 0, context.Canceled
	}
	return m.n.peer.FetchMap(ctx, cluster.MapName(s))
}

// retryAfter records why the fetch failed and returns the wait before the next attempt.
func (m *baseMap) retryAfter(ctx context.Context, now alerts.MapVersion, err error) time.Duration {
	if errors.Is(err, context.Canceled) {
		m.retryWait = 0
		if ctx.Err() == nil {
			m.wakeUp() // the directory names another map
		}
		return photoRetryMax
	}
	m.retryWait = min(max(2*m.retryWait, photoRetryMin), photoRetryMax)
	text := fmt.Sprintf("the county's base map (%d MB) has not been fetched yet: %v", now.Bytes>>20+1, err)
	if errors.Is(err, mapfile.ErrNotHere) {
		m.lacking.Store(&now)
		text = fmt.Sprintf("the county's base map (%d MB) is incomplete here, and no reachable station has it", now.Bytes>>20+1)
	}
	if m.fault.Swap(&text) == nil {
		m.n.log.Warn("base map not fetched", zap.Error(err))
	}
	return m.retryWait
}

// warnings says why the current map is missing.
func (m *baseMap) warnings() []string {
	if text := m.fault.Load(); text != nil {
		return []string{*text}
	}
	return nil
}

// OpenMap implements web.Station.
func (n *Node) OpenMap(h alerts.Hash) (*os.File, error) { return n.peer.Maps().Open(h) }

// BaseMap implements web.Station.
func (n *Node) BaseMap() *api.MapView {
	d := n.peer.Directory()
	now, is := d.BaseMap()
	if !is {
		return nil
	}
	v := n.mapView(now)
	if v.Here {
		return v
	}
	for before := range d.MapsBefore() {
		if n.peer.Maps().Has(before.SHA256) {
			v.Before = n.mapView(before)
			break
		}
	}
	return v
}

func (n *Node) mapView(m alerts.MapVersion) *api.MapView {
	return &api.MapView{
		ID: m.SHA256, Title: m.Title, Credit: m.Credit, Datum: m.Datum, Type: m.Type, MinZoom: m.MinZoom, MaxZoom: m.MaxZoom, Bounds: m.Bounds,
		Bytes: m.Bytes, Here: n.peer.Maps().Has(m.SHA256), By: m.Ref.By, At: alerts.Stamp(m.Ref.At), Version: m.Version,
		Stations: n.countMapHolders(m.SHA256),
	}
}

// countMapHolders counts the stations that announce the complete map.
func (n *Node) countMapHolders(h alerts.Hash) (count int) {
	for _, m := range n.peer.Members() {
		if cluster.AdvertisesMap(m, h) {
			count++
		}
	}
	return count
}
