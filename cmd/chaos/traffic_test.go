//go:build linux

package main

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/node/api"
)

func TestABillHoldsIPBytesAndNotTheStationsEstimate(t *testing.T) {
	before := reading{frames: 10, bytes: 1000, unbilled: 28, keepAlives: 104}
	before.mesh.Traffic = []api.MeshTraffic{{Protocol: "old", In: 100, Out: 50}, {Protocol: "silent", In: 7}}
	after := reading{at: before.at.Add(10 * time.Second), frames: 110, bytes: 12680, unbilled: 308, keepAlives: 1144, toItself: 500, connections: 2}
	after.mesh.Traffic = []api.MeshTraffic{
		{Protocol: "old", In: 2100, Out: 1050}, {Protocol: "silent", In: 7}, {Protocol: "new", Out: 2000}, {Protocol: estimateFlow, In: 4900},
	}
	want := bill{
		total: 1000, payload: 450, toItself: 50, keepAlives: 104, packets: 10, connections: 2,
		flows: map[string]float64{"old": 300, "new": 200, estimateFlow: 490},
	}
	if diff := cmp.Diff(want, billBetween(before, after), cmp.AllowUnexported(bill{})); diff != "" {
		t.Error(diff)
	}
	if got := monthlyGB(1000); got != 2.592 {
		t.Errorf("1000 bytes a second are %v GB in 30 days", got)
	}
}

func TestOnlyProbesAndTheirAnswersAreKeepAlives(t *testing.T) {
	const headers = 40
	m := &meter{next: map[direction]uint32{}, probed: map[direction]bool{}}
	send := func(from, to byte, seq uint32, size int, want int64) {
		t.Helper()
		frame := make([]byte, ethernetHeader+headers+size)
		ip, tcp := frame[ethernetHeader:], frame[ethernetHeader+20:]
		frame[0], frame[12] = 2, 0x08
		ip[0], ip[9], ip[15], ip[19] = 0x45, 6, from, to
		tcp[12], tcp[13] = 5<<4, flagACK
		binary.BigEndian.PutUint32(tcp[4:], seq)
		m.count(frame)
		if got := m.keepAlives.Swap(0); got != want {
			t.Errorf("counted %d bytes, want %d", got, want)
		}
	}
	send(1, 2, 100, 10, 0)      // data
	send(2, 1, 500, 0, 0)       // its acknowledgement
	send(1, 2, 109, 0, headers) // a probe
	send(2, 1, 500, 0, headers) // its answer
	send(1, 2, 110, 10, 0)      // data
	send(2, 1, 500, 0, 0)       // its acknowledgement
}
