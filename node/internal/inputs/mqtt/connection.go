package mqtt

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"maps"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	paho "github.com/eclipse/paho.mqtt.golang"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// connectWait limits an attempt to connect. The broker is on the site's own network.
	connectWait = 5 * time.Second
	// keepAlive is after how much quiet the broker is pinged, and answerWait how long it may take to answer anything.
	keepAlive, answerWait = 10 * time.Second, 10 * time.Second
	// leaveWait is how long a connection that ends may take to send its last acknowledgements.
	leaveWait = api.KeepWait + 100*time.Millisecond
	// askAgain is when a refused subscription is tried again: somebody may have corrected the broker's rules.
	askAgain = 5 * time.Second

	mqtt311     = 4 // the protocol level
	atLeastOnce = 1 // QoS; a higher code than 2 in a SUBACK is a refusal
)

// connection is one connection to the broker. Each has a paho client of its own, which does not reconnect: paho's own loop
// cannot be stopped while it dials or sleeps.
type connection struct {
	*Client
	paho paho.Client
	lost chan error

	// Only follow uses these.
	topics  map[string]alerts.InputID // as last subscribed
	granted map[string]bool           // by subscription; false: refused
	askedAt time.Time

	mu       sync.Mutex      // guards what follows
	gateways map[string]bool // whether each is online, by the topic of its state
	arrived  map[string]bool // topics of the messages since the last look
}

// connectAndFollow returns why the connection failed or ended.
func (c *Client) connectAndFollow(ctx context.Context) error {
	n := &connection{Client: c, lost: make(chan error, 1), granted: map[string]bool{}, gateways: map[string]bool{}, arrived: map[string]bool{}}
	socket, err := dial(ctx, c.broker)
	if err != nil {
		return err
	}
	defer socket.Close()
	// A broker that hangs must not keep the station from stopping.
	defer context.AfterFunc(ctx, func() { time.AfterFunc(leaveWait, func() { _ = socket.Close() }) })()
	n.paho = paho.NewClient(n.options(socket))
	connected := n.paho.Connect()
	if connected.Wait(); connected.Error() != nil {
		return connected.Error()
	}
	err = n.follow(ctx)
	if ctx.Err() != nil {
		c.inbox.close() // first, so that the message in hand is still acknowledged
	}
	n.paho.Disconnect(uint(leaveWait.Milliseconds()))
	return err
}

// dial uses no proxy, whatever the environment says.
func dial(ctx context.Context, broker *url.URL) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectWait)
	defer cancel()
	if broker.Scheme == "mqtts" {
		return new(tls.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(broker.Hostname(), cmp.Or(broker.Port(), "8883")))
	}
	return new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(broker.Hostname(), cmp.Or(broker.Port(), "1883")))
}

// options sets no largest packet: paho would end the connection, and the broker send the same message first on the next.
func (n *connection) options(socket net.Conn) *paho.ClientOptions {
	password, _ := n.broker.User.Password()
	o := paho.NewClientOptions().SetProtocolVersion(mqtt311).SetClientID(clientID(n.cfg.County, n.cfg.Station)).
		SetUsername(n.broker.User.Username()).SetPassword(password).
		SetCleanSession(false).SetAutoAckDisabled(true).SetAutoReconnect(false).
		SetConnectTimeout(connectWait).SetKeepAlive(keepAlive).SetPingTimeout(answerWait).
		SetCustomOpenConnectionFn(func(*url.URL, paho.ClientOptions) (net.Conn, error) { return socket, nil }).
		SetConnectionLostHandler(func(_ paho.Client, err error) { n.lost <- err }).
		SetDefaultPublishHandler(n.receive) // what the broker has queued comes before any subscription
	o.Servers = []*url.URL{{Scheme: n.broker.Scheme, Host: n.broker.Host}}
	return o
}

// receive is called for one message after the other.
func (n *connection) receive(_ paho.Client, m paho.Message) {
	n.mu.Lock()
	n.arrived[m.Topic()] = true
	if strings.HasSuffix(m.Topic(), gatewaySuffix) {
		if online, said := readOnline(m.Payload()); said {
			n.gateways[m.Topic()] = online
		} else {
			delete(n.gateways, m.Topic())
		}
	}
	n.mu.Unlock()
	n.inbox.receive(m)
}

// follow keeps the subscriptions as the table of inputs wants them. It makes all of them anew on each connection: a broker that
// has kept the session may have kept an old state of it.
func (n *connection) follow(ctx context.Context) error {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		if topics := n.cfg.Inputs.Topics(); !maps.Equal(topics, n.topics) || time.Since(n.askedAt) > askAgain {
			n.topics, n.askedAt = topics, time.Now()
			wanted := subscriptions(topics)
			if err := n.subscribe(ctx, wanted); err != nil {
				return err
			}
			if err := n.unsubscribe(ctx, wanted); err != nil {
				return err
			}
		}
		n.status.set(n.obstacle(), nil)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-n.lost:
			return err
		case <-tick.C:
		}
	}
}

func subscriptions(topics map[string]alerts.InputID) map[string]bool {
	out := map[string]bool{}
	for t := range topics {
		if !acceptable(t) {
			continue
		}
		out[t], out[t+availabilitySuffix] = true, true
		for _, base := range bases(t) {
			out[base+gatewaySuffix], out[base+listSuffix] = true, true
		}
	}
	return out
}

// acceptable is false for a topic over which a broker may end the connection, and so cut off all devices. Topics that begin with
// $ are the broker's own.
func acceptable(topic string) bool {
	const maxLevels = 100 // mosquitto takes 200
	return !strings.HasPrefix(topic, "$") && strings.Count(topic, "/") < maxLevels &&
		!strings.ContainsFunc(topic, func(r rune) bool { return unicode.Is(unicode.Noncharacter_Code_Point, r) })
}

func (n *connection) subscribe(ctx context.Context, wanted map[string]bool) error {
	missing := map[string]byte{}
	for t := range wanted {
		if !n.granted[t] {
			missing[t] = atLeastOnce
		}
	}
	if len(missing) == 0 {
		return nil
	}
	token := n.paho.SubscribeMultiple(missing, nil)
	if err := n.await(ctx, token); err != nil {
		return err
	}
	if answer, ok := token.(*paho.SubscribeToken); ok {
		for t, code := range answer.Result() {
			n.granted[t] = code <= 2
		}
	}
	return nil
}

// unsubscribe ends the subscriptions that are no longer wanted. Those of an earlier connection show only by their messages.
func (n *connection) unsubscribe(ctx context.Context, wanted map[string]bool) error {
	over := maps.Clone(n.granted)
	n.mu.Lock()
	if n.inbox.settled() {
		maps.Copy(over, n.arrived)
		clear(n.arrived)
	}
	maps.DeleteFunc(over, func(t string, _ bool) bool { return wanted[t] })
	for t := range over {
		delete(n.granted, t)
		delete(n.gateways, t)
	}
	n.mu.Unlock()
	if len(over) == 0 {
		return nil
	}
	return n.await(ctx, n.paho.Unsubscribe(slices.Collect(maps.Keys(over))...))
}

func (n *connection) await(ctx context.Context, t paho.Token) error {
	select {
	case <-t.Done():
		return t.Error()
	case err := <-n.lost:
		return err
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(answerWait):
		return errors.New("the broker does not answer")
	}
}

// obstacle returns what keeps some device's messages from this station although it is connected.
func (n *connection) obstacle() problem {
	n.mu.Lock()
	defer n.mu.Unlock()
	found := none
	for t := range n.topics {
		if !n.granted[t] {
			return topicRefused
		}
		for _, base := range bases(t) {
			if online, said := n.gateways[base+gatewaySuffix]; said {
				if !online {
					found = gatewayOffline
				}
				break
			}
		}
	}
	return found
}
