// Package ntfy speaks the subscribe side of ntfy's protocol, so that the ntfy app rings a locked Android phone without
// Google and without an uplink.
//
// Nobody can publish here, and no message is stored: a Source says what is current. An open stream does not prove that
// a phone rang, because a frozen app keeps its socket. The topic is the subscriber's only secret: it is never logged and
// never part of an error, and other packages know it by its Key.
package ntfy

import (
	"crypto/rand"
	"crypto/sha256"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Prefix begins every topic, so that routers and proxies can tell topics from other paths.
const Prefix = "bell-"

// NewTopic returns a topic with at least 128 random bits.
func NewTopic() string { return Prefix + rand.Text() }

// Key stands for a topic without revealing it.
type Key = [32]byte

// KeyOf returns the SHA-256 of a topic.
func KeyOf(topic string) Key { return sha256.Sum256([]byte(topic)) }

// Link returns the address that subscribes the app to topic at the station with baseURL, under the name display. The
// app takes exactly one path segment, so a path of baseURL is left out.
func Link(baseURL, topic, display string) string {
	scheme, rest, _ := strings.Cut(baseURL, "://")
	host, _, _ := strings.Cut(rest, "/")
	query := url.Values{}
	if display != "" {
		query.Set("display", display)
	}
	if strings.EqualFold(scheme, "http") {
		query.Set("secure", "false")
	}
	link := url.URL{Scheme: "ntfy", Host: host, Path: "/" + topic, RawQuery: strings.ReplaceAll(query.Encode(), "+", "%20")}
	return link.String()
}

// Action is a button on a notification. It posts Body to Path or, with View, opens Path in the browser. A Path that
// begins with "/" gets the scheme and host by which the subscriber connected; any other is used as it is.
type Action struct {
	Label, Path, Body string
	View              bool
}

// Message is one notification. The app shows an ID once, even if several stations send it.
type Message struct {
	ID          string
	Time        time.Time
	Title, Text string
	Priority    int      // 1 (silent) to 5 (may ring without end); 0 is the app's default, 3
	Actions     []Action // the first three are sent

	// Neither is for a message that may ring without end: each can remove the notification while its sound goes on.
	Click    string // the URL that a touch opens
	Sequence string // the notification replaces an earlier one with the same sequence from the same station
}

// Source knows the subscribers and their messages. It is called from many goroutines, and may call the Server.
// If it has a method Now() time.Time, that dates the events that are no messages.
type Source interface {
	// Admits reports whether a topic exists. It is asked again at each keepalive.
	Admits(Key) bool
	// Messages returns all that is current. It is called for each poll, and for each stream right after the stream is
	// registered, so that a message is either in the result or reaches the stream through Deliver.
	Messages(Key) []Message
}

// Handles reports whether a request's path is one of the Server's: /TOPICS/json, /TOPICS/ws or /TOPICS/auth.
func Handles(path string) bool {
	_, _, ok := parsePath(path)
	return ok
}

// parsePath splits a path into our topics and the endpoint. The app joins all its topics at one server with commas, so
// a foreign one among them must not silence the others.
func parsePath(path string) (topics []string, endpoint string, ok bool) {
	path, rooted := strings.CutPrefix(path, "/")
	list, endpoint, _ := strings.Cut(path, "/")
	if !rooted || endpoint != "json" && endpoint != "ws" && endpoint != "auth" {
		return nil, "", false
	}
	for name := range strings.SplitSeq(list, ",") {
		if strings.HasPrefix(name, Prefix) && len(topics) < maxTopics && !slices.Contains(topics, name) {
			topics = append(topics, name)
		}
	}
	return topics, endpoint, len(topics) > 0
}
