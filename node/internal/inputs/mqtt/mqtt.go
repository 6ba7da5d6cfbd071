// Package mqtt follows a station's inputs at the site's MQTT broker, and translates what Zigbee2MQTT publishes there. It never
// publishes. Its session outlasts the connection, so that the broker keeps a press while the station restarts.
//
// The rule not to break: an alarm is tried again until it is on a disk, and meanwhile holds up no other device.
package mqtt

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"net/url"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
)

// reconnect is the pause between two attempts to connect. It stays short: a broker that has lost its sessions keeps nothing for
// this station until it is back.
var reconnect = retry.Backoff{First: 100 * time.Millisecond, Longest: 2 * time.Second}

// lookEvery is how often the table of inputs is compared with the subscriptions: an admin presses the button right after adding it.
const lookEvery = 250 * time.Millisecond

// Inputs is the station's table of inputs.
type Inputs interface {
	// Topics returns the inputs that have a topic, by topic.
	Topics() map[string]alerts.InputID
	// Take takes one signal, and answers within api.KeepWait.
	Take(context.Context, alerts.InputID, signal.Signal) (api.InputAnswer, error)
	// Drop counts a message that is not handed on.
	Drop(reason string)
}

// Config is what a Client is made of.
type Config struct {
	Broker  string // mqtt:// or mqtts://, with user and password if it wants them
	County  string
	Station alerts.StationID
	Inputs  Inputs
	// Loaded reports whether the station has the table of inputs. Until then the broker keeps the messages.
	Loaded func() bool
	Log    *zap.Logger
}

// Client is a station's client of its broker. A nil Client stands for a station without a broker, and does nothing.
type Client struct {
	cfg    Config
	broker *url.URL
	inbox  *inbox
	status status

	stop       context.CancelFunc
	goroutines sync.WaitGroup
}

// New returns a client that is not connected yet, or nil if no broker is set.
func New(cfg Config) (*Client, error) {
	if cfg.Broker == "" {
		return nil, nil
	}
	broker, err := url.Parse(cfg.Broker)
	if err != nil { // it quotes the password
		return nil, errors.New("inputs.broker: write it as mqtt://127.0.0.1:1883 or mqtt://USER:PASSWORD@HOST:1883")
	}
	return &Client{cfg: cfg, broker: broker, inbox: newInbox(cfg.Inputs), status: status{log: cfg.Log}}, nil
}

// WithoutLogin returns a broker's URL without user and password; empty: it is no URL.
func WithoutLogin(broker string) string {
	u, err := url.Parse(broker)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.Scheme + "://" + u.Host
}

// clientID names the session at the broker, so it must never change. Every broker accepts 23 letters and digits (MQTT 3.1.1, 3.1.3.1).
func clientID(county string, station alerts.StationID) string {
	sum := sha256.Sum256([]byte(county + "\x00" + string(station)))
	return "hive" + hex.EncodeToString(sum[:9])
}

// Start returns at once, and stays connected until Close.
func (c *Client) Start() {
	if c == nil {
		return
	}
	var ctx context.Context
	ctx, c.stop = context.WithCancel(context.Background())
	c.goroutines.Go(func() {
		for !c.cfg.Loaded() {
			if !sleep(ctx, lookEvery) {
				return
			}
		}
		c.inbox.open()
		c.goroutines.Go(func() {
			for sleep(ctx, retryEvery) {
				c.inbox.retry(ctx)
			}
		})
		c.stayConnected(ctx)
	})
}

// Close ends what Start began, within about a second. The broker keeps what was not acknowledged.
func (c *Client) Close() error {
	if c != nil {
		c.stop()
		c.goroutines.Wait()
		c.inbox.close()
	}
	return nil
}

func (c *Client) stayConnected(ctx context.Context) {
	for pause := reconnect.First; ; pause = reconnect.Next(pause) {
		began := time.Now()
		err := c.connectAndFollow(ctx)
		if ctx.Err() != nil {
			return
		}
		c.status.set(problemOf(err), err)
		if time.Since(began) > reconnect.Longest {
			pause = reconnect.First
		}
		if !sleep(ctx, pause) {
			return
		}
	}
}

// sleep reports whether d has passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
