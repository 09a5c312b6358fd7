package realm

// This file connects the realm to package service, which creates the nodes (servers and clients) of a lab that lists
// its service's classes in a table.

import "raftlab/host"

// Package service sets these two functions if the lab defines its service in a table.
var (
	// BootNode creates a server or a client, and returns the receiver of Kill.
	BootNode func(nodeJSON string) any
	// Ask runs a client's operation.
	Ask func(name, args string) string
)

func answer(number int, name, args string) {
	<-ready
	if result := Ask(name, args); result != "" {
		host.Emit(host.DoneWithValue, number, 0, 0, result, "")
	} else {
		host.Emit(host.Done, number, 0, 0, "", "")
	}
}

// IsRaft reports whether a value has the methods that every edition's Raft has.
func IsRaft(value any) bool {
	_, is := as[peer](value)
	return is
}

// Hold registers the Raft that a service runs on.
func Hold(made any) {
	if made == nil || !isWatching {
		host.Tell(host.Breach, "the server's constructor must call raft.Make, and return that Raft among its services")
		return
	}
	registerRaft(made)
}
