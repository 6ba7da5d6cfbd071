// Package node is one station. It assembles the rooms (the packages under node/internal), the cluster and the web server,
// and starts and stops them in order. It also implements the operator's commands, both those on a station's directory and
// those that a running station serves (control.go). It holds no rules: package alerts decides what counts, who is alerted
// and who may do what.
//
// The one rule: no part is given the Node. A room is given the rooms below it, and the few methods that it needs of the
// cluster or of a room above. The cluster reaches the rooms through the callbacks in peer.go.
//
// Start reading at OpenIn in node.go; assemble.go has the rooms, lowest first. An alert comes in at package submit, reaches
// screens through package view, and is escalated by package scheduler.
package node
