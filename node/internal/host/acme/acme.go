// Package acme gets and renews one certificate for one name from a certificate authority that speaks ACME (RFC 8555).
//
// It never serves or stores the certificate, which is its caller's, and it contacts the authority only from Run: no
// handshake, start or status waits for it.
//
// The one rule: the wait until the next order is on disk before an order is placed. Authorities limit failed checks
// and issued certificates, and a station that restarts every second must not use those limits up.
package acme

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/retry"
)

// Files in Config.Dir.
const (
	accountFile = "account.key"
	stateFile   = "state.json"
	hookLogFile = "dns.log"
)

const (
	// offlineRetry is the wait if the authority could not be reached, which counts against no limit.
	offlineRetry = 5 * time.Minute
	// longestRetryAfter limits the wait that an authority can ask for.
	longestRetryAfter = 7 * 24 * time.Hour
	// issueGap is the least time between two certificates, whatever the clock or the authority's advice say. Let's
	// Encrypt issues five a week for one name.
	issueGap = 36 * time.Hour
	// adviceEvery is how often the authority is asked whether to renew early, unless it names another interval.
	adviceEvery = 6 * time.Hour
	// longestSleep limits one sleep, since the clock may be set meanwhile.
	longestSleep = time.Hour
)

// reorder is the wait after a failed order. Let's Encrypt allows five failed checks of a name in an hour, and one attempt can
// fail two.
var reorder = retry.Backoff{First: 20 * time.Minute, Longest: 12 * time.Hour}

// Settings are what the operator chooses.
type Settings struct {
	Name      string // the DNS name to certify
	Directory string // as DirectoryURL accepts it
	Email     string // contact of a new account; may be empty
	Binding   string // path of the external account binding; may be empty
	DNSHook   string // path of a program that publishes TXT records; empty: the authority connects to the station
}

// Config is what a Manager needs.
type Config struct {
	Settings
	Dir     string                        // for the account key and the state; created when needed
	Current func() *x509.Certificate      // the certificate in use, or nil
	Install func(chain, key []byte) error // puts a new one, as PEM, into use and stores it
	Now     func() time.Time
	Roots   *x509.CertPool // verify the directory's server; nil: the system's
	Log     *zap.Logger
}

// Manager keeps one certificate valid. Its methods may be called concurrently, Run only once.
type Manager struct {
	cfg        Config
	challenges challenges
	retry      chan struct{}
	failure    atomic.Pointer[failure] // nil: nothing has failed

	// Owned by Run.
	state  state
	advice advice
}

// state is what survives a restart. Settings and directory are hashed, since a directory's URL may contain a secret.
type state struct {
	Issued    string        `json:"issued,omitempty"`   // fingerprint of the last certificate that was installed
	Settings  string        `json:"settings,omitempty"` // hash of the settings of the last attempt
	Attempt   time.Time     `json:"attempt,omitzero"`   // when that was
	Wait      time.Duration `json:"wait,omitempty"`     // from then until the next order
	Failures  int           `json:"failures,omitempty"` // orders that failed in a row
	Problem   string        `json:"problem,omitempty"`  // why the last attempt failed, and the remedy
	Explained alerts.Text   `json:"explained,omitzero"` // the same for pages; an older program leaves it out
}

// failure is why the last attempt failed, as Warning and Explanation say it.
type failure struct{ warning, explanation alerts.Text }

// advice is the authority's renewal information (RFC 9773) for the certificate in use.
type advice struct {
	renew time.Time // zero: none was given
	asked time.Time
	valid time.Duration
}

// New returns a Manager. It does nothing before Run.
func New(cfg Config) *Manager {
	return &Manager{cfg: cfg, retry: make(chan struct{}, 1)}
}

// Run orders a certificate whenever one is needed, until ctx ends.
func (m *Manager) Run(ctx context.Context) {
	m.load()
	for {
		wait := m.step(ctx)
		select {
		case <-ctx.Done():
			return
		case <-m.retry:
			if m.state.Problem != "" {
				m.state.Wait = 0
			}
			m.advice.valid = 0
		case <-time.After(min(wait, longestSleep)):
		}
	}
}

// Retry ends the wait after a failure, and asks the authority again whether to renew early. It is for an operator who
// has removed the cause.
func (m *Manager) Retry() {
	select {
	case m.retry <- struct{}{}:
	default:
	}
}

// Warning says why a certificate that is needed was not issued and what to do, or is empty. It contains no secret.
func (m *Manager) Warning() alerts.Text { return cmp.Or(m.failure.Load(), &failure{}).warning }

// Explanation is Warning for a page: the remedy comes early, and the next attempt is left out.
func (m *Manager) Explanation() alerts.Text { return cmp.Or(m.failure.Load(), &failure{}).explanation }

// step places an order if one is due and allowed, and returns when to look again.
func (m *Manager) step(ctx context.Context) time.Duration {
	old := m.own()
	if old != nil {
		if m.cfg.Now().Before(m.renewalTime(old)) {
			m.refreshAdvice(ctx, old)
		}
		if left := m.renewalTime(old).Sub(m.cfg.Now()); left > 0 {
			m.failure.Store(nil)
			return left
		}
	}
	now := m.cfg.Now()
	if now.Before(m.state.Attempt) { // the clock was set back
		m.state.Attempt = now
	}
	if old == nil && m.state.Problem == "" { // the certificate was lost: do not stay without one for all of issueGap
		m.state.Wait = min(m.state.Wait, reorder.First)
	}
	allowed := !now.Before(m.state.Attempt.Add(m.state.Wait))
	if allowed {
		m.attempt(ctx, old)
	}
	next := m.state.Attempt.Add(m.state.Wait)
	m.failure.Store(m.state.failure(next))
	if allowed && m.state.Problem != "" && ctx.Err() == nil {
		m.cfg.Log.Warn("no certificate issued", zap.String("problem", m.state.Problem), zap.Time("next attempt", next))
	}
	return next.Sub(m.cfg.Now())
}

func (s state) failure(next time.Time) *failure {
	if s.Problem == "" {
		return nil
	}
	const layout = "2006-01-02 15:04"
	why := cmp.Or(s.Explained, alerts.Textf("上次申请失败（%s）。", "%s", s.Problem))
	return &failure{explanation: why, warning: alerts.Text{
		Zh: fmt.Sprintf("%s北京时间 %s 再试；运行 hive reload 可立即重试", why.Zh, next.In(alerts.ChinaTime).Format(layout)),
		En: fmt.Sprintf("%s. Next attempt at %s UTC, or at once after hive reload", s.Problem, next.UTC().Format(layout)),
	}}
}

// attempt orders a certificate and records the outcome. old is the one to replace, or nil.
func (m *Manager) attempt(ctx context.Context, old *x509.Certificate) {
	s := &m.state
	failures := s.Failures
	if failures > 0 {
		old = nil // naming it may be what failed: only the account that ordered it may do so
	}
	s.Explained = alerts.Textf("上次申请到一半，站点停了，稍后会自动重试。", "the station stopped during the last order")
	s.Attempt, s.Wait, s.Failures, s.Problem = m.cfg.Now(), backoff(failures), failures+1, s.Explained.En
	if err := m.save(); err != nil {
		s.Wait, s.Failures = offlineRetry, failures
		s.Explained = alerts.Textf("磁盘写不进去，无法申请。请清理或修理磁盘（%v）。", "nothing is ordered while the station cannot write: %v. Free or repair the disk", err)
		s.Problem = s.Explained.En
		return
	}
	c := m.connect()
	leaf, err := c.obtain(ctx, old)
	switch {
	case err == nil:
		*s = state{Issued: m.fingerprint(leaf), Settings: s.Settings, Wait: min(issueGap, leaf.NotAfter.Sub(leaf.NotBefore)/4)}
		m.advice = advice{}
	case ctx.Err() != nil:
		if !c.ordered {
			s.Wait, s.Failures = 0, failures
		}
	default:
		if !c.ordered && unreachable(err) {
			s.Wait, s.Failures = offlineRetry, failures
		}
		s.Wait = max(s.Wait, min(c.retryAfter, longestRetryAfter))
		s.Problem, s.Explained = m.explain(err)
	}
	s.Attempt = m.cfg.Now()
	if err := m.save(); err != nil {
		m.cfg.Log.Warn("outcome of the order not stored", zap.Error(err))
	}
}

// backoff returns the wait after an order fails that follows so many failed ones.
func backoff(failures int) time.Duration {
	wait := reorder.After(max(failures, 0) + 1)
	return wait + rand.N(wait/8)
}

// own returns the certificate in use if it was ordered for this name from this directory. Any other, such as one of
// the county's web authority or of a staging directory, is replaced at once.
func (m *Manager) own() *x509.Certificate {
	if leaf := m.cfg.Current(); leaf != nil && m.fingerprint(leaf) == m.state.Issued {
		return leaf
	}
	return nil
}

func (m *Manager) fingerprint(leaf *x509.Certificate) string {
	return hash(m.cfg.Name, m.cfg.Directory, leaf.Raw)
}

func hash(parts ...any) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q", parts)))
}

// renewalTime returns when a third of the certificate's life is left, or the earlier time that the authority advises.
func (m *Manager) renewalTime(leaf *x509.Certificate) time.Time {
	due := leaf.NotAfter.Add(-leaf.NotAfter.Sub(leaf.NotBefore) / 3)
	if early := m.advice.renew; !early.IsZero() && early.Before(due) {
		return early
	}
	return due
}

// refreshAdvice asks the authority when to renew. It advises an early renewal before it revokes a certificate.
func (m *Manager) refreshAdvice(ctx context.Context, leaf *x509.Certificate) {
	now := m.cfg.Now()
	if now.Sub(m.advice.asked).Abs() < m.advice.valid {
		return
	}
	m.advice.asked, m.advice.valid = now, adviceEvery
	c := m.connect()
	info, err := c.client.GetRenewalInfo(ctx, leaf)
	if err != nil { // many authorities give none
		m.cfg.Log.Debug("no renewal information", zap.String("problem", m.redact(err.Error())))
		return
	}
	// The certificate chooses its point in the window. A new random one at each question would drift to the start.
	sum, window := sha256.Sum256(leaf.Raw), info.SuggestedWindow
	share := float64(binary.BigEndian.Uint16(sum[:])) / math.MaxUint16
	m.advice.renew = window.Start.Add(time.Duration(share * float64(window.End.Sub(window.Start))))
	if c.retryAfter > 0 {
		m.advice.valid = min(max(c.retryAfter, longestSleep), 24*time.Hour)
	}
}

// load reads the state. Changed settings end the wait: they may be the remedy.
func (m *Manager) load() {
	b, err := os.ReadFile(filepath.Join(m.cfg.Dir, stateFile))
	if err == nil {
		err = json.Unmarshal(b, &m.state)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.cfg.Log.Warn("state is unreadable; ordering a new certificate", zap.Error(err))
		m.state = state{}
	}
	if settings := hash(m.cfg.Settings); m.state.Settings != settings {
		m.state = state{Issued: m.state.Issued, Settings: settings}
	}
}

func (m *Manager) save() error {
	b, err := json.Marshal(m.state)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(m.cfg.Dir, 0o700); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(m.cfg.Dir, stateFile), b, 0o600)
}
