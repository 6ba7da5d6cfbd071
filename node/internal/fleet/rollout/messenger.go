package rollout

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/cluster/wire"
	"hivemesh/node/release"
)

const (
	topic         = "rollout"
	reportTopic   = topic + "/report"
	overviewTopic = topic + "/overview" // asks the coordinator for all reports
	votesTopic    = topic + "/votes"    // asks a voter in which cells it works without the asker
	answerTopic   = topic + "/answer"   // followed by question and part, so that no answer replaces another

	// A report is repeated for a coordinator that has restarted: soon while that may wait for it.
	repeatSoon, repeatLater = 15 * time.Second, 2 * time.Minute
	// reportLife is how long a report counts.
	reportLife = 5 * time.Minute
	// answerTime bounds the wait for answers.
	answerTime = 5 * time.Second
	// reportsPerPart keeps an answer within pending.MaxCast, however long its reports are.
	reportsPerPart = 16

	// The bounds of a report: bytes of a code or id and of the installer's words, and the length of its lists.
	maxCode, maxDetail, maxListed = 96, 400, 4
)

// heard is a report as another station has it.
type heard struct {
	report
	at time.Time
}

type relayed struct {
	Station alerts.StationID `cbor:"1,keyasint"`
	Report  report           `cbor:"2,keyasint"`
	Age     time.Duration    `cbor:"3,keyasint"`
}

// message is a question, or part of its answer.
type message struct {
	Question uint64          `cbor:"1,keyasint"`
	Parts    int             `cbor:"2,keyasint,omitempty"`
	Reports  []relayed       `cbor:"3,keyasint,omitempty"`
	Votes    []alerts.CellID `cbor:"4,keyasint,omitempty"`
}

// messenger carries reports to the coordinator, and questions between stations.
type messenger struct {
	self    alerts.StationID
	records Records
	mesh    Mesh

	told   heard // used by tell only
	toldTo alerts.StationID

	mu      sync.Mutex
	reports map[alerts.StationID]heard
	waiting map[uint64]func(from alerts.StationID, m message) // by question; called with mu held
}

func newMessenger(cfg Config) *messenger {
	m := &messenger{
		self: cfg.Self, records: cfg.Records, mesh: cfg.Mesh,
		reports: map[alerts.StationID]heard{}, waiting: map[uint64]func(alerts.StationID, message){},
	}
	cfg.Mesh.HandleTopic(topic, m.receive)
	return m
}

// coordinatorOf returns the post or centre that coordinates, as far as this station can tell. Every station keeps a stream to
// the county's centre anyway.
func coordinatorOf(records Records) (best alerts.StationID) {
	bestIsCentre := false
	for _, m := range records.Members() {
		if !m.Alive || !m.Kind.Trusted() || m.Format < alerts.FormatRollout || !records.IsPost(m.Station) {
			continue
		}
		if isCentre := m.Kind == alerts.CountyOffice; best == "" || isCentre && !bestIsCentre || isCentre == bestIsCentre && m.Station < best {
			best, bestIsCentre = m.Station, isCentre
		}
	}
	return best
}

// tell sends this station's report if that is due. Once the record says that it has kept the release, it sends nothing.
func (m *messenger) tell(r *alerts.Rollout, own report) {
	m.mu.Lock()
	m.reports[m.self] = heard{own, time.Now()}
	m.mu.Unlock()
	if own.State == kept && r.Outcomes[m.self].Result == alerts.UpgradeKept {
		return
	}
	to, repeat := coordinatorOf(m.records), repeatLater
	if own.State == ready || own.State == kept || slices.Contains(r.Wave, m.self) {
		repeat = repeatSoon
	}
	if to == "" || to == m.self || to == m.toldTo && time.Since(m.told.at) < repeat && reflect.DeepEqual(own, m.told.report) {
		return
	}
	m.told, m.toldTo = heard{own, time.Now()}, to
	m.send(reportTopic, own, to)
}

func (m *messenger) send(topic string, body any, to ...alerts.StationID) {
	if b, err := wire.Canonical.Marshal(body); err == nil { // these types always encode
		m.mesh.Cast(alerts.PriorityStatistic, topic, b, to...)
	}
}

// current returns the reports that count in a rollout.
func (m *messenger) current(r *alerts.Rollout) map[alerts.StationID]heard {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[alerts.StationID]heard{}
	for s, h := range m.reports {
		if h.Attempt == r.Attempt && time.Since(h.at) < reportLife {
			out[s] = h
		}
	}
	return out
}

func (m *messenger) receive(topic string, from alerts.StationID, b []byte) {
	if topic == reportTopic {
		var r report
		if m.records.IsPost(m.self) && wire.Tolerant.Unmarshal(b, &r) == nil {
			m.mu.Lock()
			m.reports[from] = heard{r.bounded(), time.Now()}
			m.mu.Unlock()
		}
		return
	}
	var in message
	if wire.Tolerant.Unmarshal(b, &in) != nil {
		return
	}
	switch {
	case topic == votesTopic:
		m.send(answerTopic, message{Question: in.Question, Votes: m.worksWithout(from)}, from)
	case topic == overviewTopic && m.records.IsPost(from):
		m.sendOverview(from, in.Question)
	case strings.HasPrefix(topic, answerTopic):
		m.mu.Lock()
		if take := m.waiting[in.Question]; take != nil {
			take(from, in)
		}
		m.mu.Unlock()
	}
}

// worksWithout returns the cells in which this station votes, and has a leader other than the asker.
func (m *messenger) worksWithout(asker alerts.StationID) (out []alerts.CellID) {
	for _, id := range m.records.KnownCells() {
		s, _ := m.records.Status(id)
		if s.Role != record.Follower && s.Err == nil && s.Leader != "" && s.Leader != asker {
			out = append(out, id)
		}
	}
	return out
}

func (m *messenger) sendOverview(to alerts.StationID, question uint64) {
	r := m.records.Directory().Offered()
	if r == nil {
		return
	}
	var all []relayed
	for s, h := range m.current(r) {
		all = append(all, relayed{s, h.report, time.Since(h.at)})
	}
	parts := max((len(all)+reportsPerPart-1)/reportsPerPart, 1)
	for k := range parts {
		some := all[k*reportsPerPart : min((k+1)*reportsPerPart, len(all))]
		m.send(fmt.Sprintf("%s/%d", answerTopic, k), message{Question: question, Parts: parts, Reports: some}, to)
	}
}

// ask sends a question, and passes the answers of those asked to take, with mu held, until that has enough or the time is over.
func (m *messenger) ask(ctx context.Context, topic string, to []alerts.StationID, take func(alerts.StationID, message) (enough bool)) {
	ctx, done := context.WithTimeout(ctx, answerTime)
	defer done()
	question := rand.Uint64()
	m.mu.Lock()
	m.waiting[question] = func(from alerts.StationID, in message) {
		if slices.Contains(to, from) && take(from, in) {
			done()
		}
	}
	m.mu.Unlock()
	m.send(topic, message{Question: question}, to...)
	<-ctx.Done()
	m.mu.Lock()
	delete(m.waiting, question)
	m.mu.Unlock()
}

// confirmVoters asks the other voters of these cells in which they work without this station. Gossip takes most of a minute to
// notice a dead station, and never notices that two others have lost each other.
func (m *messenger) confirmVoters(ctx context.Context, cells []cell) map[alerts.StationID][]alerts.CellID {
	var others []alerts.StationID
	for _, c := range cells {
		for _, v := range c.voters {
			if v != m.self && !slices.Contains(others, v) {
				others = append(others, v)
			}
		}
	}
	confirmed := map[alerts.StationID][]alerts.CellID{}
	if len(others) > 0 {
		m.ask(ctx, votesTopic, others, func(from alerts.StationID, in message) bool {
			confirmed[from] = in.Votes
			return len(confirmed) == len(others)
		})
	}
	return confirmed
}

// refresh gets the coordinator's reports, if that is another station.
func (m *messenger) refresh(ctx context.Context) {
	at := coordinatorOf(m.records)
	if at == "" || at == m.self {
		return
	}
	got := 0
	m.ask(ctx, overviewTopic, []alerts.StationID{at}, func(_ alerts.StationID, in message) bool {
		for _, one := range in.Reports {
			if h := (heard{one.Report.bounded(), time.Now().Add(-max(one.Age, 0))}); h.at.After(m.reports[one.Station].at) {
				m.reports[one.Station] = h
			}
		}
		got++
		return got >= in.Parts
	})
}

// bounded returns a report that is short and printable, whatever a station sent.
func (r report) bounded() report {
	r.State, r.Reason = state(plain(string(r.State), maxCode)), release.Reason(plain(string(r.Reason), maxCode))
	r.Running, r.Detail = plain(r.Running, maxCode), plain(r.Detail, maxDetail)
	r.Votes, r.Awaits = plainList(r.Votes), plainList(r.Awaits)
	return r
}

func plain(s string, most int) string {
	return strings.Map(func(c rune) rune {
		if !unicode.IsPrint(c) {
			return -1
		}
		return c
	}, strings.ToValidUTF8(s[:min(len(s), most)], ""))
}

func plainList[T ~string](list []T) (out []T) {
	for _, s := range list[:min(len(list), maxListed)] {
		out = append(out, T(plain(string(s), maxCode)))
	}
	return out
}
