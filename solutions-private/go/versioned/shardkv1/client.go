// Package shardkv is the clerk of the sharded store.
package shardkv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

// movePause is the pause after ErrWrongGroup, since a configuration is published only after all shards have moved.
const movePause = 50 * time.Millisecond

// Clerk retries at a key's owner until it gets a reply. It runs one operation at a time.
type Clerk struct {
	clnt *tester.Clnt
	sck  *shardctrler.ShardCtrler
	// The configuration that the clerk read last, or nil if it must read one.
	config *shardcfg.ShardConfig
	// One clerk for each group, which remembers the leader. The servers of a group never change.
	groups map[tester.Tgid]*shardgrp.Clerk
}

// MakeClerk returns a clerk that reads the configuration through this controller.
func MakeClerk(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, sck: sck, groups: map[tester.Tgid]*shardgrp.Clerk{}}
}

// Get returns a key's value and version with OK, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	for {
		value, version, err := ck.ownerOf(key).Get(key)
		if isResult(err) {
			return value, version, err
		}
		ck.prepareRetry(err)
	}
}

// Put returns OK, ErrNoKey, ErrVersion or ErrMaybe.
func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	for isRetry := false; ; isRetry = true {
		err := ck.ownerOf(key).Put(key, value, version)
		// An earlier attempt may have done the write, possibly at another group.
		if err == rpc.ErrVersion && isRetry {
			return rpc.ErrMaybe
		}
		if isResult(err) {
			return err
		}
		ck.prepareRetry(err)
	}
}

func isResult(err rpc.Err) bool {
	return err != rpc.ErrWrongGroup && err != rpc.ErrWrongLeader
}

// prepareRetry also drops the configuration after a timeout, because the group may have left permanently.
func (ck *Clerk) prepareRetry(err rpc.Err) {
	if err == rpc.ErrWrongGroup {
		time.Sleep(movePause)
	}
	ck.config = nil
}

func (ck *Clerk) ownerOf(key string) *shardgrp.Clerk {
	if ck.config == nil {
		ck.config = ck.sck.Query()
	}
	gid := ck.config.Shards[shardcfg.Key2Shard(key)]
	if ck.groups[gid] == nil {
		ck.groups[gid] = shardgrp.MakeClerk(ck.clnt, ck.config.Groups[gid])
	}
	return ck.groups[gid]
}
