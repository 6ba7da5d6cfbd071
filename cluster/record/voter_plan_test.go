package record

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
)

const (
	long = 2 * replacementStabilizationTime
	dead = deadVoterTimeout + time.Second
)

// Servers of the table below.
func votes(s string, rank int) serverState {
	return serverState{station: alerts.StationID(s), suffrage: voter, rank: rank, stable: long, caughtUp: true}
}

func deadVoter(s string, rank int) serverState {
	return serverState{station: alerts.StationID(s), suffrage: voter, rank: rank, lastContact: dead}
}

func idle(s string, rank int, stable time.Duration) serverState {
	return serverState{station: alerts.StationID(s), rank: rank, stable: stable}
}

func learns(s string, rank int, stable time.Duration, level bool) serverState {
	return serverState{station: alerts.StationID(s), suffrage: nonvoter, rank: rank, stable: stable, caughtUp: level, hasConfig: level}
}

func gone(s serverState) serverState { s.removed = true; return s }

func moved(s serverState) serverState { s.otherCell = true; return s }

func leaves(s serverState) serverState { s.leaving = true; return s }

func young(s serverState) serverState { s.ineligible = true; return s }

func never(s serverState) serverState { s.never, s.ineligible = true, true; return s }

func office(s serverState) serverState { s.office = true; return s }

func silent(s serverState, d time.Duration) serverState { s.lastContact = d; return s }

func TestPlanChange(t *testing.T) {
	three := func(more ...serverState) []serverState {
		return append([]serverState{votes("a", 1), votes("b", 1), votes("c", 1)}, more...)
	}
	for _, x := range []struct {
		name  string
		seats []serverState
		want  int
		is    string // change and station
	}{
		{"all is well", three(idle("d", 1, long)), 3, ""},
		{"alone in the county", []serverState{votes("a", 1)}, 3, ""},
		{"two more have come just now", []serverState{votes("a", 1), idle("b", 1, time.Second), idle("c", 1, time.Second)}, 3, ""},
		{"two more have come", []serverState{votes("a", 1), idle("b", 1, bootstrapStabilizationTime), idle("c", 1, bootstrapStabilizationTime)}, 3, "add non-voter b"},
		{"the second learns", []serverState{votes("a", 1), learns("b", 1, bootstrapStabilizationTime, true), idle("c", 1, bootstrapStabilizationTime)}, 3, "add non-voter c"},
		{"one ready learner is no reason for two voters", []serverState{votes("a", 1), learns("b", 1, bootstrapStabilizationTime, true), learns("c", 1, bootstrapStabilizationTime, false)}, 3, ""},
		{"but the one voter leaves", []serverState{leaves(votes("a", 1)), learns("b", 1, bootstrapStabilizationTime, true)}, 3, "promote b"},
		{"and now it may", []serverState{leaves(votes("a", 1)), votes("b", 1)}, 3, "transfer leadership to b"},
		{"both are ready", []serverState{votes("a", 1), learns("b", 1, bootstrapStabilizationTime, true), learns("c", 0, bootstrapStabilizationTime, true)}, 3, "promote c"},
		{"two vote, the third comes", []serverState{votes("a", 1), votes("c", 0), learns("b", 1, bootstrapStabilizationTime, true)}, 3, "promote b"},

		{"a dead voter, nobody to replace it", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0)}, 3, ""},
		{"a dead voter, a station not yet stable", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), idle("d", 1, stabilizationTime-1)}, 3, ""},
		{"a dead voter, a stable station", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), idle("d", 1, stabilizationTime)}, 3, "add non-voter d"},
		{"a post before a village", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), idle("d", 8, stabilizationTime), idle("e", 0, stabilizationTime)}, 3, "add non-voter e"},
		{"its replacement has not the log yet", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), learns("d", 1, stabilizationTime, false), idle("e", 1, long)}, 3, ""},
		{"its replacement takes too long", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), func() serverState {
			s := learns("d", 1, stabilizationTime, false)
			s.nonvoterFor = catchUpTimeout
			return s
		}(), idle("e", 1, long)}, 3, "add non-voter e"},
		{"its replacement has the log", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), learns("d", 1, stabilizationTime, true)}, 3, "promote d"},
		{"its replacement flaps", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), learns("d", 1, time.Minute, true)}, 3, ""},
		{"promoted, so the dead one goes", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 0), votes("d", 1)}, 3, "demote c"},
		{"silent for a moment", []serverState{votes("a", 1), votes("b", 1), silent(votes("c", 0), deadVoterTimeout-1), idle("d", 1, long)}, 3, ""},
		{"out of gossip's sight, but it answers raft", []serverState{votes("a", 1), votes("b", 1), func() serverState { s := votes("c", 1); s.stable = 0; return s }(), idle("d", 1, long)}, 3, ""},
		{"nobody answers: no change is safe", []serverState{votes("a", 1), silent(votes("b", 1), time.Minute), deadVoter("c", 1), learns("d", 1, long, true)}, 3, ""},
		{"two of five are dead and nobody is there: fewer is safer", []serverState{votes("a", 1), votes("b", 1), votes("c", 1), deadVoter("d", 1), deadVoter("e", 1)}, 5, "demote e"},

		{"one of five is dead: its replacement comes first", []serverState{votes("a", 1), votes("b", 1), votes("c", 1), votes("d", 1), deadVoter("e", 1), idle("f", 1, stabilizationTime)}, 5, "add non-voter f"},
		{"five are wanted", three(idle("d", 1, stabilizationTime)), 5, "add non-voter d"},
		{"four vote, five are wanted", three(votes("d", 1), learns("e", 1, stabilizationTime, true)), 5, "promote e"},
		{"three are wanted again", three(votes("d", 8), votes("e", 1)), 3, "demote d"},
		{"the leader keeps its vote among equals", []serverState{votes("a", 1), votes("b", 1), votes("c", 1), votes("z", 1)}, 3, "demote c"},

		{"equals do not replace each other", three(idle("d", 1, 100*long)), 3, ""},
		{"a better one that came lately", three(idle("d", 0, replacementStabilizationTime-1)), 3, ""},
		{"a better one", three(idle("d", 0, replacementStabilizationTime)), 3, "add non-voter d"},
		{"the better one learns", three(learns("d", 0, replacementStabilizationTime, false), idle("e", 0, replacementStabilizationTime)), 3, ""},
		{"the better one has the log", three(learns("d", 0, replacementStabilizationTime, true)), 3, "promote d"},
		{"a better one while a voter is silent", []serverState{votes("a", 1), votes("b", 1), silent(votes("c", 1), time.Minute), idle("d", 0, replacementStabilizationTime)}, 3, ""},

		{"boxes on a bench", []serverState{votes("a", 1), young(idle("b", 1, long)), young(idle("c", 1, long))}, 3, ""},
		{"two posts and a new box", []serverState{votes("a", 1), learns("b", 1, long, true), young(idle("c", 1, long))}, 3, ""},
		{"a new box that an older leader added", []serverState{votes("a", 1), learns("b", 1, long, true), young(learns("c", 1, long, true))}, 3, "remove c"},
		{"a new box replaces no dead voter", []serverState{votes("a", 1), votes("b", 1), deadVoter("c", 1), young(idle("d", 1, long))}, 3, ""},
		{"nor a worse one", three(young(idle("d", 0, long))), 3, ""},
		{"boxes that vote keep their votes", []serverState{office(votes("a", 0)), young(votes("b", 1)), young(votes("c", 1)), idle("d", 1, long)}, 3, ""},
		{"never is not added", []serverState{votes("a", 1), votes("b", 1), never(idle("c", 0, long))}, 3, ""},
		{"never gets a replacement", []serverState{votes("a", 1), votes("b", 1), never(votes("c", 0)), idle("d", 1, long)}, 3, "add non-voter d"},
		{"and is demoted then", []serverState{votes("a", 1), votes("b", 1), never(votes("c", 0)), votes("d", 1)}, 3, "demote c"},
		{"but not while another voter is silent", []serverState{votes("a", 1), silent(votes("b", 1), time.Minute), never(votes("c", 0)), votes("d", 1), idle("e", 1, long)}, 5, "add non-voter e"},
		{"nor as the surplus then", []serverState{votes("a", 1), silent(votes("b", 1), time.Minute), never(votes("c", 0)), votes("d", 1)}, 3, ""},
		{"never does not leave two voters", []serverState{office(votes("a", 1)), office(votes("b", 1)), never(votes("c", 2))}, 3, ""},
		{"two of them leave the post alone", []serverState{office(votes("a", 1)), never(votes("b", 2)), never(votes("c", 2))}, 3, "demote c"},
		{"the silent one first", []serverState{office(votes("a", 1)), silent(never(votes("b", 2)), time.Minute), never(votes("c", 2))}, 3, "demote b"},
		{"but never a box alone", []serverState{never(votes("a", 1)), never(votes("b", 1)), votes("c", 2)}, 3, ""},
		{"the only voter says never, and a post is ready", []serverState{never(votes("a", 1)), office(learns("b", 1, long, true))}, 3, "promote b"},
		{"which then leads", []serverState{never(votes("a", 1)), office(votes("b", 1))}, 3, "transfer leadership to b"},
		{"the only voter says never, and a box is ready", []serverState{never(votes("a", 1)), learns("b", 1, long, true)}, 3, ""},

		{"an expelled voter goes at once", []serverState{votes("a", 1), votes("b", 1), gone(votes("c", 0))}, 3, "demote c"},
		{"but its replacement first, if it is ready", []serverState{votes("a", 1), votes("b", 1), gone(votes("c", 0)), learns("d", 1, stabilizationTime, true)}, 3, "promote d"},
		{"an expelled one is not let in again", []serverState{votes("a", 1), votes("b", 1), gone(idle("c", 0, long))}, 3, ""},
		{"nor kept as a learner", three(gone(learns("d", 1, 0, false))), 3, "remove d"},
		{"a leader that leaves", []serverState{leaves(votes("z", 1)), votes("b", 1), votes("a", 2)}, 3, "transfer leadership to b"},
		{"one of two leaves", []serverState{votes("a", 1), leaves(votes("b", 1))}, 3, "demote b"},
		{"the last one leaves: there is nobody to keep the record", []serverState{leaves(votes("a", 1))}, 3, ""},
		{"it is dismissed when it has no vote", []serverState{votes("a", 1), leaves(learns("b", 1, long, true))}, 3, "remove b"},
		{"one that moved to another cell stays until another votes", []serverState{votes("a", 1), votes("b", 1), moved(votes("c", 0)), idle("d", 1, long)}, 3, "add non-voter d"},
		{"and goes then", []serverState{votes("a", 1), votes("b", 1), moved(votes("c", 0)), votes("d", 1)}, 3, "demote c"},
		{"a leader that moved", []serverState{moved(votes("z", 1)), votes("b", 1), votes("c", 0), votes("d", 1)}, 3, "transfer leadership to c"},
		{"a learner that is not needed", three(learns("d", 1, long, true)), 3, "remove d"},
		{"one that is back, and has not been told yet", three(learns("d", 1, long, false)), 3, ""},
		{"one that is back, a moment later", three(learns("d", 1, time.Second, true)), 3, ""},
		{"one that was replaced while it is away is told when it comes back", three(silent(learns("d", 1, 0, false), dead)), 3, ""},
		{"too many of those", three(silent(learns("d", 1, 0, false), dead), silent(learns("e", 1, 0, false), 2*dead), silent(learns("f", 1, 0, false), dead), silent(learns("g", 1, 0, false), dead)), 3, "remove e"},
	} {
		self := alerts.StationID("a")
		if slices.ContainsFunc(x.seats, func(s serverState) bool { return s.station == "z" }) {
			self = "z"
		}
		is := ""
		if c, s := planChange(self, x.seats, x.want); c != noChange {
			is = fmt.Sprint(c, " ", s)
		}
		if is != x.is {
			t.Errorf("%s: %q, want %q", x.name, is, x.is)
		}
	}
}

func TestRank(t *testing.T) {
	plain, prefer := Candidate{}, Candidate{Preferred: true}
	order := []int{
		prefer.Rank(alerts.CountyOffice, false, false),
		plain.Rank(alerts.PolicePost, true, true),
		plain.Rank(alerts.PolicePost, true, false),
		plain.Rank(alerts.PolicePost, false, true),
		plain.Rank(alerts.TownshipOffice, false, false),
		prefer.Rank(alerts.Village, true, true),
		prefer.Rank(alerts.Mobile, false, false),
		plain.Rank(alerts.Village, false, false),
		plain.Rank(alerts.Mobile, true, true),
		Candidate{Relayed: true, Preferred: true}.Rank(alerts.PolicePost, true, true),
		Candidate{Relayed: true}.Rank(alerts.Village, true, true),
	}
	if !slices.IsSorted(order) || len(slices.Compact(slices.Clone(order))) != len(order) {
		t.Errorf("not from the best to the worst: %v", order)
	}
}

func TestTargetVoters(t *testing.T) {
	for _, x := range []struct{ asked, stations, have, want int }{
		{0, 1, 1, 3}, {0, 14, 3, 3}, {0, 15, 3, 5}, {0, 12, 5, 5}, {0, 11, 5, 3}, {0, 14, 4, 5}, {5, 4, 3, 5}, {1, 20, 5, 3}, {9, 20, 5, 7},
	} {
		if got := targetVoters(x.asked, x.stations, x.have); got != x.want {
			t.Errorf("asked %d, %d stations, %d vote: %d wanted, want %d", x.asked, x.stations, x.have, got, x.want)
		}
	}
}

// For any cell: no change leaves fewer than a majority that responds, none demotes a voter below three that may come
// back, only one thing changes at a time, and the changes come to an end.
func TestVoterPlanConvergesAndKeepsQuorum(t *testing.T) {
	dice := rand.New(rand.NewPCG(3, 3))
	ages := []time.Duration{0, time.Second, bootstrapStabilizationTime, stabilizationTime, replacementStabilizationTime, long}
	for round := range 20000 {
		n := 1 + dice.IntN(9)
		seats := make([]serverState, n)
		for k := range seats {
			s := serverState{station: alerts.StationID(fmt.Sprint("s", k)), suffrage: suffrage(dice.IntN(3)), rank: dice.IntN(3), removed: dice.IntN(12) == 0, leaving: dice.IntN(12) == 0, otherCell: dice.IntN(12) == 0}
			s.office, s.never = dice.IntN(2) == 0, dice.IntN(6) == 0
			s.ineligible = s.never || dice.IntN(4) == 0
			if s.stable = ages[dice.IntN(len(ages))]; dice.IntN(4) == 0 {
				s.lastContact = dead
			}
			s.caughtUp, s.hasConfig = s.lastContact == 0, s.lastContact == 0
			seats[k] = s
		}
		self := seats[0].station
		seats[0].suffrage, seats[0].lastContact, seats[0].caughtUp, seats[0].removed = voter, 0, true, false
		want := []int{3, 3, 5}[dice.IntN(3)]
		b := func() *voterPlan { return &voterPlan{self: self, target: want, servers: seats} }
		if !b().hasQuorum(b().voters()) {
			continue // such a leader cannot lead
		}
		steps := 0
		for ; steps < 40; steps++ {
			before := len(b().voters())
			what, who := planChange(self, seats, want)
			if what == noChange {
				break
			}
			k := slices.IndexFunc(seats, func(s serverState) bool { return s.station == who })
			was := seats[k]
			switch what {
			case addNonvoter:
				seats[k].suffrage, seats[k].lastContact, seats[k].caughtUp, seats[k].hasConfig = nonvoter, 0, true, true
			case addVoter:
				seats[k].suffrage = voter
				if was.suffrage != nonvoter || was.excluded() || was.ineligible || was.lastContact > lastContactThreshold {
					t.Fatalf("round %d: promoted %+v", round, was)
				}
			case demoteVoter:
				seats[k].suffrage = nonvoter
				if before <= minVoters && !was.excluded() && !(was.never && b().leavesOneOffice()) || was.suffrage != voter || who == self {
					t.Fatalf("round %d: with %d voters demoted %+v", round, before, was)
				}
			case removeServer:
				seats[k].suffrage = notConfigured
				if was.suffrage != nonvoter {
					t.Fatalf("round %d: dismissed %+v", round, was)
				}
			case transferLeadership:
				self = who
			}
			if !b().hasQuorum(b().voters()) {
				t.Fatalf("round %d: %v %s leaves no majority: %+v", round, what, who, seats)
			}
		}
		if steps == 40 {
			t.Fatalf("round %d never comes to rest: %+v", round, seats)
		}
		if v := b().voters(); len(v) > max(want, minVoters) && b().every(v, b().responds) {
			t.Fatalf("round %d: %d vote, %d are wanted: %+v", round, len(v), want, seats)
		}
	}
}

func TestNamedBoxesDoNotMakeFiveVoters(t *testing.T) {
	post, named, other := serverState{office: true}, serverState{named: true}, serverState{ineligible: true}
	township := []serverState{post, post, named, named, named, other, other}
	if mayHaveFive(township, 3) || mayHaveFive(township, 4) {
		t.Error("a spare would become a fourth voter")
	}
	if !mayHaveFive(township, 5) || !mayHaveFive(append(township, post, post, post), 3) {
		t.Error("a cell loses its five voters, or five posts do not vote")
	}
}
