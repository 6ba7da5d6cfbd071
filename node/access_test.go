package node

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/access"
)

// inOwnCounty is inSmallCounty without the demo's sign-in.
func inOwnCounty(t *testing.T, stations []string, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		for _, s := range stations {
			cfg := m.configs[s]
			cfg.Demo = false
			if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
				t.Fatal(err)
			}
			m.configs[s] = cfg
		}
		m.startCounty(stations)
		f(m)
	})
}

// handset is a phone with a key and its card.
type handset struct {
	m    *mesh
	key  *ecdsa.PrivateKey
	card string
}

// enrol redeems an invitation at a station.
func (m *mesh) enrol(at, link string) *handset {
	m.t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		m.t.Fatal(err)
	}
	spki, err := x509.MarshalPKIXPublicKey(&key.PublicKey)
	if err != nil {
		m.t.Fatal(err)
	}
	_, code, _ := strings.Cut(link, "#")
	out := m.must(http.StatusOK, at, "/v1/enrolments", "", map[string]any{"code": code, "key": spki})
	return &handset{m, key, out["card"].(string)}
}

// must posts and fails unless the status is want.
func (m *mesh) must(want int, at, path, token string, body any) map[string]any {
	m.t.Helper()
	status, out := m.call(at, http.MethodPost, path, token, body)
	if status != want {
		m.t.Fatalf("%s at %s: %d %v", path, at, status, out)
	}
	return out
}

// signIn presents the card at a station and answers its challenge.
func (h *handset) signIn(at string) (status int, token string) {
	h.m.t.Helper()
	_, entry := h.m.call(at, http.MethodGet, "/v1/entry", "", nil)
	challenge := entry["challenge"].(string)
	sum := sha256.Sum256(access.SignInBytes(alerts.StationID(at), challenge))
	r, s, err := ecdsa.Sign(rand.Reader, h.key, sum[:])
	if err != nil {
		h.m.t.Fatal(err)
	}
	signature := make([]byte, 64)
	r.FillBytes(signature[:32])
	s.FillBytes(signature[32:])
	status, out := h.m.call(at, http.MethodPost, "/v1/session", "", map[string]any{"card": h.card, "challenge": challenge, "signature": signature})
	token, _ = out["token"].(string)
	return status, token
}

// TestACountyOfOnesOwn: from a directory without an admin to a volunteer of one village who hears an alarm at
// another's station and is locked out everywhere when his access is revoked.
func TestACountyOfOnesOwn(t *testing.T) {
	inOwnCounty(t, allStations, func(m *mesh) {
		link, _, err := InviteFirstAdmin(m.configs[post].Dir)
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := InviteFirstAdmin(m.configs[xinzhuang].Dir); err == nil {
			t.Error("a village's directory makes admins")
		}
		_, code, _ := strings.Cut(link, "#")
		first := m.must(http.StatusOK, post, "/v1/enrolments", "", map[string]any{
			"code": code, "login": "yu", "password": "四个互不相干的词语放在一起", "name": "余管理", "phone": "13800000001",
		})["session"].(map[string]any)
		admin, me := first["token"].(string), first["person"].(map[string]any)["id"].(string)

		added := m.must(http.StatusAccepted, post, "/v1/people", admin, map[string]any{
			"home": xinzhuang, "name": "韩梅", "phone": "13800000002", "grants": []alerts.Grant{{Role: alerts.Volunteer}},
		})
		volunteer := alerts.PersonID(added["person"].(string))
		m.everywhere("the volunteer is known", volunteer, func(p alerts.Person, known bool) bool { return known && p.Has(alerts.Volunteer) })

		invited := m.must(http.StatusOK, post, "/v1/people/"+me+"/invitation", admin, nil)
		adminsPhone := m.enrol(post, invited["link"].(string))
		_, inVillage := adminsPhone.signIn(xinzhuang)
		theirs := m.must(http.StatusOK, xinzhuang, "/v1/people/"+string(volunteer)+"/invitation", inVillage, nil)
		phone := m.enrol(xinzhuang, theirs["link"].(string))
		status, token := phone.signIn(zhangyong)
		if status != http.StatusOK {
			t.Fatalf("signs in at another village: %d", status)
		}
		closed := m.listen(zhangyong, token)

		// A token signed by a village station must not make anybody an admin at a post.
		word, err := json.Marshal(map[string]any{"v": 1, "person": me, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(), "jti": "x", "way": "password", "since": time.Now().UnixMilli()})
		if err != nil {
			t.Fatal(err)
		}
		stolen, err := m.nodes[xinzhuang].Sign(word)
		if err != nil {
			t.Fatal(err)
		}
		if status, out := m.call(post, http.MethodGet, "/v1/people", stolen, nil); status != http.StatusUnauthorized {
			t.Errorf("a stolen box's admin at a post: %d %v", status, out)
		}
		genuine, err := m.nodes[caojiawu].Sign(word)
		if err != nil {
			t.Fatal(err)
		}
		if status, out := m.call(post, http.MethodGet, "/v1/people", genuine, nil); status != http.StatusOK {
			t.Errorf("another post's word shows nothing above: %d %v", status, out)
		}

		m.must(http.StatusAccepted, post, "/v1/people/"+string(volunteer)+"/end", admin, map[string]any{})
		began := time.Now()
		if code := <-closed; code != 4001 || time.Since(began) > 2*time.Second {
			t.Errorf("closed with %d after %v", code, time.Since(began))
		}
		if status, _ := m.call(zhangyong, http.MethodGet, "/v1/session", token, nil); status != http.StatusUnauthorized {
			t.Errorf("the next request: %d", status)
		}
		if status, _ := phone.signIn(works); status != http.StatusUnauthorized {
			t.Errorf("signs in elsewhere: %d", status)
		}
	})
}

// listen opens a socket with a token and delivers the code with which it is closed.
func (m *mesh) listen(at, token string) <-chan int {
	m.t.Helper()
	host := m.net.Host(at)
	dialer := websocket.Dialer{NetDialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) }}
	conn, _, err := dialer.DialContext(m.t.Context(), "ws://"+m.configs[at].HTTP+"/v1/live", nil)
	if err != nil {
		m.t.Fatal(err)
	}
	if err := conn.WriteJSON(map[string]any{"type": "hello", "token": token, "device": "phone"}); err != nil {
		m.t.Fatal(err)
	}
	var welcome map[string]any
	if err := conn.ReadJSON(&welcome); err != nil || welcome["type"] != "welcome" {
		m.t.Fatalf("got %v, %v", welcome, err)
	}
	closed := make(chan int, 1)
	go func() {
		defer conn.Close()
		for {
			if _, _, err := conn.ReadMessage(); err != nil {
				code := 0
				if e, ok := err.(*websocket.CloseError); ok {
					code = e.Code
				}
				closed <- code
				return
			}
		}
	}()
	return closed
}
