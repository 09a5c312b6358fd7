// Package raft holds the names that the course's persister, tester and tests declare in the student's package raft.
// The build adds each one that a submission uses but doesn't declare.
package raft

import (
	raftlabSync "sync"
	raftlabTime "time"

	raftlabRandom "raftlab/random"
)

const (
	SnapShotInterval    = 10
	MAXLOGSIZE          = 2000
	RaftElectionTimeout = raftlabTime.Second
)

var (
	ncpu_once           raftlabSync.Once
	useRaftStateMachine bool
)

func clone(bytes []byte) []byte    { return append([]byte{}, bytes...)[:len(bytes):len(bytes)] }
func randstring(length int) string { return raftlabRandom.RandomText(length) }
func makeSeed() int64              { return raftlabRandom.RandomSeed() }

// The 2026 tester calls GetState and Start through RPCs with these types.
type (
	GetStateArgs  struct{}
	GetStateReply struct {
		Term   int
		Leader bool
	}
	StartArgs  struct{ Command any }
	StartReply struct {
		Index, Term int
		Leader      bool
	}
)
