// Package operatortexts keeps the latest texts that the station's modem got from a mobile operator, such as a warning of low
// credit, for the stations page. It never answers one, and raises no incident.
//
// The rule not to break: a sender's number proves nothing, and a real text may hold the code that logs in to the card's account.
// Codes, numbers and links are taken out before a text is kept.
package operatortexts

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

const (
	savedFile = "operator.json"
	// MaxTexts of MaxChars characters each are kept. They travel in every report of the station's health.
	MaxTexts = 3
	MaxChars = 300
	// shownFor is how long a text is kept, and warnsFor how long one about low credit is a trouble.
	shownFor = 7 * 24 * time.Hour
	warnsFor = 3 * 24 * time.Hour

	hidden = "****"
)

var (
	// serviceNumber matches China Mobile, Unicom, Telecom (which texts from 10001) and Broadnet. No telephone's number begins so.
	serviceNumber = regexp.MustCompile(`^(?:\+?86|0086|\+)?(100(?:86|10|00|01|99)\d{0,15})$`)
	lowCredit     = regexp.MustCompile(`余额(已|已经)?(不足|低于|少于|小于)|话费(已)?不足|欠费|(已|将|被)停机`)
	toppedUp      = regexp.MustCompile(`成功(充值|[交缴]费)|(充值|[交缴]费)成功`)

	mentionsCode = regexp.MustCompile(`(?i)[验校认]证码|校验码|动态码|随机码|确认码|授权码|登录码|密码|口令|code|password`)
	link         = regexp.MustCompile(`(?i)([a-z]+://|[a-z0-9-]+(\.[a-z0-9-]+)*\.[a-z]{2})[!-~]*`)
	// figure is a word in Latin letters and digits, with further groups of digits and the unit that follows it.
	figure = regexp.MustCompile(`([0-9A-Za-z]+(?:[ -][0-9]+)*(?:\.[0-9]+)?)(元|年|分钟|[KMG]B)?`)
	// harmless figures are too short for a code, or an amount, a date or an operator's hotline.
	harmless = regexp.MustCompile(`^([A-Za-z]+|\w{1,3}(\.\d\d?)?|[\d.]{1,7}(元|年|分钟|[KMG]B?)|20\d\d-\d\d-\d\d( \d\d)?|100(86|10|00|01|99))$`)
)

// Inbox holds the texts, newest first.
type Inbox struct {
	path    string
	now     func() time.Time
	monitor *monitor.Monitor

	mu    sync.Mutex
	texts []api.OperatorText
}

// New reads the texts from before a restart, and registers its trouble. now is the county's time.
func New(dir string, now func() time.Time, m *monitor.Monitor) *Inbox {
	in := &Inbox{path: filepath.Join(dir, savedFile), now: now, monitor: m}
	b, err := os.ReadFile(in.path)
	if err == nil {
		err = json.Unmarshal(b, &in.texts)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.Log().Warn("saved texts of the mobile operator are unreadable", zap.Error(err))
	}
	m.Trouble(in.troubles)
	return in
}

// Take keeps a text if it is from an operator's number, and reports whether it is. One goroutine calls it.
func (in *Inbox) Take(from, words string) bool {
	number := serviceNumber.FindStringSubmatch(from)
	if number == nil {
		return false
	}
	t := api.OperatorText{From: number[1], Text: masked(words), At: alerts.Stamp(in.now())}
	texts := slices.Insert(slices.DeleteFunc(in.Texts(), func(old api.OperatorText) bool { return old.Text == t.Text }), 0, t)
	if len(texts) > MaxTexts {
		oldest := MaxTexts
		if warningIn(texts) == oldest { // advertisements must not push it out
			oldest--
		}
		texts = slices.Delete(texts, oldest, oldest+1)
		in.monitor.Dropped("operator_text", "replaced")
	}
	in.mu.Lock()
	in.texts = texts
	in.mu.Unlock()
	b, err := json.Marshal(texts)
	if err == nil {
		err = disk.WriteFile(in.path, b, 0o600)
	}
	if err != nil {
		in.monitor.Log().Warn("text of the mobile operator not saved; it shows until the next restart", zap.Error(err))
	}
	return true
}

// Texts returns the recent texts, newest first.
func (in *Inbox) Texts() []api.OperatorText {
	now := in.now()
	in.mu.Lock()
	defer in.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(in.texts), func(t api.OperatorText) bool { return now.Sub(time.Time(t.At)) > shownFor })
}

// warningIn returns the index of the newest warning of low credit unless the card was topped up since, or -1.
func warningIn(texts []api.OperatorText) int {
	for k, t := range texts {
		if toppedUp.MatchString(t.Text) {
			break
		}
		if lowCredit.MatchString(t.Text) {
			return k
		}
	}
	return -1
}

func (in *Inbox) troubles() []monitor.Trouble {
	texts := in.Texts()
	if k := warningIn(texts); k < 0 || in.now().Sub(time.Time(texts[k].At)) > warnsFor {
		return nil
	}
	return []monitor.Trouble{{Code: "modem_credit", Text: alerts.Text{
		Zh: "有短信说短信模块的 SIM 卡话费不足，停机后短信和电话都发不出去。请通过运营商的营业厅或官方应用查询、充值，不要照短信里的办法付款。",
		En: "A text says that the modem's SIM card is low on credit; without it, texts and calls stop. Check and top it up in the operator's shop or own app, never in a way that a text suggests.",
	}}}
}

// masked returns a text as one bounded line, without links, and without whatever could be a code or a number to ring.
func masked(words string) string {
	words = link.ReplaceAllString(strings.Join(strings.Fields(strings.Map(narrow, words)), " "), hidden)
	hasCode := mentionsCode.MatchString(words)
	words = figure.ReplaceAllStringFunc(words, func(f string) string {
		isAmount := strings.HasSuffix(f, "元")
		if harmless.MatchString(f) && (isAmount || !hasCode) {
			return f
		}
		return hidden + figure.FindStringSubmatch(f)[2]
	})
	if short := fmt.Sprintf("%.*s", MaxChars-1, words); short != words {
		return short + "…"
	}
	return words
}

// narrow turns full-width letters and digits into plain ones, and drops what cannot be seen.
func narrow(r rune) rune {
	switch {
	case r >= '０' && r <= '９', r >= 'Ａ' && r <= 'Ｚ', r >= 'ａ' && r <= 'ｚ':
		return r - '０' + '0'
	case !unicode.IsPrint(r) && !unicode.IsSpace(r):
		return -1
	}
	return r
}
