// Package shardrpc defines the messages that move a shard. The build uses it only if a submission lacks its own copy.
package shardrpc

import (
	"raftlab/kvsrv1/rpc"
	"raftlab/shardkv1/shardcfg"
)

// The requests and their replies. Num is a configuration number, and State is a shard in the submission's own encoding.
type (
	FreezeShardArgs struct {
		Shard shardcfg.Tshid
		Num   shardcfg.Tnum
	}
	FreezeShardReply struct {
		State []byte
		Num   shardcfg.Tnum
		Err   rpc.Err
	}
	InstallShardArgs struct {
		Shard shardcfg.Tshid
		State []byte
		Num   shardcfg.Tnum
	}
	InstallShardReply struct{ Err rpc.Err }
	DeleteShardArgs   struct {
		Shard shardcfg.Tshid
		Num   shardcfg.Tnum
	}
	DeleteShardReply struct{ Err rpc.Err }
)
