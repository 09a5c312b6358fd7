// Package raftapi replaces the course's raftapi if a submission doesn't include it.
package raftapi

// Raft is the interface through which the service and the tester use a Raft. Kill is optional, as in the 2026 edition.
type Raft interface {
	Start(command any) (int, int, bool)
	GetState() (int, bool)
	Snapshot(index int, snapshot []byte)
	PersistBytes() int
}

// ApplyMsg is a committed entry or a snapshot.
type ApplyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}
