package pending_test

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
)

func TestFlashIsHeardAtOnceAndKeptNear(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang", "zhangyong")
		defer m.close()
		settle(time.Second)
		start := time.Now()
		e := m.on["xinzhuang"].raise(t, 1)
		synctest.Wait()
		for _, s := range m.on {
			if !s.set.Has(e.ID) {
				t.Errorf("%s has not heard", s.id.Station)
			}
		}
		if d := time.Since(start); d != 0 {
			t.Errorf("it took a timer of %v", d)
		}
		if n := m.on["xinzhuang"].near(e); n != 0 || m.on["post"].set.Kept(e.ID) {
			t.Errorf("kept near by %d before any copy was due", n)
		}
		settle(pending.CopyWithin)
		if n := m.on["xinzhuang"].near(e); n != 2 {
			t.Errorf("kept near by %d, want 2", n)
		}
		if s := m.on["post"].links.Stats(); s.In != 2 || s.Out != 2 || s.Received != 1 || len(s.Bad) != 0 {
			t.Errorf("post counts %+v", s)
		}
	})
}

// Whoever raises an alarm writes it to the streams himself, and only then is anybody woken for it here.
func TestAnAlarmLeavesBeforeAnybodyIsWoken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang", "zhangyong")
		defer m.close()
		settle(time.Second)
		village := m.on["xinzhuang"]
		written := func() int { return int(village.port.Traffic()[trust.ProtoMesh].Out) }
		before, woken := written(), 0
		village.set.Watch(func(alerts.Event, pending.Change) { woken = written() - before })
		e := signed(t, village.id, alerts.Event{Kind: alerts.KindStoodDown, Body: &alerts.StoodDown{Reason: "x"}}, 1)
		sent := 0
		village.set.PutAndSend(e, func() {
			if !village.set.Has(e.ID) {
				t.Error("it is sent before it is visible: an answer to it would find nothing")
			}
			sent = village.links.Flash(e)
		})
		if sent != 2 || woken < 2*len(e.Raw) {
			t.Errorf("sent to %d stations, want 2; %d bytes were written when the first was woken, want %d at least", sent, woken, 2*len(e.Raw))
		}
		settle(pending.CopyWithin)
		if n := village.near(e); n != 2 {
			t.Errorf("kept near by %d, want 2", n)
		}
	})
}

func TestSplitWhileAllFlashHealsBySync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "hancun-post", "xinzhuang", "zhangyong", "caojiawu-post", "enterprise")
		defer m.close()
		settle(time.Second)
		m.net.Split([]string{"hancun-post", "xinzhuang"}, []string{"zhangyong", "caojiawu-post", "enterprise"})
		made := map[alerts.StationID][]alerts.Event{}
		for i := range 60 {
			for name, s := range m.on {
				made[name] = append(made[name], s.raise(t, i))
			}
			settle(5 * time.Second)
		}
		if a, b := m.on["xinzhuang"].set.Count(cell), m.on["zhangyong"].set.Count(cell); a != 120 || b != 180 {
			t.Errorf("in the split %d and %d are known, want 120 and 180", a, b)
		}
		if n := m.on["xinzhuang"].near(made["xinzhuang"][0]); n != 1 {
			t.Errorf("in the split kept near by %d, want 1", n)
		}
		m.net.Heal()
		settle(30 * time.Second)
		for name, s := range m.on {
			if s.set.Count(cell) != 300 || s.set.Sum(cell) != m.on["hancun-post"].set.Sum(cell) {
				t.Errorf("%s has %d of 300 after the split", name, s.set.Count(cell))
			}
		}
		e := m.on["xinzhuang"].raise(t, 99)
		settle(time.Second)
		if n := m.on["xinzhuang"].near(e); n != 4 {
			t.Errorf("streams are back to %d stations, want 4", n)
		}
	})
}

func TestPokedSyncBringsWhatFlashDidNotAndSaysKept(t *testing.T) {
	for name, makers := range map[string][]alerts.StationID{
		"both": {"post", "xinzhuang"}, "who is asked": {"post"}, "who asks": {"xinzhuang"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMesh(t, "post", "xinzhuang")
				defer m.close()
				settle(time.Second)
				for _, s := range makers {
					for i := range 300 { // more than two batches
						m.on[s].set.Put(sign(t, m.on[s].id, i, "x"))
					}
				}
				shared := sign(t, m.on["xinzhuang"].id, 999, "both had it, and the word that it is kept was lost")
				m.on["xinzhuang"].set.Put(shared)
				m.on["post"].set.Put(shared)
				synctest.Wait()
				start := time.Now()
				m.on["xinzhuang"].sync.Poke("post")
				synctest.Wait()
				if d := time.Since(start); d > 0 {
					t.Errorf("it took a timer of %v", d)
				}
				for _, s := range m.on {
					if n := s.set.Count(cell); n != 300*len(makers)+1 {
						t.Errorf("%s has %d of %d", s.id.Station, n, 300*len(makers)+1)
					}
					for _, e := range s.set.List(cell) {
						if e.Station == s.id.Station && s.near(e) != 1 {
							t.Fatalf("%s of %s is kept near by %d, want 1", e.ID.Short(), e.Station, s.near(e))
						}
					}
				}
			})
		})
	}
}

func TestRestartedPeerIsComparedWithAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(5 * time.Second) // both keep a connection for the next exchange
		post, village := m.on["post"], m.on["xinzhuang"]
		post.sync.Close()
		post.links.Close()
		post.start()
		e := sign(t, village.id, 1, "x")
		village.set.Put(e)
		village.sync.Poke("post")
		synctest.Wait()
		if !post.set.Has(e.ID) {
			t.Error("the connection from before the restart was tried, and then nothing")
		}
	})
}

func TestWhatIsRecordedIsNotTakenAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(time.Second)
		post, village := m.on["post"], m.on["xinzhuang"]
		e := sign(t, village.id, 1, "x")
		post.recorded[e.ID], post.index = true, 7
		post.set.Watch(func(alerts.Event, pending.Change) { t.Error("a recorded event was shown as pending") })
		village.set.Put(e)
		village.links.Flash(e)
		settle(10 * time.Second)
		if post.set.Has(e.ID) || village.near(e) != 1 {
			t.Error("a recorded event came back into the pending set, or is not said to be kept")
		}
		if village.behind != 7 || post.behind != 0 {
			t.Errorf("behind: village %d, post %d", village.behind, post.behind)
		}
		if s := post.sync.Stats(); s.Received != 0 {
			t.Errorf("sync brought %d recorded events", s.Received)
		}
	})
}

func TestAnotherRecordAtTheSameIndexIsCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		m.on["post"].chain = alerts.Hash{1}
		m.on["xinzhuang"].sync.Poke("post")
		settle(time.Second)
		for name, s := range m.on {
			if n := s.sync.Stats().Bad["other_record"]; n != 1 {
				t.Errorf("%s counted %d, want 1", name, n)
			}
		}
	})
}

func TestUnknownMakerIsAskedFor(t *testing.T) {
	for _, way := range []string{"flash", "sync"} {
		t.Run(way, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMesh(t, "post", "xinzhuang")
				defer m.close()
				settle(time.Second)
				burnt := identity(t, m.a, "burnt-down") // the post received its event, the village never did
				post, village := m.on["post"], m.on["xinzhuang"]
				if _, err := post.keyring.Add(burnt.Cert.Raw); err != nil {
					t.Fatal(err)
				}
				e := sign(t, burnt, 1, "x")
				post.set.Put(e)
				if way == "flash" {
					post.links.Flash(e)
				} else {
					village.sync.Poke("post")
				}
				settle(pending.CopyWithin)
				if !village.set.Has(e.ID) || !village.keyring.Has("burnt-down") || post.near(e) != 1 {
					t.Error("the event of a station that is gone was not taken")
				}
			})
		})
	}
}

// A station can prove the events in its record, including those of makers that it never met.
func TestTheMakerOfARecordedEventIsAskedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(time.Second)
		if _, err := m.on["post"].keyring.Add(identity(t, m.a, "burnt-down").Cert.Raw); err != nil {
			t.Fatal(err)
		}
		village := m.on["xinzhuang"]
		village.mu.Lock()
		village.missing = []alerts.StationID{"burnt-down", "nobody"}
		village.mu.Unlock()
		settle(10 * time.Second)
		if !village.keyring.Has("burnt-down") || village.keyring.Has("nobody") {
			t.Error("the certificate did not come")
		}
	})
}

func TestSoftStateLatestWins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(time.Second)
		post, village := m.on["post"], m.on["xinzhuang"]
		m.net.Isolate("post")
		settle(10 * time.Minute) // the stream times out
		village.links.Cast(alerts.PriorityStatistic, "receipts/1", []byte("old"), "post")
		village.links.Cast(alerts.PriorityStatistic, "receipts/1", []byte("new"), "post", "nobody")
		village.links.Cast(alerts.PriorityPosition, "positions/1", make([]byte, pending.MaxCast+1))
		m.net.Heal()
		settle(time.Minute)
		if len(post.casts) != 1 || post.casts[0] != "receipts/1 xinzhuang new" {
			t.Errorf("the post heard %q", post.casts)
		}
		if n := village.links.Stats().Bad["cast"]; n != 1 {
			t.Errorf("%d casts were dropped, want the one that is too long", n)
		}
	})
}
