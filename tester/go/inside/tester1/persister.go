// Package tester replaces the course's package tester1. The build compiles it with the submission, and connects this persister to
// the disk just as it would a student's own copy (adapter/rewrite/persister.go). Before 2025, this file was in package raft.
package tester

import "sync"

// Older persisters store and return the caller's slices, even nil, without copying. The build sets this for their skeletons.
const raftlabShares = false

func raftlabCopy(bytes []byte) []byte {
	if raftlabShares {
		return bytes
	}
	return append([]byte{}, bytes...)[:len(bytes):len(bytes)]
}

// Persister holds the state that survives a crash. Its fields have the course's names, because a student's methods may use them.
// These methods are never interrupted, so they don't need the lock.
type Persister struct {
	mu        sync.Mutex
	raftstate []byte
	snapshot  []byte
}

// MakePersister returns an empty in-memory persister.
func MakePersister() *Persister {
	return new(Persister)
}

// Copy returns a persister with the same contents.
func (ps *Persister) Copy() *Persister {
	return &Persister{raftstate: ps.raftstate, snapshot: ps.snapshot}
}

// Checkpoint is the 2026 name for Copy.
func (ps *Persister) Checkpoint() *Persister {
	return &Persister{raftstate: ps.raftstate, snapshot: ps.snapshot}
}

// Save saves the state and the snapshot atomically. An empty snapshot erases the previous one.
func (ps *Persister) Save(state, snapshot []byte) {
	ps.raftlabSave(state, snapshot)
}

// SaveStateAndSnapshot is the pre-2023 name for Save.
func (ps *Persister) SaveStateAndSnapshot(state, snapshot []byte) {
	ps.raftlabSave(state, snapshot)
}

// raftlabSave implements both Save and SaveStateAndSnapshot, because a student may define one of them in terms of the other.
func (ps *Persister) raftlabSave(state, snapshot []byte) {
	ps.raftstate, ps.snapshot = raftlabCopy(state), raftlabCopy(snapshot)
}

// SaveRaftState saves the state, and keeps the snapshot.
func (ps *Persister) SaveRaftState(state []byte) {
	ps.raftstate = raftlabCopy(state)
}

// SaveSnapshot saves the snapshot, and keeps the state. Only Princeton's persister has it.
func (ps *Persister) SaveSnapshot(snapshot []byte) {
	ps.snapshot = raftlabCopy(snapshot)
}

// ReadRaftState returns the most recently saved state.
func (ps *Persister) ReadRaftState() []byte {
	return raftlabCopy(ps.raftstate)
}

// ReadSnapshot returns the most recently saved snapshot.
func (ps *Persister) ReadSnapshot() []byte {
	return raftlabCopy(ps.snapshot)
}

// RaftStateSize returns the size of the state.
func (ps *Persister) RaftStateSize() int {
	return len(ps.raftstate)
}

// SnapshotSize returns the size of the snapshot.
func (ps *Persister) SnapshotSize() int {
	return len(ps.snapshot)
}
