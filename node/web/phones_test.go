package web

import (
	"context"
	"errors"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// A report for a village has the village's place in every case. It is the village's only where no station would judge it
// differently, and a village box takes none for another.
func TestWhoseReportItIs(t *testing.T) {
	for name, c := range map[string]struct {
		at, onCode, home, place alerts.StationID
		lacks                   uint64
	}{
		"at the post":            {"hancun-post", "xinzhuang", "xinzhuang", "xinzhuang", 0},
		"among older stations":   {"hancun-post", "xinzhuang", "hancun-post", "xinzhuang", alerts.FormatHome},
		"at a village":           {"xinzhuang", "hancun-post", "xinzhuang", "hancun-post", 0},
		"a code without one":     {"xinzhuang", "", "xinzhuang", "xinzhuang", 0},
		"a station nobody knows": {"hancun-post", "nowhere", "hancun-post", "hancun-post", 0},
	} {
		t.Run(name, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				at := v.at(c.at)
				at.lacks = c.lacks
				in := v.raise(c.at, v.aPhone(c.at, phoneSecret), jsonOf(t, map[string]any{"category": "abduction", "station": c.onCode}))
				i, _ := at.Incident(in.Incident)
				if i.Home() != c.home || *i.Raised.Place.Point != *at.PlaceOf(c.place) {
					t.Errorf("belongs to %s, at %+v", i.Home(), i.Raised.Place)
				}
			})
		})
	}
}

// publicPosts is a county in which these stations are on the internet.
type publicPosts []alerts.StationID

func (p publicPosts) StationsFor(alerts.StationID) ([]alerts.StationID, bool) { return p, true }

func (publicPosts) AskInviter(context.Context, alerts.StationID, []byte) ([]byte, error) {
	return nil, errors.New("no link")
}

// An invitation names the first post that can pass it on and is up. One that runs an older program cannot.
func TestWhichPostAnInvitationNames(t *testing.T) {
	const old, now = alerts.FormatHome - 1, alerts.FormatHome
	for name, c := range map[string]struct {
		first, second uint64
		want          string
	}{
		"the first":          {now, now, "hancun-post"},
		"not an older one":   {old, now, "caojiawu-post"},
		"its own, as it was": {old, old, "xinzhuang"},
	} {
		t.Run(name, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.register()
				for id, format := range map[alerts.StationID]uint64{"hancun-post": c.first, "caojiawu-post": c.second} {
					v.at(id).changeInfo(func(i *api.StationInfo) { i.Format = format })
				}
				box := v.ports["xinzhuang"].server.enrolment.invitations
				box.phoneDirectory.phones = publicPosts{"hancun-post", "caojiawu-post"}
				out, err := box.invite("volunteer", access.Maker{Person: "admin"})
				if err != nil {
					t.Fatal(err)
				}
				passedOn := c.want != "xinzhuang"
				if link := out.Body.Link; !strings.HasPrefix(link, v.at(alerts.StationID(c.want)).info.URL+"/enrol#") || strings.HasSuffix(link, "_xinzhuang") != passedOn {
					t.Errorf("link %s, want it at %s", link, c.want)
				}
			})
		})
	}
}
