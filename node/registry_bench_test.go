package node

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// BenchmarkPeople measures what the county's people cost a post: raising an alarm, a look at whom it is for and whom to call by
// name next, the start, the memory, and one changed register. The first case is the demo's 24 people. BenchmarkLook of package
// presence has a county of ten times the size.
func BenchmarkPeople(b *testing.B) {
	for _, size := range []struct{ registers, each int }{{0, 0}, {400, 125}} {
		b.Run(strconv.Itoa(size.registers*size.each), func(b *testing.B) { benchmarkPeople(b, size.registers, size.each) })
	}
}

func benchmarkPeople(b *testing.B, registers, each int) {
	ctx := context.Background()
	cfg := Config{Dir: b.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Links: LinksLAN, Log: "error"}.WithDefaults()
	who := trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: "hancun-post", Name: "post"}
	if err := Init(Founding{Who: who, Config: cfg, Tables: Tables{County: configs.County, Rules: configs.Rules}}); err != nil {
		b.Fatal(err)
	}
	a, err := trust.OpenAuthority(filepath.Join(cfg.Dir, config.AuthorityDir))
	if err != nil {
		b.Fatal(err)
	}
	open := func() *Node {
		n, err := Open(cfg, zap.NewNop())
		if err != nil {
			b.Fatal(err)
		}
		for n.county.Leader("yongqing") == "" {
			time.Sleep(time.Millisecond)
		}
		return n
	}
	n := open()
	admin := alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}
	list := alerts.StationList{Version: n.county.ListVersion(), Stations: n.county.Listed()}
	for k := range registers { // 1.4 km apart, on 780 square kilometres
		at := &alerts.Point{Lon: 116.5 + float64(k%20-10)*0.0163, Lat: 39.32 + float64(k/20-10)*0.0126}
		list.Stations = append(list.Stations, alerts.ListedStation{ID: alerts.StationID(fmt.Sprint("village-", k)), Name: fmt.Sprint(k, "村"), Kind: alerts.Village, Place: at})
	}
	text, err := list.JSON()
	if err == nil && registers > 0 {
		_, err = n.station.SetConfig(ctx, admin, uuid.NewString(), alerts.KindStationsSet, text)
	}
	if err != nil {
		b.Fatal(err)
	}
	var last time.Duration
	for k := range registers {
		home := alerts.StationID(fmt.Sprint("village-", k))
		id, err := a.NewStation(trust.Who{Cell: "yongqing", Kind: alerts.Village, Station: home, Name: string(home)})
		if err != nil {
			b.Fatal(err)
		}
		if _, err := n.keyring.Add(id.Cert.Raw); err != nil {
			b.Fatal(err)
		}
		var changes []api.PersonChange
		for range each {
			name, phone := uuid.NewString()[:8], "138"+strconv.Itoa(10_000_000+len(changes))
			changes = append(changes, api.PersonChange{ID: alerts.PersonID(uuid.NewString()), Name: &name, Phone: &phone, Grants: roles(alerts.Volunteer)})
		}
		began := time.Now()
		if _, err := n.ChangePeople(ctx, admin, uuid.NewString(), home, changes); err != nil {
			b.Fatal(err)
		}
		last = time.Since(began)
		for known := false; !known; _, known = n.Contact(changes[0].ID) {
			time.Sleep(time.Millisecond)
		}
	}
	if err := n.Close(); err != nil {
		b.Fatal(err)
	}
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	began := time.Now()
	n = open()
	defer n.Close()
	start := time.Since(began)
	runtime.GC()
	runtime.ReadMemStats(&after)
	if got := len(n.People()); got < registers*each {
		b.Fatalf("%d people", got)
	}
	at, look := alerts.Point{Lon: 116.5, Lat: 39.32}, time.Duration(0)
	for b.Loop() {
		taken, err := n.Raise(ctx, alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}, uuid.NewString(), alerts.Raised{
			Category: "fire", Grade: alerts.Grade1, Place: alerts.Place{Point: &at}, Ring: 3000, Wanted: 3, Card: alerts.Card{What: "火情"}, Source: alerts.FromPatrol,
		})
		if err != nil {
			b.Fatal(err)
		}
		b.StopTimer()
		i, _ := n.view.Latest(taken.Incident)
		began := time.Now()
		n.county.Rules().DueCall(i, alerts.CallAfter, func() []alerts.Candidate {
			return n.presence.NewCandidatePool([]*alerts.Incident{i}).Shortlist(n.county.Rules(), i)
		})
		n.DeliveryStatus(taken.Incident)
		look += time.Since(began)
		b.StartTimer()
	}
	b.ReportMetric(look.Seconds()*1000/float64(b.N), "look-ms")
	b.ReportMetric(float64(after.HeapAlloc-min(before.HeapAlloc, after.HeapAlloc))/1e6, "MB")
	b.ReportMetric(start.Seconds()*1000, "start-ms")
	b.ReportMetric(last.Seconds()*1000, "change-ms")
}
