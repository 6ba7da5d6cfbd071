package trust_test

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/cluster/trust"
)

func webKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func request(t *testing.T, names []string, key any) []byte {
	t.Helper()
	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: names}, key)
	if err != nil {
		t.Fatal(err)
	}
	return der
}

// trusted returns the error of a browser that has the root installed and opens a host name.
func trusted(t *testing.T, w *trust.WebAuthority, der []byte, name string, at time.Time) error {
	t.Helper()
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AddCert(w.Root)
	_, err = leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: name, CurrentTime: at})
	return err
}

// A station gets a certificate only for its own name, whatever it requests.
func TestAStationsNameForBrowsers(t *testing.T) {
	a := county(t, "yongqing")
	if _, err := a.WebAuthority(); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("before there is one: %v", err)
	}
	w, err := a.CreateWebAuthority("Yongqing.Example.", false)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	der, err := w.Sign("xinzhuang", request(t, []string{"hancun-post.yongqing.example", "bank.example"}, webKey(t)), now)
	if err != nil {
		t.Fatal(err)
	}
	for name, fine := range map[string]bool{"xinzhuang.yongqing.example": true, "hancun-post.yongqing.example": false, "bank.example": false} {
		if err := trusted(t, w, der, name, now); (err == nil) != fine {
			t.Errorf("%s: %v", name, err)
		}
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	if life := leaf.NotAfter.Sub(leaf.NotBefore); life > 397*24*time.Hour {
		t.Errorf("it lives %v, longer than browsers take", life)
	}
	if w.IsCurrent("zhangyong", der, now) {
		t.Error("another station's certificate is as good as a new one")
	}
	for after, suits := range map[time.Duration]bool{0: true, 200 * 24 * time.Hour: true, 300 * 24 * time.Hour: false} {
		if w.IsCurrent("xinzhuang", der, now.Add(after)) != suits {
			t.Errorf("after %v it suits: %v", after, !suits)
		}
	}
}

// A stolen key of the web authority is useless for other sites, although office PCs have its root installed.
func TestTheWebAuthoritySignsForItsDomainAlone(t *testing.T) {
	dir := t.TempDir()
	a, err := trust.NewAuthority("yongqing", dir)
	if err != nil {
		t.Fatal(err)
	}
	w, err := a.CreateWebAuthority("yongqing.example", false)
	if err != nil {
		t.Fatal(err)
	}
	stolen, err := os.ReadFile(filepath.Join(dir, "web-root.key"))
	if err != nil {
		t.Fatal(err)
	}
	block, _ := pem.Decode(stolen)
	key, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		t.Fatal(err)
	}
	sign := func(names []string, ips []net.IP) []byte {
		leaf := &x509.Certificate{
			SerialNumber: big.NewInt(7), Subject: pkix.Name{CommonName: "thief"}, DNSNames: names, IPAddresses: ips,
			NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		}
		der, err := x509.CreateCertificate(rand.Reader, leaf, w.Root, webKey(t).Public(), key)
		if err != nil {
			t.Fatal(err)
		}
		return der
	}
	if err := trusted(t, w, sign([]string{"a.yongqing.example"}, nil), "a.yongqing.example", time.Now()); err != nil {
		t.Errorf("its own domain: %v", err)
	}
	for _, c := range []struct {
		name string
		ips  []net.IP
	}{{"bank.example", nil}, {"yongqing.example.evil.example", nil}, {"10.0.0.1", []net.IP{net.IPv4(10, 0, 0, 1)}}, {"fd00::1", []net.IP{net.ParseIP("fd00::1")}}} {
		var names []string
		if c.ips == nil {
			names = []string{c.name}
		}
		if err := trusted(t, w, sign(names, c.ips), c.name, time.Now()); err == nil || !strings.Contains(err.Error(), "permitted") && !strings.Contains(err.Error(), "excluded") {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

func TestWhatTheWebAuthorityRefuses(t *testing.T) {
	a := county(t, "yongqing")
	for _, domain := range []string{"", "example", "10.0.0.1", "*.yongqing.example", "yong qing.example", "a..b", strings.Repeat("a.", 120) + "example"} {
		if _, err := a.CreateWebAuthority(domain, false); err == nil {
			t.Errorf("%q is taken for a domain", domain)
		}
	}
	w, err := a.CreateWebAuthority("yongqing.example", false)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := a.CreateWebAuthority("yongqing.example", false); err != nil || !again.Root.Equal(w.Root) {
		t.Errorf("made once more: %v", err)
	}
	if _, err := a.CreateWebAuthority("other.example", false); !errors.Is(err, trust.ErrOtherDomain) {
		t.Errorf("for another domain: %v", err)
	}
	if other, err := a.CreateWebAuthority("other.example", true); err != nil || other.Domain != "other.example" {
		t.Errorf("made anew: %v", err)
	}
	_, old, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	forged := request(t, nil, webKey(t))
	forged[len(forged)-1] ^= 1
	for name, r := range map[string][]byte{"no request": []byte("x"), "a key that browsers do not know": request(t, nil, old), "a key that the asker does not hold": forged} {
		if _, err := w.Sign("xinzhuang", r, time.Now()); err == nil {
			t.Errorf("%s: signed", name)
		}
	}
}

// A root for office PCs is accepted from any station, if the county's authority has signed it.
func TestOnlyTheCountyVouchesForItsWebRoot(t *testing.T) {
	a, b := county(t, "yongqing"), county(t, "elsewhere")
	w, err := a.CreateWebAuthority("yongqing.example", false)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := ring(t, a).CheckWebRoot(a.SignWebRoot(w)); err != nil || !got.Equal(w.Root) {
		t.Error(err)
	}
	if _, err := ring(t, a).CheckWebRoot(b.SignWebRoot(w)); !errors.Is(err, trust.ErrSignature) {
		t.Errorf("another county's word: %v", err)
	}
	plain := trust.WebRoot{DER: w.Root.Raw, Sig: a.SignBytes(w.Root.Raw)}
	if _, err := ring(t, a).CheckWebRoot(plain); !errors.Is(err, trust.ErrSignature) {
		t.Errorf("bytes signed for something else: %v", err)
	}
}
