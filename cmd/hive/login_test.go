package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// typeAnswers answers a command's questions from standard input, as a script does.
func typeAnswers(t *testing.T, text string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "typed")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	in, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	was := os.Stdin
	os.Stdin = in
	t.Cleanup(func() {
		os.Stdin = was
		in.Close()
	})
}

// ownAuthority makes a county's web authority and its certificate for this machine.
func ownAuthority(t *testing.T) (root *x509.Certificate, leaf tls.Certificate) {
	t.Helper()
	make := func(x, parent *x509.Certificate, by *ecdsa.PrivateKey) (*x509.Certificate, *ecdsa.PrivateKey) {
		key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		if parent == nil {
			parent, by = x, key
		}
		der, err := x509.CreateCertificate(rand.Reader, x, parent, key.Public(), by)
		if err != nil {
			t.Fatal(err)
		}
		made, err := x509.ParseCertificate(der)
		if err != nil {
			t.Fatal(err)
		}
		return made, key
	}
	until := time.Now().Add(time.Hour)
	root, key := make(&x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "lianhe web authority"},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: until, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign}, nil, nil)
	own, ownKey := make(&x509.Certificate{SerialNumber: big.NewInt(2), NotBefore: time.Now().Add(-time.Hour), NotAfter: until,
		DNSNames: []string{"localhost"}, KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}}, root, key)
	return root, tls.Certificate{Certificate: [][]byte{own.Raw, root.Raw}, PrivateKey: ownKey}
}

// post serves the routes of a station that signing in needs. If shows is false its certificate comes without the authority's,
// which must then be fetched.
func post(t *testing.T, shows bool) (at string, root *x509.Certificate) {
	t.Helper()
	root, leaf := ownAuthority(t)
	mux := http.NewServeMux()
	if !shows {
		leaf.Certificate = leaf.Certificate[:1]
		mux.HandleFunc("GET /ca.pem", func(w http.ResponseWriter, _ *http.Request) {
			_ = pem.Encode(w, &pem.Block{Type: "CERTIFICATE", Bytes: root.Raw})
		})
	}
	respond := func(w http.ResponseWriter, status int, v any) {
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(v)
	}
	mux.HandleFunc("GET /v1/stations", func(w http.ResponseWriter, _ *http.Request) {
		respond(w, 200, map[string]any{"stations": []api.StationInfo{{ID: "post", Name: "联合派出所"}}})
	})
	mux.HandleFunc("GET /v1/entry", func(w http.ResponseWriter, _ *http.Request) {
		respond(w, 200, map[string]any{"county": "联合县", "station": map[string]any{"id": "post", "name": "联合派出所"}})
	})
	mux.HandleFunc("POST /v1/session", func(w http.ResponseWriter, r *http.Request) {
		var form struct{ Login, Password string }
		if json.NewDecoder(r.Body).Decode(&form) != nil || form.Login != "li" || form.Password != "a long secret" {
			respond(w, 401, api.Problem{Status: 401, Code: "wrong_password", Detail: "login or password is wrong"})
			return
		}
		respond(w, 200, map[string]any{"token": "t-1", "expires": alerts.Stamp(time.Now().Add(time.Hour)), "person": api.PersonInfo{ID: "p-1", Name: "李某"}})
	})
	mux.HandleFunc("GET /v1/incidents", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer t-1" {
			respond(w, 401, api.Problem{Status: 401, Code: "expired", Detail: "the session ended"})
			return
		}
		respond(w, 200, map[string]any{"incidents": []any{}})
	})
	mux.HandleFunc("DELETE /v1/session", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	s := httptest.NewUnstartedServer(mux)
	s.TLS = &tls.Config{Certificates: []tls.Certificate{leaf}}
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.StartTLS()
	t.Cleanup(s.Close)
	return strings.Replace(s.URL, "127.0.0.1", "localhost", 1), root
}

// Commands use the saved login and its authority. A station whose authority nobody confirmed must get no
// password.
func TestLoginIsKept(t *testing.T) {
	for _, shows := range []bool{true, false} {
		t.Run(fmt.Sprintf("the station shows its authority: %v", shows), func(t *testing.T) { loginIsKept(t, shows) })
	}
}

func loginIsKept(t *testing.T, shows bool) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	at, root := post(t, shows)
	sum := sha256.Sum256(root.Raw)
	print := hex.EncodeToString(sum[:])
	for _, c := range []struct {
		typed string
		args  []string
		says  string // in the error
	}{
		{"li\na long secret\n", []string{"login", at}, "cannot be confirmed without a terminal"},
		{"li\na long secret\n", []string{"login", at, "--fingerprint", strings.Repeat("00", 32)}, "Nothing was sent"},
		{"li\nwrong\n", []string{"login", at, "--fingerprint", print}, "login or password is wrong"},
		{"li\n", []string{"login", at, "--fingerprint", print}, "standard input was empty"},
		{"", []string{"status", "--url", at}, "hive login shows it"},
	} {
		typeAnswers(t, c.typed)
		if _, err := hive(t, c.args...); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%v: %v, want %q", c.args, err, c.says)
		}
	}
	typeAnswers(t, "li\na long secret\n")
	if out, err := hive(t, "login", at, "--fingerprint", print, "--name", "lianhe"); err != nil || !strings.Contains(out, "李某") {
		t.Fatalf("%v\n%s", err, out)
	}
	path, err := loginsPath()
	if err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("others can read the tokens: %v %v", info.Mode(), err)
	}
	if out, err := hive(t, "matters"); err != nil {
		t.Errorf("a command after it: %v\n%s", err, out)
	}
	if out, err := hive(t, "login", "--list"); err != nil || !strings.Contains(out, "*  lianhe  联合县") {
		t.Errorf("%v\n%s", err, out)
	}
	kept, err := loadLogins()
	if err != nil {
		t.Fatal(err)
	}
	kept.All[0].Expires = time.Now().Add(-time.Minute)
	if err := kept.save(); err != nil {
		t.Fatal(err)
	}
	if _, err := hive(t, "matters"); err == nil || !strings.Contains(err.Error(), "hive login lianhe") {
		t.Errorf("a session that has ended: %v", err)
	}
	typeAnswers(t, "li\na long secret\n")
	if out, err := hive(t, "login"); err != nil { // the authority is known by now
		t.Errorf("signed in again: %v\n%s", err, out)
	}
	if out, err := hive(t, "logout"); err != nil || !strings.Contains(out, "signed out of lianhe") {
		t.Errorf("%v\n%s", err, out)
	}
	if b, err := os.ReadFile(path); err != nil || strings.Contains(string(b), "t-1") {
		t.Errorf("a token is left: %v %s", err, b)
	}
}

func TestWhichStationIsAsked(t *testing.T) {
	kept := logins{Current: "b", All: []login{{Name: "a", URL: "https://a.example"}, {Name: "b", URL: "https://b.example"}}}
	for _, c := range []struct{ flag, url, port, want string }{
		{"", "", "", "https://b.example"},
		{"", "", "8090", "http://127.0.0.1:8090"},
		{"", "https://c.example", "8090", "https://c.example"},
		{"https://d.example/", "https://c.example", "8090", "https://d.example"},
		{"D.example:8443", "", "", "https://d.example:8443"},
		{"localhost:8080", "", "", "http://localhost:8080"},
	} {
		t.Setenv(urlEnv, c.url)
		t.Setenv(portEnv, c.port)
		at, _ := endpointFlags{URL: c.flag}.address(kept)
		if got, err := stationURL(at); got != c.want || err != nil {
			t.Errorf("%+v: %s %v", c, got, err)
		}
	}
	t.Setenv(urlEnv, "")
	t.Setenv(portEnv, "")
	if at, _ := (endpointFlags{}).address(logins{}); at != demoURL {
		t.Errorf("without a word: %s", at)
	}
	for _, bad := range []string{"ftp://a", "https://", "https://a.example/dispatch", "a b"} {
		if at, err := stationURL(bad); err == nil {
			t.Errorf("%q is taken as %s", bad, at)
		}
	}
}
