package node

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/web"
)

// change has an admin change people at a station.
func (m *mesh) change(at string, home alerts.StationID, changes ...web.PersonChange) {
	m.t.Helper()
	if _, err := m.nodes[at].ChangePeople(m.t.Context(), m.admin(), uuid.NewString(), home, changes); err != nil {
		m.t.Fatalf("change people of %s at %s: %v", home, at, err)
	}
}

func (m *mesh) admin() alerts.Subject {
	return alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}
}

// everywhere waits until ok is true for a person at all running stations.
func (m *mesh) everywhere(what string, who alerts.PersonID, ok func(p alerts.Person, known bool) bool) {
	m.t.Helper()
	m.eventually(30*time.Second, what, func() bool {
		for _, n := range m.nodes {
			if p, known := n.Person(who); !ok(p, known) {
				return false
			}
		}
		return true
	})
}

func roles(list ...alerts.Role) *[]alerts.Grant {
	var out []alerts.Grant
	for _, r := range list {
		out = append(out, alerts.Grant{Role: r})
	}
	return &out
}

func TestOneChangedPersonIsKnownEverywhere(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		m.change(post, "xinzhuang", api.PersonChange{ID: "p-new", Name: new("韩梅"), Phone: new("13800000001"), Grants: roles(alerts.Volunteer)})
		m.everywhere("the newcomer is known", "p-new", func(p alerts.Person, known bool) bool {
			return known && p.Has(alerts.Volunteer) && p.Home == "xinzhuang"
		})
		m.everywhere("her neighbours still are", "vol-lin", func(p alerts.Person, known bool) bool {
			return known && p.Has(alerts.Volunteer) && slices.Equal(p.Skills, []string{"first_aid"})
		})
		for name, n := range m.nodes {
			want := name == post || name == caojiawu || name == xinzhuang
			m.eventually(30*time.Second, name+" holds what it may", func() bool {
				c, known := n.Contact("p-new")
				return known == want && (!known || c.Phone == "13800000001")
			})
		}
		m.eventually(10*time.Second, "one record", m.agreed)

		// A restarted station reads the registers from its own disk, also when isolated.
		m.stop(zhangyong)
		m.net.Isolate(zhangyong)
		m.start(zhangyong)
		if p, known := m.nodes[zhangyong].Person("p-new"); !known || !p.Has(alerts.Volunteer) {
			m.t.Errorf("after a restart alone: %v %v", p, known)
		}
	})
}

func TestARevocationCountsAtOnce(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		// No leader is reachable: the revocation counts all the same.
		for _, s := range []string{xinzhuang, caojiawu} {
			m.stop(s)
		}
		if _, err := m.nodes[post].EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: "vol-gao"}); err != nil {
			m.t.Fatal(err)
		}
		began := time.Now()
		m.everywhere("he has no role", "vol-gao", func(p alerts.Person, _ bool) bool { return len(p.Roles) == 0 })
		if took := time.Since(began); took > 2*time.Second {
			m.t.Errorf("out after %v", took)
		}
		if m.nodes[works].Admits("vol-xu", "phone", began) != true {
			m.t.Error("somebody else's phone is turned away")
		}
		for _, s := range []string{xinzhuang, caojiawu} {
			m.start(s)
		}
		// A change of another person in the same register does not lift the revocation; a new role does.
		m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Phone: new("13800000003")})
		m.eventually(30*time.Second, "the change is on the record", m.agreed)
		m.everywhere("he still has none", "vol-gao", func(p alerts.Person, _ bool) bool { return len(p.Roles) == 0 })
		m.change(post, "xinzhuang", api.PersonChange{ID: "vol-gao", Grants: roles(alerts.Informant)})
		m.everywhere("he has the new role alone", "vol-gao", func(p alerts.Person, _ bool) bool { return slices.Equal(p.Roles, []alerts.Role{alerts.Informant}) })
	})
}

func TestARevocationDuringAPartitionCountsAfterwards(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		m.net.Isolate(zhangyong)
		if _, err := m.nodes[post].EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: "vol-xu", Roles: []alerts.Role{alerts.Volunteer}}); err != nil {
			m.t.Fatal(err)
		}
		time.Sleep(5 * time.Minute)
		village := m.nodes[zhangyong]
		if p, _ := village.Person("vol-xu"); !p.Has(alerts.Volunteer) {
			m.t.Error("the cut-off village knows")
		}
		m.net.Heal()
		m.eventually(time.Minute, "it hears the post again", func() bool { return village.county.Alive(alerts.StationID(post)) })
		m.eventually(10*time.Second, "he is out there too", func() bool { p, _ := village.Person("vol-xu"); return len(p.Roles) == 0 })
	})
}

func TestOnlyPostsChangePeople(t *testing.T) {
	inSmallCounty(t, []string{post, zhangyong}, func(m *mesh) {
		_, err := m.nodes[zhangyong].ChangePeople(m.t.Context(), m.admin(), "one", "zhangyong", []api.PersonChange{{ID: "thief", Grants: roles(alerts.Admin)}})
		var refused *api.Refusal
		if !errors.As(err, &refused) || refused.Code != alerts.Forbidden {
			m.t.Errorf("a village box made an admin: %v", err)
		}
		_, err = m.nodes[post].ChangePeople(m.t.Context(), alerts.Subject{Person: "vol-lin", Roles: []alerts.Role{alerts.Volunteer}}, "one", "zhangyong", []api.PersonChange{{ID: "thief", Grants: roles(alerts.Admin)}})
		if !errors.As(err, &refused) || refused.Code != alerts.Forbidden {
			m.t.Errorf("a volunteer made an admin: %v", err)
		}
	})
}

// A station that fetches a register from stations that do not answer applies revocations at once all the same.
func TestARevocationCountsWhileARegisterIsFetched(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		m.stop(works)
		m.change(post, "xinzhuang", api.PersonChange{ID: "p-new", Name: new("韩梅"), Grants: roles(alerts.Volunteer)})
		m.everywhere("the newcomer is known", "p-new", func(_ alerts.Person, known bool) bool { return known })
		documents, err := filepath.Glob(filepath.Join(m.configs[zhangyong].Dir, "people", "*"))
		if err != nil || len(documents) == 0 {
			m.t.Fatalf("%d documents, %v", len(documents), err)
		}
		for _, d := range documents {
			if err := os.Remove(d); err != nil {
				m.t.Fatal(err)
			}
		}
		for _, s := range []string{post, xinzhuang, caojiawu} { // the one that it reaches has no such document
			m.net.Cut(works, s)
		}
		m.start(works)
		village := m.nodes[works]
		m.eventually(time.Minute, "it lacks the register", func() bool {
			return slices.ContainsFunc(village.Warnings(), func(w string) bool { return strings.Contains(w, "have not arrived here yet") })
		})
		if _, err := m.nodes[post].EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: "vol-gao"}); err != nil {
			m.t.Fatal(err)
		}
		m.eventually(2*time.Minute, "it hears of it", func() bool {
			d := village.peer.Directory()
			return len(village.peer.PendingOf(village.peer.HomeCell())) > 0 || d != nil && len(d.Endings) > 0
		})
		m.eventually(time.Second, "he is out there too", func() bool { p, _ := village.Person("vol-gao"); return len(p.Roles) == 0 })
	})
}

// All stations but the newcomer's own, the leader among them, start with a disk that does not give her register.
func TestAMissingRegisterSilencesNoAlarm(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		m.change(post, "zhangyong", api.PersonChange{ID: "p-new", Name: new("韩梅"), Grants: roles(alerts.Volunteer)})
		m.everywhere("the newcomer is known", "p-new", func(_ alerts.Person, known bool) bool { return known })
		others := []string{post, xinzhuang, caojiawu, works}
		m.stop(zhangyong) // so that it does not become the leader
		for _, name := range others {
			m.bad[name].Fail(syscall.EIO, func(op disk.Op) bool { return op.Store == "people" && op.Kind == disk.OpRead })
			m.stop(name)
			m.start(name)
		}
		m.eventually(time.Minute, "another station leads", func() bool {
			return slices.ContainsFunc(others, func(s string) bool { return m.nodes[s].county.Leads("yongqing") })
		})
		m.start(zhangyong)
		m.eventually(time.Minute, "one record", m.agreed)

		n := m.nodes[zhangyong]
		by := alerts.Subject{Person: "p-new", Roles: []alerts.Role{alerts.Volunteer}, Station: "zhangyong", Kind: alerts.Village}
		point := alerts.Point{Lon: 116.5, Lat: 39.32}
		taken, err := n.Raise(m.t.Context(), by, "one", alerts.Raised{Category: "fire", Grade: alerts.Grade1, Place: alerts.Place{Point: &point}, Ring: 3000, Wanted: 3, Card: alerts.Card{What: "火情"}, Source: alerts.FromPatrol})
		if err != nil {
			m.t.Fatal(err)
		}
		m.eventually(5*time.Second, "it is on the record everywhere", func() bool {
			for _, n := range m.nodes {
				if i, ok := n.Incident(taken.Incident); !ok || !i.AlarmOpen() || i.Line(i.First).Provisional {
					return false
				}
			}
			return true
		})
		step, err := n.Do(m.t.Context(), by, taken.Incident, "two", nil, &alerts.Responded{Step: alerts.KindOnScene})
		if err != nil {
			m.t.Fatal(err)
		}
		time.Sleep(3 * time.Second)
		if kept, _ := n.Kept(step.Event); kept.Recorded {
			m.t.Errorf("judged without knowing who she is: %+v", kept)
		}
		for _, name := range others {
			m.bad[name].Heal()
			m.nodes[name].people.DirectoryChanged()
		}
		m.eventually(10*time.Second, "what waited counts", func() bool { kept, _ := n.Kept(step.Event); return kept.Counts() })
	})
}
