package mqtt

import (
	"errors"
	"sync"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"
	"go.uber.org/zap"

	"hivemesh/alerts"
)

// troubleAfter is how long a problem lasts before the stations page shows it: longer than a restart of broker or gateway.
const troubleAfter = 30 * time.Second

// problem is why devices cannot be heard.
type problem int

const (
	starting problem = iota // nothing is known yet
	none
	unreachable
	loginRefused
	topicRefused
	gatewayOffline
)

var warnings = map[problem]alerts.Text{
	unreachable: {
		Zh: "连不上 MQTT 服务器，接在它上面的按钮和传感器报不了警。请检查网关的电源和网线，再到“站点”页点“设置”，核对 MQTT 服务器。",
		En: "The MQTT broker does not answer, so its buttons and sensors raise no alerts. Check the gateway's power and cable, and its address in the station's Settings.",
	},
	loginRefused: {
		Zh: "MQTT 服务器拒绝本站登录，接在它上面的按钮和传感器报不了警。请到“站点”页点“设置”，重填用户名和密码。",
		En: "The MQTT broker refuses this station, so its buttons and sensors raise no alerts. Type the user and password again in the station's Settings.",
	},
	topicRefused: {
		Zh: "MQTT 服务器拒绝订阅某台设备的主题，这台设备报不了警。请在“设备接入”页核对这台设备的主题，并检查服务器的访问权限。",
		En: "The MQTT broker refuses the topic of an input, which therefore raises no alerts. Check the input's topic on the page of inputs, and the broker's access rules.",
	},
	gatewayOffline: {
		Zh: "Zigbee2MQTT 已离线，无线按钮和传感器报不了警。请把网关断电重启，并检查 Zigbee 适配器是否插好。",
		En: "Zigbee2MQTT is offline, so wireless buttons and sensors raise no alerts. Switch the gateway off and on, and check that its Zigbee adapter is plugged in.",
	},
}

func problemOf(err error) problem {
	if errors.Is(err, packets.ErrorRefusedBadUsernameOrPassword) || errors.Is(err, packets.ErrorRefusedNotAuthorised) {
		return loginRefused
	}
	return unreachable
}

type status struct {
	log *zap.Logger

	mu      sync.Mutex
	problem problem
	since   time.Time // when it last worked, or first failed
}

// set logs only changes. No topic is logged: it names a place or a person.
func (s *status) set(p problem, cause error) {
	s.mu.Lock()
	before := s.problem
	if s.problem = p; warnings[before].En == "" {
		s.since = time.Now()
	}
	s.mu.Unlock()
	switch p {
	case before:
	case none:
		s.log.Info("following the inputs at the MQTT broker")
	default:
		s.log.Warn(warnings[p].En, zap.Error(cause))
	}
}

func (c *Client) problem() (problem, time.Duration) {
	if c == nil {
		return starting, 0
	}
	c.status.mu.Lock()
	defer c.status.mu.Unlock()
	return c.status.problem, time.Since(c.status.since)
}

// State reports whether a broker is set, and whether the client is connected and subscribed and no gateway is offline.
func (c *Client) State() (has, up bool) {
	p, _ := c.problem()
	return c != nil, p == none
}

// Trouble returns what is wrong now and what to do, and whether that has lasted long enough to be a trouble.
func (c *Client) Trouble() (text alerts.Text, has bool) {
	p, lasted := c.problem()
	return warnings[p], warnings[p].En != "" && lasted >= troubleAfter
}
