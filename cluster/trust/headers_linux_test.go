package trust_test

import (
	"io"
	"math"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

// inOwnNetwork reports whether the test runs in a network namespace of its own. If not, it runs the test in one.
func inOwnNetwork(t *testing.T) bool {
	const marker, setUp = "HIVE_TEST_OWN_NETWORK", "ip link set lo up"
	if os.Getenv(marker) != "" {
		return true
	}
	if out, err := exec.Command("unshare", "-Urn", "sh", "-c", setUp).CombinedOutput(); err != nil {
		t.Skipf("no network namespace: %v %s", err, out)
	}
	cmd := exec.Command("unshare", "-Urn", "sh", "-c", setUp+` && exec "$@"`, "sh", os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), marker+"=1")
	out, err := cmd.CombinedOutput()
	t.Logf("%s", out)
	if err != nil {
		t.Error(err)
	}
	return false
}

// loopbackBytes returns the bytes of all packets on the loopback interface. Each is counted once, with its Ethernet
// header left out.
func loopbackBytes(t *testing.T) float64 {
	table, err := os.ReadFile("/proc/net/dev")
	if err != nil {
		t.Fatal(err)
	}
	_, row, _ := strings.Cut(string(table), "lo:")
	bytes, err := strconv.ParseFloat(strings.Fields(row)[0], 64)
	if err != nil {
		t.Fatal(err)
	}
	return bytes
}

// chatter sends small messages over TCP and UDP and waits for each, so that most bytes are headers.
func chatter(t *testing.T, from, to *trust.Port) {
	check := func(_ int, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	to.Handle(trust.ProtoMesh, func(_ alerts.StationID, c net.Conn) {
		defer c.Close()
		io.Copy(c, c)
	})
	c, err := from.Dial(t.Context(), trust.ProtoMesh, to.Addr(), "")
	check(0, err)
	defer c.Close()
	b := make([]byte, 10)
	for range 300 {
		check(c.Write(b))
		check(io.ReadFull(c, b))
		check(from.PacketConn().WriteTo(b, to.PacketConn().LocalAddr()))
		n, _, err := to.PacketConn().ReadFrom(b)
		check(n, err)
	}
	check(0, c.(interface{ CloseWrite() error }).CloseWrite())
	io.Copy(io.Discard, c)
}

func TestTheMeterAgreesWithTheInterface(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	for _, addr := range []string{"127.0.0.1:0", "[::1]:0"} {
		t.Run(addr, func(t *testing.T) {
			probe, err := net.Listen("tcp", addr)
			if err != nil {
				t.Skip(err)
			}
			probe.Close()
			a, before := county(t, "yongqing"), loopbackBytes(t)
			post := port(t, trust.OS(), addr, station(t, a, "post", alerts.PolicePost), ring(t, a))
			village := port(t, trust.OS(), addr, station(t, a, "xinzhuang", alerts.Village), ring(t, a))
			defer post.Close()
			defer village.Close()
			chatter(t, village, post)
			got, want := 0.0, loopbackBytes(t)-before
			for _, f := range village.Traffic() {
				got += float64(f.In + f.Out)
			}
			t.Logf("the meter has %.0f bytes, the interface %.0f; headers: %+v", got, want, village.Traffic()["headers"])
			if math.Abs(got-want) > want/100 {
				t.Error("they differ by more than 1 %")
			}
		})
	}
}
