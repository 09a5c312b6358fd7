// Package kvraft is the versioned store on Raft, and its clerk.
package kvraft

import (
	"fmt"

	"6.5840/kvraft1/rsm"
	"6.5840/kvsrv1/rpc"
	"6.5840/kvsrv1/table"
	"6.5840/labgob"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// KVServer is one replica. Only the layer's calls touch its keys, so it needs no mutex.
type KVServer struct {
	rsm  *rsm.RSM
	keys table.Table
}

// StartKVServer starts a replica from its saved state, and returns its services.
func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	labgob.Register(rsm.Op{})
	labgob.Register(rpc.GetArgs{})
	labgob.Register(rpc.PutArgs{})

	kv := &KVServer{}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

// Get goes through the log too, so a deposed leader can't answer it.
func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	*reply = submit(kv, *args, rpc.GetReply{Err: rpc.ErrWrongLeader})
}

// Put handles a write.
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	*reply = submit(kv, *args, rpc.PutReply{Err: rpc.ErrWrongLeader})
}

// submit returns the result of a request, or refusal if this server isn't the leader.
func submit[Reply any](kv *KVServer, req any, refusal Reply) Reply {
	err, result := kv.rsm.Submit(req)
	if err != rpc.OK {
		return refusal
	}
	return result.(Reply)
}

// DoOp executes a committed request.
func (kv *KVServer) DoOp(req any) any {
	switch args := req.(type) {
	case rpc.GetArgs:
		return kv.keys.Get(args)
	case rpc.PutArgs:
		return kv.keys.Put(args)
	}
	panic(fmt.Sprintf("unknown request %T", req))
}

// Snapshot returns all keys with their values and versions.
func (kv *KVServer) Snapshot() []byte {
	return table.Encode(kv.keys)
}

// Restore replaces all keys with those in a snapshot.
func (kv *KVServer) Restore(data []byte) {
	kv.keys = table.Decode[table.Table](data)
}

// Kill has nothing to stop: the tester kills Raft, and that ends the layer.
func (kv *KVServer) Kill() {}
