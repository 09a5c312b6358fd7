package raft

import (
	"math/rand"
	"time"
)

type NodeState uint8

const (
	StateFollower NodeState = iota
	StateCandidate
	StateLeader
)

const (
	HeartbeatTimeout = 110
	ElectionTimeout  = 450
)

func heartbeatTimeout() time.Duration {
	return HeartbeatTimeout * time.Millisecond
}

func randomElectionTimeout() time.Duration {
	ms := ElectionTimeout + rand.Intn(ElectionTimeout)
	return time.Duration(ms) * time.Millisecond
}

func resetTimer(t *time.Timer, d time.Duration) {
	if !t.Stop() {
		select {
		case <-t.C:
		default:
		}
	}
	t.Reset(d)
}

func notify(ch chan struct{}) {
	select {
	case ch <- struct{}{}:
	default:
	}
}
