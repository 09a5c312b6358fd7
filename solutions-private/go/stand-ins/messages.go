// The ways in which students in 2020 delivered a snapshot to the service.
package raft

import (
	"os"
	"strconv"
)

// Installed is a snapshot in a type that the student's Raft defines.
type Installed struct{ Data []byte }

// Unsent marks a message that Raft doesn't deliver. The service notices the gap, and reads the persister.
const Unsent = -1

// snapshotMessage returns the ApplyMsg for a snapshot. An environment variable selects its format.
func (rf *Raft) snapshotMessage() ApplyMsg {
	index := rf.lastApplied
	ways := []ApplyMsg{
		{CommandValid: true, IsSnapshot: true, Command: rf.snapshot, CommandIndex: index},
		{CommandValid: true, Command: Installed{rf.snapshot}, CommandIndex: index + 1},
		{CommandValid: true, Snapshot: &Installed{rf.snapshot}},
		{CommandValid: true, Kind: 1, CommandIndex: index},
		{CommandValid: true, Command: "install", CommandIndex: -1},
		{Command: rf.snapshot, CommandIndex: index},
		{Data: rf.snapshot, LastIncludedIndex: uint64(index)},
		{},
		{Kind: Unsent},
	}
	way, _ := strconv.Atoi(os.Getenv("WAY"))
	println("snapshot", way, "of", len(ways))
	return ways[way]
}
