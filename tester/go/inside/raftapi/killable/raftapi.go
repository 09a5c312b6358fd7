// Package raftapi is the 2025 edition, in which Raft also has Kill. The build uses it for services on such a Raft.
package raftapi

import later "raftlab/raftapi"

// Raft is the interface through which a service uses its Raft.
type Raft interface {
	later.Raft
	Kill()
}

// ApplyMsg is the same in both editions.
type ApplyMsg = later.ApplyMsg
