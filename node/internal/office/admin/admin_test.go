package admin

import (
	"bytes"
	"errors"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/host/config"
)

func open(t *testing.T) (*Office, *roomtest.Cluster, *lower.Rooms) {
	c := roomtest.New(t, roomtest.Post)
	r := lower.Open(t, c, c)
	return New(Config{Peer: c, County: r.County, People: r.People, View: r.View, Archive: r.Archive, Attachments: r.Attachments, Door: r.Door}), c, r
}

func TestOnlyRulesThatPassEveryCheckMakeAnEvent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, c, r := open(t)
		changed := bytes.Replace(c.RulesText, []byte("what: 附近发生火情"), []byte("what: 着火了"), 1)
		for name, bad := range map[string]struct {
			by   alerts.PersonID
			text []byte
			want any
		}{
			"a typing mistake":      {"admin-yu", bytes.Replace(changed, []byte("wanted: 5"), []byte("wantde: 5"), 1), new(*api.ConfigError)},
			"from an older version": {"admin-yu", config.WithVersion(changed, c.Rules.Version-1), new(*api.Refusal)},
			"by a dispatcher":       {"disp-li", changed, new(*api.Refusal)},
		} {
			_, err := o.SetConfig(t.Context(), c.Subject(bad.by), name, alerts.KindRulesSet, bad.text)
			if made := c.PendingOf(roomtest.Cell); !errors.As(err, bad.want) || len(made) > 0 {
				t.Fatalf("%s: %v, and %d events were made", name, err, len(made))
			}
		}
		if _, err := o.SetConfig(t.Context(), c.Subject("admin-yu"), "good", alerts.KindRulesSet, changed); err != nil {
			t.Fatal(err)
		}
		c.Commit()
		if now := r.County.Rules(); now.Version != c.Rules.Version+1 || now.Categories["fire"].Card.What != "着火了" {
			t.Errorf("version %d is in force, whose card says %s", now.Version, now.Categories["fire"].Card.What)
		}
	})
}

func TestTextsAreErasedOnlyOnceTheIncidentIsClosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, c, r := open(t)
		fire := r.Raise(alerts.Raised{Category: "fire"})
		refused := func(in alerts.IncidentID, want error) {
			t.Helper()
			_, _, err := o.EraseTexts(t.Context(), c.Subject("admin-yu"), "erase", in, "本人要求")
			if made := c.PendingOf(roomtest.Cell); !errors.Is(err, want) || len(made) > 0 {
				t.Errorf("%v, want %v; %d events were made", err, want, len(made))
			}
		}
		refused("unheard-of", api.ErrUnknownIncident)
		refused(fire, api.ErrIncidentOpen)

		if _, err := r.Door.Do(t.Context(), c.Subject("disp-li"), fire, "cancel", nil, &alerts.Cancelled{Reason: "任秀英在烧秸秆"}); err != nil {
			t.Fatal(err)
		}
		c.Commit()
		synctest.Wait()
		_, signed, err := o.EraseTexts(t.Context(), c.Subject("admin-yu"), "erase", fire, "本人要求")
		if made := c.PendingOf(roomtest.Cell); err != nil || signed > 0 || len(made) != 1 || made[0].Kind != new(alerts.TextsErased).Kind() {
			t.Errorf("%v; %d texts stay, and %d events were made", err, signed, len(made))
		}
	})
}
