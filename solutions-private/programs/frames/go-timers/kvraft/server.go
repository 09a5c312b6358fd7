package kvraft

import (
	"bytes"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
)

type waiter struct {
	term int
	ch   chan CommandResponse
}

type KVServer struct {
	mu        sync.Mutex
	rf        *raft.Raft
	applyCh   chan raft.ApplyMsg
	persister *raft.Persister
	dead      int32

	maxRaftState int
	lastApplied  int

	store        *MemoryStore
	lastCommands map[int64]int64
	waiters      map[int]waiter
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	labgob.Register(CommandRequest{})
	kv := &KVServer{
		applyCh:      make(chan raft.ApplyMsg),
		persister:    persister,
		maxRaftState: maxraftstate,
		store:        NewMemoryStore(),
		lastCommands: make(map[int64]int64),
		waiters:      make(map[int]waiter),
	}
	kv.restoreSnapshot(persister.ReadSnapshot())
	kv.rf = raft.Make(servers, me, persister, kv.applyCh)
	go kv.applier()
	return kv
}

func (kv *KVServer) Command(request *CommandRequest, response *CommandResponse) {
	kv.mu.Lock()
	if kv.isDuplicate(*request) {
		response.Err = OK
		kv.mu.Unlock()
		return
	}
	index, term, isLeader := kv.rf.Start(*request)
	if !isLeader {
		response.Err = ErrWrongLeader
		kv.mu.Unlock()
		return
	}
	ch := make(chan CommandResponse, 1)
	kv.waiters[index] = waiter{term, ch}
	kv.mu.Unlock()

	timer := time.NewTimer(ExecuteTimeout)
	defer timer.Stop()
	select {
	case result := <-ch:
		*response = result
	case <-timer.C:
		response.Err = ErrTimeout
	}

	kv.mu.Lock()
	if kv.waiters[index].ch == ch {
		delete(kv.waiters, index)
	}
	kv.mu.Unlock()
}

func (kv *KVServer) isDuplicate(request CommandRequest) bool {
	return request.Op != OpGet && request.CommandId <= kv.lastCommands[request.ClientId]
}

func (kv *KVServer) applier() {
	for !kv.killed() {
		msg := <-kv.applyCh
		kv.mu.Lock()
		if msg.SnapshotValid {
			kv.restoreSnapshot(msg.Snapshot)
			kv.lastApplied = msg.SnapshotIndex
		} else if msg.CommandValid && msg.CommandIndex > kv.lastApplied {
			kv.lastApplied = msg.CommandIndex
			response := kv.execute(msg.Command.(CommandRequest))
			kv.wake(msg.CommandIndex, msg.CommandTerm, response)
			if kv.needSnapshot() {
				kv.takeSnapshot()
			}
		}
		kv.mu.Unlock()
	}
}

func (kv *KVServer) execute(request CommandRequest) CommandResponse {
	if kv.isDuplicate(request) {
		return CommandResponse{Err: OK}
	}
	if request.Op != OpGet {
		kv.lastCommands[request.ClientId] = request.CommandId
	}
	return kv.store.Apply(request)
}

func (kv *KVServer) wake(index int, term int, response CommandResponse) {
	w, ok := kv.waiters[index]
	if !ok {
		return
	}
	if w.term != term {
		response = CommandResponse{Err: ErrWrongLeader}
	}
	w.ch <- response
}

func (kv *KVServer) needSnapshot() bool {
	return kv.maxRaftState != -1 && kv.persister.RaftStateSize() >= kv.maxRaftState
}

func (kv *KVServer) takeSnapshot() {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	e.Encode(kv.store.Data)
	e.Encode(kv.lastCommands)
	kv.rf.Snapshot(kv.lastApplied, w.Bytes())
}

func (kv *KVServer) restoreSnapshot(snapshot []byte) {
	if len(snapshot) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(snapshot))
	store := NewMemoryStore()
	lastCommands := make(map[int64]int64)
	if d.Decode(&store.Data) != nil || d.Decode(&lastCommands) != nil {
		panic("cannot decode snapshot")
	}
	kv.store, kv.lastCommands = store, lastCommands
}

func (kv *KVServer) Kill() {
	atomic.StoreInt32(&kv.dead, 1)
	kv.rf.Kill()
}

func (kv *KVServer) killed() bool {
	return atomic.LoadInt32(&kv.dead) == 1
}
