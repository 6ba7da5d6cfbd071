package config

import (
	"errors"
	"fmt"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// Notifiers says how people are notified whom no connected device reaches.
type Notifiers struct {
	SMS         string `yaml:"sms,omitempty"`           // the modem's device, or auto
	SMSPerDay   *int   `yaml:"sms_per_day,omitempty"`   // nil: DefaultSMSPerDay
	CallsPerDay *int   `yaml:"calls_per_day,omitempty"` // nil: DefaultCallsPerDay
	PerWarning  *int   `yaml:"per_warning,omitempty"`   // texts, and as many calls by the modem; nil: DefaultPerWarning
	CardPerHour *int   `yaml:"card_per_hour,omitempty"` // the operator's limit of texts; nil: DefaultCardPerHour
	CardPerDay  *int   `yaml:"card_per_day,omitempty"`  // nil: DefaultCardPerDay, or SMSPerDay if that is more
	DutyNumber  string `yaml:"duty_number,omitempty"`   // of the police post, for when a box cannot reach it
	Contacts    string `yaml:"contacts,omitempty"`      // path of numbers that replace the register's
	SIP         *SIP   `yaml:"sip,omitempty"`           // nil: there is no line

	Webhook     string   `yaml:"webhook,omitempty"`
	Secret      string   `yaml:"webhook_secret,omitempty"` // path of the secret that signs webhook requests
	Robots      []string `yaml:"robots,omitempty"`         // paths of files with the address of a group's robot
	Loudspeaker []string `yaml:"loudspeaker,omitempty"`    // a command that plays a WAV file
}

// The daily budget of a SIM card, enough for ten red alarms.
const (
	DefaultSMSPerDay   = 200
	DefaultCallsPerDay = 30
)

// The texts above which operators suspend a card, by their agreement against spam of 2009.
const (
	DefaultCardPerHour = 200
	DefaultCardPerDay  = 1000
)

// LeastCardLimit is the lowest limit of a card that leaves a text for alarms.
const LeastCardLimit = 5

// DefaultPerWarning is a warning's own budget at one station: a text to each responsible person of a county.
const DefaultPerWarning = 600

// Check returns the mistakes under the key carriers.
func (c Notifiers) Check() error {
	var errs []error
	bad := func(is bool, zh, en string) {
		if is {
			errs = append(errs, &alerts.Mistake{Text: alerts.Text{Zh: zh, En: en}})
		}
	}
	bad(c.Contacts != "" && c.Webhook == "" && c.SMS == "" && c.SIP == nil, "carriers：设了 contacts，还要设 webhook 或 sms 才能发消息，或设 sip 打电话",
		"carriers: contacts needs webhook or sms to send the messages, or sip to call")
	bad((c.Webhook != "") != (c.Secret != ""), "carriers：webhook 和 webhook_secret 都要填写", "carriers: webhook and webhook_secret must both be set")
	bad(c.SMSPerDay != nil && *c.SMSPerDay < 0 || c.CallsPerDay != nil && *c.CallsPerDay < 0, "carriers：sms_per_day 和 calls_per_day 不能小于 0", "carriers: sms_per_day and calls_per_day must be 0 or more")
	bad(c.PerWarning != nil && *c.PerWarning < 0, "carriers：per_warning 不能小于 0", "carriers: per_warning must be 0 or more")
	bad(c.CardPerHour != nil && *c.CardPerHour < LeastCardLimit || c.CardPerDay != nil && *c.CardPerDay < LeastCardLimit,
		"carriers：card_per_hour 和 card_per_day 是运营商允许一张卡发的短信条数，不能小于 5",
		"carriers: card_per_hour and card_per_day are the texts that the operator allows one card, and must be 5 or more")
	if _, err := sheet.Digits(c.DutyNumber); err != nil {
		errs = append(errs, fmt.Errorf("carriers: duty_number: %w", err))
	}
	if c.SIP != nil {
		errs = append(errs, c.SIP.check())
	}
	return errors.Join(errs...)
}
