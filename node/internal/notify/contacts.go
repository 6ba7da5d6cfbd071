package notify

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/config"
	"hivemesh/node/notifiers"
	"hivemesh/node/sheet"
	"hivemesh/node/textfile"
)

// contactsFile maps people to their addresses by notifier. They never enter a record, a message to another station, or a
// log.
type contactsFile struct {
	People map[alerts.PersonID]struct {
		Webhook string `yaml:"webhook"`
		SMS     string `yaml:"sms"`
	} `yaml:"people"`
}

// readContacts loads the configured file. One that cannot be read is no error: connected devices get their alarms all the same.
func (c *Notifier) readContacts() (err error) {
	if c.settings.Contacts == "" {
		return nil
	}
	if !c.self.Kind.Trusted() {
		return fmt.Errorf("carriers.contacts: this is a station of kind %s; people's numbers are kept at police posts and centres only", c.self.Kind)
	}
	if c.contacts, c.problems, err = LoadContacts(c.settings.Contacts); err != nil {
		c.problems = []string{fmt.Sprintf("carriers.contacts: nobody will be notified by SMS or webhook: %v", err)}
	}
	for _, w := range c.problems {
		c.log.Warn(w)
	}
	return nil
}

// LoadContacts reads the file strictly and refuses one that others can read. An invalid number is skipped and
// reported in wrong: one typing error must not silence the other contacts or stop the station.
func LoadContacts(path string) (people map[alerts.PersonID]map[string]string, wrong []string, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil, err
	}
	if info.Mode().Perm()&0o077 != 0 {
		return nil, nil, fmt.Errorf("%s: others than its owner can read it; set its mode to 0600", path)
	}
	var c contactsFile
	if err := config.LoadYAML(path, nil, &c); err != nil {
		return nil, nil, err
	}
	people = map[alerts.PersonID]map[string]string{}
	for who, over := range c.People {
		number, err := sheet.Phone(over.SMS)
		if err == nil && number != "" {
			err = notifiers.CheckNumber(number)
		}
		if err != nil {
			wrong = append(wrong, fmt.Sprintf("%s: people.%s.sms is not a telephone number (digits, with a + before an international one): this person gets no SMS", path, who))
			number = ""
		}
		people[who] = map[string]string{"webhook": over.Webhook, "sms": number}
	}
	slices.Sort(wrong)
	return people, wrong, nil
}

// readSecret reads the webhook secret, also from a text file with a BOM or in UTF-16.
func readSecret(path string) ([]byte, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if text, err := textfile.Strict(b); err == nil {
		b = []byte(text)
	}
	return bytes.TrimSpace(b), nil
}

// warnings reports contacts and notifiers that do not work.
func (c *Notifier) warnings() []string {
	out := slices.Clone(c.problems)
	for _, who := range c.strangers() {
		out = append(out, fmt.Sprintf("%s: %s is in no register of people and will not be notified", c.settings.Contacts, who))
	}
	for _, q := range c.queuesToPeople {
		if err := q.Fault(); err != nil {
			out = append(out, fmt.Sprintf("%s does not work: %v", q.Name(), err))
		}
	}
	return out
}

// strangers returns the contacts that are in no register of people.
func (c *Notifier) strangers() (out []alerts.PersonID) {
	for who := range c.contacts {
		if _, known := c.people.Person(who); !known {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return out
}

// logStrangers logs unknown contacts once, after the registers had time to arrive.
func (c *Notifier) logStrangers(now time.Time) {
	if c.firstTick.IsZero() {
		c.firstTick = now
	}
	if c.strangersLogged || now.Sub(c.firstTick) < notifyAfter {
		return
	}
	c.strangersLogged = true
	for _, who := range c.strangers() {
		c.log.Warn("contact is in no register of people and will not be notified", zap.String("person", string(who)))
	}
}
