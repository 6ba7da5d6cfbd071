package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/internal/host/acme/acmetest"
)

// The tests here prove the name by DNS. Those of package node do so on a station's own listener.

const (
	name = "hancun-post.yongqing.example"
	day  = 24 * time.Hour
)

// post is a Manager whose clock the test sets and whose steps the test makes.
type post struct {
	*Manager
	t      *testing.T
	pebble *acmetest.Pebble
	config Config
	now    time.Time
	leaf   *x509.Certificate
}

func newPost(t *testing.T, o acmetest.Options) *post {
	p := &post{t: t, pebble: acmetest.Start(t, o), now: time.Now()}
	p.config = Config{
		Settings: Settings{Name: name, Directory: p.pebble.Directory, DNSHook: filepath.Join(t.TempDir(), "hook")},
		Dir:      filepath.Join(t.TempDir(), "acme"), Roots: p.pebble.Roots, Log: zap.NewNop(),
		Now:     func() time.Time { return p.now },
		Current: func() *x509.Certificate { return p.leaf },
		Install: func(chain, key []byte) error {
			pair, err := tls.X509KeyPair(chain, key)
			p.leaf = pair.Leaf
			return err
		},
	}
	p.mendHook()
	p.restart()
	return p
}

func write(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
		t.Fatal(err)
	}
	return path
}

func (p *post) setHook(script string) { write(p.t, p.config.DNSHook, "#!/bin/sh\n"+script+"\n") }

func (p *post) mendHook() {
	p.setHook(fmt.Sprintf(`cd %q && case $1 in present) echo "$3" >"$2";; cleanup) rm "$2";; esac`, p.pebble.Zone))
}

func (p *post) restart() {
	p.Manager = New(p.config)
	p.load()
}

// after lets time pass and makes a step, which must place so many orders. It returns the wait until the next step.
func (p *post) after(d time.Duration, orders int32, when string) time.Duration {
	p.t.Helper()
	p.now = p.now.Add(d)
	before := p.pebble.Orders.Load()
	wait := p.step(p.t.Context())
	if got := p.pebble.Orders.Load() - before; got != orders {
		p.t.Fatalf("%s: %d orders, want %d; warning %q", when, got, orders, p.Warning().En)
	}
	return wait
}

// warns checks the warning for its parts, or without any that there is none.
func (p *post) warns(parts ...string) {
	p.t.Helper()
	if len(parts) == 0 && (p.Warning().En != "" || p.leaf == nil) {
		p.t.Fatalf("certificate: %t, warning %q", p.leaf != nil, p.Warning().En)
	}
	if zh := p.Explanation().Zh; len(parts) > 0 && (!strings.Contains(zh, "。") || strings.Contains(zh, "s3cret")) {
		p.t.Errorf("in Chinese: %q", zh)
	}
	for _, part := range parts {
		if !strings.Contains(p.Warning().En, part) {
			p.t.Errorf("the warning lacks %q: %q", part, p.Warning().En)
		}
	}
}

func TestRenewalWhenAThirdIsLeft(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.after(0, 1, "at first")
	p.warns()
	first := p.leaf
	if left, _ := os.ReadDir(p.pebble.Zone); len(left) > 0 {
		t.Errorf("the TXT record stays: %v", left)
	}
	p.pebble.Advise(t, first, p.now.Add(43*day), p.now.Add(44*day)) // too late to wait for
	p.restart()
	p.after(29*day, 0, "with 16 of 45 days left")
	p.after(day+time.Hour, 1, "with less than 15 left")
	p.warns()
	if p.leaf.Equal(first) || !p.pebble.Replaced(first) {
		t.Error("the first certificate was not replaced")
	}
	// Pebble's clock has not moved, so the new one is due at once. A station whose clock is ahead sees the same.
	p.restart()
	p.after(day, 0, "a day after the last certificate")
	p.after(day, 1, "two days after it")
}

func TestEarlyRenewalOnTheAuthoritysAdvice(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.after(0, 1, "at first")
	p.after(5*day, 0, "after five days")
	p.pebble.Advise(t, p.leaf, p.now.Add(-2*time.Hour), p.now.Add(-time.Hour))
	p.after(5*time.Hour, 0, "before the authority wants to be asked again")
	p.after(time.Hour, 1, "after that")
	p.warns()
}

func TestFailedChecksBackOffAcrossRestarts(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.setHook("true")
	wait := p.after(0, 1, "at first")
	for _, least := range []time.Duration{20, 40, 80, 160, 320, 640, 720, 720} {
		if least *= time.Minute; wait < least || wait > least+least/8 {
			t.Fatalf("it waits %s, want about %s", wait, least)
		}
		p.restart()
		p.after(wait-time.Second, 0, "after a restart during the wait")
		p.warns("could not verify "+name, "dns-01: No TXT records", "name servers")
		wait = p.after(time.Second, 1, "after the wait")
	}
	if wait = p.after(-400*day, 0, "after the clock was set back"); wait > 2*reorder.Longest {
		t.Errorf("it waits %s", wait)
	}
	p.mendHook()
	p.config.Email = "it@yongqing.example"
	p.restart()
	p.after(400*day, 1, "with other settings")
	p.warns()
}

// The wait is stored before the order, since a crash leaves no time for it.
func TestACrashDuringAnOrderCountsAsAFailure(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	state := filepath.Join(p.config.Dir, stateFile)
	p.setHook(fmt.Sprintf(`cp %q %[1]q.crash`, state))
	p.after(0, 1, "at first")
	if err := os.Rename(state+".crash", state); err != nil {
		t.Fatal(err)
	}
	p.restart()
	p.after(time.Minute, 0, "after the crash")
	p.warns("stopped during the last order")
}

func TestOtherCertificatesAreReplaced(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.after(0, 1, "at first")
	p.pebble = acmetest.Start(t, acmetest.Options{}) // from staging to production
	p.config.Directory, p.config.Roots = p.pebble.Directory, p.pebble.Roots
	p.mendHook()
	p.restart()
	p.after(time.Minute, 1, "at another authority")
	p.warns()

	p.config.Name = "other." + name
	p.restart()
	p.after(time.Minute, 1, "under another name")
	if err := p.leaf.VerifyHostname(p.config.Name); err != nil {
		t.Error(err)
	}

	p.leaf = nil
	p.after(reorder.First, 1, "after the certificate was lost")
	p.warns()
}

// Only the account that ordered a certificate may name it as replaced.
func TestRenewalAfterTheAccountKeyIsLost(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.after(0, 1, "at first")
	key := write(t, filepath.Join(p.config.Dir, accountFile), "damaged")
	wait := p.after(31*day, 0, "with a damaged key")
	p.warns(key, "delete it")
	if err := os.Remove(key); err != nil {
		t.Fatal(err)
	}
	p.after(wait, 1, "with a new key")
	p.warns()
}

func TestExternalAccountBinding(t *testing.T) {
	const key = "zWNDZM6eQGHWpSRTPal5eIUYFTu7EajVIoguysqZ9wG44nMEtx3MUAsUDkMTQ1-_"
	p := newPost(t, acmetest.Options{KeyID: "kid-1", HMACKey: key})
	p.after(0, 0, "without a binding")
	p.warns("refused", "name their file as acme_binding")

	p.config.Binding = write(t, filepath.Join(t.TempDir(), "binding"), key)
	p.restart()
	p.after(0, 0, "without the key id")
	p.warns(p.config.Binding, "on two lines")

	write(t, p.config.Binding, "kid-1\n"+strings.ToLower(key))
	p.after(day, 0, "with a wrong key")
	p.warns("refused", "Check acme_binding")

	write(t, p.config.Binding, "\ufeffkid-1\r\n"+strings.Replace(key, "-_", "+/", 1)+"\r\n")
	p.after(day, 1, "with the binding as Notepad saves it")
	p.warns()

	write(t, p.config.Binding, "")
	p.after(31*day, 1, "for a renewal, which needs no binding")
	p.warns()
}

func TestAFailingHookKeepsItsOutputToItself(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.setHook(`echo "$1: token s3cret refused" >&2; exit 3`)
	p.after(0, 1, "at first")
	output := filepath.Join(p.config.Dir, hookLogFile)
	p.warns("exit status 3", output)
	if b, _ := os.ReadFile(output); !strings.Contains(string(b), "present: token s3cret") || strings.Contains(p.Warning().En, "s3cret") {
		t.Errorf("file %q, warning %q", b, p.Warning().En)
	}
}

func TestNoUplinkIsRetriedSoon(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.pebble.Offline.Store(true)
	for range 2 {
		if wait := p.after(offlineRetry, 0, "offline"); wait != offlineRetry {
			t.Errorf("it waits %s", wait)
		}
	}
	p.pebble.Offline.Store(false)
	p.after(offlineRetry, 1, "online again")
	p.warns()
}

// Pebble has no rate limits and no secret in its URL, so a plain server gives these answers.
func TestRefusalsOfOtherAuthorities(t *testing.T) {
	for _, c := range []struct {
		name, kind, body string
		status           int
		says             string
	}{
		{"rate limit", "application/problem+json", `{"type":"urn:ietf:params:acme:error:rateLimited","detail":"too many for it@yongqing.example"}`, 429, "rate limit is reached"},
		{"a gateway's page", "text/html", "<html>\nno /directory/s3cret here\n" + strings.Repeat("未备案", 5000), 403, "names an ACME directory"},
	} {
		server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", c.kind)
			w.Header().Set("Retry-After", "86400")
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		defer server.Close()
		p := newPost(t, acmetest.Options{})
		p.config.Roots.AddCert(server.Certificate())
		p.config.Directory, p.config.Email = server.URL+"/directory/s3cret", "it@yongqing.example"
		p.restart()
		if wait := p.after(0, 0, c.name); wait != day {
			t.Errorf("%s: it waits %s, and was told a day", c.name, wait)
		}
		p.warns(c.says)
		if w := p.Warning().En; strings.Contains(w, "s3cret") || strings.Contains(w, "it@") || strings.Contains(w, "\n") || len([]rune(w)) > 2*maxDetail {
			t.Errorf("%s: %q", c.name, w)
		}
	}
}

// Run comes back by itself. Its state cannot be stored here, so it must never get as far as the network.
func TestRunRetriesOnAFailingDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := New(Config{
			Settings: Settings{Name: name}, Dir: write(t, filepath.Join(t.TempDir(), "no directory"), ""),
			Current: func() *x509.Certificate { return nil }, Now: time.Now, Log: zap.NewNop(),
		})
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go m.Run(ctx)
		time.Sleep(day + time.Second)
		next := time.Now().Add(offlineRetry).UTC().Format("2006-01-02 15:04")
		if w := m.Warning().En; !strings.Contains(w, "cannot write") || !strings.Contains(w, next) {
			t.Errorf("want the next attempt at %s: %q", next, w)
		}
	})
}

// Some authorities offer no tls-alpn-01, and http-01 must be tried then. Pebble offers neither for a wildcard.
func TestAChallengeThatIsNotOfferedIsSkipped(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	p.config.Name, p.config.DNSHook = "*.yongqing.example", ""
	p.restart()
	p.after(0, 2, "at first")
	p.warns("tls-alpn-01: the authority does not offer it; http-01: the authority does not offer it")
}

// A station that stops does not wait for its hook, and leaves none of the hook's processes behind.
func TestStopEndsTheHook(t *testing.T) {
	p := newPost(t, acmetest.Options{})
	fifo := filepath.Join(t.TempDir(), "fifo")
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	p.setHook(fmt.Sprintf("sleep 30 >%q & wait", fifo))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	child := make(chan error, 1)
	go func() {
		f, err := os.Open(fifo) // returns when the hook's child runs
		cancel()
		if err == nil {
			defer f.Close()
			_, err = io.ReadAll(f) // returns when it has ended
		}
		child <- err
	}()
	p.step(ctx)
	select {
	case err := <-child:
		if err != nil {
			t.Fatal(err)
		}
	case <-time.After(20 * time.Second):
		t.Errorf("the hook's child still runs, or never ran; warning %q", p.Warning().En)
	}
}
