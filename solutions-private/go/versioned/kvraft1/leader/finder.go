// Package leader sends a request to the leader of a group of replicas.
package leader

import (
	"time"

	"6.5840/kvsrv1/rpc"
	tester "6.5840/tester1"
)

const (
	// patience is the timeout for one server, which may be an isolated leader.
	patience = time.Second
	// roundPause is the pause after a round without a leader, since an election takes a while.
	roundPause = 50 * time.Millisecond
)

// Finder remembers the server that answered last. It serves one request at a time.
type Finder struct {
	clnt    *tester.Clnt
	servers []string
	leader  int
}

// NewFinder returns a Finder that tries the first server first.
func NewFinder(clnt *tester.Clnt, servers []string) *Finder {
	return &Finder{clnt: clnt, servers: servers}
}

// Leader returns the index of the server that the next request goes to first.
func (f *Finder) Leader() int {
	return f.leader
}

// Answer is the outcome of one round.
type Answer[Reply any] struct {
	Reply Reply
	// The reply's error, or ErrWrongLeader if no leader has answered.
	Err rpc.Err
	// The number of calls in the round. Any of them may take effect, even one that ended with ErrWrongLeader.
	Attempts int
}

// Ask calls each server at most once, until one answers as the leader. errOf reads a reply's error.
func Ask[Reply any](f *Finder, method string, args any, errOf func(Reply) rpc.Err) Answer[Reply] {
	for asked := range f.servers {
		reply, ok := call[Reply](f.clnt, f.servers[f.leader], method, args)
		if ok && errOf(reply) != rpc.ErrWrongLeader {
			return Answer[Reply]{Reply: reply, Err: errOf(reply), Attempts: asked + 1}
		}
		f.leader = (f.leader + 1) % len(f.servers)
	}
	time.Sleep(roundPause)
	return Answer[Reply]{Err: rpc.ErrWrongLeader, Attempts: len(f.servers)}
}

// call gives each attempt its own reply, because a call that has timed out may still write to one.
func call[Reply any](clnt *tester.Clnt, server, method string, args any) (Reply, bool) {
	var reply, none Reply
	done := make(chan bool, 1)
	go func() { done <- clnt.Call(server, method, args, &reply) }()
	timeout := time.NewTimer(patience)
	defer timeout.Stop()
	select {
	case ok := <-done:
		return reply, ok
	case <-timeout.C:
		return none, false
	}
}
