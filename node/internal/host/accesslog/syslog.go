package accesslog

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/accessline"
)

const (
	// sentFile holds the number of the last line that the collector has read.
	sentFile = "sent"
	// syslogTimeout limits one connection, which carries at most syslogBatch lines.
	syslogTimeout = 30 * time.Second
	syslogBatch   = 1000
	syslogRetry   = 10 * time.Second
	// refusalWait is how long a collector has to hang up on a sender that it does not accept.
	refusalWait = time.Second

	// Priorities of RFC 5424: the facility authpriv, with the severities informational and warning.
	priorityOK, priorityFailed = 10*8 + 6, 10*8 + 4
)

// forward sends lines from the files, so that a collector that was away gets all that it missed.
func (g *Log) forward(ctx context.Context) {
	mark := filepath.Join(g.dir, sentFile)
	text, _ := os.ReadFile(mark)
	sent, _ := strconv.ParseUint(string(text), 10, 64) // without it, everything is sent
	for {
		select {
		case <-g.written:
		case <-ctx.Done():
			return
		}
		g.mu.Lock()
		last := g.last
		g.mu.Unlock()
		if last > 0 && sent > last {
			sent = 0 // the mark belongs to lines that are gone
		}
		for sent < last {
			frames, upTo, err := g.framesAfter(sent, last)
			if err == nil {
				err = g.send(ctx, frames)
			}
			g.mu.Lock()
			g.syslogErr = err
			g.mu.Unlock()
			if err == nil {
				sent = upTo
				_ = disk.WriteFile(mark, strconv.AppendUint(nil, sent, 10), 0o600) // at worst lines are sent again after a restart
				continue
			}
			select {
			case <-time.After(syslogRetry):
			case <-ctx.Done():
				return
			}
		}
	}
}

// framesAfter returns the next lines as messages of RFC 5424, each after its length (RFC 6587, RFC 5425).
func (g *Log) framesAfter(sent, last uint64) (frames []byte, upTo uint64, err error) {
	files, err := filesIn(g.dir)
	if err != nil || len(files) == 0 {
		return nil, last, err
	}
	upTo = min(last, max(sent, files[0].first-1)+syslogBatch)
	for k, f := range files {
		if f.first > upTo || k+1 < len(files) && files[k+1].first <= sent+1 {
			continue
		}
		lines, _, err := f.read()
		if err != nil {
			return nil, 0, err
		}
		for _, l := range lines {
			if l.N > sent && l.N <= upTo {
				m := g.message(l)
				frames = fmt.Appendf(frames, "%d %s", len(m), m)
			}
		}
	}
	return frames, upTo, nil
}

func (g *Log) message(l accessline.Line) string {
	priority := priorityOK
	if l.Failed() {
		priority = priorityFailed
	}
	body, _ := json.Marshal(l) // it was read from JSON
	return fmt.Sprintf("<%d>1 %s %s hive - %s - %s", priority, l.At.Format("2006-01-02T15:04:05.000Z07:00"), g.cfg.Self, l.Kind, body)
}

// send delivers frames over a connection of their own. Syslog confirms nothing, and a write succeeds on a dead link. But a
// collector that closes its side after ours, and not before, has read to the end. Whether it told the frames apart cannot be
// known: syslog-ng's source network() does not, its source syslog() does.
func (g *Log) send(ctx context.Context, frames []byte) error {
	ctx, cancel := context.WithTimeout(ctx, syslogTimeout)
	defer cancel()
	to, err := url.Parse(g.cfg.Syslog.To)
	if err != nil {
		return err
	}
	tcp, err := g.cfg.Dial(ctx, to.Host)
	if err != nil {
		return err
	}
	defer tcp.Close()
	defer context.AfterFunc(ctx, func() { tcp.Close() })()
	c := tcp
	if to.Scheme == "tls" {
		secure, err := g.tlsConfig(to.Hostname())
		if err != nil {
			return err
		}
		c = tls.Client(tcp, secure)
	}
	err = deliver(c, tcp, frames)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("%s did not read the lines and close the connection within %s", to.Host, syslogTimeout)
	}
	return err
}

// deliver writes frames to c, which is tcp or runs over it, and waits for the end of the connection.
func deliver(c, tcp net.Conn, frames []byte) error {
	if _, err := c.Write(frames); err != nil {
		return err
	}
	_ = c.SetReadDeadline(time.Now().Add(refusalWait)) // fails only where the read does
	if _, err := io.Copy(io.Discard, c); !errors.Is(err, os.ErrDeadlineExceeded) {
		return errors.New("the collector hung up; check that it accepts this station, and whether it expects tcp or tls")
	}
	_ = c.SetReadDeadline(time.Time{})
	for _, layer := range []net.Conn{c, tcp} {
		if half, ok := layer.(interface{ CloseWrite() error }); ok {
			_ = half.CloseWrite()
		}
	}
	_, err := io.Copy(io.Discard, c)
	return err
}

// tlsConfig reads the files for every connection, so that renewed ones count at once.
func (g *Log) tlsConfig(host string) (*tls.Config, error) {
	set, c := g.cfg.Syslog, &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12, Time: g.cfg.Now}
	if set.CA != "" {
		pem, err := os.ReadFile(set.CA)
		if err != nil {
			return nil, fmt.Errorf("syslog.ca: %w", err)
		}
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("syslog.ca: %s holds no certificate in PEM", set.CA)
		}
	}
	if set.Cert != "" {
		own, err := tls.LoadX509KeyPair(set.Cert, set.Key)
		if err != nil {
			return nil, fmt.Errorf("syslog.cert and syslog.key: %w", err)
		}
		c.Certificates = []tls.Certificate{own}
	}
	return c, nil
}
