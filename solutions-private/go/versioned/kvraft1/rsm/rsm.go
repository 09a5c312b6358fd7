// Package rsm is the state machine layer between Raft and a service.
package rsm

import (
	"math/rand"
	"sync"
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	raft "6.5840/raft1"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

// leadershipCheck is how often a waiting Submit checks that its server still leads.
const leadershipCheck = 50 * time.Millisecond

// useRaftStateMachine lets the course's staff put in another Raft.
var useRaftStateMachine bool

// Op is a command in the log. Its Id is random, so it is unique across servers and restarts.
type Op struct {
	Id  int64
	Req any
}

// StateMachine is the service above the layer. The layer never calls two of its methods at once.
type StateMachine interface {
	DoOp(any) any
	Snapshot() []byte
	Restore([]byte)
}

// RSM is the layer on one server.
type RSM struct {
	rf           raftapi.Raft
	applyCh      chan raftapi.ApplyMsg
	sm           StateMachine
	maxraftstate int
	// Closed when Raft has closed applyCh.
	stopped chan struct{}

	mu sync.Mutex
	// The channel on which each pending Submit waits for its result, keyed by the Id of its Op.
	waiters map[int64]chan any
}

// MakeRSM starts Raft, and restores the service. It takes a snapshot whenever Raft's saved state reaches maxraftstate
// bytes, or never if that is -1.
func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM {
	rsm := &RSM{
		applyCh:      make(chan raftapi.ApplyMsg),
		sm:           sm,
		maxraftstate: maxraftstate,
		stopped:      make(chan struct{}),
		waiters:      map[int64]chan any{},
	}
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		sm.Restore(snapshot)
	}
	if !useRaftStateMachine {
		rsm.rf = raft.Make(servers, me, persister, rsm.applyCh)
	}
	go rsm.applyAll()
	return rsm
}

// Raft returns the peer below the layer.
func (rsm *RSM) Raft() raftapi.Raft {
	return rsm.rf
}

// Submit returns OK with the service's result once this server has executed the request.
// It returns ErrWrongLeader if the server isn't the leader or loses leadership.
func (rsm *RSM) Submit(req any) (rpc.Err, any) {
	op := Op{Id: rand.Int63(), Req: req}
	// Register the waiter first, because the entry may be applied before Start returns.
	done := rsm.addWaiter(op.Id)
	defer rsm.removeWaiter(op.Id)
	_, term, isLeader := rsm.rf.Start(op)
	if !isLeader {
		return rpc.ErrWrongLeader, nil
	}
	check := time.NewTicker(leadershipCheck)
	defer check.Stop()
	for {
		select {
		case result := <-done:
			return rpc.OK, result
		case <-rsm.stopped:
			return rpc.ErrWrongLeader, nil
		case <-check.C:
			// A new leader may replace the entry, cover it with a snapshot, or never fill its index.
			if now, leads := rsm.rf.GetState(); !leads || now != term {
				return rpc.ErrWrongLeader, nil
			}
		}
	}
}

func (rsm *RSM) addWaiter(id int64) <-chan any {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	// The buffer keeps apply from blocking if the Submit has just given up.
	rsm.waiters[id] = make(chan any, 1)
	return rsm.waiters[id]
}

// removeWaiter returns the waiter's channel, or nil if there is none.
func (rsm *RSM) removeWaiter(id int64) chan<- any {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	done := rsm.waiters[id]
	delete(rsm.waiters, id)
	return done
}

func (rsm *RSM) applyAll() {
	defer close(rsm.stopped)
	for msg := range rsm.applyCh {
		if msg.SnapshotValid {
			rsm.sm.Restore(msg.Snapshot)
		} else if msg.CommandValid {
			rsm.apply(msg.Command.(Op))
			rsm.trimLog(msg.CommandIndex)
		}
	}
}

func (rsm *RSM) apply(op Op) {
	result := rsm.sm.DoOp(op.Req)
	if done := rsm.removeWaiter(op.Id); done != nil {
		done <- result
	}
}

// trimLog hands Raft a snapshot of the state after this index, if the log is too large.
func (rsm *RSM) trimLog(index int) {
	if rsm.maxraftstate != -1 && rsm.rf.PersistBytes() >= rsm.maxraftstate {
		rsm.rf.Snapshot(index, rsm.sm.Snapshot())
	}
}
