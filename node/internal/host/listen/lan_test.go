package listen

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/memnet"
	"hivemesh/node/internal/host/monitor"
)

// site is a station's listener for inputs in a simulated network.
type site struct {
	*LAN
	t    *testing.T
	box  *memnet.Host
	mon  *monitor.Monitor
	from chan string // the address that the next connection appears to have
}

type disguising struct {
	net.Listener
	from <-chan string
}

type disguised struct {
	net.Conn
	from netip.Addr
}

func (l disguising) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return disguised{c, netip.MustParseAddr(<-l.from)}, nil
}

func (c disguised) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(c.from, 40000))
}

func serveLAN(t *testing.T, box *memnet.Host) site {
	s := site{t: t, box: box, mon: monitor.New("xinzhuang", zap.NewNop()), from: make(chan string, 1)}
	s.LAN = NewLAN(func(_, addr string) (net.Listener, error) {
		l, err := box.Listen(addr)
		return disguising{l, s.from}, err
	}, s.mon)
	stop := s.Serve(box.Addr(8071), http.NotFoundHandler())
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// answers reports whether a device is answered. Its connection stays open.
func (s site) answers(from string) bool {
	s.from <- from
	c, err := s.box.Dial(s.t.Context(), s.box.Addr(8071))
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { c.Close() })
	fmt.Fprint(c, "GET / HTTP/1.1\r\nHost: x\r\n\r\n")
	line, _ := bufio.NewReader(c).ReadString('\n')
	return strings.HasPrefix(line, "HTTP/1.1 404")
}

func TestTheListenerForInputsAnswersOnlyItsOwnNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serveLAN(t, memnet.New(1).Host("xinzhuang"))
		for from, want := range map[string]bool{
			"192.168.1.64": true, "::ffff:10.0.0.9": true, "127.0.0.1": true, "169.254.3.4": true, "fe80::1%eth0": true, "fd00::1": true,
			"203.0.113.7": false, "100.64.0.1": false, "2001:db8::1": false,
		} {
			if s.answers(from) != want {
				t.Errorf("%s is answered: %v", from, !want)
			}
		}
	})
}

func TestDevicesThatNeverHangUpAreBoundedAndDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serveLAN(t, memnet.New(1).Host("xinzhuang"))
		for n := range maxLANConns {
			if !s.answers(fmt.Sprint("192.168.1.", n/maxPeerConns)) {
				t.Fatalf("connection %d was refused", n)
			}
			if n == maxPeerConns-1 && s.answers("192.168.1.0") {
				t.Fatal("one device got more than its share")
			}
			synctest.Wait()
		}
		if s.answers("192.168.2.1") {
			t.Error("one connection too many was answered")
		}
		time.Sleep(lanIdleTime + time.Second)
		if !s.answers("192.168.1.0") {
			t.Error("idle connections still count")
		}
	})
}

func TestABusyPortForInputsIsATroubleUntilItIsFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box := memnet.New(1).Host("xinzhuang")
		other, err := box.Listen(":8071")
		if err != nil {
			t.Fatal(err)
		}
		s := serveLAN(t, box)
		if len(s.mon.Troubles()) != 1 || s.URL() != "" {
			t.Errorf("while it is busy: %v, URL %q", s.mon.Troubles(), s.URL())
		}
		other.Close()
		time.Sleep(kioskRetry + time.Second)
		if len(s.mon.Troubles()) != 0 || s.URL() != "http://"+box.Addr(8071) || !s.answers("192.168.1.64") {
			t.Errorf("once it is free: %v, URL %q", s.mon.Troubles(), s.URL())
		}
	})
}

func TestCamerasAreToldTheAddressOnTheSitesOwnNetwork(t *testing.T) {
	if all := machineAddresses(); !slices.ContainsFunc(all, func(a address) bool { return a.ip.Is4() && a.ip.IsLoopback() }) {
		t.Errorf("this machine's addresses lack 127.0.0.1: %v", all)
	}
	for machine, want := range map[string]string{
		"lo=127.0.0.1 docker0=172.17.0.1 wlan0=192.168.2.5 eth0=fd00::1 eth0=192.168.1.10": "192.168.1.10",
		"wwan0=10.64.3.2 enx0c5b8f279a64=192.168.8.100 wlp2s0=192.168.2.5":                 "192.168.2.5",
		"br-3fa2=172.18.0.1 usb0=192.168.225.20 br0=192.168.1.10":                          "192.168.1.10",
		"docker0=172.17.0.1 enx00e04c680001=192.168.1.10":                                  "192.168.1.10",
		"lo=127.0.0.1 eth0=203.0.113.7":                                                    "invalid IP",
	} {
		var all []address
		for field := range strings.FieldsSeq(machine) {
			link, ip, _ := strings.Cut(field, "=")
			all = append(all, address{link, netip.MustParseAddr(ip)})
		}
		if got := lanAddress(all).String(); got != want {
			t.Errorf("%s: %s, want %s", machine, got, want)
		}
	}
}
