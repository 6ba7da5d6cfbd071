package secondfactor

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha1"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"net/url"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"hivemesh/node/api"
)

// Codes follow RFC 6238 with its defaults, which every authenticator app has: HMAC-SHA-1, six digits, 30 seconds.
const (
	stepSeconds = 30
	secretBytes = 20
)

// newSetup returns a new secret, and the link under which an app stores it.
func newSetup(county, login string) *api.FactorSetup {
	key := make([]byte, secretBytes)
	rand.Read(key) // never fails
	secret := base32.StdEncoding.EncodeToString(key)
	escape := func(s string) string { // a colon divides the label, and apps show a plus as it is
		return strings.ReplaceAll(url.QueryEscape(strings.ReplaceAll(s, ":", " ")), "+", "%20")
	}
	issuer := escape(strings.TrimSpace("HiveMesh " + county))
	return &api.FactorSetup{Secret: secret, URI: fmt.Sprintf("otpauth://totp/%s:%s?secret=%s&issuer=%s", issuer, escape(login), secret, issuer)}
}

// stepOf returns the time step whose code was typed. The step before and the one after now count too.
func stepOf(secret, typed string, now time.Time) (step int64, ok bool) {
	key, err := base32.StdEncoding.DecodeString(secret)
	if err != nil || len(key) != secretBytes {
		return 0, false
	}
	typed = strings.Join(strings.Fields(norm.NFKC.String(typed)), "") // apps show 123 456, and an input method gives wide digits
	present := now.Unix() / stepSeconds
	for step := present - 1; step <= present+1; step++ {
		if hmac.Equal([]byte(typed), codeAt(key, step)) {
			return step, true
		}
	}
	return 0, false
}

func codeAt(key []byte, step int64) []byte {
	mac := hmac.New(sha1.New, key)
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step)))
	sum := mac.Sum(nil)
	n := binary.BigEndian.Uint32(sum[sum[len(sum)-1]&0xf:]) & 0x7fffffff
	return fmt.Appendf(nil, "%06d", n%1_000_000)
}
