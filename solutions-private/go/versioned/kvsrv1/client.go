package kvsrv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

// retryPause is the pause after a call that got no reply.
const retryPause = 50 * time.Millisecond

// Clerk retries at the single server until it replies. Several goroutines may share a Clerk.
type Clerk struct {
	clnt   *tester.Clnt
	server string
}

// MakeClerk returns a clerk for the server with this name.
func MakeClerk(clnt *tester.Clnt, server string) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, server: server}
}

// Get returns a key's value and version with OK, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	args := rpc.GetArgs{Key: key}
	var reply rpc.GetReply
	for !ck.clnt.Call(ck.server, "KVServer.Get", &args, &reply) {
		time.Sleep(retryPause)
	}
	return reply.Value, reply.Version, reply.Err
}

// Put returns OK, ErrNoKey, ErrVersion or ErrMaybe.
func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	var reply rpc.PutReply
	isRetry := false
	for !ck.clnt.Call(ck.server, "KVServer.Put", &args, &reply) {
		isRetry = true
		time.Sleep(retryPause)
	}
	// An earlier attempt may have performed the write and incremented the version.
	if reply.Err == rpc.ErrVersion && isRetry {
		return rpc.ErrMaybe
	}
	return reply.Err
}
