package record

import "github.com/hashicorp/raft"

// SetHeartbeatHandler implements raft.Transport. It declines raft's fast path for heartbeats, so they go to raft's main
// goroutine like all other requests. On the fast path a successor's heartbeat raises the term while the main goroutine
// still leads, and its next log carries the successor's term. Two different logs then have the same index and term, and
// the record forks (hashicorp/raft#695).
func (*progressTracker) SetHeartbeatHandler(func(raft.RPC)) {}

// answeringLogStore answers heartbeats while raft's main goroutine waits for the disk. Without answers, a leader whose
// followers take longer than its lease for one write would step down at every entry.
type answeringLogStore struct {
	*logStore
	transport *raft.NetworkTransport
}

// StoreLogs implements raft.LogStore. Only raft's main goroutine changes the term, and it is the caller: so the answers
// are true when their heartbeats arrive. They must not touch raft's state.
func (s answeringLogStore) StoreLogs(logs []*raft.Log) error {
	term := s.hardState.current.Term
	_, last := s.recent.bounds()
	s.transport.SetHeartbeatHandler(func(rpc raft.RPC) {
		heartbeat := rpc.Command.(*raft.AppendEntriesRequest)
		rpc.Respond(&raft.AppendEntriesResponse{Term: term, LastLog: last, Success: heartbeat.Term == term}, nil)
	})
	defer s.transport.SetHeartbeatHandler(nil)
	return s.logStore.StoreLogs(logs)
}
