package acme

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/textfile"
)

const (
	requestTimeout = 30 * time.Second
	orderTimeout   = 30 * time.Minute // the DNS hook's two calls, and an authority that takes minutes to sign
	maxResponse    = 1 << 20          // bytes; a chain has a few thousand
)

// DirectoryURL returns the URL of a directory that is given as one, or as "letsencrypt" or "letsencrypt-staging".
func DirectoryURL(directory string) (*url.URL, error) {
	switch directory {
	case "letsencrypt":
		directory = "https://acme-v02.api.letsencrypt.org/directory"
	case "letsencrypt-staging":
		directory = "https://acme-staging-v02.api.letsencrypt.org/directory"
	}
	u, err := url.Parse(directory)
	if err != nil || u.Scheme != "https" || u.Hostname() == "" || u.User != nil {
		return nil, alerts.Mistakef("请填 letsencrypt、letsencrypt-staging，或 ACME 目录的 https:// 地址（不带用户名和密码）",
			"give letsencrypt, letsencrypt-staging, or the https:// address of an ACME directory, without user or password")
	}
	return u, nil
}

// Authority returns the host of a directory. The rest of its URL is not for logs: some authorities put a token there.
func Authority(directory string) string {
	u, err := DirectoryURL(directory)
	if err != nil {
		return ""
	}
	return u.Host
}

// session is one exchange with the authority, used by one goroutine.
type session struct {
	*Manager
	client     *acme.Client
	transport  http.RoundTripper
	ordered    bool          // an order was requested, so the authority's limits may have been charged
	retryAfter time.Duration // what the last response asked for
}

func (m *Manager) connect() *session {
	s := &session{Manager: m, transport: &http.Transport{
		Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true,
		TLSClientConfig: &tls.Config{RootCAs: m.cfg.Roots, Time: m.cfg.Now},
	}}
	s.client = &acme.Client{UserAgent: "HiveMesh", HTTPClient: &http.Client{Transport: s, Timeout: requestTimeout}}
	if u, err := DirectoryURL(m.cfg.Directory); err == nil { // otherwise each call fails for want of a directory
		s.client.Directory = u.String()
	}
	return s
}

// RoundTrip implements http.RoundTripper. It adds what the library lacks: a limit on responses, and Retry-After of errors.
func (s *session) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := s.transport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	res.Body = http.MaxBytesReader(nil, res.Body, maxResponse)
	s.retryAfter = 0
	if seconds, err := strconv.ParseInt(res.Header.Get("Retry-After"), 10, 32); err == nil {
		s.retryAfter = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(res.Header.Get("Retry-After")); err == nil {
		s.retryAfter = at.Sub(s.cfg.Now())
	}
	return res, nil
}

// obtain orders a certificate with a new key and installs it. old is the one that it replaces, or nil.
func (s *session) obtain(ctx context.Context, old *x509.Certificate) (*x509.Certificate, error) {
	ctx, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	account, err := s.account(ctx)
	if err != nil {
		return nil, err
	}
	key, keyPEM, err := newKey()
	if err != nil {
		return nil, err
	}
	csr, err := acmez.NewCSR(key, []string{s.cfg.Name})
	if err != nil {
		return nil, err
	}
	order, err := acmez.OrderParametersFromCSR(account, csr)
	if err != nil {
		return nil, err
	}
	if dir, err := s.client.GetDirectory(ctx); err == nil && dir.RenewalInfo != "" {
		order.Replaces = old
	}
	chain, err := s.order(ctx, order)
	if err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair(chain, keyPEM)
	if err == nil {
		err = s.cfg.Install(chain, keyPEM)
	}
	if err != nil {
		return nil, fmt.Errorf("the issued certificate cannot be used: %w", err)
	}
	return pair.Leaf, nil
}

// order tries one challenge after the other. The library could, but in random order, and it reports the last failure only.
func (s *session) order(ctx context.Context, order acmez.OrderParameters) (chain []byte, _ error) {
	kinds, solver := []string{acme.ChallengeTypeTLSALPN01, acme.ChallengeTypeHTTP01}, acmez.Solver(&s.challenges)
	if s.cfg.DNSHook != "" {
		kinds, solver = []string{acme.ChallengeTypeDNS01}, dnsHook{s.cfg.DNSHook, filepath.Join(s.cfg.Dir, hookLogFile), s.cfg.Log}
	}
	s.ordered = true
	var failed failedChecks
	for _, kind := range kinds {
		client := acmez.Client{Client: s.client, ChallengeSolvers: map[string]acmez.Solver{kind: solver}}
		chains, err := client.ObtainCertificate(ctx, order)
		if err == nil && len(chains) == 0 {
			err = errors.New("the authority sent no certificate")
		}
		if err == nil {
			return chains[0].ChainPEM, nil
		}
		why, ok := checkFailure(err)
		if !ok {
			return nil, err
		}
		failed = append(failed, kind+": "+why)
	}
	return nil, failed
}

// account returns the account of the stored key, and registers it if the authority does not know it. A binding is
// sent only then, since it may be good for one use.
func (s *session) account(ctx context.Context) (acme.Account, error) {
	key, err := s.accountKey()
	if err != nil {
		return acme.Account{}, err
	}
	known, err := s.client.GetAccount(ctx, acme.Account{PrivateKey: key})
	if p, ok := errors.AsType[acme.Problem](err); !ok || p.Type != acme.ProblemTypeAccountDoesNotExist {
		return known, err
	}
	account := acme.Account{PrivateKey: key, TermsOfServiceAgreed: true}
	if s.cfg.Email != "" {
		account.Contact = []string{"mailto:" + s.cfg.Email}
	}
	if s.cfg.Binding != "" {
		binding, err := readBinding(s.cfg.Binding)
		if err == nil {
			err = account.SetExternalAccountBinding(ctx, s.client, binding)
		}
		if err != nil {
			return account, err
		}
	}
	return s.client.NewAccount(ctx, account)
}

func (s *session) accountKey() (*ecdsa.PrivateKey, error) {
	path := filepath.Join(s.cfg.Dir, accountFile)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		if _, b, err = newKey(); err == nil {
			err = disk.WriteFile(path, b, 0o600)
		}
	}
	if err != nil {
		return nil, localError{err, alerts.Textf("请让站点的用户能读这个文件，能写它所在的目录", "Make the file readable and its directory writable for the station's user")}
	}
	if block, _ := pem.Decode(b); block != nil {
		parsed, _ := x509.ParsePKCS8PrivateKey(block.Bytes) // nil on error
		if key, ok := parsed.(*ecdsa.PrivateKey); ok {
			return key, nil
		}
	}
	return nil, localError{alerts.Mistakef("%s 已损坏", "%s is damaged", path), alerts.Textf("请恢复这个文件，或删掉它以注册新账户", "Restore it, or delete it to register a new account")}
}

func newKey() (key *ecdsa.PrivateKey, asPEM []byte, err error) {
	if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
		return nil, nil, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return key, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), err
}

// readBinding reads a key id and an HMAC key. Authorities show the key in either alphabet of base64, padded or not.
func readBinding(path string) (acme.EAB, error) {
	remedy := alerts.Textf("acme_binding 的文件要有两行：证书机构给的密钥编号和 HMAC 密钥",
		"The file of acme_binding must hold the key id and the HMAC key that the authority gave you, on two lines")
	text, err := textfile.Read(path)
	if err != nil {
		return acme.EAB{}, localError{err, remedy}
	}
	if words := strings.Fields(text); len(words) == 2 {
		key := strings.NewReplacer("+", "-", "/", "_", "=", "").Replace(words[1])
		if _, err := base64.RawURLEncoding.DecodeString(key); err == nil {
			return acme.EAB{KeyID: words[0], MACKey: key}, nil
		}
	}
	return acme.EAB{}, localError{alerts.Mistakef("%s 里不是密钥编号和 base64 密钥", "%s is not a key id and a key in base64", path), remedy}
}
