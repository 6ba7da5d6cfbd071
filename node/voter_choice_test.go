package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// onABench runs f in a county that is no demo, which one post has begun and some stations have just joined.
func onABench(t *testing.T, first string, joined []string, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		for _, s := range append([]string{first}, joined...) {
			cfg := m.configs[s]
			cfg.Demo, cfg.Seeds = false, []string{m.configs[first].Mesh}
			m.configs[s] = cfg
			if err := writeStation(cfg, config.FirstCell{Home: home, Founders: []alerts.StationID{alerts.StationID(first)}}, Tables{County: configs.County, Rules: configs.Rules}); err != nil {
				t.Fatal(err)
			}
			m.start(s)
		}
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		f(m)
	})
}

func (m *mesh) votersAre(at string, want ...string) bool {
	s, _ := m.nodes[at].peer.Status(home)
	return len(s.Voters) == len(want) && !slices.ContainsFunc(s.Voters, func(v alerts.StationID) bool { return !slices.Contains(want, string(v)) })
}

func (m *mesh) warnsOfVoters(at string, words ...string) {
	m.t.Helper()
	all := fmt.Sprint(m.nodes[at].monitor.Troubles())
	if strings.Contains(all, "three voters") != (len(words) > 0) || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(all, w) }) {
		m.t.Errorf("%s warns %q, want %q", at, all, words)
	}
}

func newcomer() api.PersonChange {
	return api.PersonChange{ID: "p-new", Name: new("韩梅"), Phone: new("13800000001"), Grants: roles(alerts.Volunteer)}
}

// Two boxes that ran for 15 s on a bench became voters, and switching them off for shipping stopped the record.
func TestBoxesOnABenchDoNotVote(t *testing.T) {
	onABench(t, post, []string{xinzhuang, zhangyong, caojiawu}, func(m *mesh) {
		time.Sleep(2 * time.Minute)
		if !m.votersAre(post, post) {
			m.t.Fatalf("%v vote", m.nodes[post].Mesh().Cells[0].Voters)
		}
		m.warnsOfVoters(caojiawu, "Alarms would still ring", "choose 1 more")
		m.stop(xinzhuang)
		m.stop(zhangyong)
		m.change(post, "xinzhuang", newcomer())
		m.everywhere("the record goes on", "p-new", func(_ alerts.Person, known bool) bool { return known })
	})
}

func TestANamedBoxVotesAndASpareReplacesIt(t *testing.T) {
	longTier(t)
	onABench(t, post, []string{xinzhuang, zhangyong, works, caojiawu}, func(m *mesh) {
		cell := func() api.CellVotes { return m.nodes[post].settings.Describe(api.CountyHealth{}).Cells[0] }
		if c := cell(); c.Lacks != 1 || c.Spare || len(c.Boxes) != 3 {
			m.t.Errorf("with two posts: %+v", c)
		}
		m.sets(xinzhuang, alerts.StationSettings{Voter: new(true)})
		m.eventually(time.Minute, "three vote", func() bool { return m.votersAre(post, post, caojiawu, xinzhuang) })
		m.warnsOfVoters(caojiawu)

		m.stop(xinzhuang)
		time.Sleep(20 * time.Minute)
		if !m.votersAre(post, post, caojiawu, xinzhuang) {
			m.t.Fatalf("a box took over that nobody named: %+v", cell())
		}
		m.warnsOfVoters(caojiawu, "choose 1 more")
		m.warnsOfVoters(post)
		m.start(xinzhuang)
		m.eventually(time.Minute, "a spare is asked for", func() bool { c := cell(); return c.Lacks == 0 && !c.Spare })
		time.Sleep(time.Minute)
		m.sets(zhangyong, alerts.StationSettings{Voter: new(true)})
		time.Sleep(time.Minute)
		if got := m.card(zhangyong).Vote + " " + m.card(xinzhuang).Vote + " " + m.card(works).Vote; got != "may_vote voting " || !cell().Spare {
			m.t.Errorf("the cards say %q, and the cell is %+v", got, cell())
		}
		m.stop(xinzhuang)
		time.Sleep(2 * time.Minute)
		if c := cell(); c.Lacks > 0 || !c.Spare {
			m.t.Errorf("while the spare waits for its turn: %+v", c)
		}
		m.eventually(5*time.Minute, "the spare takes over", func() bool { return m.votersAre(post, post, caojiawu, zhangyong) })

		m.sets(zhangyong, alerts.StationSettings{Voter: new(false)})
		m.sets(works, alerts.StationSettings{Voter: new(true)})
		m.eventually(time.Minute, "the vote moves", func() bool { return m.votersAre(post, post, caojiawu, works) })
	})
}

func TestTheVoterSettingTakesEffectWhileRunning(t *testing.T) {
	onABench(t, post, []string{xinzhuang, zhangyong}, func(m *mesh) {
		m.nodes[xinzhuang].SetVoter(VoterPrefer)
		m.nodes[zhangyong].SetVoter(VoterPrefer)
		m.eventually(time.Minute, "three vote", func() bool { return m.votersAre(post, post, xinzhuang, zhangyong) })
		m.warnsOfVoters(post)

		// As in an upgraded county: boxes that vote go on voting, although they would not be chosen now.
		m.nodes[xinzhuang].SetVoter(VoterAuto)
		m.nodes[zhangyong].SetVoter(VoterNever)
		time.Sleep(time.Minute)
		if !m.votersAre(post, post, xinzhuang, zhangyong) {
			m.t.Fatalf("%v vote", m.nodes[post].Mesh().Cells[0].Voters)
		}
		m.warnsOfVoters(post, "Set up or reconnect 1 more")
		if staying, leaving := m.card(xinzhuang), m.card(zhangyong); staying.Vote != api.VoteVoting || leaving.Vote != api.VoteLeaving || !slices.Contains(leaving.Written, "voter") {
			m.t.Errorf("the cards are %+v and %+v", staying, leaving)
		}

		m.nodes[xinzhuang].SetVoter(VoterNever)
		m.eventually(time.Minute, "the post votes alone", func() bool { return m.votersAre(post, post) })
		m.warnsOfVoters(post, "Set up or reconnect 2 more")
	})
}

func TestTheOnlyVoterLeavesOnlyToOneThatStays(t *testing.T) {
	onABench(t, caojiawu, []string{xinzhuang}, func(m *mesh) {
		ctx, cancel := context.WithTimeout(m.t.Context(), time.Minute)
		defer cancel()
		if err := m.nodes[caojiawu].Leave(ctx); !errors.Is(err, cluster.ErrLastVoter) {
			m.t.Fatalf("with nothing but a new box to take over: %v", err)
		}
		m.nodes[xinzhuang].SetVoter(VoterPrefer)
		time.Sleep(5 * time.Second)
		if err := m.nodes[caojiawu].Leave(ctx); err != nil || !m.votersAre(xinzhuang, xinzhuang) {
			m.t.Errorf("%v vote: %v", m.nodes[xinzhuang].Mesh().Cells[0].Voters, err)
		}
	})
}

// A new cell's founders are voters from the start, so the same rule chooses them.
func TestNewBoxesDoNotFoundACell(t *testing.T) {
	onABench(t, post, []string{xinzhuang, zhangyong, works, caojiawu}, func(m *mesh) {
		founders := func(stations ...alerts.StationID) string {
			time.Sleep(5 * time.Second) // for the hints
			b, err := m.nodes[post].county.CompleteCellChange(alerts.CellChanged{Cell: east, Stations: stations})
			if err != nil {
				return err.Error()
			}
			return fmt.Sprint(b.Founders)
		}
		if got := founders("xinzhuang", "zhangyong", "caojiawu-post"); got != "[caojiawu-post]" {
			m.t.Errorf("a post and two new boxes: %s", got)
		}
		m.nodes[works].SetVoter(VoterNever)
		if got := founders("xinzhuang", "zhangyong", "caojiawu-works"); got != "[xinzhuang]" {
			m.t.Errorf("a cell without a post: %s", got)
		}
		if got := founders("caojiawu-works"); !strings.Contains(got, "voter: never") {
			m.t.Errorf("a cell whose only station must not vote: %s", got)
		}
	})
}

// Stations that gossip believed alive and that could not be dialled were counted as needed: no person could be added.
func TestPeopleChangeWhileHoldersCannotBeDialled(t *testing.T) {
	onABench(t, post, []string{xinzhuang, zhangyong, caojiawu}, func(m *mesh) {
		m.net.Isolate(post)
		began := time.Now()
		m.change(post, "xinzhuang", newcomer())
		if took := time.Since(began); took > 12*time.Second {
			m.t.Errorf("it took %v", took)
		}
		m.net.Heal()
		m.everywhere("the newcomer is known", "p-new", func(_ alerts.Person, known bool) bool { return known })
	})
}
