package settings

import (
	"testing"

	"hivemesh/alerts"
)

func TestWhoseDutyTelephoneABoxRings(t *testing.T) {
	at := func(id string, kind alerts.StationKind, township string, lon float64, number string) post {
		return post{alerts.ListedStation{ID: alerts.StationID(id), Name: id, Kind: kind, Township: township, Place: &alerts.Point{Lon: lon, Lat: 39}}, number}
	}
	own, unset := at("own", alerts.PolicePost, "东镇", 116.3, "1"), at("own", alerts.PolicePost, "东镇", 116.3, "")
	office, centre := at("office", alerts.TownshipOffice, "东镇", 116, "2"), at("centre", alerts.CountyOffice, "城关", 117, "3")
	near, far := at("near", alerts.PolicePost, "西镇", 116.1, "4"), at("far", alerts.PolicePost, "北镇", 116.5, "5")
	for _, c := range []struct {
		want  string
		posts []post
	}{
		{"own", []post{near, centre, office, own}},
		{"office", []post{near, centre, office, unset}},
		{"centre", []post{near, centre, unset}},
		{"", []post{near, unset}},
		{"near", []post{far, near}},
	} {
		if got, _ := dutyOf(at("box", alerts.Village, "东镇", 116, "").ListedStation, c.posts); got != c.want {
			t.Errorf("among %v: %q, want %q", c.posts, got, c.want)
		}
	}
}
