// Package alertmanager reads what Prometheus's Alertmanager posts to a webhook; Grafana posts the same. It posts a whole group
// of alerts whenever one of them begins or ends.
//
// The rule not to break: the end of an alert raises nothing, but an alert that begins in the same message is never lost with it.
package alertmanager

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
)

const (
	firing, resolved = "firing", "resolved"

	// maxRemembered bounds a Memory. When it is full it starts anew.
	maxRemembered = 10000
)

// Group is one message. The zero value is a message of another program.
type Group struct {
	status, summary string
	firing          []alert // the latest first
	ended           int
	partial         bool // it has more alerts than were read
}

type alert struct {
	Status      string            `json:"status"`
	Labels      map[string]string `json:"labels"`
	Annotations map[string]string `json:"annotations"`
	StartsAt    time.Time         `json:"startsAt"`
}

// Parse reads a JSON object member by member, so that what comes before a cut still counts.
func Parse(object string) (g Group) {
	d := json.NewDecoder(strings.NewReader(object))
	_, err := d.Token() // the brace that it begins with
	for err == nil && d.More() {
		var name json.Token
		if name, err = d.Token(); err == nil {
			err = g.readMember(name, d)
		}
	}
	g.partial = g.partial || err != nil
	slices.SortStableFunc(g.firing, func(a, b alert) int { return b.StartsAt.Compare(a.StartsAt) })
	return g
}

// readMember leaves out a value of another type than Alertmanager's.
func (g *Group) readMember(name json.Token, d *json.Decoder) error {
	if name == "alerts" {
		return g.readAlerts(d)
	}
	var value any
	err := d.Decode(&value)
	switch name {
	case "status":
		g.status, _ = value.(string)
	case "commonAnnotations":
		common, _ := value.(map[string]any)
		g.summary, _ = common["summary"].(string)
	case "truncatedAlerts":
		left, _ := value.(float64)
		g.partial = left > 0
	}
	return err
}

func (g *Group) readAlerts(d *json.Decoder) error {
	if first, err := d.Token(); first != json.Delim('[') {
		return cmp.Or(err, errors.New("alerts is no list"))
	}
	for d.More() {
		var a alert
		if err := d.Decode(&a); err != nil {
			return err
		}
		if a.Status == resolved {
			g.ended++
		} else {
			g.firing = append(g.firing, a)
		}
	}
	_, err := d.Token()
	return err
}

// Resolved reports whether the message is an all-clear.
func (g Group) Resolved() bool { return g.status == resolved }

// Words returns a line for each alert that fires, the latest first, since a long note is cut. A group has a summary of its own
// only while all its alerts have the same. It returns "" for a message of another program.
func (g Group) Words() string {
	if g.status != firing {
		return ""
	}
	var lines []string
	for _, a := range g.firing {
		if line := a.words(); line != "" {
			lines = append(lines, line)
		}
	}
	if !slices.ContainsFunc(lines, func(line string) bool { return strings.HasPrefix(line, g.summary) }) {
		lines = slices.Insert(lines, 0, g.summary)
	}
	return strings.Join(lines, "\n")
}

// words has the labels, since they alone may say where it is.
func (a alert) words() string {
	what := cmp.Or(a.Annotations["summary"], a.Annotations["description"], a.Annotations["message"])
	var labels []string
	for _, name := range slices.Sorted(maps.Keys(a.Labels)) {
		labels = append(labels, name+"="+a.Labels[name])
	}
	if len(labels) == 0 {
		return what
	}
	return what + "（" + strings.Join(labels, " ") + "）"
}

// Memory knows the alerts that have reached the desk. After a restart it knows none, and an alert that still fires counts as
// new. The zero value is ready for use, by any goroutine.
type Memory struct {
	mu    sync.Mutex
	known map[[sha256.Size]byte]bool
}

func (a alert) key(of alerts.InputID) [sha256.Size]byte {
	return sha256.Sum256(fmt.Appendf(nil, "%s %q %d", of, a.Labels, a.StartsAt.UnixNano()))
}

// Remember notes that the alerts of a message have reached the desk.
func (m *Memory) Remember(of alerts.InputID, g Group) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.known == nil || len(m.known) >= maxRemembered {
		m.known = map[[sha256.Size]byte]bool{}
	}
	for _, a := range g.firing {
		m.known[a.key(of)] = true
	}
}

// OnlyEnds reports whether the only news of a message is that some of its alerts have ended. Its status is still firing then.
func (m *Memory) OnlyEnds(of alerts.InputID, g Group) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	isNew := func(a alert) bool { return !m.known[a.key(of)] }
	return g.ended > 0 && len(g.firing) > 0 && !g.partial && !slices.ContainsFunc(g.firing, isNew)
}
