package cluster

import (
	"strings"

	"hivemesh/alerts"
)

// TopicHandler takes a message from another station. topic is whole, with what follows its first slash. It must not block.
type TopicHandler func(topic string, from alerts.StationID, b []byte)

// HandleTopic registers h, before StartFollowing, for the messages of Cast and Send whose topic is name or begins with
// name and a slash. A topic has one handler.
func (c *Peer) HandleTopic(name string, h TopicHandler) {
	if c.topics[name] != nil || c.started.Load() {
		panic("cluster: topic " + name + " is registered twice, or too late")
	}
	c.topics[name] = h
}

// onCast delivers another station's soft state. What arrives before StartFollowing is dropped: nobody could answer it
// yet. So is a topic of a newer program.
func (c *Peer) onCast(topic string, from alerts.StationID, b []byte) {
	if !c.started.Load() {
		return
	}
	name, _, _ := strings.Cut(topic, "/")
	if h := c.topics[name]; h != nil {
		h(topic, from, b)
	} else if c.cfg.Events.Cast != nil {
		c.cfg.Events.Cast(topic, from, b)
	}
}
