package raft

import (
	"bytes"

	"6.5840/labgob"
)

func (rf *Raft) persist() {
	var state bytes.Buffer
	e := labgob.NewEncoder(&state)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.lastIncludedIndex)
	e.Encode(rf.log)
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist() {
	state := rf.persister.ReadRaftState()
	if len(state) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(state))
	var log []LogEntry
	for _, field := range []interface{}{&rf.currentTerm, &rf.votedFor, &rf.lastIncludedIndex, &log} {
		if err := d.Decode(field); err != nil {
			panic(err)
		}
	}
	rf.log = log
	rf.snapshot = rf.persister.ReadSnapshot()
}

// Snapshot drops the entries up to an index, which the service's snapshot covers (§7).
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex {
		rf.compact(index, rf.entry(index).Term, snapshot)
	}
}

// compact keeps the entries after a snapshot if the log agrees with its last entry.
func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []LogEntry{{Term: term}}
	if index <= rf.lastIndex() && rf.entry(index).Term == term {
		log = append(log, rf.log[index-rf.lastIncludedIndex+1:]...)
	}
	rf.log, rf.lastIncludedIndex, rf.snapshot = log, index, snapshot
	rf.persist()
}

// InstallSnapshotArgs follows Figure 13, but carries the whole snapshot.
type InstallSnapshotArgs struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

// InstallSnapshotReply is defined in Figure 13.
type InstallSnapshotReply struct {
	Term int
}

// InstallSnapshot installs a leader's snapshot, unless this peer has already committed all of it.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.follow(args.Term) && args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commitUpTo(args.LastIncludedIndex)
	}
	reply.Term = rf.currentTerm
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.isAwaited(args.Term, reply.Term) {
		rf.acknowledge(peer, args.LastIncludedIndex)
	}
}
