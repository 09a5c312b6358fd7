// Package kvraft is a key/value service on Raft, with the course's interface up to 2024.
package kvraft

import (
	"math/rand"
	"time"

	"6.5840/labrpc"
)

// Op is a clerk's request, which is also the command in the log.
type Op struct {
	Kind     string
	Key      string
	Value    string
	ClerkId  int64
	Sequence int
}

// Reply is a server's reply. If OK is false, the clerk tries another server.
type Reply struct {
	OK    bool
	Value string
}

// Clerk is one client. It runs one operation at a time.
type Clerk struct {
	servers  []*labrpc.ClientEnd
	id       int64
	sequence int
	leader   int
}

// A clerk waits this long after it has tried all servers.
const roundPause = 50 * time.Millisecond

// MakeClerk returns a client with a unique id.
func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, id: rand.Int63()}
}

// Get returns the value of a key, or "".
func (ck *Clerk) Get(key string) string { return ck.ask("Get", key, "") }

// Put replaces the value of a key.
func (ck *Clerk) Put(key, value string) { ck.ask("Put", key, value) }

// Append adds to the value of a key.
func (ck *Clerk) Append(key, value string) { ck.ask("Append", key, value) }

func (ck *Clerk) ask(kind, key, value string) string {
	ck.sequence++
	op := Op{kind, key, value, ck.id, ck.sequence}
	for tries := 1; ; tries++ {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Do", &op, &reply) && reply.OK {
			return reply.Value
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		if tries%len(ck.servers) == 0 {
			time.Sleep(roundPause)
		}
	}
}
