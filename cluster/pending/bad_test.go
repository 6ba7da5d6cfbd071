package pending_test

import (
	"bytes"
	"fmt"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// eventFrame is a stream's frame as another program might write it.
type eventFrame struct {
	Event  []byte `cbor:"1,keyasint,omitempty"`
	Topic  string `cbor:"2,keyasint,omitempty"`
	Body   []byte `cbor:"3,keyasint,omitempty"`
	Kept   []byte `cbor:"4,keyasint,omitempty"`
	CertOf string `cbor:"5,keyasint,omitempty"`
	Cert   []byte `cbor:"6,keyasint,omitempty"`
}

// insider connects as a station of the county whose software misbehaves.
func (m *mesh) insider(name alerts.StationID, proto string, to *station) (*trust.Identity, net.Conn) {
	m.t.Helper()
	host := m.net.Host(string(name))
	s := m.open(host, host.Addr(9080), name)
	m.t.Cleanup(func() { s.set.Close() })
	c, err := s.port.Dial(m.t.Context(), proto, to.port.Addr(), to.id.Station)
	if err != nil {
		m.t.Fatal(err)
	}
	m.t.Cleanup(func() { s.port.Close() })
	return s.id, c
}

func send(t *testing.T, c net.Conn, f any) {
	t.Helper()
	if err := wire.WriteFrame(c, f); err != nil {
		t.Fatal(err)
	}
}

func TestBadEventsAreDroppedAndTheStreamGoesOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post")
		defer m.close()
		post := m.on["post"]
		thief, c := m.insider("thief", trust.ProtoMesh, post)
		defer c.Close()
		good := sign(t, thief, 1, "good")
		parts, sig, _, err := wire.Unseal(sign(t, post.id, 2, "not by me").Raw)
		if err != nil {
			t.Fatal(err)
		}
		sig = bytes.Clone(sig)
		sig[0] ^= 1
		forged, err := wire.Seal(parts, sig, nil)
		if err != nil {
			t.Fatal(err)
		}
		unsound := signed(t, thief, alerts.Event{Kind: alerts.KindWave, Body: &alerts.WaveCalled{Number: -1}}, 3)
		for _, raw := range [][]byte{[]byte("junk"), make([]byte, wire.MaxEvent+1), forged, unsound.Raw} {
			send(t, c, eventFrame{Event: raw})
		}
		for name, cert := range map[alerts.StationID][]byte{"stranger": []byte("no certificate"), "other": thief.Cert.Raw} {
			send(t, c, eventFrame{Event: sign(t, identity(t, authority(t), name), 4, "of another county").Raw})
			send(t, c, eventFrame{CertOf: string(name), Cert: cert})
		}
		send(t, c, eventFrame{Event: good.Raw})
		synctest.Wait()
		if l := post.set.List(cell); len(l) != 1 || l[0].ID != good.ID {
			t.Errorf("the post took %d events, want the good one", len(l))
		}
		want := map[string]uint64{"malformed": 2, "signature": 1, "unsound": 1, "certificate": 2, "unknown_origin": 2}
		if got := post.links.Stats().Bad; fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("counted %v, want %v", got, want)
		}
		if _, err := c.Write([]byte("\xff\xff\xff\xff")); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if s := post.links.Stats(); s.In != 0 || s.Bad["frame"] != 1 {
			t.Errorf("a stream that makes no sense is still open: %+v", s)
		}
	})
}

// Events of an expelled station are refused from stations that do not know of the expulsion, and accepted from those
// that do: they held them before.
func TestWhatAnExpelledStationMadeBefore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		post, held := m.on["post"], m.on["xinzhuang"]
		thief := identity(t, m.a, "thief")
		for _, s := range m.on {
			if _, err := s.keyring.Add(thief.Cert.Raw); err != nil {
				t.Fatal(err)
			}
		}
		notice, err := m.a.Revoke("thief", trust.Expelled)
		if err != nil {
			t.Fatal(err)
		}
		e := sign(t, thief, 1, "x")
		held.set.Put(e)
		for _, s := range []*station{post, held} {
			if _, err := s.keyring.ApplyRevocation(notice); err != nil {
				t.Fatal(err)
			}
			held.links.Flash(e)
			held.sync.Poke("post")
			synctest.Wait()
			if has, want := post.set.Has(e.ID), s == held; has != want {
				t.Errorf("after %s was told, the post has it: %v, want %v", s.id.Station, has, want)
			}
		}
	})
}

func TestStrangersWithoutEndAreHeldWithinBounds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post")
		defer m.close()
		_, c := m.insider("thief", trust.ProtoMesh, m.on["post"])
		defer c.Close()
		other := authority(t)
		for i := range 100 {
			e := sign(t, identity(t, other, alerts.StationID(fmt.Sprintf("s%d", i))), i, "x")
			send(t, c, eventFrame{Event: e.Raw})
		}
		synctest.Wait()
		if s := m.on["post"].links.Stats(); s.Bad["unknown_origin"] != 36 || m.on["post"].set.Count(cell) != 0 {
			t.Errorf("%+v: want 64 held and 36 dropped", s)
		}
	})
}

func TestPeerThatDoesNotReadIsGivenUpAndHoldsNobodyUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t)
		host, lazy := m.net.Host("post"), m.net.Host("lazy")
		m.on["post"] = m.open(host, host.Addr(9080), "post")
		deaf := m.open(lazy, lazy.Addr(9080), "lazy")
		hold := make(chan struct{})
		deaf.port.Handle(trust.ProtoMesh, func(_ alerts.StationID, c net.Conn) { <-hold; c.Close() })
		m.on["post"].peers = []pending.Peer{{Station: "lazy", Addr: deaf.port.Addr()}}
		m.on["post"].start()
		settle(time.Second)
		links, long := m.on["post"].links, string(make([]byte, 1500))
		note, start, sent := sign(t, m.on["post"].id, 1, long), time.Now(), 0
		for range 5000 {
			sent += links.Flash(note)
		}
		if s := links.Stats(); s.Slow != 0 || s.Shed != uint64(5000-sent) || sent == 0 || sent == 5000 {
			t.Errorf("%d of 5000 notes handed over, %+v: the rest is left to syncs", sent, s)
		}
		end, more := signed(t, m.on["post"].id, alerts.Event{Kind: alerts.KindStoodDown, Body: &alerts.StoodDown{Reason: long}}, 1), 0
		for range 5000 {
			more += links.Flash(end)
		}
		if s := links.Stats(); s.Slow != 1 || more == 0 || more == 5000 || time.Since(start) > 0 {
			t.Errorf("%d of 5000 alarms handed over in %v, %+v: who does not take these is given up", more, time.Since(start), s)
		}
		close(hold)
		m.close()
		deaf.port.Close()
		deaf.set.Close()
	})
}

func TestWhatIsUrgentOvertakesAndOlderSoftStateIsReplaced(t *testing.T) {
	c, other := net.Pipe()
	defer c.Close()
	defer other.Close()
	q := pending.NewQueued(c)
	q.Cast(alerts.PriorityStatistic, "receipts", "old")
	q.Cast(alerts.PriorityStatistic, "receipts", "receipts")
	q.Cast(alerts.PriorityPosition, "positions", "positions")
	q.Push(alerts.PriorityNote, "note 1")
	q.Push(alerts.PriorityNote, "note 2")
	q.Push(alerts.PriorityDecision, "decision")
	q.Push(alerts.PriorityAlarm, "alarm")
	if got, want := q.Drain(), []string{"alarm", "decision", "note 1", "note 2", "positions", "receipts"}; !slices.Equal(got, want) {
		t.Errorf("written as %q, want %q", got, want)
	}
	if now, _ := q.Waits(); now != 0 {
		t.Errorf("nothing waits, and it counts %d bytes", now)
	}
}

// Everything is sent ten times faster than a peer reads. The queue stays bounded, and the lower an event's priority is,
// the fewer get in.
func TestOverloadThinsPositionsFirstAndAlarmsNever(t *testing.T) {
	c, other := net.Pipe()
	defer c.Close()
	defer other.Close()
	q := pending.NewQueued(c)
	_, most := q.Waits()
	kilobyte, in := string(make([]byte, 1<<10)), [alerts.PriorityCount]int{}
	for k := range 10 * most / len(kilobyte) / 4 {
		for _, priority := range []alerts.Priority{alerts.PriorityDecision, alerts.PriorityNote} {
			if q.Push(priority, kilobyte) {
				in[priority]++
			}
		}
		before, _ := q.Waits()
		q.Cast(alerts.PriorityPosition, fmt.Sprint("positions/", k), kilobyte)
		now, _ := q.Waits()
		if now > before {
			in[alerts.PriorityPosition]++
		}
		q.Cast(alerts.PriorityStatistic, fmt.Sprint("receipts/", k), kilobyte)
		if after, _ := q.Waits(); after > now {
			in[alerts.PriorityStatistic]++
		}
	}
	for priority := alerts.PriorityStatistic; priority > alerts.PriorityDecision; priority-- {
		if in[priority] == 0 || in[priority] >= in[priority-1] {
			t.Errorf("of priority %d %d got in, of the more urgent one %d", priority, in[priority], in[priority-1])
		}
	}
	for range 500 {
		if !q.Push(alerts.PriorityAlarm, "alarm") {
			t.Fatal("an alarm was left out")
		}
	}
	if now, most := q.Waits(); now > most {
		t.Errorf("%d bytes wait, at most %d may", now, most)
	}
	if got := q.Drain(); got[499] != "alarm" || got[500] == "alarm" {
		t.Error("alarms do not go first")
	}
}

func TestFlashOverRealSockets(t *testing.T) {
	m := &mesh{t: t, a: authority(t), on: map[alerts.StationID]*station{}}
	for _, s := range []alerts.StationID{"post", "xinzhuang"} {
		m.on[s] = m.open(trust.OS(), "127.0.0.1:0", s)
	}
	heard := make(chan time.Time, 1)
	m.on["post"].set.Watch(func(alerts.Event, pending.Change) { heard <- time.Now() })
	m.meet()
	defer m.close()
	village := m.on["xinzhuang"]
	first := sign(t, village.id, 0, "x")
	for village.links.Flash(first) == 0 {
		village.links.Wake()
	}
	<-heard
	var took []time.Duration
	for i := range 50 {
		e := sign(t, village.id, i+1, "x")
		start := time.Now()
		if village.links.Flash(e) != 1 {
			t.Fatal("no stream")
		}
		took = append(took, (<-heard).Sub(start))
	}
	slices.Sort(took)
	t.Logf("from Flash to the other station's watcher: p50 %v, most %v", took[25], took[49])
	if took[25] > 20*time.Millisecond { // allows for two busy cores; a timer or an fsync in between would exceed it
		t.Errorf("p50 %v", took[25])
	}
}
