package main

import (
	"bufio"
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/ntfy"
)

const (
	// pushPause lets a server finish its writing before the other is measured.
	pushPause = 100 * time.Millisecond
	// memoryPause is how long after the last subscription memory is read, as in hive bench.
	memoryPause = 5 * time.Second
	// devicesEach is how many subscriptions a person has in a crowd: a register cannot hold 5,000 people beside the desk.
	devicesEach = 2
)

// BenchmarkPush times an alarm from its POST at a kiosk until the last subscriber has its line, and in turn with each a
// message from its POST at ntfy's own server until the last subscriber there has it. Both servers are processes of their
// own, with their files in the temporary directory. It reports medians, and the resident memory that subscribing added.
func BenchmarkPush(b *testing.B) {
	for _, subscriptions := range []int{1, 5000} {
		b.Run(fmt.Sprint(subscriptions), func(b *testing.B) { benchmarkPush(b, subscriptions) })
	}
}

func benchmarkPush(b *testing.B, subscriptions int) {
	server, topicURL := startNtfyServer(b)
	people, topics := volunteersWithAddresses(subscriptions)
	post := startLonePost(b, people...)
	ourCrowd := subscribeCrowd(b, post.process, subscriptions, func(k int) string { return post.url + "/" + topics[k] })
	theirCrowd := subscribeCrowd(b, server, subscriptions, func(int) string { return topicURL })
	var ours, theirs []time.Duration
	for b.Loop() {
		kiosk := post.atKiosk() // a session's rate is limited
		var in alerts.IncidentID
		ours = append(ours, ourCrowd.time(func() { in = post.raise(kiosk, "help") }))
		ourCrowd.time(func() { post.decide(in, &alerts.StoodDown{}) })
		theirs = append(theirs, theirCrowd.time(func() { publishAlarm(b, topicURL) }))
	}
	median := func(all []time.Duration) float64 { slices.Sort(all); return all[len(all)/2].Seconds() * 1e3 }
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(ours), "station-ms")
	b.ReportMetric(median(theirs), "ntfy-ms")
	b.ReportMetric(median(ours)/median(theirs), "ratio")
	if subscriptions > 1 {
		b.ReportMetric(ourCrowd.megabytes, "station-MB")
		b.ReportMetric(theirCrowd.megabytes, "ntfy-MB")
	}
}

func volunteersWithAddresses(n int) (people []api.PersonChange, topics []string) {
	for range n {
		topics = append(topics, ntfy.NewTopic())
	}
	for own := range slices.Chunk(topics, devicesEach) {
		var addresses []alerts.PushAddress
		for k, topic := range own {
			addresses = append(addresses, alerts.PushAddress{Hash: ntfy.KeyOf(topic), Device: fmt.Sprint(api.PushDevicePrefix, k), Since: time.Now().UTC()})
		}
		p := volunteerNamed(fmt.Sprint("志愿者", len(people)))
		p.AddPush = &addresses
		people = append(people, p)
	}
	return people, topics
}

// startNtfyServer runs ntfy with a cache file, as a county would, and without its limits for one visitor.
func startNtfyServer(b *testing.B) (server *process, topicURL string) {
	program, dir, at := ntfyProgram(b), b.TempDir(), fmt.Sprint("127.0.0.1:", freePorts(b))
	config := fmt.Sprintf("listen-http: %q\ncache-file: %q\nvisitor-subscription-limit: 10000\nvisitor-request-limit-exempt-hosts: 127.0.0.1\n",
		at, filepath.Join(dir, "cache.db"))
	if err := os.WriteFile(filepath.Join(dir, "server.yml"), []byte(config), 0o600); err != nil {
		b.Fatal(err)
	}
	server = startProcess(b, program, "serve", "--config", filepath.Join(dir, "server.yml"))
	until(b, pushWait, "ntfy answers", func() bool {
		resp, err := http.Get("http://" + at + "/v1/health")
		return err == nil && resp.Body.Close() == nil
	})
	return server, "http://" + at + "/alarms"
}

// publishAlarm publishes a message like the station's.
func publishAlarm(b *testing.B, topicURL string) {
	req, err := http.NewRequest(http.MethodPost, topicURL, strings.NewReader("能帮就去。不要转发求助人的信息。"))
	if err != nil {
		b.Fatal(err)
	}
	button := "http, %s, http://127.0.0.1/bell-answer, body=" + strings.Repeat("x", 100)
	req.Header = http.Header{"Title": {"【蜂巢报警】附近有人求助"}, "Priority": {"5"}, "Actions": {fmt.Sprintf(button+"; "+button, "我去", "去不了")}}
	resp, err := http.DefaultClient.Do(req)
	if err != nil || resp.StatusCode != http.StatusOK {
		b.Fatal(resp, err)
	}
	_, _ = new(bytes.Buffer).ReadFrom(resp.Body) // so that the connection is used again
	resp.Body.Close()
}

// crowd is the JSON streams at one server.
type crowd struct {
	b         *testing.B
	arrivals  chan time.Time // of messages; it has room for one of each stream
	megabytes float64
}

func subscribeCrowd(b *testing.B, server *process, n int, topicURL func(k int) string) *crowd {
	time.Sleep(memoryPause)
	c, before := &crowd{b: b, arrivals: make(chan time.Time, n)}, residentMegabytes(b, server)
	streams := &http.Client{Transport: &http.Transport{}}
	for k := range n {
		resp, err := streams.Get(topicURL(k) + "/json")
		if err != nil || resp.StatusCode != http.StatusOK {
			b.Fatal(resp, err)
		}
		go func() { // ends with the server
			defer resp.Body.Close()
			for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
				if bytes.Contains(lines.Bytes(), []byte(`"event":"message"`)) {
					c.arrivals <- time.Now()
				}
			}
		}()
	}
	time.Sleep(memoryPause)
	c.megabytes = residentMegabytes(b, server) - before
	return c
}

// time returns how long after the beginning of send the last stream had a message.
func (c *crowd) time(send func()) (took time.Duration) {
	if time.Sleep(pushPause); len(c.arrivals) > 0 {
		c.b.Fatal("a message arrived that was not expected, and would be timed as the next")
	}
	begin, late := time.Now(), time.After(pushWait)
	send()
	for k := range cap(c.arrivals) {
		select {
		case at := <-c.arrivals:
			took = max(took, at.Sub(begin))
		case <-late:
			c.b.Fatalf("%d of %d subscribers got the message", k, cap(c.arrivals))
		}
	}
	return took
}

// residentMegabytes leaves out mapped files.
func residentMegabytes(b *testing.B, p *process) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Process.Pid))
	if err != nil {
		b.Skip("memory is read from /proc: ", err)
	}
	_, rest, _ := strings.Cut(string(status), "RssAnon:")
	var kibibytes float64
	if _, err := fmt.Sscan(rest, &kibibytes); err != nil {
		b.Fatal(err)
	}
	return kibibytes * 1024 / 1e6
}
