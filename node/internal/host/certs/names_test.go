package certs

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"testing"
)

func TestACertificateThatLacksAReplacedStationsNameIsRenewed(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	leaf := &x509.Certificate{DNSNames: []string{"post-2.example"}}
	der, err := x509.CreateCertificate(rand.Reader, leaf, leaf, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	if !hasNames(der, leaf.DNSNames) || hasNames(der, []string{"post.example", "post-2.example"}) {
		t.Error("its names are not compared with those that it should have")
	}
}
