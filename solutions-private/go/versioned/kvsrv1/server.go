// Package kvsrv is the versioned store on a single server, and its clerk.
package kvsrv

import (
	"sync"

	"6.5840/kvsrv1/rpc"
	"6.5840/kvsrv1/table"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// KVServer remembers nothing about clerks, because a version matches only once.
type KVServer struct {
	mu   sync.Mutex
	keys table.Table
}

// MakeKVServer returns an empty store.
func MakeKVServer() *KVServer {
	return &KVServer{}
}

// StartKVServer returns the services of the single server, which has no peers and no disk.
func StartKVServer(_ []*labrpc.ClientEnd, _ tester.Tgid, _ int, _ *tester.Persister) []tester.IService {
	return []tester.IService{MakeKVServer()}
}

// Get handles a read.
func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.keys.Get(*args)
}

// Put handles a write.
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.keys.Put(*args)
}

// Kill has nothing to stop.
func (kv *KVServer) Kill() {}
