package main

import (
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"hivemesh/node/api"
)

func TestARefusedSessionSaysWhatToDo(t *testing.T) {
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/problem+json")
		w.WriteHeader(http.StatusUnauthorized)
		_, _ = io.WriteString(w, `{"status": 401, "code": "no_session", "detail": "no session"}`)
	}))
	defer station.Close()
	for what, c := range map[string]struct {
		at   remote
		says string
	}{
		"a login that the station ended": {remote{token: "old", login: &login{Name: "yongqing"}}, "hive login yongqing opens another one"},
		"a login that has run out":       {remote{login: &login{Name: "yongqing"}}, "hive login yongqing opens another one"},
		"a token given by hand":          {remote{token: "junk"}, "does not accept the token"},
	} {
		c.at.url, c.at.http = station.URL, station.Client()
		err := c.at.get(t.Context(), "/v1/mesh", nil)
		if p := (*api.Problem)(nil); !errors.As(err, &p) || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want the station's problem and %q", what, err, c.says)
		}
	}
}

func TestAStationWithoutACertificateIsNotTakenForAbsent(t *testing.T) {
	station := httptest.NewUnstartedServer(nil)
	station.Config.ErrorLog = log.New(io.Discard, "", 0)
	station.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return nil, errors.New("none yet") }}
	station.StartTLS()
	defer station.Close()
	if _, err := hive(t, "status", "--url", station.URL); err == nil || !strings.Contains(err.Error(), "no certificate for that name yet") {
		t.Errorf("got %v", err)
	}
}

// Commands that only read ignored HIVE_TOKEN, so a script could change a county but not see its status.
func TestReadingCommandsSendTheTokenOfTheEnvironment(t *testing.T) {
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if got := r.Header.Get("Authorization"); got != "Bearer of-the-script" {
			t.Errorf("%s is asked with %q", r.URL.Path, got)
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, "{}")
	}))
	defer station.Close()
	t.Setenv(tokenEnv, "of-the-script")
	for _, command := range []string{"status", "cells"} {
		if _, err := hive(t, command, "--url", station.URL); err != nil {
			t.Errorf("%s: %v", command, err)
		}
	}
}

// A token that was left in the environment must not take away what works without it.
func TestAStaleTokenDoesNotStopReading(t *testing.T) {
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer saved" {
			api.NewProblem(http.StatusUnauthorized, "bad_token", "not of this county", "").Write(w)
			return
		}
		_, _ = io.WriteString(w, "{}")
	}))
	defer station.Close()
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Setenv(tokenEnv, "stale")
	if _, err := hive(t, "status", "--url", station.URL); err == nil || !strings.Contains(err.Error(), "does not accept the token") {
		t.Errorf("with nothing else to try: %v", err)
	}
	if err := (logins{All: []login{{Name: "lianhe", URL: station.URL, Token: "saved"}}}).save(); err != nil {
		t.Fatal(err)
	}
	for _, token := range []string{"stale", "from a Windows file\r"} {
		t.Setenv(tokenEnv, token)
		for _, command := range []string{"status", "top", "cells"} {
			if _, err := hive(t, command, "--url", station.URL); err != nil {
				t.Errorf("%s with the token %q: %v", command, token, err)
			}
		}
	}
}

// Opening a remote sends nothing, so these addresses are never dialled.
func TestWhereReadingCommandsSendTheToken(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Setenv(tokenEnv, "secret")
	if err := (logins{All: []login{{Name: "lianhe", URL: "https://saved.example", Token: "saved"}}}).save(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		flag, env string
		sent      bool
	}{
		{"http://127.0.0.1:8070", "", true},
		{"", "post.example", true},
		{"https://post.example/", "post.example", true},
		{"https://saved.example", "", true},
		{"https://other.example", "post.example", false},
		{"https://other.example", "", false},
		{"", "http://post.example:8080", false},
	} {
		t.Setenv(urlEnv, c.env)
		at, err := endpointFlags{URL: c.flag}.open()
		if err != nil || (at.token == "secret") != c.sent {
			t.Errorf("--url %q, HIVE_URL %q: %+v, %v; want the token sent: %v", c.flag, c.env, at, err, c.sent)
		}
	}
}
