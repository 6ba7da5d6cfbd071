package status

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/host/certs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/listen"
	"hivemesh/node/internal/host/monitor"
)

// station is a post whose disk is full.
type station struct {
	*roomtest.Cluster
	t        *testing.T
	draining bool
	hangs    bool // whoever reads the record would wait for the disk
}

func (*station) Arriving() []alerts.CellID               { return nil }
func (*station) Trouble(alerts.CellID) error             { return nil }
func (*station) Via(alerts.StationID) []alerts.StationID { return nil }
func (*station) Traffic() map[string]trust.Flow          { return nil }
func (*station) LinkStats() pending.Stats                { return pending.Stats{} }
func (*station) Skew() time.Duration                     { return 0 }
func (*station) Disk() (disk.Space, error)               { return disk.Space{Level: disk.Yield}, syscall.ENOSPC }
func (*station) Ready() error                            { return syscall.ENOSPC }
func (s *station) Draining() bool                        { return s.draining }

func (s *station) Read(cell alerts.CellID, f func(*alerts.State)) bool {
	if s.hangs {
		s.t.Error("the record is read")
	}
	return s.Cluster.Read(cell, f)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func open(t *testing.T) (*Reporter, *station) {
	s := &station{Cluster: roomtest.New(t, roomtest.Post), t: t}
	r, cfg, box := lower.Open(t, s.Cluster, s), config.Station{Dir: s.Dir, HTTP: ":8080"}, memnet.New(1).Host("post")
	server := must(listen.Open(cfg, func(_, addr string) (net.Listener, error) { return box.Listen(addr) }, s.Monitor))
	t.Cleanup(func() { _ = server.Close() })
	return New(Config{
		Self: s.Identity.Who, Records: s, Peer: s, Keyring: s.Keyring, Keys: must(trust.OpenGossipKeys(s.Identity, s.Dir)), County: r.County, View: r.View,
		Certs:  certs.New(certs.Config{Station: cfg, Self: s.Identity.Who, Addr: server.Addr(), Keyring: s.Keyring, Wall: s.Wall, Monitor: s.Monitor}),
		Server: server, Monitor: s.Monitor,
	}), s
}

func TestAStationInTroubleSaysSoWithoutReadingItsRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := open(t)
		s.hangs, s.Stations[1].Alive = true, false
		got := map[string]float64{}
		for _, f := range must(s.Monitor.Metrics().Gather()) {
			got[f.GetName()] = f.Metric[0].GetGauge().GetValue()
		}
		for name, want := range map[string]float64{"hive_disk_level": 3, "hive_record_leader": 2, "hive_stations_alive": 4} {
			if got[name] != want {
				t.Errorf("%s is %v, want %v", name, got[name], want)
			}
		}
		s.draining = true
		if err := r.Ready(); !errors.Is(err, errDraining) || !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("being drained must not hide the full disk: %v", err)
		}
	})
}

func TestTheStatusInABundleNamesNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := open(t)
		s.Monitor.Trouble(func() []monitor.Trouble {
			return []monitor.Trouble{
				monitor.Troublef("clock_wrong", "时钟不准", "the clock is wrong").With(alerts.Text{Zh: "vol-gao 没有号码", En: "vol-gao has no number"}),
				monitor.Troublef("kiosk_mute", "站点屏静音", "the kiosk is mute"),
			}
		})
		if w := strings.Join(r.Warnings(), "; "); !strings.Contains(w, "the clock") || strings.Contains(w, "vol-gao") || strings.Contains(w, "mute") {
			t.Errorf("anybody is told %q", w)
		}
		if w := strings.Join(r.Mesh().Warnings, "; "); !strings.Contains(w, "the clock") || !strings.Contains(w, "vol-gao") {
			t.Errorf("the operator is told %q", w)
		}
		var b bytes.Buffer
		if err := s.Monitor.WriteBundle(t.Context(), &b, config.Station{}, 0); err != nil {
			t.Fatal(err)
		}
		all := string(must(io.ReadAll(must(gzip.NewReader(&b)))))
		if clock, person := strings.Contains(all, "the clock is wrong"), strings.Contains(all, "vol-gao"); !clock || person {
			t.Errorf("the bundle has the warning of the clock: %v; of the person: %v", clock, person)
		}
	})
}
