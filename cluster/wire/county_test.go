package wire_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// countyKinds returns one event of each kind about the county itself or about migration between cells, with every field
// set.
func countyKinds(t *testing.T) map[string]alerts.Event {
	t.Helper()
	at := time.UnixMilli(1700000001000).UTC()
	inner, err := wire.DecodeEvent(sampleRaw(t))
	if err != nil {
		t.Fatal(err)
	}
	carried := alerts.Migrated{
		From: "caojiawu", Index: 12, Prior: 9, Raw: inner.Raw, At: at, Event: inner,
		Verdict: alerts.Verdict{Code: alerts.Stale, Lost: &alerts.Ref{Event: alerts.Hash{9}, By: "wang", At: at, Kind: alerts.KindAssigned}},
		By:      alerts.ActorContext{Roles: []alerts.Role{alerts.GridWorker}, Kind: alerts.Village, Version: 3},
	}
	const warning = "6f0ac9f5-4a5e-5f3a-9e0f-000000000001"
	bodies := map[string]alerts.Body{
		"transferred": &alerts.Transferred{To: "caojiawu", Reason: "已过界"},
		"carried":     &carried,
		"handed_over": &alerts.MigrationAcked{Index: 12, Epoch: 2},
		"sealed":      &alerts.Sealed{Into: "yongqing", By: alerts.Hash{8}},
		"cell_changed": &alerts.CellChanged{
			Cell: "caojiawu", Townships: []string{"曹家务乡"}, Stations: []alerts.StationID{"c1"}, Voters: 3, Founders: []alerts.StationID{"c1"}, Into: "yongqing",
		},
		"station_placed":     &alerts.StationPlaced{Station: "c1", Cell: "caojiawu"},
		"station_expelled":   &alerts.StationExpelled{Station: "c1", Revocation: []byte("the authority's word")},
		"cards_signed":       &alerts.CardsSigned{Cards: []alerts.Hash{{1}, {2}}},
		"gossip_key_changed": &alerts.KeyChanged{Generation: 4},
		"roster_planned": &alerts.RosterPlanned{Post: "p1", From: at, Until: at.Add(time.Hour), Slots: []alerts.Slot{
			{Person: "li", Duty: alerts.DutyDispatcher, From: at, Until: at.Add(time.Hour)},
		}},
		"desk_asked": &alerts.DeskAsked{Post: "p1", Withdrawn: true},
		"desk_taken": &alerts.DeskTaken{Post: "p1", Taking: alerts.Hash{5}, Words: "平静"},
		"briefed":    &alerts.Briefed{Post: "p1", Words: "家属在等"},
		"taken_on":   &alerts.TakenOn{Taking: alerts.Hash{5}, Words: "知道了"},
		"register_set": &alerts.RegisterSet{
			Station: "p1", Version: 2, Register: alerts.Hash{1}, Contacts: alerts.Hash{2}, Secrets: alerts.Hash{3}, Lifts: []alerts.Hash{{4}},
		},
		"access_ended":  &alerts.AccessEnded{Person: "p-1", Roles: []alerts.Role{alerts.Officer}, Device: "d", SignedOut: true},
		"incident_read": &alerts.IncidentRead{Why: alerts.ReadHandling},
		"entry_read":    &alerts.EntryRead{Person: "p-1", Why: alerts.ReadUnstated},
		"lists_read":    &alerts.ListsRead{Readers: []alerts.ListReader{{Person: "li", Incidents: []alerts.IncidentID{alerts.DirectoryID}}}},
		"texts_erased":  &alerts.TextsErased{Of: alerts.DirectoryID, Names: []alerts.Hash{{1}}, Reason: "本人申请"},
		"phrase_set":    &alerts.PhraseSet{Phrase: alerts.PlacePhrase("xinzhuang"), SHA256: alerts.Hash{1}, Name: "辛屯村"},
		"input_set": &alerts.InputSet{
			ID: "gate", Version: 2, Secret: alerts.Hash{1}, Mode: alerts.InputPaused, From: 1_800_000_000, Minutes: 120,
			Settings: alerts.InputSettings{Name: "东门按钮", Station: "c1", Category: "panic", Place: &alerts.Place{Words: "门卫室"}, Silence: 60, Topic: "zigbee2mqtt/gate"},
		},
		"release_set":     &alerts.ReleaseSet{Version: "1.2.0", Manifest: []byte("{}"), Signature: []byte("signed"), Pieces: []alerts.Hash{{1}}},
		"rollout_ordered": &alerts.RolloutOrdered{Order: alerts.RolloutStart, After: 7, First: []alerts.StationID{"c1"}, Hold: true},
		"rollout_stepped": &alerts.RolloutStepped{
			After: 8, Outcomes: []alerts.UpgradeOutcome{{Station: "c1", Result: alerts.UpgradeWentBack, Reason: "unhealthy"}}, Wave: []alerts.StationID{"p1"}, Everybody: true,
		},
		"settings_set": &alerts.SettingsSet{Place: "c1", Settings: alerts.StationSettings{
			DutyNumber: "03166620110", SMSPerDay: new(0), CallsPerDay: new(1), PerWarning: new(2), CardPerHour: new(5), CardPerDay: new(6),
			Listen: "0.0.0.0:8071", Broker: "mqtt://192.168.1.20:1883", Voter: new(false),
		}},
		"settings_written":  &alerts.SettingsWritten{Keys: []string{"duty_number"}, Place: "p1", DutyNumber: "03166620110"},
		"maintenance_asked": &alerts.MaintenanceAsked{Station: "c1", Action: alerts.MaintenanceDevices, Modem: "auto", Loudspeaker: "none"},
		"warning_set": &alerts.WarningSet{Warning: warning, Version: 3, Asked: 1, Round: 2, Ended: true, Terms: alerts.WarningTerms{
			Hazard: "flood", Level: "red", Issuer: "县防指", Advice: "转移", Until: 1_800_000_000, Villages: []string{"a"}, Move: true, Calls: true, Drill: true,
		}},
		"warning_answered": &alerts.WarningAnswered{Warning: warning, Version: 1, Villages: []string{"a"}, Answer: "got_it", Way: "call", Told: []string{"b"}},
		"warning_counted":  &alerts.WarningCounted{Warning: warning, Village: "a", ToMove: 3, Moved: 2, NeedHelp: 1, Order: 1_800_000_000_000},
		"warning_replied":  &alerts.WarningReplied{Warning: warning, Village: "v", Person: "p", Way: "sms", Words: "河堤漏水"},
		"warning_read":     &alerts.WarningRead{Warning: warning, Replies: []alerts.Hash{{1}}, Awaited: []alerts.Hash{{2}}},
		"warning_tried":    &alerts.WarningTried{Warning: warning, Round: 2, Tries: []alerts.WarningTry{{Person: "p", Way: "line", Number: 1, Result: "busy"}}},
		"map_set": &alerts.MapSet{
			SHA256: alerts.Hash{1}, Pieces: alerts.Hash{2}, Bytes: 1 << 20, Title: "永清县", Credit: "© OpenStreetMap contributors", Datum: alerts.WGS84,
			Type: alerts.VectorMap, MinZoom: 8, MaxZoom: 14, Bounds: [4]float64{116.3, 39.1, 116.8, 39.5},
		},
	}
	out := map[string]alerts.Event{}
	for name, b := range bodies {
		e := alerts.Event{
			Station: "post", Cell: "yongqing", Incident: alerts.DirectoryID, Actor: "admin-yu", Client: "c-1", Kind: b.Kind(),
			Saw: alerts.Hash{7}, At: at, Body: b,
		}
		if !alerts.InDirectory(b.Kind()) {
			e.Incident, e.Actor, e.Client, e.Prev = inner.Incident, "", "", []alerts.Hash{{6}}
		}
		out[name] = e
	}
	return out
}

func TestFormsOfTheCountysOwnKindsStayAsTheyAre(t *testing.T) {
	for name, e := range countyKinds(t) {
		signed, err := wire.EncodeEvent(e)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		raw, err := wire.Seal(signed, make([]byte, 64), nil)
		if err != nil {
			t.Fatal(err)
		}
		golden(t, "county_"+name+".hex", raw)
		got, err := wire.DecodeEvent(raw)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		e.ID, e.Raw = wire.EventID(signed), raw
		if d := cmp.Diff(e, got); d != "" {
			t.Errorf("%s came back otherwise: %s", name, d)
		}
		if err := got.Check(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
