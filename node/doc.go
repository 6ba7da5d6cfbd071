// Package node is one station. It assembles the rooms under node/internal, the cluster and the web server, starts and stops
// them in order, and has the commands on a station's directory. It does none of the rooms' work, and holds no rules: package
// alerts decides what counts, who is alerted and who may do what.
//
// The one rule: no part holds the Node. A room is given the rooms below it, and the few methods that it needs of the cluster
// or of a room above.
//
// Start reading at OpenIn in node.go; assemble.go has the rooms, lowest first. An alert comes in at package submit, reaches
// screens through package view, and is escalated by package scheduler.
package node
