package kvraft

import (
	"bytes"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
)

// A handler times out after this long, because its server may have lost its majority.
const patience = 500 * time.Millisecond

// waiter is a handler that waits for the entry at its index.
type waiter struct {
	op    Op
	reply chan Reply
}

// KVServer is one replica of the service.
type KVServer struct {
	mu           sync.Mutex
	rf           *raft.Raft
	persister    *raft.Persister
	maxraftstate int
	waiters      map[int][]waiter

	values map[string]string
	// The last write of each clerk that was applied.
	sequences map[int64]int
}

// StartKVServer starts a replica from its saved state.
func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	labgob.Register(Op{})
	kv := &KVServer{persister: persister, maxraftstate: maxraftstate, waiters: map[int][]waiter{}}
	kv.restore(persister.ReadSnapshot())
	applyCh := make(chan raft.ApplyMsg)
	kv.rf = raft.Make(servers, me, persister, applyCh)
	go func() {
		for message := range applyCh {
			kv.receive(message)
		}
	}()
	return kv
}

// Kill stops the replica.
func (kv *KVServer) Kill() {
	kv.rf.Kill()
}

// Do appends an operation to the log, and replies when it has been applied.
func (kv *KVServer) Do(op *Op, reply *Reply) {
	kv.mu.Lock()
	index, _, isLeader := kv.rf.Start(*op)
	if !isLeader {
		kv.mu.Unlock()
		return
	}
	own := waiter{*op, make(chan Reply, 1)}
	kv.waiters[index] = append(kv.waiters[index], own)
	kv.mu.Unlock()
	timeout := time.NewTimer(patience)
	defer timeout.Stop()
	select {
	case *reply = <-own.reply:
	case <-timeout.C:
	}
}

func (kv *KVServer) receive(message raft.ApplyMsg) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if message.SnapshotValid {
		kv.restore(message.Snapshot)
		return
	}
	op := message.Command.(Op)
	value := kv.apply(op)
	for _, each := range kv.waiters[message.CommandIndex] {
		each.reply <- Reply{each.op == op, value}
	}
	delete(kv.waiters, message.CommandIndex)
	if kv.maxraftstate >= 0 && kv.persister.RaftStateSize() >= kv.maxraftstate {
		kv.rf.Snapshot(message.CommandIndex, kv.encode())
	}
}

func (kv *KVServer) apply(op Op) string {
	if op.Kind == "Get" {
		return kv.values[op.Key]
	}
	if op.Sequence <= kv.sequences[op.ClerkId] {
		return ""
	}
	kv.sequences[op.ClerkId] = op.Sequence
	if op.Kind == "Put" {
		kv.values[op.Key] = op.Value
	} else {
		kv.values[op.Key] += op.Value
	}
	return ""
}

func (kv *KVServer) encode() []byte {
	var snapshot bytes.Buffer
	e := labgob.NewEncoder(&snapshot)
	e.Encode(kv.values)
	e.Encode(kv.sequences)
	return snapshot.Bytes()
}

func (kv *KVServer) restore(snapshot []byte) {
	kv.values, kv.sequences = map[string]string{}, map[int64]int{}
	if len(snapshot) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(snapshot))
	if d.Decode(&kv.values) != nil || d.Decode(&kv.sequences) != nil {
		panic("the snapshot can't be read")
	}
}
