package shardgrp

import (
	"6.5840/kvraft1/leader"
	"6.5840/kvsrv1/rpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp/shardrpc"
	tester "6.5840/tester1"
)

// Clerk talks to one group, and runs one operation at a time. Each method returns ErrWrongLeader after one round without a
// leader, because only the caller can find out whether the group has left permanently.
type Clerk struct {
	finder *leader.Finder
}

// MakeClerk returns a clerk for the servers with these names.
func MakeClerk(clnt *tester.Clnt, servers []string) *Clerk {
	return &Clerk{finder: leader.NewFinder(clnt, servers)}
}

// Get reads a key.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	args := rpc.GetArgs{Key: key}
	answer := leader.Ask(ck.finder, "KVServer.Get", &args, func(r rpc.GetReply) rpc.Err { return r.Err })
	return answer.Reply.Value, answer.Reply.Version, answer.Err
}

// Put writes a key. After ErrWrongGroup or ErrWrongLeader, one of its attempts may still have done the write.
func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	answer := leader.Ask(ck.finder, "KVServer.Put", &args, func(r rpc.PutReply) rpc.Err { return r.Err })
	if answer.Err == rpc.ErrVersion && answer.Attempts > 1 {
		return rpc.ErrMaybe
	}
	return answer.Err
}

// FreezeShard stops the group from serving a shard, and returns the shard's keys.
func (ck *Clerk) FreezeShard(s shardcfg.Tshid, num shardcfg.Tnum) ([]byte, rpc.Err) {
	args := shardrpc.FreezeShardArgs{Shard: s, Num: num}
	answer := leader.Ask(ck.finder, "KVServer.FreezeShard", &args, func(r shardrpc.FreezeShardReply) rpc.Err { return r.Err })
	return answer.Reply.State, answer.Err
}

// InstallShard lets the group serve a shard with these keys.
func (ck *Clerk) InstallShard(s shardcfg.Tshid, state []byte, num shardcfg.Tnum) rpc.Err {
	args := shardrpc.InstallShardArgs{Shard: s, State: state, Num: num}
	return leader.Ask(ck.finder, "KVServer.InstallShard", &args, func(r shardrpc.InstallShardReply) rpc.Err { return r.Err }).Err
}

// DeleteShard lets the group drop a shard's keys.
func (ck *Clerk) DeleteShard(s shardcfg.Tshid, num shardcfg.Tnum) rpc.Err {
	args := shardrpc.DeleteShardArgs{Shard: s, Num: num}
	return leader.Ask(ck.finder, "KVServer.DeleteShard", &args, func(r shardrpc.DeleteShardReply) rpc.Err { return r.Err }).Err
}
