package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/lists"
)

// changeStation changes the list at the post as its admin, and waits until every station uses it.
func (m *mesh) changeStation(edit func([]alerts.ListedStation) []alerts.ListedStation) {
	m.t.Helper()
	at := m.nodes[post]
	list := alerts.StationList{Version: at.county.ListVersion(), Stations: edit(at.county.Listed())}
	text, err := list.JSON()
	if err == nil {
		_, err = at.station.SetConfig(m.t.Context(), m.admin(), fmt.Sprint("list-", list.Version), alerts.KindStationsSet, text)
	}
	if err != nil {
		m.t.Fatal(err)
	}
	for name, n := range m.nodes {
		m.eventually(time.Minute, name+" uses the new list", func() bool { return n.county.ListVersion() > list.Version })
	}
}

// An import writes more registers at once than another station serves. The ones that it turned away stopped the import.
func TestAListOfManyVillagesIsImportedInOneRun(t *testing.T) {
	const villages, rows = 40, 400
	for _, stations := range [][]string{postAndBox, allStations} {
		t.Run(fmt.Sprint(len(stations), " stations"), func(t *testing.T) {
			inSmallCounty(t, stations, func(m *mesh) {
				m.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation {
					for k := range villages {
						all = append(all, alerts.ListedStation{
							ID: alerts.StationID(fmt.Sprint("east-", k)), Name: fmt.Sprintf("东%d村", k), Township: "韩村镇",
							Kind: alerts.Village, Place: &alerts.Point{Lon: 116.5, Lat: 39.3},
						})
					}
					return all
				})
				before, file := len(m.nodes[post].people.People()), workbookOfPeople(t, rows, villages)
				importer, _ := m.nodes[post].newLists(lists.Stations{})
				preview, err := importer.CheckList(m.t.Context(), m.admin(), "people", file, api.ListChoices{})
				if err != nil {
					m.t.Fatal(err)
				}

				var last api.ListProgress
				err = importer.ApplyList(m.t.Context(), m.admin(), "people", file, api.ListChoices{Confirm: preview.Confirm}, func(p api.ListProgress) { last = p })

				if err != nil || !last.Finished {
					m.t.Fatalf("%d people imported: %v, %v", last.Done, last.Failed, err)
				}
				for name, n := range m.nodes {
					m.eventually(time.Minute, name+" knows everybody", func() bool { return len(n.people.People()) == before+rows })
				}
			})
		})
	}
}

func TestPeopleOfAVillageWithoutABoxAreRungForAFireNearby(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation {
			return append(all,
				alerts.ListedStation{ID: "xitou", Name: "西头村", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.498, Lat: 39.32}},
				alerts.ListedStation{ID: "yuanfang", Name: "远方村", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.9, Lat: 39.32}})
		})
		p.change(post, "xitou", api.PersonChange{ID: "vol-han", Name: new("韩梅"), Phone: new("13800000011"), Grants: roles(alerts.Volunteer)})
		p.change(post, "yuanfang", api.PersonChange{ID: "vol-li", Name: new("李雷"), Phone: new("13800000012"), Grants: roles(alerts.Volunteer)})
		p.everywhere("李雷 is known", "vol-li", func(_ alerts.Person, known bool) bool { return known })
		near, far := p.network.Phone("13800000011"), p.network.Phone("13800000012")

		p.kioskRaises("fire")

		p.texted(near, post, "火", time.Minute)
		if len(far.Inbox()) > 0 {
			t.Errorf("somebody 34 km away was texted: %v", far.Inbox())
		}
	})
}

// A post that has not heard of a new person can remove her village. She then had no place, and no alarm called her.
func TestSomebodyWhoseVillageWasRemovedMeanwhileIsStillRung(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation {
			return append(all, alerts.ListedStation{ID: "xitou", Name: "西头村", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.498, Lat: 39.32}})
		})
		p.change(post, "xitou", api.PersonChange{ID: "vol-han", Name: new("韩梅"), Phone: new("13800000011"), Grants: roles(alerts.Volunteer)})
		p.everywhere("韩梅 is known", "vol-han", func(_ alerts.Person, known bool) bool { return known })
		p.removeUnchecked("xitou")
		p.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation {
			return append(all, alerts.ListedStation{ID: "yuanfang", Name: "远方村", Kind: alerts.Village})
		})
		for _, s := range []string{post, xinzhuang, caojiawu} {
			p.stop(s)
			p.start(s)
			p.eventually(time.Minute, s+" is back", p.settled)
		}
		han := p.network.Phone("13800000011")

		p.kioskRaises("fire")

		p.texted(han, post, "火", time.Minute)
	})
}

func TestSomebodyWhoseVillageWasRemovedMeanwhileSignsInAndCanMove(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		nanshi := m.addVillage(admin, "南石村", "韩村镇", "116.51045,39.33712")
		han := m.add(admin, nanshi, "韩梅", alerts.Volunteer)
		m.removeUnchecked(alerts.StationID(nanshi))

		m.must(http.StatusAccepted, post, "/v1/alerts", m.phoneOf(admin, han, post), map[string]any{"category": "fire", "place": map[string]any{"grid": xinzhuang}})
		if _, all := m.call(post, http.MethodGet, "/v1/people", admin, nil); !strings.Contains(fmt.Sprint(all), "韩梅") {
			m.t.Errorf("she is not among %v", all)
		}
		m.must(http.StatusAccepted, post, "/v1/people/"+han, admin, map[string]any{"home": xinzhuang})
		m.everywhere("she has moved", alerts.PersonID(han), func(p alerts.Person, _ bool) bool { return string(p.Home) == xinzhuang })
	})
}

// removeUnchecked removes a village as a post does that has not heard of its people yet.
func (m *mesh) removeUnchecked(id alerts.StationID) {
	m.t.Helper()
	at := m.nodes[post]
	list := alerts.StationList{Version: at.county.ListVersion() + 1, Stations: slices.DeleteFunc(at.county.Listed(), func(s alerts.ListedStation) bool { return s.ID == id })}
	text, err := list.JSON()
	if err == nil {
		_, err = at.door.PutConfig(m.t.Context(), m.admin(), "removal", alerts.KindStationsSet, list.Version, text)
	}
	if err != nil {
		m.t.Fatal(err)
	}
	m.eventually(time.Minute, "the village is removed", func() bool { return at.county.ListVersion() == list.Version })
}

func TestTheOfficeAddsCorrectsAndRemovesVillages(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		change := func(want int, form map[string]any) map[string]any {
			t.Helper()
			return m.must(want, post, "/v1/stations", admin, form)
		}
		added := change(http.StatusOK, map[string]any{"do": "add", "name": "南石村", "township": "韩村", "place": "116.51045,39.33712", "datum": "wgs84"})
		nanshi := added["station"].(map[string]any)["id"].(string)
		han := m.add(admin, nanshi, "韩梅", alerts.Volunteer)
		if link := m.must(http.StatusOK, post, "/v1/people/"+han+"/invitation", admin, nil)["link"].(string); !strings.HasPrefix(link, postAddress) {
			t.Errorf("she is invited to %s", link)
		}
		m.must(http.StatusForbidden, post, "/v1/stations", m.phoneOf(admin, han, post), map[string]any{"do": "remove", "station": nanshi})

		move := map[string]any{"do": "correct", "station": xinzhuang, "name": "新屯村站", "place": "116.53,39.32", "datum": "wgs84"}
		move["confirm"] = change(http.StatusConflict, move)["confirm"]
		change(http.StatusOK, move)
		moved := func() bool {
			self := m.nodes[xinzhuang].peer.Members()[0]
			return self.Name == "新屯村站" && self.Point.Lon == 116.53 && slices.ContainsFunc(m.nodes[caojiawu].county.Stations(),
				func(s api.StationInfo) bool { return s.Name == self.Name && *s.Place == *self.Point })
		}
		m.eventually(time.Minute, "the box and another post know its new name and place", moved)
		if name := m.nodes[post].Territory().Area(xinzhuang).Name; name != "新屯村" {
			t.Errorf("the territory calls it %s", name)
		}
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.eventually(time.Minute, "the box still knows them after a restart", moved)

		remove := map[string]any{"do": "remove", "station": nanshi}
		if detail := change(http.StatusUnprocessableEntity, remove)["detail"].(string); !strings.Contains(detail, "韩梅") {
			t.Errorf("the refusal does not say whose home it is: %s", detail)
		}
		m.must(http.StatusAccepted, post, "/v1/people/"+han, admin, map[string]any{"home": xinzhuang})
		m.everywhere("she has moved", alerts.PersonID(han), func(p alerts.Person, _ bool) bool { return string(p.Home) == xinzhuang })
		remove["confirm"] = change(http.StatusConflict, remove)["confirm"]
		change(http.StatusOK, remove)
	})
}

// addVillage adds a village without a box, and returns its id.
func (m *mesh) addVillage(admin, name, township, place string) string {
	m.t.Helper()
	form := map[string]any{"do": "add", "name": name, "township": township, "place": place, "datum": "wgs84"}
	return m.must(http.StatusOK, post, "/v1/stations", admin, form)["station"].(map[string]any)["id"].(string)
}

func TestAReportByTheCodeOfAVillageWithoutABoxIsThatVillages(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		nanshi := m.addVillage(admin, "南石村", "韩村镇", "116.51045,39.33712")
		cadre := m.phoneOf(admin, m.add(admin, nanshi, "田守业", alerts.VillageCadre), post)
		resident := m.signIn(post, map[string]any{"resident": strings.Repeat("a", 32)})

		report := map[string]any{"category": "public_facility", "station": nanshi, "note": "井盖没了"}
		id := m.must(http.StatusAccepted, post, "/v1/alerts", resident, report)["incident"].(string)

		m.eventually(time.Minute, "it is recorded at the village's place, under its name", func() bool {
			i, ok := m.nodes[post].Incident(incidentID(id))
			return ok && !i.Provisional() && i.Raised.Place.Words == "南石村" && i.Raised.Place.Point.Lon == 116.51045
		})
		if _, out := m.call(post, http.MethodGet, "/v1/incidents/"+id, cadre, nil); !strings.Contains(fmt.Sprint(out), "井盖没了") {
			m.t.Errorf("the village's cadre reads %v", out)
		}
	})
}

func TestTheSilenceMapHasVillagesWithoutABox(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		m.addVillage(admin, "远方村", "韩村镇", "116.9,39.32")
		m.addVillage(admin, "南石村", "韩村镇", "116.51045,39.33712") // the territory has it too
		m.must(http.StatusOK, post, "/v1/stations", admin, map[string]any{"do": "add", "name": "无名村", "township": "韩村镇"})
		ask := func(desk string) (spots, unplaced string) {
			_, out := m.call(post, http.MethodGet, "/v1/silence?category=fire", m.phoneOf(admin, desk, post), nil)
			return fmt.Sprint(out["spots"]), fmt.Sprint(out["unplaced"])
		}
		spots, unplaced := ask(m.add(admin, post, "李静", alerts.Dispatcher))
		if strings.Count(spots, "远方村") != 1 || strings.Count(spots, "南石村") != 1 || strings.Contains(spots, "无名村") {
			m.t.Errorf("each village with a position should stand once in %s", spots)
		}
		if unplaced != "[韩村镇无名村]" {
			m.t.Errorf("without a position: %s", unplaced)
		}
		m.change(post, alerts.StationID(post), api.PersonChange{ID: "zhao", Name: new("赵明"), Grants: &[]alerts.Grant{{Role: alerts.Dispatcher, Area: "曹家务乡"}}})
		m.eventually(time.Minute, "he is known", func() bool { _, known := m.nodes[post].Person("zhao"); return known })
		if spots, unplaced = ask("zhao"); !strings.Contains(spots, "曹家务") || strings.Contains(spots+unplaced, "无名村") || strings.Contains(spots, "远方村") {
			m.t.Errorf("the desk of another township reads %s and %s", spots, unplaced)
		}
	})
}

// A move writes two registers, and the power may fail in between.
func TestWhoIsRemovedAfterHalfAMoveDoesNotComeBack(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		han := alerts.PersonID(m.add(admin, xinzhuang, "韩梅", alerts.Volunteer))
		time.Sleep(time.Second)
		m.change(post, "zhangyong", api.PersonChange{ID: han, Name: new("韩梅"), Grants: roles(alerts.Volunteer)})
		m.everywhere("she has moved", han, func(p alerts.Person, _ bool) bool { return p.Home == "zhangyong" })
		m.must(http.StatusAccepted, post, "/v1/people/"+string(han), admin, map[string]any{"remove": true})
		m.everywhere("she is gone", han, func(_ alerts.Person, known bool) bool { return !known })
	})
}
