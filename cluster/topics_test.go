package cluster

import (
	"fmt"
	"slices"
	"testing"

	"hivemesh/alerts"
)

func TestATopicReachesItsHandlerAlone(t *testing.T) {
	var heard []string
	as := func(who string) TopicHandler {
		return func(topic string, from alerts.StationID, b []byte) {
			heard = append(heard, fmt.Sprintf("%s: %s from %s, %s", who, topic, from, b))
		}
	}
	c := &Peer{topics: map[string]TopicHandler{}}
	c.HandleTopic("positions", as("map"))
	c.onCast("positions", "xinzhuang", []byte("before the start"))
	c.started.Store(true)
	c.onCast("positions", "xinzhuang", []byte("plain"))
	c.onCast("positions/2", "zhangyong", []byte("a part"))
	c.onCast("weather", "xinzhuang", []byte("of a newer program"))
	c.cfg.Events.Cast = as("rest")
	c.onCast("positions/3", "xinzhuang", []byte("once"))
	c.onCast("positions2", "xinzhuang", []byte("another name"))

	want := []string{
		"map: positions from xinzhuang, plain",
		"map: positions/2 from zhangyong, a part",
		"map: positions/3 from xinzhuang, once",
		"rest: positions2 from xinzhuang, another name",
	}
	if !slices.Equal(heard, want) {
		t.Errorf("heard %q, want %q", heard, want)
	}
}

// The handlers are read without a lock once the peer has started.
func TestATopicIsRegisteredOnceAndBeforeTheStart(t *testing.T) {
	c := &Peer{topics: map[string]TopicHandler{}}
	refused := func(name string) (yes bool) {
		defer func() { yes = recover() != nil }()
		c.HandleTopic(name, func(string, alerts.StationID, []byte) {})
		return false
	}
	if refused("positions") || !refused("positions") {
		t.Error("a topic must take its first handler, and no second one")
	}
	c.started.Store(true)
	if !refused("weather") {
		t.Error("a handler was taken after the start")
	}
}
