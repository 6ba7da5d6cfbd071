package pairing

import (
	"encoding/json"
	"maps"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// A post tells each other one its key advertise until that has answered with its own. The key changes only with a restart.
	tellTopic, answerTopic = "advertise", "advertise-answer"
	tellAgain              = 2 * time.Second

	namesFile     = "advertised.json"
	maxAdvertised = 260 // bytes: a DNS name and a port
)

// Advertised holds the key advertise of other posts and centres, as host:port. Gossip has only the IP address behind it, which a
// box in storage may outlast.
type Advertised map[alerts.StationID]string

// LoadAdvertised returns what the station in dir was told. If the file is missing or damaged, the station learns it again.
func LoadAdvertised(dir string) (all Advertised) {
	b, err := os.ReadFile(filepath.Join(dir, namesFile))
	if err != nil || json.Unmarshal(b, &all) != nil || all == nil {
		return Advertised{}
	}
	return all
}

// names keeps Advertised at a post or centre.
type names struct {
	cfg Config

	mu       sync.Mutex
	all      Advertised
	unsaved  bool
	answered map[alerts.StationID]bool // since this station's start
}

func newNames(cfg Config) *names {
	n := &names{cfg: cfg, all: LoadAdvertised(cfg.Station.Dir), answered: map[alerts.StationID]bool{}}
	cfg.Peer.HandleTopic(tellTopic, n.receive)
	cfg.Peer.HandleTopic(answerTopic, n.receive)
	return n
}

func (n *names) isPost(s alerts.StationID) bool {
	kind, _ := n.cfg.Keyring.Kind(s)
	return kind.Trusted()
}

func (n *names) send(topic string, to ...alerts.StationID) {
	b, _ := json.Marshal(n.cfg.Station.Advertised()) // a string always encodes
	n.cfg.Peer.Cast(alerts.PriorityStatistic, topic, b, to...)
}

func (n *names) receive(topic string, from alerts.StationID, b []byte) {
	var name string
	if !n.isPost(from) || json.Unmarshal(b, &name) != nil {
		return
	}
	if _, _, err := net.SplitHostPort(name); err != nil || len(name) > maxAdvertised {
		name = ""
	}
	if topic == tellTopic {
		n.send(answerTopic, from)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.answered[from] = n.answered[from] || topic == answerTopic
	if n.all[from] != name {
		n.all[from], n.unsaved = name, true
	}
}

func (n *names) known() Advertised {
	n.mu.Lock()
	defer n.mu.Unlock()
	return maps.Clone(n.all)
}

// exchange tells the posts that have not answered, and saves what is new.
func (n *names) exchange() {
	var to []alerts.StationID
	others := n.cfg.Peer.Members()[1:]
	n.mu.Lock()
	for _, m := range others {
		if m.Alive && m.Format >= alerts.FormatGrids && m.Kind.Trusted() && !n.answered[m.Station] {
			to = append(to, m.Station)
		}
	}
	unsaved := n.unsaved
	n.unsaved = false
	n.mu.Unlock()
	n.send(tellTopic, to...)
	if !unsaved {
		return
	}
	b, _ := json.Marshal(n.known()) // strings always encode
	if err := disk.WriteFile(filepath.Join(n.cfg.Station.Dir, namesFile), b, 0o600); err != nil {
		n.cfg.Log.Warn("could not save the names of other posts; hive preparation gives their IP addresses", zap.Error(err))
	}
}

// ExchangeNames keeps the other posts and centres informed of this one's advertised name, and learns theirs, until stop is called.
func (o *Office) ExchangeNames() (stop func() error) {
	stopped := make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		for {
			select {
			case <-stopped:
				return
			case <-time.After(tellAgain):
				o.names.exchange()
			}
		}
	})
	return func() error {
		close(stopped)
		running.Wait()
		return nil
	}
}
