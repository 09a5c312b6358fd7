// Package raft implements Figures 2 and 13, with the course's interface of 2023 and 2024.
package raft

import (
	"math/rand"
	"sync"
	"time"

	"6.5840/labrpc"
)

// ApplyMsg is a committed entry or a snapshot.
type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

// LogEntry is a command and the term in which a leader accepted it.
type LogEntry struct {
	Term    int
	Command interface{}
}

const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"

	nobody = -1

	heartbeat     = 100 * time.Millisecond
	timeoutMin    = 300 * time.Millisecond
	timeoutSpread = 300 * time.Millisecond
)

// Raft is one peer.
type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	applyCh   chan ApplyMsg
	// Signalled when there is something to apply.
	committed *sync.Cond
	killed    bool

	role       string
	electionAt time.Time

	currentTerm int
	votedFor    int
	// The entries after the snapshot. log[0] stands for the last entry that the snapshot covers.
	log               []LogEntry
	lastIncludedIndex int
	snapshot          []byte

	commitIndex int
	lastApplied int

	nextIndex  []int
	matchIndex []int
	// The last index that has been sent to each peer.
	sentIndex []int
}

// Make starts a peer from its saved state.
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, applyCh: applyCh}
	rf.committed = sync.NewCond(&rf.mu)
	rf.role, rf.votedFor, rf.log = follower, nobody, []LogEntry{{}}
	rf.readPersist()
	rf.commitIndex, rf.lastApplied = rf.lastIncludedIndex, rf.lastIncludedIndex
	rf.resetElectionTimer()
	go rf.ticker()
	go rf.applier()
	return rf
}

// GetState returns the current term, and whether this peer believes that it is the leader.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

// Start appends a command at a leader, and returns its index and term.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader || rf.killed {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
	for peer := range rf.peers {
		// A peer with an outstanding call gets the entry after it replies.
		if peer != rf.me && rf.sentIndex[peer] == rf.matchIndex[peer] {
			rf.replicate(peer)
		}
	}
	rf.advanceCommitIndex()
	return rf.lastIndex(), rf.currentTerm, true
}

// Kill stops the peer.
func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.killed, rf.role = true, follower
	rf.committed.Signal()
}

func (rf *Raft) lastIndex() int {
	return rf.lastIncludedIndex + len(rf.log) - 1
}

func (rf *Raft) entry(index int) LogEntry {
	return rf.log[index-rf.lastIncludedIndex]
}

func (rf *Raft) isMajority(count int) bool {
	return count > len(rf.peers)/2
}

func (rf *Raft) resetElectionTimer() {
	rf.electionAt = time.Now().Add(timeoutMin + time.Duration(rand.Int63n(int64(timeoutSpread))))
}

// observe adopts a higher term from any request or reply.
func (rf *Raft) observe(term int) {
	if term <= rf.currentTerm {
		return
	}
	if rf.role == leader {
		rf.resetElectionTimer()
	}
	rf.currentTerm, rf.votedFor, rf.role = term, nobody, follower
	rf.persist()
}

// applier sends without the lock, because the service may call Snapshot before it reads again.
func (rf *Raft) applier() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !rf.killed {
		if rf.lastApplied >= rf.commitIndex {
			rf.committed.Wait()
			continue
		}
		message := rf.nextMessage()
		rf.mu.Unlock()
		rf.applyCh <- message
		rf.mu.Lock()
	}
}

func (rf *Raft) nextMessage() ApplyMsg {
	if rf.lastApplied < rf.lastIncludedIndex {
		rf.lastApplied = rf.lastIncludedIndex
		return ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotTerm: rf.log[0].Term, SnapshotIndex: rf.lastApplied}
	}
	rf.lastApplied++
	return ApplyMsg{CommandValid: true, Command: rf.entry(rf.lastApplied).Command, CommandIndex: rf.lastApplied}
}
