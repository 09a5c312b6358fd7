package kvraft

import (
	"6.5840/kvraft1/leader"
	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

// Clerk tries the replicas until their leader replies. It runs one operation at a time.
type Clerk struct {
	finder *leader.Finder
}

// MakeClerk returns a clerk for the servers with these names.
func MakeClerk(clnt *tester.Clnt, servers []string) kvtest.IKVClerk {
	return &Clerk{finder: leader.NewFinder(clnt, servers)}
}

// Get returns a key's value and version with OK, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	args := rpc.GetArgs{Key: key}
	for {
		answer := leader.Ask(ck.finder, "KVServer.Get", &args, func(r rpc.GetReply) rpc.Err { return r.Err })
		if answer.Err != rpc.ErrWrongLeader {
			return answer.Reply.Value, answer.Reply.Version, answer.Err
		}
	}
}

// Put returns OK, ErrNoKey, ErrVersion or ErrMaybe.
func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	attempts := 0
	for {
		answer := leader.Ask(ck.finder, "KVServer.Put", &args, func(r rpc.PutReply) rpc.Err { return r.Err })
		attempts += answer.Attempts
		if answer.Err == rpc.ErrVersion && attempts > 1 {
			return rpc.ErrMaybe
		}
		if answer.Err != rpc.ErrWrongLeader {
			return answer.Err
		}
	}
}
