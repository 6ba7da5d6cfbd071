package notify

import (
	"cmp"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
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
func LoadContacts(path string) (people map[alerts.PersonID]map[string]string, wrong []alerts.Text, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil, err
	}
	if info.Mode().Perm()&0o077 != 0 {
		return nil, nil, alerts.Mistakef("%s：其他用户也能读这个文件，请把权限改为 0600", "%s: others than its owner can read it; set its mode to 0600", path)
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
			wrong = append(wrong, alerts.Textf("%s：people.%s.sms 不是电话号码（只写数字，国际号码前加 +），此人收不到短信",
				"%s: people.%s.sms is not a telephone number (digits, with a + before an international one): this person gets no SMS", path, who))
			number = ""
		} else if note != (alerts.Text{}) {
			wrong = append(wrong, alerts.Textf("%s：people.%s.sms 写了不止一个号码，只用第一个手机号；没有手机号就用第一个号码",
				"%s: people.%s.sms has more than one number: only the first mobile number, or else the first, is used", path, who))
		}
		people[who] = map[string]string{"webhook": over.Webhook, "sms": number}
	}
	if len(people) == 0 {
		wrong = append(wrong, alerts.Textf("%s：里面没有人，只会用名册里的号码", "%s: it lists nobody: only the numbers in the register will be used", path))
	}
	slices.SortFunc(wrong, func(a, b alerts.Text) int { return cmp.Compare(a.En, b.En) })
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
