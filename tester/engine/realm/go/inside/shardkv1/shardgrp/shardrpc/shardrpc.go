// Package shardrpc has the messages that move a shard. The build uses it only for a submission without its own copy.
package shardrpc

import (
	"raftlab/kvsrv1/rpc"
	"raftlab/shardkv1/shardcfg"
)

// The requests and their replies. Num is the number of a configuration, and State holds a shard in the submission's own form.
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
