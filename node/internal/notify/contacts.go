package notify

import (
	"fmt"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/config"
	"hivemesh/node/notifiers"
	"hivemesh/node/sheet"
)

// contactsFile maps people to their addresses by notifier. They never enter a record, a message to another station, or a
// log.
type contactsFile struct {
	People map[alerts.PersonID]struct {
		Webhook string `yaml:"webhook"`
		SMS     string `yaml:"sms"`
	} `yaml:"people"`
}

// LoadContacts reads the file strictly and refuses one that others can read. An invalid number is skipped and
// reported in wrong: one typing error must not silence the other contacts or stop the station. wrong also names a number of
// which only a part is used, and a file without anybody. It never quotes a number.
func LoadContacts(path string) (people map[alerts.PersonID]map[string]string, wrong []string, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil, err
	}
	if info.Mode().Perm()&0o077 != 0 {
		return nil, nil, fmt.Errorf("%s: others than its owner can read it; set its mode to 0600", path)
	}
	var n contactsFile
	if err := config.LoadYAML(path, nil, &n); err != nil {
		return nil, nil, err
	}
	people = map[alerts.PersonID]map[string]string{}
	for who, over := range n.People {
		number, note, err := sheet.PhoneIn(over.SMS)
		if err == nil && number != "" {
			err = notifiers.CheckNumber(number)
		}
		if err != nil {
			wrong = append(wrong, fmt.Sprintf("%s: people.%s.sms is not a telephone number (digits, with a + before an international one): this person gets no SMS", path, who))
			number = ""
		} else if note != (alerts.Text{}) {
			wrong = append(wrong, fmt.Sprintf("%s: people.%s.sms has more than one number: only the first mobile number, or else the first, is used", path, who))
		}
		people[who] = map[string]string{"webhook": over.Webhook, "sms": number}
	}
	if len(people) == 0 {
		wrong = append(wrong, path+": it lists nobody: only the numbers in the register will be used")
	}
	slices.Sort(wrong)
	return people, wrong, nil
}

// strangers returns the contacts that are in no register of people.
func (n *Notifier) strangers() (out []alerts.PersonID) {
	for who := range n.contacts {
		if _, known := n.bell.People.Person(who); !known {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return out
}

// logStrangers logs unknown contacts once, after the registers had time to arrive.
func (n *Notifier) logStrangers(now time.Time) {
	if n.firstTick.IsZero() {
		n.firstTick = now
	}
	if n.strangersLogged || now.Sub(n.firstTick) < textAfter {
		return
	}
	n.strangersLogged = true
	for _, who := range n.strangers() {
		n.log.Warn("contact is in no register of people and will not be notified", zap.String("person", string(who)))
	}
}
