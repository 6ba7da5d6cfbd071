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
