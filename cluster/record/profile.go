package record

import (
	"time"

	"github.com/hashicorp/raft"
)

// Profile describes the links between the voters. It sets raft's timeouts.
type Profile int

// The profiles.
const (
	LAN   Profile = iota // one building or fibre network: failover within half a second
	Mixed                // mobile or metered links: failover takes seconds, but elections are rare
)

const (
	commitTimeout = 50 * time.Millisecond
	keepSnapshots = 2
	poolSize      = 3
	trailingLogs  = 20000 // a voter that was off for a night needs no snapshot
)

// timeout limits a dial, and the silence of the other end of a stream.
func (p Profile) timeout() time.Duration {
	if p == Mixed {
		return 10 * time.Second
	}
	return 3 * time.Second
}

// electionTimeout is raft's ElectionTimeout.
func (p Profile) electionTimeout() time.Duration {
	if p == Mixed {
		return 2 * time.Second
	}
	return 150 * time.Millisecond
}

func (p Profile) raftConfig(self raft.ServerID) *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = self
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = 150*time.Millisecond, p.electionTimeout(), 100*time.Millisecond
	if p == Mixed {
		c.HeartbeatTimeout, c.LeaderLeaseTimeout = time.Second, time.Second
	}
	c.CommitTimeout = commitTimeout
	c.TrailingLogs = trailingLogs
	c.ShutdownOnRemove = false
	c.NoLegacyTelemetry = true
	// RestoreCommittedLogs stays off: with it, a restarted voter of raft 1.8.0 does not know the configuration, which
	// it looks for only after the restored logs, and one with more than 128 batches to restore never starts. The
	// record's own store shows all entries at once without it.
	return c
}
