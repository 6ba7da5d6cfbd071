// Package certstest makes certificates for tests, as a county buys them. It is never linked into a station.
package certstest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"os"
	"testing"
	"time"

	"hivemesh/node/internal/host/config"
)

// Issuer is an ordinary certificate authority, as a county buys certificates from.
type Issuer struct {
	t    *testing.T
	Cert *x509.Certificate
	key  *ecdsa.PrivateKey
	next int64
}

// NewIssuer returns one with a new key.
func NewIssuer(t *testing.T) *Issuer {
	t.Helper()
	i := &Issuer{t: t, key: newECKey(t)}
	root := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "an authority"}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(10, 0, 0),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	der, err := x509.CreateCertificate(rand.Reader, root, root, i.key.Public(), i.key)
	if err != nil {
		t.Fatal(err)
	}
	if i.Cert, err = x509.ParseCertificate(der); err != nil {
		t.Fatal(err)
	}
	return i
}

func newECKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// Write creates a certificate valid until end and its key, as a renewal program does.
func (i *Issuer) Write(files config.Certificate, end time.Time, names ...string) {
	i.t.Helper()
	i.next++
	key := newECKey(i.t)
	begin := i.Cert.NotBefore
	if begin.After(end) {
		begin = end.AddDate(0, -3, 0)
	}
	leaf := &x509.Certificate{
		SerialNumber: big.NewInt(100 + i.next), DNSNames: names, NotBefore: begin, NotAfter: end,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, leaf, i.Cert, key.Public(), i.key)
	if err != nil {
		i.t.Fatal(err)
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		i.t.Fatal(err)
	}
	put(i.t, files.Cert, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	put(i.t, files.Key, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))
}

func put(t *testing.T, path string, b []byte) {
	t.Helper()
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}
