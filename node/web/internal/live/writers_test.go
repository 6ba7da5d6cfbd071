package live

import (
	"errors"
	"fmt"
	"net"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

func madeUp(kind, about string) item {
	return item{f: &frame{op: opText, priority: priorityOf(kind), kind: kind, topic: about, body: []byte(kind[:1] + about)}}
}

// Alarms overtake other frames, in the writers' queues and in each socket's. Frames of one priority keep their order,
// and none is written twice.
func TestAlarmsOvertakeWhatWaits(t *testing.T) {
	w := &writers{} // no goroutines: the queues stay as they are
	w.nonEmpty = sync.NewCond(&w.mu)
	h := &Hub{writers: w}
	a, b, c := &socket{hub: h, deviceName: "a"}, &socket{hub: h, deviceName: "b"}, &socket{hub: h, deviceName: "c"}
	a.push(madeUp("positions", "1"))
	b.push(madeUp("receipts", "1"), madeUp("incident", "1"))
	c.push(madeUp("incident", "1"))
	a.push(madeUp("incident", "1"), madeUp("alarm", "1"), madeUp("incident", "2"), madeUp("alarm", "2"))
	c.push(madeUp("stood_down", "1"))
	w.closed = true
	var order string
	for s, at := w.next(); s != nil; s, at = w.next() {
		if bytes, _ := s.beginWrite(at, nil); len(bytes) > 0 {
			order += s.deviceName + ":"
			for ; len(bytes) > 0; bytes = bytes[2+bytes[1]:] {
				order += " " + string(bytes[2:2+bytes[1]])
			}
			order += "; "
			s.endWrite()
		}
	}
	if want := "a: a1 a2 i1 i2 p1; c: s1 i1; b: i1 r1; "; order != want {
		t.Errorf("written in the order\n%s, want\n%s", order, want)
	}
}

// A queue drops entries that were taken, even if it is never empty.
func TestALineIsBounded(t *testing.T) {
	var l socketQueue
	a, b := &socket{deviceName: "a"}, &socket{deviceName: "b"}
	l.push(a)
	for range 10 * maxSockets {
		l.push(b)
		if l.pop() == nil {
			t.Fatal("the line is empty")
		}
	}
	if l.pop() != b || l.pop() != nil || cap(l.list) > 4*maxSockets {
		t.Errorf("one socket was left, and the line has room for %d", cap(l.list))
	}
}

// overLoopback connects a device through the kernel, with small buffers if it is slow.
func overLoopback(t *testing.T, h *Hub, device string, slow bool) *websocket.Conn {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	near, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	far, err := ln.Accept()
	if err == nil && slow {
		err = errors.Join(near.(*net.TCPConn).SetReadBuffer(4<<10), far.(*net.TCPConn).SetWriteBuffer(4<<10))
	}
	if err != nil {
		t.Fatal(err)
	}
	return dial(t, h, near, far, fmt.Sprintf(`"device":%q`, device))
}

// Over loopback, with more blocked sockets than writers, another socket still hears every alarm, and a blocked one does
// when it reads again.
func TestSocketsThatDoNotReadDelayNobody(t *testing.T) {
	st := newStubStation()
	h := New(st.config())
	t.Cleanup(h.Close)
	var slow []*websocket.Conn
	for k := range maxWriters {
		slow = append(slow, overLoopback(t, h, fmt.Sprint("slow", k), true))
	}
	fast := overLoopback(t, h, "fast", false)
	for h.Clients() <= maxWriters {
		runtime.Gosched()
	}
	heard := make(chan struct{}, MaxQueue)
	go readFrames(fast, func(f map[string]any) {
		if f["type"] == "alarm" {
			heard <- struct{}{}
		}
	})
	waiting := func() (n int) {
		h.mu.Lock()
		defer h.mu.Unlock()
		for _, s := range h.sockets {
			if s.writingSince.Load() != 0 {
				n++
			}
		}
		return n
	}
	raised := 0
	for ; waiting() < maxWriters; raised++ {
		if raised == MaxQueue/2 {
			t.Fatal("the kernel takes everything: this test shows nothing")
		}
		st.raise(raised)
		select {
		case <-heard:
		case <-time.After(10 * time.Second):
			t.Fatalf("alarm %d was not heard beside sockets that do not read", raised)
		}
	}
	all, n := make(chan struct{}), 0
	go readFrames(slow[0], func(f map[string]any) {
		if f["type"] == "alarm" {
			if n++; n == raised {
				close(all)
			}
		}
	})
	select {
	case <-all:
	case <-time.After(10 * time.Second):
		t.Errorf("it read on, and not all of %d alarms came", raised)
	}
}
