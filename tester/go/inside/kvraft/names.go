// Package kvraft holds the names that the course's tester and tests declare in the student's package kvraft.
// The build adds each one that a submission uses but doesn't declare.
package kvraft

import (
	raftlabSync "sync"
	raftlabTime "time"

	raftlabRPC "raftlab/labrpc"
	raftlabRandom "raftlab/random"
)

const (
	Gid                         = 0
	electionTimeout             = raftlabTime.Second
	linearizabilityCheckTimeout = raftlabTime.Second
)

var (
	ncpu_once raftlabSync.Once
	t0        = raftlabTime.Now()
)

func randstring(length int) string          { return raftlabRandom.RandomText(length) }
func makeSeed() int64                       { return raftlabRandom.RandomSeed() }
func NextValue(before, added string) string { return before + added }

func random_handles(ends []*raftlabRPC.ClientEnd) []*raftlabRPC.ClientEnd {
	return raftlabRandom.Shuffled(ends)
}
