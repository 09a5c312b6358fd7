package kvraft

import (
	"bytes"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
)

const Debug = false

func DPrintf(format string, a ...interface{}) {
	if Debug {
		log.Printf(format, a...)
	}
}

type Op struct {
	Type     string
	Key      string
	Value    string
	ClientId int64
	SeqNum   int
}

type KVServer struct {
	mu      sync.Mutex
	me      int
	rf      *raft.Raft
	applyCh chan raft.ApplyMsg
	dead    int32

	maxraftstate int
	persister    *raft.Persister

	db      map[string]string
	lastSeq map[int64]int
	waitChs map[int]chan Op
}

func (kv *KVServer) submit(op Op) (Err, string) {
	kv.mu.Lock()
	index, _, isLeader := kv.rf.Start(op)
	if !isLeader {
		kv.mu.Unlock()
		return ErrWrongLeader, ""
	}
	ch := make(chan Op, 1)
	kv.waitChs[index] = ch
	kv.mu.Unlock()

	defer func() {
		kv.mu.Lock()
		if kv.waitChs[index] == ch {
			delete(kv.waitChs, index)
		}
		kv.mu.Unlock()
	}()

	select {
	case applied := <-ch:
		if applied.ClientId != op.ClientId || applied.SeqNum != op.SeqNum {
			return ErrWrongLeader, ""
		}
		return OK, applied.Value
	case <-time.After(600 * time.Millisecond):
		DPrintf("[kv %d] timeout at index %d", kv.me, index)
		return ErrTimeout, ""
	}
}

func (kv *KVServer) Get(args *GetArgs, reply *GetReply) {
	op := Op{Type: "Get", Key: args.Key, ClientId: args.ClientId, SeqNum: args.SeqNum}
	reply.Err, reply.Value = kv.submit(op)
}

func (kv *KVServer) PutAppend(args *PutAppendArgs, reply *PutAppendReply) {
	op := Op{Type: args.Op, Key: args.Key, Value: args.Value, ClientId: args.ClientId, SeqNum: args.SeqNum}
	reply.Err, _ = kv.submit(op)
}

func (kv *KVServer) applyLoop() {
	for msg := range kv.applyCh {
		if kv.killed() {
			return
		}
		kv.mu.Lock()
		if msg.CommandValid {
			op := msg.Command.(Op)
			DPrintf("[kv %d] applies %v at %d", kv.me, op, msg.CommandIndex)
			if op.Type == "Get" {
				op.Value = kv.db[op.Key]
			} else if op.SeqNum > kv.lastSeq[op.ClientId] {
				if op.Type == "Put" {
					kv.db[op.Key] = op.Value
				} else {
					kv.db[op.Key] += op.Value
				}
				kv.lastSeq[op.ClientId] = op.SeqNum
			}
			if ch, ok := kv.waitChs[msg.CommandIndex]; ok {
				ch <- op
			}
			if kv.maxraftstate != -1 && kv.persister.RaftStateSize() >= kv.maxraftstate {
				kv.rf.Snapshot(msg.CommandIndex, kv.makeSnapshot())
			}
		} else if msg.SnapshotValid {
			kv.readSnapshot(msg.Snapshot)
		}
		kv.mu.Unlock()
	}
}

func (kv *KVServer) makeSnapshot() []byte {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	e.Encode(kv.db)
	e.Encode(kv.lastSeq)
	return w.Bytes()
}

func (kv *KVServer) readSnapshot(data []byte) {
	if len(data) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	db := make(map[string]string)
	lastSeq := make(map[int64]int)
	if d.Decode(&db) != nil || d.Decode(&lastSeq) != nil {
		log.Fatalf("[kv %d] readSnapshot: decode error", kv.me)
	}
	kv.db = db
	kv.lastSeq = lastSeq
}

func (kv *KVServer) Kill() {
	atomic.StoreInt32(&kv.dead, 1)
	kv.rf.Kill()
}

func (kv *KVServer) killed() bool {
	return atomic.LoadInt32(&kv.dead) == 1
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	labgob.Register(Op{})

	kv := new(KVServer)
	kv.me = me
	kv.maxraftstate = maxraftstate
	kv.persister = persister
	kv.db = make(map[string]string)
	kv.lastSeq = make(map[int64]int)
	kv.waitChs = make(map[int]chan Op)
	kv.readSnapshot(persister.ReadSnapshot())

	kv.applyCh = make(chan raft.ApplyMsg)
	kv.rf = raft.Make(servers, me, persister, kv.applyCh)

	go kv.applyLoop()
	return kv
}
