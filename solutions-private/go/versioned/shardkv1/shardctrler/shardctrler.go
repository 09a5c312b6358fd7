// Package shardctrler is the controller. It claims a number by storing the new configuration as the next one, moves the
// shards, and publishes. Groups ignore a step that is repeated or late, so any number of controllers can finish a
// claimed change.
package shardctrler

import (
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

const (
	// configKey holds the published configuration.
	configKey = "config"
	// nextKey holds the latest claimed configuration, which is either the published one or its successor.
	nextKey = "next"
)

// ShardCtrler keeps all its state in the single server's store.
type ShardCtrler struct {
	clnt *tester.Clnt
	kvtest.IKVClerk
}

// MakeShardCtrler returns a controller. It sends nothing.
func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{clnt: clnt, IKVClerk: kvsrv.MakeClerk(clnt, tester.ServerName(tester.GRP0, 0))}
}

// InitConfig publishes the first configuration.
func (sck *ShardCtrler) InitConfig(cfg *shardcfg.ShardConfig) {
	sck.write(nextKey, cfg, 0)
	sck.write(configKey, cfg, 0)
}

// Query returns the published configuration.
func (sck *ShardCtrler) Query() *shardcfg.ShardConfig {
	cfg, _ := sck.read(configKey)
	return cfg
}

// InitController finishes a change that another controller has claimed.
func (sck *ShardCtrler) InitController() {
	next, _ := sck.read(nextKey)
	sck.finish(next)
}

// ChangeConfigTo moves the shards and publishes a configuration, unless a rival has taken its number.
func (sck *ShardCtrler) ChangeConfigTo(next *shardcfg.ShardConfig) {
	if sck.claim(next) {
		sck.finish(next)
	}
}

// claim tries to claim the configuration's number, and reports whether it succeeded.
func (sck *ShardCtrler) claim(next *shardcfg.ShardConfig) bool {
	claimed, version := sck.read(nextKey)
	if claimed.Num >= next.Num {
		return false
	}
	if err := sck.write(nextKey, next, version); err != rpc.ErrMaybe {
		return err == rpc.OK
	}
	claimed, _ = sck.read(nextKey)
	return claimed.String() == next.String()
}

func (sck *ShardCtrler) finish(next *shardcfg.ShardConfig) {
	old, version := sck.read(configKey)
	if old.Num >= next.Num {
		return
	}
	for shard, owner := range next.Shards {
		if owner != old.Shards[shard] {
			sck.move(shardcfg.Tshid(shard), old, next)
		}
	}
	// If this write fails, another controller has published the same configuration.
	sck.write(configKey, next, version)
}

// move stops if a step is stale, which means that another controller has finished the move.
func (sck *ShardCtrler) move(shard shardcfg.Tshid, old, next *shardcfg.ShardConfig) {
	from, to := sck.ownerOf(shard, old), sck.ownerOf(shard, next)
	var state []byte
	freeze := func() (err rpc.Err) {
		state, err = from.FreezeShard(shard, next.Num)
		return err
	}
	install := func() rpc.Err { return to.InstallShard(shard, state, next.Num) }
	remove := func() rpc.Err { return from.DeleteShard(shard, next.Num) }
	if sck.insist(next.Num, freeze) && sck.insist(next.Num, install) {
		sck.insist(next.Num, remove)
	}
}

// insist repeats a step until its group answers, and reports whether the answer is OK. It also stops when another
// controller has published the change, because the group may be gone then.
func (sck *ShardCtrler) insist(num shardcfg.Tnum, step func() rpc.Err) bool {
	for {
		if err := step(); err != rpc.ErrWrongLeader {
			return err == rpc.OK
		}
		if sck.Query().Num >= num {
			return false
		}
	}
}

func (sck *ShardCtrler) ownerOf(shard shardcfg.Tshid, cfg *shardcfg.ShardConfig) *shardgrp.Clerk {
	return shardgrp.MakeClerk(sck.clnt, cfg.Groups[cfg.Shards[shard]])
}

func (sck *ShardCtrler) read(key string) (*shardcfg.ShardConfig, rpc.Tversion) {
	text, version, err := sck.Get(key)
	if err != rpc.OK {
		panic("the store has no configuration: call InitConfig first")
	}
	return shardcfg.FromString(text), version
}

func (sck *ShardCtrler) write(key string, cfg *shardcfg.ShardConfig, version rpc.Tversion) rpc.Err {
	return sck.Put(key, cfg.String(), version)
}
