package maintenance

import (
	"context"
	"crypto/rand"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/host/monitor"
)

// maxRequests are served at a time. Further ones are dropped, and their askers repeat them.
const maxRequests = 16

// BoxConfig is what a Box is made of.
type BoxConfig struct {
	Station config.Station // as it runs
	Machine devices.Machine
	Monitor *monitor.Monitor
	Person  func(alerts.PersonID) (alerts.Person, bool)
	Health  func() (api.StationReport, []api.Trouble)
	Guard   guard.Guard
	Restart func(context.Context) // called once at most
	Reboot  Reboot
}

// Box answers for this station, between Start and Close.
type Box struct {
	cfg     BoxConfig
	run     string
	born    time.Time
	ctx     context.Context
	stop    context.CancelFunc
	workers sync.WaitGroup

	ordering   sync.Mutex // one order at a time; readings go on while it waits for the disk
	configFile string     // empty: nothing would start this station again
	restarting bool

	mu       sync.Mutex
	open     bool
	requests int
	readings map[string]*reading
}

// NewBox returns a box that answers nobody yet.
func NewBox(cfg BoxConfig) *Box {
	b := &Box{cfg: cfg, run: rand.Text(), born: time.Now(), readings: map[string]*reading{}}
	b.ctx, b.stop = context.WithCancel(context.Background())
	return b
}

// Start begins to answer. Every room must have registered with the monitor.
func (b *Box) Start() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.open = true
}

// Close waits for the answers that are under way.
func (b *Box) Close() error {
	b.mu.Lock()
	b.open = false
	b.mu.Unlock()
	b.stop()
	b.workers.Wait()
	return nil
}

func (b *Box) serve(r request, reply func(answer)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.open || b.requests == maxRequests {
		return
	}
	b.requests++
	b.workers.Go(func() {
		a, err := b.answer(r)
		if err != nil {
			a = refuse(err)
		}
		b.mu.Lock()
		b.requests--
		b.mu.Unlock()
		reply(a)
	})
}

func (b *Box) answer(r request) (answer, error) {
	if p, _ := b.cfg.Person(r.By); !slices.Contains(p.Roles, alerts.Admin) {
		return answer{}, alerts.Mistakef("这台设备的名册里，您还不是管理员。请过一会儿再试，或请另一位管理员操作。",
			"that station does not know you as an admin; try again later, or ask another admin")
	}
	switch r.What.Action {
	case alerts.MaintenanceStatus:
		return b.piece(r, b.writeStatus)
	case alerts.MaintenanceLog:
		return b.piece(r, b.writeLog)
	case alerts.MaintenanceBundle:
		return b.piece(r, b.writeBundle)
	case alerts.MaintenanceRestart, alerts.MaintenanceDevices:
		return b.obey(r)
	}
	return answer{}, alerts.Mistakef("这台设备的程序还不支持这项操作。请先升级。", "that station does not know this action; upgrade it first")
}

// sleep reports false if the box is closed first.
func (b *Box) sleep(d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-b.ctx.Done():
		return false
	}
}
