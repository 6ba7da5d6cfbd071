//go:build linux

package node

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"
	"go.uber.org/zap"

	"hivemesh/cluster/memnet"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// BenchmarkLongIncident compares what the tenth and the thousandth event with words of one incident cost: a village's box takes
// it, and two posts hear of it, record it and index it. The figures are for the three together. Events come one at a time, so that
// they share no work, and in turns of early and late ones, so that a busy machine slows both alike. Run it with -benchtime 20x.
// HIVE_PROFILE names a directory for a profile.
func BenchmarkLongIncident(b *testing.B) {
	clue := map[string]any{"kind": "clue", "seen": true, "place": map[string]any{"lon": 116.5, "lat": 39.32}}
	message := map[string]any{"kind": "note"}
	b.Run("clue", func(b *testing.B) { benchmarkLongIncident(b, clue, false) })
	b.Run("message", func(b *testing.B) { benchmarkLongIncident(b, message, false) })
	b.Run("clue to phone", func(b *testing.B) { benchmarkLongIncident(b, clue, true) })
	b.Run("message to phone", func(b *testing.B) { benchmarkLongIncident(b, message, true) })
}

func benchmarkLongIncident(b *testing.B, event map[string]any, phone bool) {
	const turn = 10 // events
	words := strings.Repeat("看到一位穿蓝色外套的老人往东走了，", 4)
	c := newBenchCounty(b)
	add := func(in string, events int) {
		for range events {
			id := uuid.NewString()
			event["id"], event["words"] = id, words+id[:8]
			c.submit("/v1/incidents/"+in+"/events", event)
			c.awaitPhone(id[:8])
		}
	}
	long := c.raise()
	add(long, 890)
	if phone {
		c.connectPhone()
	}
	add(long, turn)
	defer profileStart(b, 1000)()
	var early, late cost
	for b.Loop() {
		short := c.raise()
		add(short, turn/2)
		early.measure(c, func() { add(short, turn) })
		late.measure(c, func() { add(long, turn) })
	}
	for k, unit := range costUnits {
		if early[k] > 0 {
			b.ReportMetric(early[k]/float64(b.N*turn), unit+"/10th")
			b.ReportMetric(late[k]/float64(b.N*turn), unit+"/1000th")
			b.ReportMetric(late[k]/early[k], unit+"-ratio")
		}
	}
}

// cost is what this process has spent. The network is in memory, so what it writes goes to files.
type cost [len(costUnits)]float64

var costUnits = [...]string{"cpu-µs", "disk-B", "heap-B", "phone-B"}

func (c *benchCounty) spent() cost {
	var use syscall.Rusage
	var read, written float64
	text, err := os.ReadFile("/proc/self/io")
	if err == nil {
		_, err = fmt.Sscanf(string(text), "rchar: %f\nwchar: %f", &read, &written)
	}
	if err != nil || syscall.Getrusage(syscall.RUSAGE_SELF, &use) != nil {
		c.b.Skip("this system does not say what a process has spent: ", err)
	}
	return cost{float64(use.Utime.Nano()+use.Stime.Nano()) / 1000, written, float64(memory().TotalAlloc), float64(c.phoneBytes)}
}

func (sum *cost) measure(c *benchCounty, f func()) {
	before := c.spent()
	f()
	for k, after := range c.spent() {
		sum[k] += after - before[k]
	}
}

// benchCounty is the three voters of the demo county in real time, and a police officer who is signed in at the village's box.
type benchCounty struct {
	b      *testing.B
	nodes  []*Node
	client *http.Client
	url    string
	tokens []string // used in turn: a session may send only a hundred requests a second
	posts  int

	dial       func(ctx context.Context, network, addr string) (net.Conn, error)
	phone      *websocket.Conn // the officer's, or nil
	phoneBytes int
}

func newBenchCounty(b *testing.B) *benchCounty {
	made, err := MakeCounty(b.TempDir(), 8080, Tables{County: configs.County, Rules: configs.Rules})
	if err != nil {
		b.Fatal(err)
	}
	c := &benchCounty{b: b}
	m := &mesh{net: memnet.New(1), nodes: map[string]*Node{}}
	for _, cfg := range made[:3] {
		name := filepath.Base(cfg.Dir)
		host := m.net.Host(name)
		cfg.HTTP, cfg.Mesh, cfg.Links, cfg.Seeds = host.Addr(80), host.Addr(7000), LinksLAN, []string{m.net.Host(post).Addr(7000)}
		cfg.County, cfg.Rules = filepath.Join(cfg.Dir, config.CountyFile), filepath.Join(cfg.Dir, config.RulesFile)
		n, err := OpenIn(Environment{Network: host, Listen: m.listener(name), History: true}, cfg, zap.NewNop())
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { _ = n.Close() })
		m.nodes[name], c.nodes = n, append(c.nodes, n)
		if name == xinzhuang {
			c.url = "http://" + cfg.HTTP
			c.dial = func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) }
			c.client = &http.Client{Transport: &http.Transport{DialContext: c.dial}}
		}
	}
	for begun := time.Now(); !m.settled(); time.Sleep(20 * time.Millisecond) {
		if time.Since(begun) > time.Minute {
			b.Fatal("the stations have found no leader")
		}
	}
	for range 16 {
		c.tokens = append(c.tokens, c.post("/v1/session", map[string]any{"person": "officer-wang"}).Token)
	}
	return c
}

// connectPhone connects the officer's phone, which has full access. It decodes nothing: that would count for the stations.
func (c *benchCounty) connectPhone() {
	dialer := websocket.Dialer{Subprotocols: []string{"hive.v3"}, NetDialContext: c.dial}
	ws, _, err := dialer.DialContext(c.b.Context(), "ws"+strings.TrimPrefix(c.url, "http")+"/v1/live", nil)
	if err == nil {
		c.b.Cleanup(func() { _ = ws.Close() })
		err = ws.WriteJSON(api.HelloFrame{Type: "hello", Token: c.tokens[0], Device: "phone"})
	}
	if err != nil {
		c.b.Fatal(err)
	}
	c.phone = ws
}

// awaitPhone reads what the phone is sent, until that has a text.
func (c *benchCounty) awaitPhone(text string) {
	for c.phone != nil {
		_ = c.phone.SetReadDeadline(time.Now().Add(time.Minute))
		_, message, err := c.phone.ReadMessage()
		if err != nil {
			c.b.Fatal(err)
		}
		if c.phoneBytes += len(message); bytes.Contains(message, []byte(text)) {
			return
		}
	}
}

type benchAnswer struct {
	Token, Incident string
}

func (c *benchCounty) post(path string, body map[string]any) (out benchAnswer) {
	text, _ := json.Marshal(body)
	req, _ := http.NewRequestWithContext(c.b.Context(), http.MethodPost, c.url+path, bytes.NewReader(text))
	req.Header.Set("Content-Type", "application/json")
	if c.posts++; len(c.tokens) > 0 {
		req.Header.Set("Authorization", "Bearer "+c.tokens[c.posts%len(c.tokens)])
	}
	resp, err := c.client.Do(req)
	if err != nil {
		c.b.Fatal(err)
	}
	defer resp.Body.Close()
	if text, _ = io.ReadAll(resp.Body); resp.StatusCode >= 300 || json.Unmarshal(text, &out) != nil {
		c.b.Fatalf("%s: %d %s", path, resp.StatusCode, text)
	}
	return out
}

func (c *benchCounty) raise() string {
	return c.submit("/v1/alerts", map[string]any{"id": uuid.NewString(), "category": "missing", "place": map[string]any{"grid": "xinzhuang"}, "note": "老人走失"})
}

// submit makes an event, waits until every station has published and indexed it as recorded, and returns its incident.
func (c *benchCounty) submit(path string, body map[string]any) string {
	if body["kind"] == "clue" {
		body["seen_at"] = time.Now()
	}
	var shown []chan struct{}
	for _, n := range c.nodes {
		seen := make(chan struct{}, 1)
		shown = append(shown, seen)
		defer n.view.Watch(func(change api.Change) {
			if change.Incident == nil {
				return
			}
			for _, l := range change.Incident.Log[max(0, len(change.Incident.Log)-8):] { // stations add events of their own
				if l.Event.Client == body["id"] && !l.Provisional && len(seen) == 0 {
					seen <- struct{}{}
				}
			}
		})()
	}
	made := c.post(path, body)
	for k, n := range c.nodes {
		select {
		case <-shown[k]:
		case <-time.After(time.Minute):
			c.b.Fatalf("%s does not show %v as recorded", n.identity.Station, body)
		}
		if !n.archive.Indexed() {
			continue
		}
		if err := n.archive.Wait(c.b.Context()); err != nil {
			c.b.Fatal(err)
		}
	}
	return made.Incident
}
