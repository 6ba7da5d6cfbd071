package push

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"hash"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers/ntfy"
)

const (
	// answerPath takes a button's token as the body of a POST, where no log has it.
	answerPath = "/" + ntfy.Prefix + "answer"
	maxToken   = 512
)

// token is one button: one person's one answer to one summons. It is signed with this station's secret and the hash of the
// address that it was sent to, so that it works after a restart, and ends with that address. The hash alone would not do: the
// village's box holds it.
type token struct {
	person   alerts.PersonID
	incident alerts.IncidentID
	summons  string // bell.Key
	going    bool
}

// signer signs tokens. It keeps its HMAC, because making one costs more than using it, and an alarm has thousands of buttons.
type signer struct {
	mu     sync.Mutex
	mac    hash.Hash
	buffer []byte
}

func newSigner(secret []byte) *signer { return &signer{mac: hmac.New(sha256.New, secret)} }

func (s *signer) sign(t token, k ntfy.Key) string {
	text := string(t.incident) + " " + t.summons + " " + strconv.FormatBool(t.going) + " " + string(t.person)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.buffer = append(append(s.buffer[:0], k[:]...), text...)
	s.mac.Reset()
	s.mac.Write(s.buffer)
	return base64.RawURLEncoding.EncodeToString(s.mac.Sum(s.buffer[:0])[:16]) + " " + text
}

// readToken returns false unless an address that has not ended signed the text.
func (p *Pusher) readToken(text string) (t token, by alerts.PushAddress, ok bool) {
	f := strings.SplitN(text, " ", 5)
	if len(f) < 5 {
		return t, by, false
	}
	t = token{alerts.PersonID(f[4]), alerts.IncidentID(f[1]), f[2], f[3] == "true"}
	contact, _ := p.bell.People.Contact(t.person)
	if contact.Bell == nil {
		return t, by, false
	}
	for _, a := range contact.Bell.Push {
		if hmac.Equal([]byte(p.signer.sign(t, a.Hash)), []byte(text)) && (source{p}).Admits(a.Hash) {
			return t, a, true
		}
	}
	return t, by, false
}

// outdated reports whether a token's summons is over: the incident is, or the person has been summoned anew since he answered, or
// the alarm has ended and begun again.
func (p *Pusher) outdated(t token, who alerts.Listener, i *alerts.Incident) bool {
	wave, err := strconv.Atoi(t.summons)
	if p.bell.EndingFor(i, who, err == nil) != "" {
		return true
	}
	now, summoned := p.bell.SummonsFor(i, who)
	if summoned && bell.Key(now) == t.summons {
		return false
	}
	_, answered := i.Answers[t.person]
	return summoned && answered || err == nil && slices.ContainsFunc(i.Waves, func(w alerts.Wave) bool { return w.Continues && w.Number > wave })
}

// serveAnswer takes a button. The app shows a tick for 2xx, and else the status.
func (p *Pusher) serveAnswer(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodPost {
		w.Header().Set("Allow", http.MethodPost)
		api.NewProblem(http.StatusMethodNotAllowed, "wrong_method", "this path does not take "+r.Method, "press the button on the notification").Write(w)
		return
	}
	body, _ := io.ReadAll(io.LimitReader(r.Body, maxToken))
	t, address, ok := p.readToken(string(body))
	if !ok {
		api.NewProblem(http.StatusForbidden, "bad_token", "this button is not valid here", "open the patrol page and answer there").
			InChinese("这个按钮已经失效。请打开巡防页面应答").Write(w)
		return
	}
	if strings.HasPrefix(t.summons, ofWarning) {
		p.serveWarningAnswer(w, r, t)
		return
	}
	who := p.presence.Whereabouts().Locate(p.bell.ListenerAt(t.person, address))
	i, known := p.bell.View.Shown(t.incident)
	if !known || p.outdated(t, who, i) {
		api.NewProblem(http.StatusGone, "over", "this call is over", "see the latest notification, or the patrol page").Write(w)
		return
	}
	var denied *alerts.Denied
	switch err := p.bell.Answer(r.Context(), who, i, t.going, api.ByPush, t.summons); {
	case err == nil:
		w.WriteHeader(http.StatusNoContent)
	case errors.Is(err, bell.ErrTooOften), errors.As(err, &denied):
		api.NewProblem(http.StatusForbidden, "forbidden", err.Error(), "open the patrol page and answer there").Write(w)
	default:
		api.NewProblem(http.StatusServiceUnavailable, "not_kept", "the answer was not taken", "press the button again").Write(w)
	}
}
