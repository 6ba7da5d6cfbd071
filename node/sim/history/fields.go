package history

import (
	"encoding/json"
	"slices"
	"strings"
)

// The fields of an incident that public roles may see, those for the people of its village who settle it, and those of an
// alarm for everybody. The names are written down here
// again, since a check that asked the code under test for them could not find it wrong.
var (
	CardFields = strings.Fields("id cell category grade status place card drill raised_at provisional alarm waves wanted coming on_scene mine chase " +
		"responders description found_said end_requests uptake settled_calls may waiting")
	VillageFields = append(strings.Fields("thread offered level turns told steps lacks evidence claimed wish appointment supervision calls round merged_into clocks assignee_closes"), CardFields...)
	// OwnFields are added for the reporter of a small matter, and for whoever has it in hand.
	OwnFields   = strings.Fields("conversations progress undo")
	AlarmFields = strings.Fields("type incident wave support card card.what card.do card.dont category grade place place.lon place.lat place.grid " +
		"place.words place.radius provisional continues named repeat drill distance bearing description description.answers description.photo description.at")
)

// Fields returns the names in a JSON object and, down to a depth, in the objects within it, as outer.inner.
func Fields(raw json.RawMessage, deep int) []string { return fields("", raw, deep) }

func fields(prefix string, raw json.RawMessage, deep int) []string {
	var object map[string]json.RawMessage
	if json.Unmarshal(raw, &object) != nil {
		return nil
	}
	var out []string
	for name, v := range object {
		out = append(out, prefix+name)
		if deep > 0 {
			out = append(out, fields(prefix+name+".", v, deep-1)...)
		}
	}
	return out
}

// Beyond returns the fields that are not allowed, sorted.
func Beyond(got, may []string) []string {
	var out []string
	for _, f := range got {
		if !slices.Contains(may, f) {
			out = append(out, f)
		}
	}
	slices.Sort(out)
	return out
}
