package web

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// securityKey answers as the standard requires, except that, like some real keys, it does not sort its CBOR maps.
type securityKey struct {
	t   *testing.T
	key *ecdsa.PrivateKey
	id  []byte
}

func newSecurityKey(t *testing.T) *securityKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return &securityKey{t, key, []byte("key " + rand.Text())}
}

// said is the part of an answer that the key signs: domain, flags and use counter.
func (k *securityKey) said(domain string, flags byte) []byte {
	sum := sha256.Sum256([]byte(domain))
	return binary.BigEndian.AppendUint32(append(sum[:], flags), 1)
}

func b64(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func (k *securityKey) wrap(response map[string]any) map[string]any {
	return map[string]any{"id": b64(k.id), "rawId": b64(k.id), "type": "public-key", "clientExtensionResults": map[string]any{}, "response": response}
}

func client(t *testing.T, kind, challenge, origin string) []byte {
	return []byte(jsonOf(t, map[string]any{"type": kind, "challenge": challenge, "origin": origin, "crossOrigin": false}))
}

// create returns the result of navigator.credentials.create.
func (k *securityKey) create(challenge, origin, domain string) map[string]any {
	k.t.Helper()
	public, err := k.key.PublicKey.Bytes()
	if err != nil {
		k.t.Fatal(err)
	}
	cose, err := cbor.Marshal(map[int]any{1: 2, 3: -7, -1: 1, -2: public[1:33], -3: public[33:]})
	if err != nil {
		k.t.Fatal(err)
	}
	data := append(k.said(domain, 0x41), make([]byte, 16)...)
	data = append(binary.BigEndian.AppendUint16(data, uint16(len(k.id))), k.id...)
	object, err := cbor.Marshal(struct {
		Data      []byte   `cbor:"authData"`
		Format    string   `cbor:"fmt"`
		Statement struct{} `cbor:"attStmt"`
	}{Data: append(data, cose...), Format: "none"})
	if err != nil {
		k.t.Fatal(err)
	}
	return k.wrap(map[string]any{"clientDataJSON": b64(client(k.t, "webauthn.create", challenge, origin)), "attestationObject": b64(object)})
}

// get returns the result of navigator.credentials.get.
func (k *securityKey) get(challenge, origin, domain string) map[string]any {
	k.t.Helper()
	said, page := k.said(domain, 0x01), client(k.t, "webauthn.get", challenge, origin)
	hash := sha256.Sum256(page)
	sum := sha256.Sum256(append(slices.Clone(said), hash[:]...))
	signature, err := ecdsa.SignASN1(rand.Reader, k.key, sum[:])
	if err != nil {
		k.t.Fatal(err)
	}
	return k.wrap(map[string]any{"clientDataJSON": b64(page), "authenticatorData": b64(said), "signature": b64(signature)})
}

// A key registered at one post with the password works at another, only for the right page, and only once per
// challenge.
func TestASecurityKey(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("dispatcher", "li")
		const domain = "yongqing.test"
		for _, s := range v.stations {
			s.setURL("https://" + string(s.info.ID) + "." + domain)
		}
		li, key := v.deskToken("hancun-post", "dispatcher"), newSecurityKey(t)
		type options struct {
			PublicKey struct {
				Challenge          string
				RPID               string `json:"rpId"`
				AllowCredentials   []struct{ ID string }
				ExcludeCredentials []struct{ ID string }
			} `json:"public_key"`
		}
		var begun options
		add := func(password string) answer {
			v.ask("hancun-post", request{method: http.MethodGet, path: "/v1/people/dispatcher/key", token: li}).json(t, &begun)
			made := key.create(begun.PublicKey.Challenge, "https://hancun-post."+domain, domain)
			return v.post("hancun-post", "/v1/people/dispatcher/key", li, map[string]any{"credential": made, "current_password": password})
		}
		if a := add("wrong wrong wrong"); a.status != 401 {
			t.Errorf("without the password: %d %s", a.status, a.body)
		}
		if a := add(goodPassword); a.status != 202 {
			t.Fatalf("register: %d %s", a.status, a.body)
		}
		if a := add(goodPassword); a.status != 422 {
			t.Errorf("the same key again: %d %s", a.status, a.body)
		}
		if has := begun.PublicKey.ExcludeCredentials; len(has) != 1 || has[0].ID != b64(key.id) {
			t.Errorf("the browser is told to refuse %v, want the registered key", has)
		}

		at := alerts.StationID("caojiawu-post")
		begin := func(login string) (o options) {
			t.Helper()
			v.post(at, "/v1/session/key", "", map[string]string{"login": login}).json(t, &o)
			if len(o.PublicKey.AllowCredentials) != 1 || o.PublicKey.RPID != domain {
				t.Fatalf("%s: %+v", login, o)
			}
			return o
		}
		sign := func(k *securityKey, login, challenge, origin string) answer {
			return v.post(at, "/v1/session", "", api.SignInForm{Login: login, Assertion: k.get(challenge, origin, domain)})
		}
		here, elsewhere := "https://caojiawu-post."+domain, "https://caojiawu-post.yongqing.test.evil.test"
		if one, again := begin("nobody"), begin("nobody"); one.PublicKey.AllowCredentials[0] != again.PublicKey.AllowCredentials[0] {
			t.Error("a login that nobody has is told by its keys")
		}
		c := begin("li").PublicKey.Challenge
		for name, a := range map[string]answer{
			"another page":     sign(key, "li", c, elsewhere),
			"a village's page": sign(key, "li", c, "https://xinzhuang."+domain),
			"another key":      sign(newSecurityKey(t), "li", c, here),
			"another login":    sign(key, "nobody", c, here),
			"no own question":  sign(key, "li", v.challenge("hancun-post"), here),
		} {
			if a.status != 401 || a.problem(t).Code != "wrong_key" {
				t.Errorf("%s: %d %s", name, a.status, a.body)
			}
		}
		if a := sign(key, "li", c, here); a.status != 200 || !strings.Contains(a.body, `"way":"key"`) {
			t.Fatalf("signs in: %d %s", a.status, a.body)
		}
		if a := sign(key, "li", c, here); a.status != 401 {
			t.Errorf("the same answer again: %d %s", a.status, a.body)
		}
		// A key signs the origin of the page, which stays the same when its own post is down.
		if a := sign(key, "li", begin("li").PublicKey.Challenge, "https://hancun-post."+domain); a.status != 200 {
			t.Errorf("from the page of another post: %d %s", a.status, a.body)
		}
		late := begin("li").PublicKey.Challenge
		time.Sleep(time.Minute)
		if a := sign(key, "li", late, here); a.status != 401 {
			t.Errorf("after a minute: %d", a.status)
		}

		// Where a second factor is demanded, the key lets an admin invite herself.
		v.post("hancun-post", "/v1/people/dispatcher", v.deskToken("hancun-post", "admin"), map[string]any{"grants": []alerts.Grant{{Role: alerts.Admin}}})
		strict := *v.rules
		strict.SignIn = &alerts.SignInRules{SecondFactor: true}
		v.changeRules(&strict)
		for k, want := range map[*securityKey]int{newSecurityKey(t): 401, key: 200} {
			proof := api.InvitationRequest{Assertion: k.get(begin("li").PublicKey.Challenge, here, domain)}
			if a := v.post(at, "/v1/people/dispatcher/invitation", li, proof); a.status != want {
				t.Errorf("she invites herself: %d %s, want %d", a.status, a.body, want)
			}
		}

		if a := v.post("hancun-post", "/v1/people/dispatcher", v.deskToken("hancun-post", "admin"), map[string]any{"drop_keys": true}); a.status != 202 {
			t.Fatalf("drop the keys: %d %s", a.status, a.body)
		}
		if a := sign(key, "li", begin("li").PublicKey.Challenge, here); a.status != 401 {
			t.Errorf("a dropped key: %d", a.status)
		}
	})
}
