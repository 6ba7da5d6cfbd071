package node

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/config"
)

const erasedName = "龘要抹去"

func (m *mesh) endAccess(who alerts.PersonID) {
	m.t.Helper()
	if _, err := m.nodes[post].EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: who}); err != nil {
		m.t.Fatal(err)
	}
}

// changePeopleAfterBackups makes two backups, and returns how to restore the newest or the older one.
func (m *mesh) changePeopleAfterBackups(older bool) Restore {
	m.change(post, "xinzhuang", api.PersonChange{ID: "p-erased", Name: new(erasedName), Grants: roles(alerts.Volunteer)})
	m.endAccess("vol-lin")
	r := m.setUpBackups(post)
	if list, _ := ListBackups(r.From); older {
		r.From = filepath.Join(r.From, list[0].Name)
	}
	m.endAccess("vol-gao")
	m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Grants: roles(alerts.Volunteer)})
	if _, err := m.nodes[post].BackUp(m.t.Context(), BackupRequest{}); err != nil {
		m.t.Fatal(err)
	}
	m.change(post, "xinzhuang", api.PersonChange{ID: "p-erased", Remove: true, ForGood: true})
	m.change(post, "zhangyong", api.PersonChange{ID: "p-new", Name: new("韩梅"), Grants: roles(alerts.Volunteer)})
	m.endAccess("disp-li")
	time.Sleep(15 * time.Second)
	return r
}

// peopleAreTheLatest checks the post after changePeopleAfterBackups and a restore.
func (m *mesh) peopleAreTheLatest() {
	m.t.Helper()
	for who, want := range map[alerts.PersonID]bool{"p-erased": false, "vol-gao": false, "disp-li": false, "p-new": true, "admin-yu": true} {
		if p, _ := m.nodes[post].Person(who); len(p.Roles) > 0 != want {
			m.t.Errorf("%s has the roles %v", who, p.Roles)
		}
	}
	if found := m.holds(post, erasedName); len(found) > 0 {
		m.t.Errorf("the erased name is in %v", found)
	}
}

func (m *mesh) peopleAreRecorded() {
	m.t.Helper()
	m.eventually(5*time.Minute, "the record has the people", func() bool {
		_, err := os.Stat(filepath.Join(m.configs[post].Dir, people.RestoredFile))
		p, _ := m.nodes[post].Person("vol-lin")
		return err != nil && p.Has(alerts.Volunteer)
	})
}

func TestErasedNamesAndEndedAccessHoldThroughARestore(t *testing.T) {
	for _, older := range []bool{false, true} {
		t.Run(fmt.Sprint("older=", older), func(t *testing.T) {
			inSmallCounty(t, threeVoters, func(m *mesh) {
				r := m.changePeopleAfterBackups(older)
				r.OthersGone = true
				for _, s := range m.stations {
					m.stop(s)
				}
				for range 2 { // the second time from what the restored station wrote
					m.restore(post, r)
					if found := m.holds(post, erasedName); len(found) > 0 {
						m.t.Errorf("the erased name was written to %v", found)
					}
					m.start(post)
					m.peopleAreTheLatest()
					m.peopleAreRecorded()
					m.stop(post)
					m.start(post)
					m.peopleAreTheLatest()
					m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
					time.Sleep(15 * time.Second)
					m.stop(post)
				}
			})
		})
	}
}

// While the post is away, a dismissed officer is taken back. The post must not end his access a second time.
func TestARestoredStationRepeatsNothingThatTheCountyKnows(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		r := m.changePeopleAfterBackups(true)
		m.stop(post)
		time.Sleep(time.Minute)
		p, _ := m.nodes[caojiawu].Person("disp-li")
		m.change(caojiawu, p.Home, api.PersonChange{ID: "disp-li", Grants: roles(alerts.Volunteer)})
		m.restore(post, r)
		m.net.Isolate(post)
		m.start(post)
		time.Sleep(time.Minute)
		m.peopleAreTheLatest()
		m.net.Heal()
		m.peopleAreRecorded()
		m.everywhere("he is back", "disp-li", func(p alerts.Person, _ bool) bool { return p.Has(alerts.Volunteer) })
		if got := len(m.nodes[post].peer.Directory().Endings); got != 3 {
			m.t.Errorf("%d revocations are recorded, want 3", got)
		}
	})
}

// One box announces the format of the release before, as one does that may still go back to it.
func TestSealsMergesAndRulesAreRestoredBesideAnOlderStation(t *testing.T) {
	for _, gone := range []bool{false, true} {
		t.Run(fmt.Sprint("others gone=", gone), func(t *testing.T) {
			inFleet(t, func(f *fleet) { f.makeOlder(older{works: alerts.FormatCurrent - 1}) }, func(f *fleet) { restoreBesideAnOlderStation(f.mesh, gone) })
		})
	}
}

func restoreBesideAnOlderStation(m *mesh, gone bool) {
	t := m.t
	alert := scene("domestic_violence", xinzhuang, "sealed")
	alert["note"] = "龘密"
	sealed, _, _ := m.raise(xinzhuang, alert)
	first, second := m.raiseNoted("first"), m.raiseNoted("second")
	m.eventually(time.Minute, "recorded", m.agreed)
	if status, out := m.do(post, "disp-li", second, map[string]any{"kind": "merged", "into": first}); status != http.StatusAccepted {
		t.Fatalf("merge: %d %v", status, out)
	}
	if status, out := m.setRules(post, "admin-yu", edited(t, config.ForLastRelease(configs.Rules), "    sealed: true\n", "")); status != http.StatusAccepted {
		t.Fatalf("rules: %d %v", status, out)
	}
	time.Sleep(time.Minute)
	rules, _ := m.nodes[post].ConfigText(alerts.KindRulesSet)
	r := m.setUpBackups(post)
	m.endAccess("vol-gao")
	time.Sleep(15 * time.Second)
	for _, s := range allStations {
		if gone || s == post {
			m.stop(s)
		}
	}
	r.OthersGone = gone
	if out := m.restore(post, r); out.ReleaseKey == "" {
		t.Error("the backup has no release key")
	}
	m.start(post)
	n := m.nodes[post]
	m.eventually(5*time.Minute, "it has caught up", func() bool {
		return n.peer.Rejoining() == nil && len(n.peer.Directory().Endings) == 1 && (gone || m.settled() && m.agreed())
	})
	if !gone && n.county.Understands(alerts.FormatCurrent) {
		t.Error("it would write what the older station cannot read")
	}
	if now, _ := n.ConfigText(alerts.KindRulesSet); string(now) != string(rules) || n.Rules().Version != 3 {
		t.Errorf("it has the rules of version %d", n.Rules().Version)
	}
	if i, known := n.Incident(incidentID(second)); !known || i.MergedInto != incidentID(first) {
		t.Error("the merge is lost")
	}
	if i, known := n.Incident(incidentID(sealed)); !known || i.Raised.Note != "龘密" {
		t.Error("the sealed case is lost")
	}
	if status, _ := m.call(post, "GET", "/v1/incidents/"+sealed, m.signIn(post, map[string]any{"person": "admin-yu"}), nil); status != http.StatusNotFound {
		t.Errorf("the admin gets %d for the sealed case", status)
	}
	if !gone {
		m.keptBy("龘密", post, caojiawu)
	}
}
