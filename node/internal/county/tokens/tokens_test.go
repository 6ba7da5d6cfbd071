package tokens

import (
	"encoding/base64"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/harness/roomtest"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func signerOf(c *roomtest.Cluster) *Signer {
	return New(c.Identity, c.Keyring, must(county.New(county.Config{Self: c.Identity.Who, File: c.File, Rules: c.Rules, Peer: c, Keyring: c.Keyring, Monitor: c.Monitor})))
}

// newVillage returns a station of c's county that c has not met.
func newVillage(c *roomtest.Cluster, id alerts.StationID) *trust.Identity {
	return must(c.Authority.NewStation(trust.Who{County: c.File.Name, Cell: roomtest.Cell, Kind: "village", Station: id, Name: string(id)}))
}

func TestATokenIsGoodAtAStationThatNeverMetItsSigner(t *testing.T) {
	c := roomtest.New(t, roomtest.Post)
	post, token := signerOf(c), must(New(newVillage(c, "nanshi"), nil, nil).Sign([]byte("vol-gao")))
	if payload, by, err := post.Verify(token); err != nil || string(payload) != "vol-gao" || by != "nanshi" {
		t.Errorf("%q by %s: %v", payload, by, err)
	}
	if issuer, ok := post.Issuer("nanshi"); !ok || issuer.Station != "nanshi" || issuer.Kind != "village" {
		t.Errorf("its issuer is %+v, %v", issuer, ok)
	}
}

func TestWhatIsNoTokenOfTheCountyIsRefused(t *testing.T) {
	c := roomtest.New(t, roomtest.Post)
	post, village, payload := signerOf(c), newVillage(c, "nanshi"), []byte("vol-gao")
	signed := village.SignBytes(append([]byte(tokenDomain), payload...))
	token := func(station string, payload, signature []byte) string {
		return base64.RawURLEncoding.EncodeToString(must(wire.Canonical.Marshal(tokenForm{station, payload, signature, village.Cert.Raw})))
	}
	if _, _, err := post.Verify(token("nanshi", payload, signed)); err != nil {
		t.Fatal(err)
	}
	for name, token := range map[string]string{
		"another payload":           token("nanshi", []byte("admin-yu"), signed),
		"in the name of a post":     token(string(roomtest.OtherPost), payload, signed),
		"signed for something else": token("nanshi", payload, village.SignBytes(payload)),
		"of another authority":      must(New(newVillage(roomtest.New(t, roomtest.Post), "dongying"), nil, nil).Sign(payload)),
		"cut off":                   token("nanshi", payload, signed)[:40],
	} {
		if got, by, err := post.Verify(token); err == nil {
			t.Errorf("%s: taken as %q by %s", name, got, by)
		}
	}
}

// The box of one village is stolen; that of another burns, and a new one takes its place.
func TestTokensEndWithAnExpulsionAndOutliveAReplacement(t *testing.T) {
	c := roomtest.New(t, roomtest.Post)
	post := signerOf(c)
	must(c.Keyring.ApplyRevocation(must(c.Authority.Revoke(roomtest.Box, trust.Expelled))))
	must(c.Keyring.ApplyRevocation(must(c.Authority.Revoke(roomtest.OtherBox, trust.Replaced))))
	must(c.Keyring.Add(newVillage(c, roomtest.OtherBox+"-2").Cert.Raw))
	if issuer, ok := post.Issuer(roomtest.Box); ok {
		t.Errorf("the stolen box still issues as %+v", issuer)
	}
	if issuer, ok := post.Issuer(roomtest.OtherBox); !ok || issuer.Station != roomtest.OtherBox+"-2" {
		t.Errorf("tokens of the burnt box are of %+v, %v", issuer, ok)
	}
}
