package publicurl

import (
	"slices"
	"testing"

	"hivemesh/alerts"
)

func TestChoose(t *testing.T) {
	at := func(lon float64) *alerts.Point { return &alerts.Point{Lon: lon, Lat: 39.3} }
	box := Station{ID: "box", URL: "http://127.0.0.1:8080", Mesh: "192.168.8.2:7946", Township: "east", Place: at(116.5), Follows: true}
	named := box
	named.URL = "https://box.county.example"
	relayed := named
	relayed.Relayed = true
	post := func(id alerts.StationID, mesh, township string, lon float64, follows bool) Station {
		return Station{ID: id, URL: "https://" + string(id) + ".county.example", Mesh: mesh + ":7946", Township: township, Place: at(lon), Trusted: true, Follows: follows}
	}
	own, office := post("own", "203.0.113.1", "east", 116.7, true), post("office", "10.0.0.1", "east", 116.5, true)
	centre, far := post("centre", "203.0.113.4", "town", 116.6, true), post("a-far", "203.0.113.3", "town", 116.9, true)
	otherCell := post("other-cell", "203.0.113.2", "east", 116.5, false)
	plain, village := own, own
	plain.URL, village.Trusted = "http://203.0.113.1", false

	for name, c := range map[string]struct {
		home Station
		all  []Station
		want []alerts.StationID
	}{
		"cell, then township, then distance":      {box, []Station{otherCell, far, centre, own, office}, []alerts.StationID{"own", "centre", "a-far", "other-cell"}},
		"a name of its own changes nothing":       {named, []Station{own}, []alerts.StationID{"own"}},
		"a public post serves its own people":     {far, []Station{centre, far}, []alerts.StationID{"a-far", "centre"}},
		"a post in an office network does not":    {office, []Station{office, centre}, []alerts.StationID{"centre"}},
		"private addresses only":                  {named, []Station{office}, []alerts.StationID{"box"}},
		"private addresses, and the box has none": {box, []Station{office}, []alerts.StationID{"office"}},
		"private addresses, and the box is NATed": {relayed, []Station{office}, []alerts.StationID{"office"}},
		"neither plain HTTP nor another village":  {box, []Station{plain, village}, nil},
	} {
		var got []alerts.StationID
		for _, s := range Choose(c.home, c.all) {
			got = append(got, s.ID)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestPublic(t *testing.T) {
	for mesh, want := range map[string]bool{
		"203.0.113.1:7946": true, "[2001:db8::1]:7946": true,
		"10.1.0.2:7946": false, "100.100.1.1:7946": false, "127.0.0.1:7946": false, "0.0.0.0:7946": false, "[fd00::1]:7946": false, "": false,
	} {
		if got := (Station{Mesh: mesh}).Public(); got != want {
			t.Errorf("%q: %v", mesh, got)
		}
	}
}
