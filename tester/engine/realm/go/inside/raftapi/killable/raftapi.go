// Package raftapi is the edition of 2025, whose Raft also has Kill. The build takes it for a service on such a Raft.
package raftapi

import later "raftlab/raftapi"

// Raft is what a service may ask of its Raft.
type Raft interface {
	later.Raft
	Kill()
}

// ApplyMsg is the same in both editions.
type ApplyMsg = later.ApplyMsg
