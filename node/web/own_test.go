package web

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"maps"
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Helpers for counties outside the demo: phones with keys, and desks with passwords.

const goodPassword = "四个互不相干的词语放在一起"

func (v *town) sendText(phone, text string) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.texts = append(v.texts, phone, text)
	return nil
}

// register gives everybody a name and a phone number, and makes admin-yu an admin.
func (v *town) register() {
	v.t.Helper()
	changes := map[alerts.StationID][]api.PersonChange{}
	for n, p := range v.people {
		name, phone := p.Name, "1380000"+string(rune('0'+n/10))+string(rune('0'+n%10))+"00"
		var grants []alerts.Grant
		for _, r := range p.Roles {
			grants = append(grants, alerts.Grant{Role: r})
		}
		changes[p.Home] = append(changes[p.Home], api.PersonChange{ID: p.ID, Name: &name, Phone: &phone, Grants: &grants})
	}
	name, grants := "余管理", []alerts.Grant{{Role: alerts.Admin}}
	changes["hancun-post"] = append(changes["hancun-post"], api.PersonChange{ID: "admin", Name: &name, Grants: &grants})
	for home, list := range changes {
		if _, err := v.at("hancun-post").ChangePeople(v.t.Context(), alerts.Subject{}, "", home, list); err != nil {
			v.t.Fatal(err)
		}
	}
}

// deskToken returns a session opened with a password.
func (v *town) deskToken(at alerts.StationID, person string) string {
	v.t.Helper()
	return v.claim(at, session.Claims{Person: alerts.PersonID(person), Method: api.AuthPassword, Since: time.Now().UnixMilli()})
}

// claim returns a token with arbitrary claims, signed by a station.
func (v *town) claim(at alerts.StationID, c session.Claims) string {
	v.t.Helper()
	token, err := v.ports[at].server.router.sessions.Open(c, time.Now())
	if err != nil {
		v.t.Fatal(err)
	}
	return token
}

// handset is a phone with a key and a card.
type handset struct {
	key  *ecdsa.PrivateKey
	spki []byte
	card string
}

func newHandset(t *testing.T) *handset {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	spki, err := x509.MarshalPKIXPublicKey(&key.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	return &handset{key: key, spki: spki}
}

// sign answers a challenge as WebCrypto does.
func (h *handset) sign(t *testing.T, station alerts.StationID, challenge string) []byte {
	t.Helper()
	sum := sha256.Sum256(access.SignInBytes(station, challenge))
	r, s, err := ecdsa.Sign(rand.Reader, h.key, sum[:])
	if err != nil {
		t.Fatal(err)
	}
	out := make([]byte, 64)
	r.FillBytes(out[:32])
	s.FillBytes(out[32:])
	return out
}

func jsonOf(t *testing.T, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func (v *town) post(at alerts.StationID, path, token string, body any, header ...map[string]string) answer {
	v.t.Helper()
	q := request{method: http.MethodPost, path: path, token: token, header: map[string]string{}}
	if body != nil {
		q.body = jsonOf(v.t, body)
	}
	for _, h := range header {
		maps.Copy(q.header, h)
	}
	return v.ask(at, q)
}

func (v *town) challenge(at alerts.StationID) string {
	v.t.Helper()
	var entry struct{ Challenge string }
	v.ask(at, request{method: http.MethodGet, path: "/v1/entry"}).json(v.t, &entry)
	return entry.Challenge
}

// signInCard signs in with the handset's card and a challenge of a station.
func (v *town) signInCard(at alerts.StationID, h *handset, token string) answer {
	v.t.Helper()
	c := v.challenge(at)
	return v.post(at, "/v1/session", token, api.SignInForm{Card: h.card, Challenge: c, Signature: h.sign(v.t, at, c)})
}

// invite creates an invitation.
func (v *town) invite(at alerts.StationID, by, person string) (code, digits string) {
	v.t.Helper()
	a := v.post(at, "/v1/people/"+person+"/invitation", v.deskToken(at, by), nil)
	var out struct{ Link, Digits string }
	a.json(v.t, &out)
	if a.status != 200 || out.Digits == "" {
		v.t.Fatalf("invite %s: %d %s", person, a.status, a.body)
	}
	return codeOf(v.t, out.Link), out.Digits
}

func codeOf(t *testing.T, link string) string {
	t.Helper()
	for k := range link {
		if link[k] == '#' {
			return link[k+1:]
		}
	}
	t.Fatalf("no # in %s", link)
	return ""
}

// enrolled returns a person's handset, enrolled at a station.
func (v *town) enrolled(at alerts.StationID, by, person string) (*handset, string) {
	v.t.Helper()
	h := newHandset(v.t)
	code, _ := v.invite(at, by, person)
	a := v.post(at, "/v1/enrolments", "", map[string]any{"code": code, "key": h.spki, "device_name": "手机"})
	var out struct {
		Card    string
		Session api.SessionBody
	}
	a.json(v.t, &out)
	if a.status != 200 || out.Card == "" || out.Session.Token == "" {
		v.t.Fatalf("enrol %s: %d %s", person, a.status, a.body)
	}
	h.card = out.Card
	return h, out.Session.Token
}

// atKiosk sends f's requests through the kiosk's listener.
func (v *town) atKiosk(at alerts.StationID, f func()) {
	v.ports[at].http.CloseIdleConnections()
	v.ports[at].kiosk.Store(true)
	f()
	v.ports[at].http.CloseIdleConnections()
	v.ports[at].kiosk.Store(false)
}
