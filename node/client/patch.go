package client

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// bases are the incidents as one connection has sent them, which its patches build on.
type bases map[alerts.IncidentID]json.RawMessage

// expand returns the incident frame that a patch frame stands for, and any other frame as it is.
func (b bases) expand(raw []byte) ([]byte, error) {
	kind := frameType(raw)
	if kind != "incident" && kind != "patch" && kind != "withdrawn" {
		return raw, nil
	}
	var f struct {
		Type     string          `json:"type"`
		Cell     alerts.CellID   `json:"cell"`
		Patch    []api.PatchStep `json:"patch,omitempty"`
		Incident json.RawMessage `json:"incident"`
		Cursor   string          `json:"cursor,omitempty"`
	}
	var of struct{ ID alerts.IncidentID }
	if err := json.Unmarshal(raw, &f); err != nil {
		return nil, err
	}
	if kind == "withdrawn" {
		err := json.Unmarshal(f.Incident, &of.ID)
		delete(b, of.ID)
		return raw, err
	}
	if err := json.Unmarshal(f.Incident, &of); err != nil {
		return nil, err
	}
	if kind == "incident" {
		b[of.ID] = f.Incident
		return raw, nil
	}
	now, err := patched(b[of.ID], f.Patch, f.Incident)
	if err != nil {
		return nil, fmt.Errorf("patch of incident %s: %w", of.ID, err)
	}
	b[of.ID] = now
	f.Type, f.Patch, f.Incident = "incident", nil, now
	return json.Marshal(f)
}

// patched returns an incident after a patch. own is the frame's api.PatchedIncident.
func patched(base json.RawMessage, steps []api.PatchStep, own json.RawMessage) (json.RawMessage, error) {
	var incident, viewer map[string]any
	if err := decodeExactly(base, &incident); err != nil {
		return nil, fmt.Errorf("nothing to build on: %w", err)
	}
	if err := decodeExactly(own, &viewer); err != nil {
		return nil, err
	}
	for _, step := range steps {
		var value any
		if step.Op != "remove" {
			if err := decodeExactly(step.Value, &value); err != nil {
				return nil, err
			}
		}
		keys := strings.Split(step.Path, "/")[1:]
		if _, fits := applied(incident, keys, step.Op, value); !fits {
			return nil, fmt.Errorf("cannot %s %s", step.Op, step.Path)
		}
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[alerts.ShownNext]()) {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		delete(incident, key)
	}
	maps.Copy(incident, viewer)
	return json.Marshal(incident)
}

// decodeExactly keeps numbers as they are written.
func decodeExactly(text []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	return d.Decode(into)
}

// applied returns a value after one operation at the path of keys, and whether the operation fits it.
func applied(in any, keys []string, op string, value any) (_ any, fits bool) {
	if len(keys) == 0 {
		return value, op == "replace"
	}
	last := len(keys) == 1
	switch in := in.(type) {
	case map[string]any:
		key := strings.ReplaceAll(strings.ReplaceAll(keys[0], "~1", "/"), "~0", "~")
		old, has := in[key]
		switch {
		case in == nil:
		case last && op == "add":
			in[key], fits = value, true
		case last && op == "remove":
			delete(in, key)
			fits = has
		case has:
			in[key], fits = applied(old, keys[1:], op, value)
		}
		return in, fits
	case []any:
		k, err := strconv.Atoi(keys[0])
		switch {
		case err != nil || k < 0 || k > len(in):
		case last && op == "add":
			return slices.Insert(in, k, value), true
		case k == len(in):
		case last && op == "remove":
			return slices.Delete(in, k, k+1), true
		default:
			in[k], fits = applied(in[k], keys[1:], op, value)
		}
		return in, fits
	}
	return in, false
}
