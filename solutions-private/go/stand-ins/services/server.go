// The tests add this file to the server of the sharded store, whose constructor also returns a Probe.
package shardgrp

import (
	"time"

	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// Question has a field whose name the kit translates in the course's messages.
type Question struct {
	Key  string
	Wait time.Duration
}

// Place holds the arguments of a server's constructor.
type Place struct {
	Key              string
	Gid              tester.Tgid
	Me, Peers, Limit int
}

type Probe struct {
	peers []*labrpc.ClientEnd
	gid   tester.Tgid
	me    int
}

func (p *Probe) Where(args *Question, reply *Place) {
	time.Sleep(args.Wait)
	*reply = Place{args.Key, p.gid, p.me, len(p.peers), tester.MaxRaftState}
}

func (p *Probe) AskLastPeer(args *Question, reply *Place) {
	p.peers[len(p.peers)-1].Call("Probe.Where", args, reply)
}

func (kv *KVServer) Echo(args *Question, reply *Place) {
	reply.Key = args.Key
}
