package notify

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/robot"
	"hivemesh/node/notifiers/speaker"
	"hivemesh/node/textfile"
)

// channels is what the files and programs yield that the settings name. A mistake leaves one out and is a problem, never an
// error: it may lie unnoticed until a power cut, and the station must start and sound its alarms all the same.
type channels struct {
	contacts map[alerts.PersonID]map[string]string
	webhook  *notifiers.Webhook
	robots   []*robot.Robot // as in the settings; nil: it has a mistake
	speaker  *speaker.Speaker
	line     *sipline.Config // nil: there is none, or its secret has a mistake
	problems []alerts.Text
	unsent   bool // some problems are not those of the line or the loudspeaker, which report their own
}

// Check returns the mistakes in the files and programs that the settings name. It sends nothing.
func Check(set config.Notifiers) []alerts.Text { return readChannels(set, time.Now).problems }

// readChannels reads the files; now is the time in signatures.
func readChannels(set config.Notifiers, now func() time.Time) (c channels) {
	note := func(what alerts.Text, err error) {
		if err != nil {
			c.problems = append(c.problems, alerts.Textf("carriers.%s：%v", "carriers.%s: %v", what, err))
		}
	}
	var err error
	if set.Contacts != "" {
		c.contacts, c.problems, err = LoadContacts(set.Contacts)
		note(alerts.Text{Zh: "contacts：只会用名册里的号码", En: "contacts: only the numbers in the register will be used"}, err)
	}
	if set.Webhook != "" {
		c.webhook, err = readWebhook(set, now)
		note(alerts.Text{Zh: "webhook：不会向短信平台发消息", En: "webhook: nothing is sent there"}, err)
	}
	for _, path := range set.Robots {
		r, err := readRobot(path, now)
		c.robots = append(c.robots, r)
		note(alerts.Textf("robots：%s：这个工作群收不到消息", "robots: %s: the group is told nothing", path), err)
	}
	c.unsent = len(c.problems) > 0
	if set.SIP != nil {
		c.line, err = readLine(set.SIP)
		note(alerts.Text{Zh: "sip.secret：电话线路不会使用", En: "sip.secret: the line is not used"}, err)
	}
	if len(set.Loudspeaker) > 0 {
		c.speaker, err = speaker.New(set.Loudspeaker)
		note(alerts.Text{Zh: "loudspeaker：大喇叭不会响", En: "loudspeaker: it stays silent"}, err)
	}
	return c
}

// readWebhook also takes a secret that was saved with a BOM or in UTF-16.
func readWebhook(set config.Notifiers, now func() time.Time) (*notifiers.Webhook, error) {
	secret, err := os.ReadFile(set.Secret)
	if err != nil {
		return nil, fmt.Errorf("webhook_secret: %w", err)
	}
	if text, err := textfile.Strict(secret); err == nil {
		secret = []byte(text)
	}
	return notifiers.NewWebhook(set.Webhook, bytes.TrimSpace(secret), now)
}

func readLine(set *config.SIP) (*sipline.Config, error) {
	c := &sipline.Config{
		Gateway: set.Gateway, Listen: set.Listen, Number: set.Number, Prefix: set.Prefix, Login: set.Login, Domain: set.Domain,
		Register: set.Register, Lines: set.Lines,
	}
	if set.Secret == "" {
		return c, nil
	}
	text, err := textfile.Read(set.Secret)
	if err != nil {
		return nil, err
	}
	c.Password = strings.TrimSpace(text)
	if c.Password == "" || strings.ContainsAny(c.Password, "\r\n") {
		return nil, alerts.Mistakef("%s 里应当只有一行，就是密码", "%s must hold one line, the password", set.Secret)
	}
	return c, nil
}

func readRobot(path string, now func() time.Time) (*robot.Robot, error) {
	text, err := textfile.Read(path)
	if err != nil {
		return nil, err
	}
	address, secret, err := robot.Parse([]byte(text))
	if err != nil {
		return nil, err
	}
	return robot.New(address, secret, now)
}
