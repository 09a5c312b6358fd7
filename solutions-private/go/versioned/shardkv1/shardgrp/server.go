// Package shardgrp is a group of replicas that serves some shards, and its clerk.
package shardgrp

import (
	"fmt"

	"6.5840/kvraft1/rsm"
	"6.5840/kvsrv1/rpc"
	"6.5840/kvsrv1/table"
	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp/shardrpc"
	tester "6.5840/tester1"
)

// KVServer is one replica. Every request goes through the log, so all replicas make the same decisions. Only the layer's calls
// touch the shards, so it needs no mutex.
type KVServer struct {
	rsm    *rsm.RSM
	shards [shardcfg.NShards]shard
}

// StartServerShardGrp starts a replica from its saved state, and returns its services.
func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	labgob.Register(rsm.Op{})
	labgob.Register(rpc.GetArgs{})
	labgob.Register(rpc.PutArgs{})
	labgob.Register(shardrpc.FreezeShardArgs{})
	labgob.Register(shardrpc.InstallShardArgs{})
	labgob.Register(shardrpc.DeleteShardArgs{})

	kv := &KVServer{}
	// The first group begins with all shards. MakeRSM replaces them if there is a snapshot.
	if gid == shardcfg.Gid1 {
		for i := range kv.shards {
			kv.shards[i].Phase = serving
		}
	}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

// Get handles a read.
func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	*reply = submit(kv, *args, rpc.GetReply{Err: rpc.ErrWrongLeader})
}

// Put handles a write.
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	*reply = submit(kv, *args, rpc.PutReply{Err: rpc.ErrWrongLeader})
}

// FreezeShard handles the first step of a move.
func (kv *KVServer) FreezeShard(args *shardrpc.FreezeShardArgs, reply *shardrpc.FreezeShardReply) {
	*reply = submit(kv, *args, shardrpc.FreezeShardReply{Err: rpc.ErrWrongLeader})
}

// InstallShard handles the second step of a move.
func (kv *KVServer) InstallShard(args *shardrpc.InstallShardArgs, reply *shardrpc.InstallShardReply) {
	*reply = submit(kv, *args, shardrpc.InstallShardReply{Err: rpc.ErrWrongLeader})
}

// DeleteShard handles the last step of a move.
func (kv *KVServer) DeleteShard(args *shardrpc.DeleteShardArgs, reply *shardrpc.DeleteShardReply) {
	*reply = submit(kv, *args, shardrpc.DeleteShardReply{Err: rpc.ErrWrongLeader})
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
		return kv.shards[shardcfg.Key2Shard(args.Key)].get(args)
	case rpc.PutArgs:
		return kv.shards[shardcfg.Key2Shard(args.Key)].put(args)
	case shardrpc.FreezeShardArgs:
		return kv.shards[args.Shard].freeze(args)
	case shardrpc.InstallShardArgs:
		return kv.shards[args.Shard].install(args)
	case shardrpc.DeleteShardArgs:
		return kv.shards[args.Shard].delete(args)
	}
	panic(fmt.Sprintf("unknown request %T", req))
}

// Snapshot returns the state of all shards, including absent ones.
func (kv *KVServer) Snapshot() []byte {
	return table.Encode(kv.shards)
}

// Restore replaces all shards with those in a snapshot.
func (kv *KVServer) Restore(data []byte) {
	kv.shards = table.Decode[[shardcfg.NShards]shard](data)
}

// Kill has nothing to stop: the tester kills Raft, and that ends the layer.
func (kv *KVServer) Kill() {}
