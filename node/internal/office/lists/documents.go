package lists

import (
	"cmp"
	"context"
	"errors"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/incident/submit"
)

// Office puts documents in force; see package admin.
type Office interface {
	ConfigLosses(by alerts.Subject, which alerts.Kind, text []byte) (api.ConfigLosses, error)
	SetConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, text []byte) (api.Submitted, error)
}

// document is the next version of the territory or of the list of stations.
type document struct {
	kind     alerts.Kind
	text     []byte // nil: it stays as it is
	clientID string // may be empty
}

// territoryText writes an edited copy of the tree. A new version may not name people who were erased.
func territoryText(t *alerts.Territory, registry *people.Registry) ([]byte, error) {
	for k := range t.Areas {
		t.Areas[k].People = among(t.Areas[k].People, func(id alerts.PersonID) bool {
			_, known := registry.Person(id)
			return known
		})
	}
	return t.GeoJSON()
}

// nextTerritory checks a copy of the territory in which a list has added or renamed areas. That must take nothing away.
func nextTerritory(office Office, registry *people.Registry, by alerts.Subject, t *alerts.Territory) (document, error) {
	text, err := territoryText(t, registry)
	if err != nil {
		return document{}, err
	}
	lost, err := office.ConfigLosses(by, alerts.KindTerritorySet, text)
	if err != nil {
		return document{}, asMistake(err)
	}
	if len(lost.Losses) > 0 {
		return document{}, alerts.Mistakef("%s", "%s", lost.Losses[0].What)
	}
	return document{kind: alerts.KindTerritorySet, text: text}, nil
}

// record sets documents in their order and waits until this station uses them, so that the next request finds them.
func record(ctx context.Context, office Office, door *submit.Door, by alerts.Subject, all ...document) (recorded bool, _ error) {
	var taken []api.Submitted
	for _, d := range all {
		if d.text == nil {
			continue
		}
		t, err := office.SetConfig(ctx, by, cmp.Or(d.clientID, uuid.NewString()), d.kind, d.text)
		if err != nil {
			return false, err
		}
		if d.kind == alerts.KindTerritorySet {
			accessline.Note(ctx, accessline.Line{Kind: accessline.Settings, What: "set-territory"})
		}
		taken = append(taken, t)
	}
	for _, t := range taken {
		if kept, err := door.AwaitInForce(ctx, t, recordWait); err != nil || !kept.Counts() {
			return false, err
		}
	}
	return true, nil
}

func isStale(err error) bool {
	var refusal *api.Refusal
	return errors.As(err, &refusal) && refusal.Code == alerts.Stale
}

func asMistake(err error) error {
	var wrong *api.ConfigError
	switch {
	case isStale(err):
		return api.ErrStationChanged
	case errors.As(err, &wrong):
		return alerts.Mistakef("%v", "%v", alerts.TextOf(wrong))
	}
	return err
}
