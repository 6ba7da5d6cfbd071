package people

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/harness/roomtest"
)

const admin alerts.PersonID = "admin-yu"

// post is a registry at a police post.
type post struct {
	*Registry
	t       *testing.T
	cluster *roomtest.Cluster
}

func atPost(t *testing.T, f func(p post)) {
	synctest.Test(t, func(t *testing.T) {
		c := roomtest.New(t, roomtest.Post)
		f(post{registryOf(t, c, c, c), t, c})
	})
}

// registryOf returns a registry that is not started.
func registryOf(t *testing.T, c *roomtest.Cluster, countyPeer county.Peer, docs Documents) *Registry {
	t.Helper()
	self := c.Identity.Who
	k, err := county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: countyPeer, Keyring: c.Keyring, Monitor: c.Monitor})
	if err != nil {
		t.Fatal(err)
	}
	return New(Config{Self: self, Dir: c.Dir, Peer: c, Documents: docs, Keyring: c.Keyring, County: k, Monitor: c.Monitor})
}

// GovernAfter implements Governor, and records the decision at once.
func (p post) GovernAfter(_ context.Context, by alerts.Subject, _ string, b alerts.Body, _ ...alerts.Hash) (api.Submitted, error) {
	return api.Submitted{Event: p.cluster.Record(roomtest.Post, by.Person, alerts.DirectoryID, b).ID}, nil
}

func (post) AwaitRecord(context.Context, func() bool) bool { return false }

// change puts the next version of Box's register in force and in use.
func (p post) change(c api.PersonChange) alerts.RegisterVersion {
	p.t.Helper()
	if _, err := p.Change(p.t.Context(), p, p.cluster.Subject(admin), "", roomtest.Box, []api.PersonChange{c}); err != nil {
		p.t.Fatal(err)
	}
	p.UsePeople()
	return p.cluster.Directory().Registers[roomtest.Box]
}

func granting(role alerts.Role) *[]alerts.Grant { return &[]alerts.Grant{{Role: role}} }

// lateDocuments are those of a station at which no register arrives before arrived is set.
type lateDocuments struct {
	*roomtest.Cluster
	arrived atomic.Bool
}

func (d *lateDocuments) Document(h alerts.Hash) ([]byte, bool) {
	if !d.arrived.Load() {
		return nil, false
	}
	return d.Cluster.Document(h)
}

// A newcomer's register has not arrived at the leader. Her alarm is recorded at once; what else she does waits until the
// leader knows who she is.
func TestAMissingRegisterSilencesNoAlarm(t *testing.T) {
	atPost(t, func(p post) {
		c := p.cluster
		p.change(api.PersonChange{ID: "p-new", Name: new("韩梅"), Grants: granting(alerts.Volunteer)})
		late := &lateDocuments{Cluster: c}
		leader := registryOf(p.t, c, c, late)
		leader.Start()
		defer leader.Close()
		synctest.Wait()
		if _, known := leader.Person("p-new"); known {
			p.t.Fatal("the leader knows her")
		}
		c.ActorContext = leader.ActorContext

		in := roomtest.NewID()
		c.Record(roomtest.Box, "p-new", in, c.Alert("vol-lin", "fire"))
		c.Read(roomtest.Cell, func(s *alerts.State) {
			if i, recorded := s.Incident(in); !recorded || !i.AlarmOpen() {
				p.t.Error("her alarm is not open")
			}
		})
		step := c.Event(roomtest.Box, "p-new", in, &alerts.Responded{Step: alerts.KindOnScene})
		if v := c.Judge(step); v.Code != alerts.Parked {
			p.t.Errorf("judged without knowing who she is: %s", v.Code)
		}

		late.arrived.Store(true)
		time.Sleep(2 * registerRetry)
		if v := c.Judge(step); !v.Accepted() {
			p.t.Errorf("what waited does not count: %s", v.Code)
		}
	})
}

// The leader judged a new admin's first change in the moment between recording her and reading her register, and refused it.
func TestANewcomerIsNotRefusedBeforeHerRegisterIsRead(t *testing.T) {
	atPost(t, func(p post) {
		c := p.cluster
		leader := registryOf(p.t, c, c, c)
		leader.UsePeople()
		p.change(api.PersonChange{ID: "p-new", Name: new("韩梅"), Grants: granting(alerts.Volunteer)})
		in := roomtest.NewID()
		c.Record(roomtest.Box, "vol-lin", in, c.Alert("vol-lin", "fire"))
		c.ActorContext = leader.ActorContext
		judged := func(who alerts.PersonID) alerts.Code {
			return c.Judge(c.Event(roomtest.Box, who, in, &alerts.Responded{Step: alerts.KindOnScene})).Code
		}

		if code := judged("p-new"); code != alerts.Parked {
			p.t.Errorf("judged without knowing who she is: %s", code)
		}
		leader.UsePeople()
		if hers, strangers := judged("p-new"), judged("p-nobody"); hers != alerts.Accepted || strangers != alerts.Forbidden {
			p.t.Errorf("with the register read, her step is %s and a stranger's %s", hers, strangers)
		}
	})
}

// Other stations ask who somebody is while the cluster is still opening, when the county must not call it.
func TestAPersonOfAReplacedStationIsAtHomeAtItsSuccessor(t *testing.T) {
	const next = roomtest.Box + "-2"
	c := roomtest.New(t, roomtest.Post)
	successor, err := c.Authority.NewStation(trust.Who{County: c.File.Name, Cell: roomtest.Cell, Kind: alerts.Village, Station: next, Name: "辛屯村站"})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Keyring.Add(successor.Cert.Raw); err != nil {
		t.Fatal(err)
	}
	c.Revoke(roomtest.Box, trust.Replaced)
	r := registryOf(t, c, nil, c)
	r.peer, r.documents = nil, nil
	if p, _ := r.Person("vol-lin"); p.Home != next {
		t.Errorf("a person of the village is at home at %s", p.Home)
	}
}

// A county centre's register has half a megabyte, and two thousand stations store it, many over metered links.
func TestAPartThatStaysTheSameIsNotSentAgain(t *testing.T) {
	atPost(t, func(p post) {
		was := p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		is := p.change(api.PersonChange{ID: "vol-lin", Login: new("lin")})
		if is.Version != 2 || is.Register != was.Register || is.Contacts != was.Contacts || is.Secrets == was.Secrets {
			p.t.Errorf("a new login made it %+v of %+v", is, was)
		}
		role := p.change(api.PersonChange{ID: "vol-lin", Grants: granting(alerts.Informant)}) // the contacts note the edit; only posts hold them
		if role.Version != 3 || role.Register == is.Register || role.Secrets != is.Secrets {
			p.t.Errorf("a new role made it %+v of %+v", role, is)
		}
		last := p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000003")})
		if last.Version != 4 || last.Register != role.Register || last.Contacts == role.Contacts || last.Secrets != role.Secrets {
			p.t.Errorf("a new number made it %+v of %+v", last, role)
		}
		if reg := p.current.Load().registers[roomtest.Box]; !reg.complete || reg.set.Version != 4 {
			p.t.Errorf("version %d is in use, complete: %v", reg.set.Version, reg.complete)
		}
	})
}

func TestARevocationCountsBeforeItIsRecorded(t *testing.T) {
	atPost(t, func(p post) {
		c := p.cluster
		c.Put(c.Event(roomtest.Post, admin, alerts.DirectoryID, &alerts.AccessEnded{Person: "vol-gao"}))
		c.Put(c.Event(roomtest.Box, "vol-gao", alerts.DirectoryID, &alerts.AccessEnded{Person: roomtest.Dispatcher}))
		p.UsePeople()
		if out, _ := p.Person("vol-gao"); len(out.Roles) > 0 {
			p.t.Errorf("he is still %v", out.Roles)
		}
		if desk, _ := p.Person(roomtest.Dispatcher); !desk.Has(alerts.Dispatcher) {
			p.t.Error("a revocation counts that the rules will refuse")
		}
	})
}

func TestWhoMayHoldWhichPartOfARegister(t *testing.T) {
	atPost(t, func(p post) {
		p.cluster.Revoke(roomtest.OtherPost, trust.Expelled)
		all := []documents.Part{documents.Register, documents.Contacts, documents.Secrets}
		for station, want := range map[alerts.StationID][]documents.Part{
			roomtest.Post: all, roomtest.Box: all[:2], roomtest.OtherBox: all[:1], roomtest.OtherPost: nil, "stranger": nil,
		} {
			for _, part := range all {
				if may := p.mayHold(station, roomtest.Box, part); may != slices.Contains(want, part) {
					p.t.Errorf("%s may hold part %v of the village's register: %v", station, part, may)
				}
			}
		}
	})
}
