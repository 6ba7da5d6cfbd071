// Package inputs lets buttons, sensors and other programs raise alerts. It keeps the county's table of inputs, decides which
// signals are one incident, and makes a small matter of a device that needs attention. The packages below it translate what
// devices send. Every alert enters through the same intake as a page's.
//
// The rule not to break: an input raises, and does nothing else. It never ends an alarm or closes an incident.
package inputs

import (
	"context"
	"crypto/sha256"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	Pending(alerts.CellID, alerts.IncidentID) []alerts.Event
	Read(alerts.CellID, func(*alerts.State)) bool
	Now() time.Time
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what a Receiver is made of.
type Config struct {
	Self    trust.Who
	Dir     string // the station's directory
	Peer    Peer
	Keyring *trust.Keyring
	County  *county.County
	People  *people.Registry
	View    *view.View
	Archive *archive.Archive
	Door    *submit.Door
	Intake  intake.Intake
	Monitor *monitor.Monitor

	// LAN returns the URL of the listener on the station's own network; empty: there is none.
	LAN func() string
	// Broker says whether the station has an MQTT broker, and whether that and its Zigbee gateway answer.
	Broker func() (has, up bool)
}

// Receiver takes the signals of this station's inputs and, at a post or centre, changes the county's table.
type Receiver struct {
	cfg      Config
	log      *zap.Logger
	reports  reports
	changing sync.Mutex // held while a change of the table is checked and made

	mu      sync.Mutex // never held while waiting
	index   index
	devices map[alerts.InputID]*device

	look, save chan struct{} // wake the goroutines of the same names
	stop       context.CancelFunc
	goroutines sync.WaitGroup
}

// index is the recorded table, and the directory from which it was made.
type index struct {
	of       *alerts.Directory
	at       time.Time // it is made anew from time to time, since a box may have become another's successor
	inputs   map[alerts.InputID]alerts.InputSet
	bySecret map[alerts.Hash]alerts.InputID
	own      []alerts.InputID // of this station
}

// New reads what the station knew of its devices before it stopped. It must be called before the cluster opens.
func New(cfg Config) *Receiver {
	rc := &Receiver{cfg: cfg, log: cfg.Monitor.Log().Named("inputs"), look: make(chan struct{}, 1), save: make(chan struct{}, 1)}
	rc.devices = rc.load()
	cfg.Peer.HandleTopic(askTopic, rc.receiveAsk)
	cfg.Peer.HandleTopic(reportTopic, rc.receiveReport)
	return rc
}

// Start watches the devices until Close.
func (rc *Receiver) Start() {
	var ctx context.Context
	ctx, rc.stop = context.WithCancel(context.Background())
	rc.goroutines.Go(func() { rc.watch(ctx) })
	rc.goroutines.Go(func() { rc.keepSaved(ctx) }) // on its own: no alarm waits for this file
}

// Close ends what Start began. The adapters must have stopped.
func (rc *Receiver) Close() error {
	rc.stop()
	rc.goroutines.Wait()
	return nil
}

func wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// recorded returns the table in force. It must not be changed.
func (rc *Receiver) recorded() index {
	d := rc.cfg.Peer.Directory()
	rc.mu.Lock()
	defer rc.mu.Unlock()
	if rc.index.of != d || time.Since(rc.index.at) > time.Minute {
		x := index{of: d, at: time.Now(), inputs: d.InputTable(), bySecret: map[alerts.Hash]alerts.InputID{}}
		for id, in := range x.inputs {
			if in.Mode == alerts.InputRevoked {
				continue
			}
			if x.bySecret[in.Secret] = id; rc.stationOf(in) == rc.cfg.Self.Station {
				x.own = append(x.own, id)
			}
		}
		rc.index = x
	}
	return rc.index
}

// stationOf returns the station that takes an input's signals: a box that was replaced hands its inputs on.
func (rc *Receiver) stationOf(in alerts.InputSet) alerts.StationID {
	return rc.cfg.County.CurrentHome(in.Settings.Station)
}

// waiting returns the changes that are not recorded yet and that the record would accept.
func (rc *Receiver) waiting() map[alerts.InputID]alerts.InputSet {
	out, home := map[alerts.InputID]alerts.InputSet{}, rc.cfg.Peer.HomeCell()
	for _, e := range rc.cfg.Peer.Pending(home, alerts.DirectoryID) {
		b, ok := e.Body.(*alerts.InputSet)
		if !ok || out[b.ID].Mode == alerts.InputRevoked {
			continue
		}
		by := rc.cfg.People.ActorContext(e)
		rc.cfg.Peer.Read(home, func(s *alerts.State) {
			if rc.cfg.County.Rules().Judge(s, e, by, rc.cfg.Peer.Now()).Accepted() {
				out[b.ID] = *b
			}
		})
	}
	return out
}

// own returns this station's inputs. A revocation counts before it is recorded; no other change does.
func (rc *Receiver) own() map[alerts.InputID]alerts.InputSet {
	if len(rc.recorded().own) == 0 {
		return nil
	}
	waiting, x := rc.waiting(), rc.recorded() // in this order, so that a change is in one of them
	out := make(map[alerts.InputID]alerts.InputSet, len(x.own))
	for _, id := range x.own {
		if waiting[id].Mode != alerts.InputRevoked {
			out[id] = x.inputs[id]
		}
	}
	return out
}

// BySecret returns the input of this station that has a secret, or an *api.Problem.
func (rc *Receiver) BySecret(secret string) (alerts.InputID, error) {
	x := rc.recorded()
	id, known := x.bySecret[sha256.Sum256([]byte(secret))]
	if !known {
		return "", unknownSecret()
	}
	if at := rc.stationOf(x.inputs[id]); at != rc.cfg.Self.Station {
		return "", api.NewProblem(http.StatusMisdirectedRequest, "other_station", "this input belongs to station "+string(at), "send to that station's address").
			InChinese("这台设备属于站点 " + string(at) + "，请改用那个站点的地址")
	}
	if _, inForce := rc.own()[id]; !inForce {
		return "", unknownSecret()
	}
	return id, nil
}

func unknownSecret() error {
	return api.NewProblem(http.StatusNotFound, "unknown_input", "no input has this URL: it is mistyped or revoked, or has not reached this station yet",
		"compare the URL, or ask an admin for a new one").InChinese("没有这个接入地址：可能抄错了、已经停用，或者还没有同步到本站。请核对地址，或请管理员重新生成")
}

// Drop counts a message, or a part of one, that an adapter has not handed on. reason is a fixed word.
func (rc *Receiver) Drop(reason string) { rc.cfg.Monitor.Dropped(way, reason) }

// Topics returns this station's inputs that have an MQTT topic, by topic.
func (rc *Receiver) Topics() map[string]alerts.InputID {
	out := map[string]alerts.InputID{}
	for id, in := range rc.own() {
		if t := in.Settings.Topic; t != "" && (out[t] == "" || id < out[t]) { // two posts may have added one topic at once
			out[t] = id
		}
	}
	return out
}
