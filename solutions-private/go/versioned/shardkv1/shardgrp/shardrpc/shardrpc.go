// Package shardrpc defines the messages for the three steps of a shard move, under the course's names. Each Num is the
// number of the new configuration. If a step arrives too late, the group ignores it and replies with ErrVersion.
package shardrpc

import (
	"6.5840/kvsrv1/rpc"
	"6.5840/shardkv1/shardcfg"
)

// FreezeShardArgs tells the old owner to stop serving a shard.
type FreezeShardArgs struct {
	Shard shardcfg.Tshid
	Num   shardcfg.Tnum
}

// FreezeShardReply has the shard's keys if Err is OK. Its Num is the highest number that the group has seen for the shard.
type FreezeShardReply struct {
	State []byte
	Num   shardcfg.Tnum
	Err   rpc.Err
}

// InstallShardArgs tells the new owner to serve a shard, with the State that the freeze returned.
type InstallShardArgs struct {
	Shard shardcfg.Tshid
	State []byte
	Num   shardcfg.Tnum
}

// InstallShardReply is OK even for a repeated install.
type InstallShardReply struct {
	Err rpc.Err
}

// DeleteShardArgs tells the old owner to drop a shard's keys.
type DeleteShardArgs struct {
	Shard shardcfg.Tshid
	Num   shardcfg.Tnum
}

// DeleteShardReply is OK even for a repeated delete.
type DeleteShardReply struct {
	Err rpc.Err
}
