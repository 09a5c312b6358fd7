package shardgrp

import (
	"6.5840/kvsrv1/rpc"
	"6.5840/kvsrv1/table"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp/shardrpc"
)

// A shard goes from absent to serving to frozen, and back to absent.
type phase int

const (
	absent phase = iota
	serving
	frozen
)

// shard is a group's replicated state for one shard. A snapshot holds all of its fields.
type shard struct {
	Phase phase
	// The highest configuration number in any step. It is kept after the keys are deleted.
	Num  shardcfg.Tnum
	Keys table.Table
}

func (s *shard) get(args rpc.GetArgs) rpc.GetReply {
	if s.Phase != serving {
		return rpc.GetReply{Err: rpc.ErrWrongGroup}
	}
	return s.Keys.Get(args)
}

func (s *shard) put(args rpc.PutArgs) rpc.PutReply {
	if s.Phase != serving {
		return rpc.PutReply{Err: rpc.ErrWrongGroup}
	}
	return s.Keys.Put(args)
}

// freeze returns the same keys when it is repeated, until the shard is deleted.
func (s *shard) freeze(args shardrpc.FreezeShardArgs) shardrpc.FreezeShardReply {
	if args.Num < s.Num || s.Phase == absent {
		return shardrpc.FreezeShardReply{Num: s.Num, Err: rpc.ErrVersion}
	}
	s.Phase, s.Num = frozen, args.Num
	return shardrpc.FreezeShardReply{State: table.Encode(s.Keys), Num: s.Num, Err: rpc.OK}
}

// install changes nothing when it is repeated, because clerks may have written since the first one.
func (s *shard) install(args shardrpc.InstallShardArgs) shardrpc.InstallShardReply {
	if args.Num < s.Num {
		return shardrpc.InstallShardReply{Err: rpc.ErrVersion}
	}
	if args.Num > s.Num {
		*s = shard{Phase: serving, Num: args.Num, Keys: table.Decode[table.Table](args.State)}
	}
	return shardrpc.InstallShardReply{Err: rpc.OK}
}

func (s *shard) delete(args shardrpc.DeleteShardArgs) shardrpc.DeleteShardReply {
	if args.Num < s.Num {
		return shardrpc.DeleteShardReply{Err: rpc.ErrVersion}
	}
	*s = shard{Phase: absent, Num: args.Num}
	return shardrpc.DeleteShardReply{Err: rpc.OK}
}
