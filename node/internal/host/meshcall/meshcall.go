// Package meshcall lets a post or centre ask another station a question and wait for its answer, also behind NAT. Questions
// and answers are soft state of the lowest priority, so every alarm overtakes them.
//
// The rule not to break: only posts and centres are served, since a stolen box must not command others. A question may arrive
// twice, or hours late after a broken link: one that changes something must prove that it is fresh.
package meshcall

import (
	"context"
	"crypto/rand"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/wire"
)

// askTimes is how often a question is sent in all, since it may be lost.
const askTimes = 3

// Peer is what this package needs of the cluster.
type Peer interface {
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what a Caller is made of.
type Config struct {
	Self    alerts.StationID
	Peer    Peer
	Trusted func(alerts.StationID) bool // by its certificate, it is a post or centre
	Topic   string
	Again   time.Duration // how long to wait before a question is repeated
}

// Caller asks and serves questions of type Q, whose answers have type A. Both travel as CBOR, within pending.MaxCast.
type Caller[Q, A any] struct {
	cfg   Config
	serve func(Q, func(A))

	mu      sync.Mutex
	waiting map[call]chan A
}

// call is one question. Its id follows the topic after a slash, so that no message replaces another.
type call struct {
	to alerts.StationID
	id string
}

// New registers the topic. serve must not block; it may reply later, or never.
func New[Q, A any](cfg Config, serve func(question Q, reply func(A))) *Caller[Q, A] {
	c := &Caller[Q, A]{cfg: cfg, serve: serve, waiting: map[call]chan A{}}
	cfg.Peer.HandleTopic(cfg.Topic, c.receiveQuestion)
	cfg.Peer.HandleTopic(c.answerTopic(), c.receiveAnswer)
	return c
}

func (c *Caller[Q, A]) answerTopic() string { return c.cfg.Topic + "-answer" }

// Ask returns the answer of a station, which may be this one.
func (c *Caller[Q, A]) Ask(ctx context.Context, to alerts.StationID, question Q) (answer A, answered bool) {
	key, answers := call{to, rand.Text()}, make(chan A, 1)
	c.mu.Lock()
	c.waiting[key] = answers
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.waiting, key)
	}()
	for n := 0; n < askTimes && ctx.Err() == nil; n++ {
		if to == c.cfg.Self {
			c.serve(question, func(a A) { c.deliver(key, a) })
		} else {
			c.send(c.cfg.Topic, key, question)
		}
		select {
		case answer = <-answers:
			return answer, true
		case <-time.After(c.cfg.Again):
		case <-ctx.Done():
		}
	}
	return answer, false
}

func (c *Caller[Q, A]) send(topic string, key call, body any) {
	if b, err := wire.Canonical.Marshal(body); err == nil { // plain structs always encode
		c.cfg.Peer.Cast(alerts.PriorityStatistic, topic+"/"+key.id, b, key.to)
	}
}

func (c *Caller[Q, A]) receiveQuestion(topic string, from alerts.StationID, b []byte) {
	var question Q
	_, id, _ := strings.Cut(topic, "/")
	if c.cfg.Trusted(from) && wire.Tolerant.Unmarshal(b, &question) == nil {
		c.serve(question, func(a A) { c.send(c.answerTopic(), call{from, id}, a) })
	}
}

func (c *Caller[Q, A]) receiveAnswer(topic string, from alerts.StationID, b []byte) {
	var answer A
	_, id, _ := strings.Cut(topic, "/")
	if wire.Tolerant.Unmarshal(b, &answer) == nil {
		c.deliver(call{from, id}, answer)
	}
}

func (c *Caller[Q, A]) deliver(key call, answer A) {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case c.waiting[key] <- answer:
	default: // nobody waits, or it answers a repeat
	}
}
