package inputs

import (
	"errors"
	"fmt"
	"path"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func TestSettingsThatCannotWorkAreRefused(t *testing.T) {
	atSite(t, roomtest.Post, "fire", func(s *site) {
		s.set(gate, func(in *alerts.InputSet) { in.Settings.Topic = "z/gate" })
		for want, change := range map[string]func(*alerts.InputSettings){
			"name is missing":    func(x *alerts.InputSettings) { x.Name = " " },
			"one line":           func(x *alerts.InputSettings) { x.Name = "a\x1b[2J" },
			"mobile number":      func(x *alerts.InputSettings) { x.Name = "张三13812345678" },
			"called":             func(x *alerts.InputSettings) { x.Name = "gate " },
			"no station":         func(x *alerts.InputSettings) { x.Station = "nowhere" },
			"no category":        func(x *alerts.InputSettings) { x.Category = "flood" },
			"communication test": func(x *alerts.InputSettings) { x.Category = "test" },
			"sealed": func(x *alerts.InputSettings) {
				x.Category, x.Place = "domestic_violence", &alerts.Place{Words: "东街 3 号"}
			},
			"90 days":        func(x *alerts.InputSettings) { x.Silence = -1 },
			"without # or +": func(x *alerts.InputSettings) { x.Topic = "z/#" },
			"has this topic": func(x *alerts.InputSettings) { x.Topic = "z/gate" },
			"far from":       func(x *alerts.InputSettings) { x.Place = &alerts.Place{Point: &alerts.Point{Lon: 39, Lat: 80}} },
		} {
			x := alerts.InputSettings{Name: "hall", Station: roomtest.Post, Category: "fire"}
			change(&x)
			if _, err := s.Add(s.t.Context(), s.Subject(admin), x); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("want %q, got %v", want, err)
			}
		}
		good := alerts.InputSettings{Name: "hall", Station: roomtest.Post, Category: "fire"}
		if _, err := s.Add(s.t.Context(), s.Subject(dispatcher), good); err == nil {
			t.Error("a dispatcher has added an input")
		}
		s.older = []alerts.StationID{roomtest.Box}
		if _, err := s.Add(s.t.Context(), s.Subject(admin), good); codeOf(err) != "older_stations" {
			t.Errorf("with an older station: %v", err)
		}
		s.older = nil
		for n := 1; n < alerts.MaxStationInputs; n++ {
			s.set(alerts.InputID(fmt.Sprint("in-", n)), func(*alerts.InputSet) {})
		}
		if _, err := s.Add(s.t.Context(), s.Subject(admin), good); err == nil || !strings.Contains(err.Error(), "at most") {
			t.Errorf("one too many: %v", err)
		}
	})
}

func TestOnlyARevocationCountsBeforeItIsRecorded(t *testing.T) {
	atSite(t, roomtest.Post, "fire", func(s *site) {
		change := func(c api.InputChange) (api.InputChanged, error) {
			return s.Change(s.t.Context(), s.Subject(admin), gate, c)
		}
		renewed, err := change(api.InputChange{Do: api.InputNewSecret})
		secret := path.Base(renewed.URL)
		if _, unknown := s.BySecret(secret); err != nil || !renewed.Waiting || unknown == nil {
			s.t.Fatalf("before it is recorded: %+v, %v, %v", renewed, err, unknown)
		}
		if _, err := change(api.InputChange{Do: api.InputPause}); !errors.Is(err, api.ErrEarlierPending) {
			t.Errorf("a second change: %v", err)
		}
		s.pass(0)
		if id, err := s.BySecret(secret); id != gate {
			s.t.Fatalf("once recorded: %v", err)
		}
		if _, err := change(api.InputChange{Do: api.InputPause, Version: 1}); codeOf(err) != "stale" {
			t.Errorf("from a stale form: %v", err)
		}

		revoke := func(in *alerts.InputSet) { in.Mode = alerts.InputRevoked }
		s.Put(s.Event(roomtest.Box, admin, alerts.DirectoryID, s.next(gate, revoke)))
		if _, err := s.BySecret(secret); err != nil {
			t.Errorf("a village box has revoked it: %v", err)
		}
		late := s.next(gate, func(in *alerts.InputSet) { in.Version++ })
		if _, err := change(api.InputChange{Do: api.InputRevoke}); err != nil {
			s.t.Fatal(err)
		}
		if _, err := s.BySecret(secret); codeOf(err) != "unknown_input" || len(s.List(s.t.Context(), "").Inputs) != 0 {
			t.Errorf("after the revocation: %v", err)
		}
		s.pass(0)
		if v := s.Judge(s.Event(roomtest.OtherPost, admin, alerts.DirectoryID, late)); v.Accepted() {
			t.Error("a later change has brought it back")
		}
	})
}
