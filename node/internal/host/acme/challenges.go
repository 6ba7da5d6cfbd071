package acme

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/zap"

	"hivemesh/alerts"
)

// hookTimeout limits one call of the DNS hook, which waits until the name servers have the record.
const hookTimeout = 10 * time.Minute

// challenges holds the answer to the challenge in progress, for the station's own listener.
type challenges struct {
	tls  atomic.Pointer[tls.Config]
	http atomic.Pointer[acme.Challenge]
}

// Present implements acmez.Solver.
func (c *challenges) Present(_ context.Context, challenge acme.Challenge) error {
	if challenge.Type == acme.ChallengeTypeHTTP01 {
		c.http.Store(&challenge)
		return nil
	}
	cert, err := acmez.TLSALPN01ChallengeCert(challenge)
	if err != nil {
		return err
	}
	c.tls.Store(&tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*cert}, NextProtos: []string{acmez.ACMETLS1Protocol}})
	return nil
}

// CleanUp implements acmez.Solver.
func (c *challenges) CleanUp(context.Context, acme.Challenge) error {
	c.tls.Store(nil)
	c.http.Store(nil)
	return nil
}

// ConfigForClient is a tls.Config.GetConfigForClient that answers tls-alpn-01 (RFC 8737). It returns nil for browsers.
func (m *Manager) ConfigForClient(hello *tls.ClientHelloInfo) (*tls.Config, error) {
	if slices.Equal(hello.SupportedProtos, []string{acmez.ACMETLS1Protocol}) && strings.EqualFold(hello.ServerName, m.cfg.Name) {
		return m.challenges.tls.Load(), nil
	}
	return nil, nil
}

// Handler answers http-01 and passes all other requests to next.
func (m *Manager) Handler(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := m.challenges.http.Load()
		if c == nil || r.Method != http.MethodGet || r.URL.Path != c.HTTP01ResourcePath() {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = io.WriteString(w, c.KeyAuthorization) // the authority reports an answer that did not arrive
	})
}

// dnsHook answers dns-01 by running the operator's program: PROGRAM present|cleanup RECORD. VALUE. Its output goes to a
// file and never to the log or a warning, since it may show the DNS provider's credentials.
type dnsHook struct {
	program string
	output  string
	log     *zap.Logger
}

// Present implements acmez.Solver.
func (h dnsHook) Present(ctx context.Context, c acme.Challenge) error {
	if err := h.run(ctx, "present", c, os.O_TRUNC); err != nil {
		return localError{err, alerts.Textf("请检查 acme_dns 的程序，它的输出在 %s", "Check the program of acme_dns; its output is in %s", h.output)}
	}
	return nil
}

// CleanUp implements acmez.Solver. A record that stays behind does no harm.
func (h dnsHook) CleanUp(ctx context.Context, c acme.Challenge) error {
	if err := h.run(ctx, "cleanup", c, os.O_APPEND); err != nil {
		h.log.Warn("TXT record not removed", zap.Error(err))
	}
	return nil
}

func (h dnsHook) run(ctx context.Context, verb string, c acme.Challenge, mode int) error {
	out, err := os.OpenFile(h.output, os.O_WRONLY|os.O_CREATE|mode, 0o600)
	if err != nil {
		return err
	}
	defer out.Close()
	ctx, cancel := context.WithTimeout(ctx, hookTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, h.program, verb, c.DNS01TXTRecordName()+".", c.DNS01KeyAuthorization())
	cmd.Stdout, cmd.Stderr = out, out
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // so that a script's children end with it
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	err = cmd.Run()
	if err != nil && ctx.Err() == context.DeadlineExceeded {
		err = alerts.Mistakef("%s 内没有结束", "not finished within %s", hookTimeout)
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", h.program, verb, err)
	}
	return nil
}
