package record

import (
	"bufio"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// liar is a stolen station: it claims to lead and sends its followers forged entries.
type liar struct {
	port *trust.Port
	fed  atomic.Int32
}

// runLiar replaces a station by a liar. next returns what the liar sends to a requester.
func (c *testCluster) runLiar(s alerts.StationID, next func(o openRequest, n int) *appendEntries) *liar {
	c.t.Helper()
	c.stop(s)
	l := &liar{}
	ring, err := trust.NewKeyring(c.ids[s].Root, "")
	if err != nil {
		c.t.Fatal(err)
	}
	if l.port, err = trust.OpenPort(c.net.Host(string(s)), ":7000", c.ids[s], ring, zap.NewNop()); err != nil {
		c.t.Fatal(err)
	}
	l.port.Handle(trust.ProtoRecord, func(_ alerts.StationID, conn net.Conn) {
		defer conn.Close()
		r := bufio.NewReader(conn)
		var o openRequest
		if wire.ReadFrameMax(r, &o, maxOpenBytes) != nil {
			return
		}
		a := openReply{Result: resultOK, Status: &ReplicaStatus{Station: s, Epoch: firstEpoch, Index: 1 << 20, Leader: s, ReachedEpochBase: true}, HeadMatch: headMatches}
		if wire.WriteFrame(conn, a) != nil || o.Purpose != purposeFollow {
			return
		}
		for n := 0; ; n++ {
			f := frame{Index: 1 << 20, Status: &leaderStatus{Leader: s, Voters: []alerts.StationID{s}, Path: []alerts.StationID{s}}, Append: next(o, n)}
			if wire.WriteFrame(conn, f) != nil {
				return
			}
			l.fed.Add(1)
			time.Sleep(heartbeatInterval)
		}
	})
	return l
}

// forged returns entries after a head that no leader judged.
func (c *testCluster) forged(upon Head, by alerts.StationID, n int) *appendEntries {
	m := &appendEntries{PrevIndex: upon.Index, PrevChain: upon.Chain}
	for k := range n {
		e := c.newEvent(by, 5000+k)
		_, raw, err := stamp(alerts.Entry{Epoch: firstEpoch, Index: upon.Index + uint64(k) + 1, Event: e, At: e.At, Verdict: alerts.Verdict{Code: alerts.Accepted}})
		if err != nil {
			c.t.Fatal(err)
		}
		m.Entries = append(m.Entries, raw)
	}
	return m
}

// A follower's source sends entries of its own, undecodable ones, or some that follow another record, and relays no
// signed heads. The follower's copy is correct again within a minute after it can reach a voter, also if the liar is
// gone by then, and it never halts.
func TestForgedEntriesFromSourceAreDropped(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	nonsense := [][]byte{[]byte("nonsense")}
	for name, next := range map[string]func(c *testCluster, upon Head) func(o openRequest, n int) *appendEntries{
		"a record of its own": func(c *testCluster, upon Head) func(openRequest, int) *appendEntries {
			all := c.forged(upon, "works", 7)
			return func(_ openRequest, n int) *appendEntries {
				if n == 0 {
					return all
				}
				return nil
			}
		},
		"a little at a time": func(c *testCluster, upon Head) func(openRequest, int) *appendEntries {
			all := c.forged(upon, "works", 200)
			at := upon
			return func(_ openRequest, n int) *appendEntries {
				if n >= len(all.Entries) {
					return nil
				}
				m := &appendEntries{PrevIndex: at.Index, PrevChain: at.Chain, Entries: all.Entries[n : n+1]}
				at = Head{Index: at.Index + 1, Chain: wire.Chain(at.Chain, all.Entries[n])}
				return m
			}
		},
		"nonsense": func(*testCluster, Head) func(openRequest, int) *appendEntries {
			return func(o openRequest, _ int) *appendEntries {
				return &appendEntries{PrevIndex: o.Index, PrevChain: o.Chain, Entries: nonsense}
			}
		},
		"upon another record": func(c *testCluster, upon Head) func(openRequest, int) *appendEntries {
			all := c.forged(upon, "works", 1)
			return func(o openRequest, _ int) *appendEntries {
				return &appendEntries{PrevIndex: o.Index, PrevChain: alerts.Hash{9}, Entries: all.Entries}
			}
		},
	} {
		for gone, when := range map[bool]string{false: ", and goes on", true: ", and is gone"} {
			t.Run(name+when, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { parentLies(t, next, gone) }) })
		}
	}
}

func parentLies(t *testing.T, next func(*testCluster, Head) func(openRequest, int) *appendEntries, gone bool) {
	c := newTestCluster(t, three, "zhangyong", "works")
	c.leader()
	for range 20 {
		c.raise("zhangyong")
	}
	c.eventually(30*time.Second, "all recorded", c.allRecorded(all...))
	victim := c.stations["zhangyong"]
	c.net.Split([]string{"zhangyong", "works"}, []string{"post", "xinzhuang", "caojiawu"})
	c.isolated["zhangyong"], c.isolated["works"] = true, true
	l := c.runLiar("works", next(c, victim.cell.fold.Head()))
	c.eventually(time.Minute, "the liar is followed", func() bool { return l.fed.Load() > 0 })
	for range 10 {
		c.raise("post")
	}
	time.Sleep(3 * time.Second)
	if gone {
		l.port.Close()
	}
	c.net.Heal()
	clear(c.isolated)
	begin := time.Now()
	c.eventually(time.Minute, "its copy is the cell's", func() bool {
		if err := victim.cell.Err(); err != nil {
			t.Fatalf("it stands still: %v", err)
		}
		mine, theirs := victim.cell.Status(), c.stations["post"].cell.Status()
		return mine.Index == 30 && mine.Index == theirs.Index && mine.Chain == theirs.Chain && victim.cell.fold.suspectSince().IsZero()
	})
	t.Logf("right again after %s", time.Since(begin))
	c.raise("post")
	c.eventually(20*time.Second, "it goes on", func() bool { return victim.cell.Status().Index >= 31 })
	l.port.Close()
	c.stopAndWait()
}

// No voter is queried while signed heads arrive.
func TestNoVerificationQueriesWhileSignedHeadsArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three, "zhangyong")
		c.leader()
		for range 60 {
			c.raise("zhangyong")
			time.Sleep(time.Second)
			p := func() verification {
				cell := c.stations["zhangyong"].cell
				cell.mu.Lock()
				defer cell.mu.Unlock()
				return cell.verified
			}()
			if p.asking || !p.unverifiedSince.IsZero() && time.Since(p.unverifiedSince) > verifyAfter/2 {
				t.Fatalf("%+v", p)
			}
		}
		c.stopAndWait()
	})
}
