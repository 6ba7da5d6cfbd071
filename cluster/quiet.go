package cluster

import (
	"bytes"
	"crypto/subtle"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
)

// A metered station compares its pending set rarely while it waits for nothing. It would not know that it has missed an alarm,
// so stations tell it a sum of their open alarms whenever that changes, and it compares with one whose sum differs.
const (
	// Stations below quietFormat tell no sums.
	quietFormat   = 15
	alarmSumTopic = "alarm-sum"
	alarmSumBytes = 8
)

// alarmSums tracks the sums of open alarms.
type alarmSums struct {
	told []byte // only the reconcile loop uses it

	mu    sync.Mutex
	heard map[alerts.StationID][]byte // since the last look
}

// isMetered reports whether this station or another pays for the traffic between them.
func (c *Peer) isMetered(s alerts.StationID) bool {
	wired, _ := c.linkAndPower(s)
	return c.cfg.Mixed || !wired
}

// isQuiet reports whether this station is metered, and nothing suggests that a comparison would find something.
func (c *Peer) isQuiet() bool {
	if !c.cfg.Mixed || !mostTellSums(c.Members()) {
		return false
	}
	if len(c.Arriving())+len(c.unknownAlarms())+len(c.missingCerts()) > 0 {
		return false
	}
	return !slices.ContainsFunc(c.set.Cells(), c.awaitsRecord) && !slices.ContainsFunc(c.Cells(), c.lacksLeader)
}

// mostTellSums reports whether most live stations do. One box that was not upgraded must not use up the others' plans.
func mostTellSums(members []gossip.Member) bool {
	alive, telling := 0, 0
	for _, m := range members {
		if m.Alive {
			alive++
		}
		if m.Alive && m.Format >= quietFormat {
			telling++
		}
	}
	return 2*telling > alive
}

// awaitsRecord reports whether an event of a cell is here that is not known to be recorded.
func (c *Peer) awaitsRecord(cell alerts.CellID) bool {
	if c.followedRecord(cell) != nil {
		return c.set.Count(cell) > 0
	}
	return len(c.unconfirmed(cell)) > 0
}

// lacksLeader reports whether a record here gets no entries although its cell is not sealed.
func (c *Peer) lacksLeader(cell alerts.CellID) (lacks bool) {
	if s, _ := c.Status(cell); s.Depth >= 0 {
		return false
	}
	c.Read(cell, func(s *alerts.State) {
		_, sealed := s.SealedInto()
		lacks = !sealed
	})
	return lacks
}

func (c *Peer) hearAlarmSum(_ string, from alerts.StationID, sum []byte) {
	c.alarmSums.mu.Lock()
	defer c.alarmSums.mu.Unlock()
	c.alarmSums.heard[from] = sum[:min(len(sum), alarmSumBytes)]
}

// exchangeAlarmSums compares with one station that has told another sum, and tells this station's if it has changed. That is
// needless where all follow the same record, and it has every event.
func (c *Peer) exchangeAlarmSums() {
	a := &c.alarmSums
	a.mu.Lock()
	heard := a.heard
	a.heard = map[alerts.StationID][]byte{}
	a.mu.Unlock()
	digests := c.alarmDigests()
	needed := len(digests) > 1 || c.set.Count(c.cfg.Home.ID) > 0
	tells := needed && slices.ContainsFunc(c.Members(), mayBeQuiet)
	if !tells && len(heard) == 0 {
		return
	}
	sum := sumOf(digests)
	for from, theirs := range heard {
		if !bytes.Equal(theirs, sum) {
			c.pendingSync.Poke(from)
			break
		}
	}
	if tells && !bytes.Equal(sum, a.told) {
		a.told = sum
		c.links.Send(alerts.PriorityDecision, pending.Message{Topic: alarmSumTopic, Body: sum, To: func(s alerts.StationID) bool {
			m, _ := c.gossip.Load().Member(s)
			return mayBeQuiet(m)
		}})
	}
}

func mayBeQuiet(m gossip.Member) bool { return !m.Wired && m.Format >= quietFormat }

func sumOf(digests []pending.AlarmDigest) []byte {
	sum := make([]byte, alarmSumBytes)
	for _, d := range digests {
		for _, e := range d.ListOpen() {
			subtle.XORBytes(sum, sum, e.ID[:])
		}
	}
	return sum
}
