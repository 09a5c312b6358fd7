package raft

import "time"

// AppendEntriesArgs is defined in Figure 2.
type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []LogEntry
	LeaderCommit int
}

// AppendEntriesReply is defined in Figure 2. A rejection also says where the leader should retry (end of §5.3).
type AppendEntriesReply struct {
	Term      int
	Success   bool
	RetryFrom int
}

// follow reports whether a message comes from the current leader.
func (rf *Raft) follow(term int) bool {
	rf.observe(term)
	if term < rf.currentTerm {
		return false
	}
	rf.role = follower
	rf.resetElectionTimer()
	return true
}

// AppendEntries stores a leader's entries (§5.3).
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.follow(args.Term)
	reply.Term = rf.currentTerm
	if !isCurrent {
		return
	}
	if args.PrevLogIndex > rf.lastIndex() {
		reply.RetryFrom = rf.lastIndex() + 1
		return
	}
	if args.PrevLogIndex > rf.lastIncludedIndex && rf.entry(args.PrevLogIndex).Term != args.PrevLogTerm {
		reply.RetryFrom = rf.firstOfTerm(args.PrevLogIndex)
		return
	}
	rf.store(args.PrevLogIndex+1, args.Entries)
	rf.commitUpTo(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	reply.Success = true
}

func (rf *Raft) firstOfTerm(index int) int {
	for index > rf.lastIncludedIndex+1 && rf.entry(index-1).Term == rf.entry(index).Term {
		index--
	}
	return index
}

// store truncates the log only at a conflict, because the message may be stale.
func (rf *Raft) store(first int, entries []LogEntry) {
	for i, entry := range entries {
		index := first + i
		if index <= rf.lastIncludedIndex || index <= rf.lastIndex() && rf.entry(index).Term == entry.Term {
			continue
		}
		rf.log = append(rf.log[:index-rf.lastIncludedIndex], entries[i:]...)
		rf.persist()
		return
	}
}

func (rf *Raft) commitUpTo(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.committed.Signal()
	}
}

func (rf *Raft) leads(term int) bool {
	return rf.role == leader && rf.currentTerm == term
}

func (rf *Raft) sendHeartbeats(term int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for rf.leads(term) {
		for peer := range rf.peers {
			if peer != rf.me {
				rf.replicate(peer)
			}
		}
		rf.mu.Unlock()
		time.Sleep(heartbeat)
		rf.mu.Lock()
	}
}

// replicate sends a peer its missing entries.
func (rf *Raft) replicate(peer int) {
	prev := rf.nextIndex[peer] - 1
	if prev < rf.lastIncludedIndex {
		rf.sentIndex[peer] = rf.lastIncludedIndex
		go rf.sendSnapshot(peer, InstallSnapshotArgs{rf.currentTerm, rf.me, rf.lastIncludedIndex, rf.log[0].Term, rf.snapshot})
		return
	}
	entries := append([]LogEntry(nil), rf.log[prev+1-rf.lastIncludedIndex:]...)
	rf.sentIndex[peer] = rf.lastIndex()
	go rf.sendEntries(peer, AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.entry(prev).Term, entries, rf.commitIndex})
}

func (rf *Raft) sendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.isAwaited(args.Term, reply.Term) {
		return
	}
	if reply.Success {
		rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))
	} else if args.PrevLogIndex == rf.nextIndex[peer]-1 && args.PrevLogIndex > rf.matchIndex[peer] {
		rf.nextIndex[peer] = max(reply.RetryFrom, rf.matchIndex[peer]+1)
		rf.replicate(peer)
	}
}

// isAwaited reports whether this peer still leads the term in which it sent a request.
func (rf *Raft) isAwaited(sentIn, replyTerm int) bool {
	if !rf.killed {
		rf.observe(replyTerm)
	}
	return rf.leads(sentIn)
}

func (rf *Raft) acknowledge(peer, index int) {
	if index <= rf.matchIndex[peer] {
		return
	}
	rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1
	rf.advanceCommitIndex()
	if index >= rf.sentIndex[peer] && index < rf.lastIndex() {
		rf.replicate(peer)
	}
}

// advanceCommitIndex counts replicas only for entries of the current term (§5.4.2, Figure 8).
func (rf *Raft) advanceCommitIndex() {
	for index := rf.lastIndex(); index > rf.commitIndex && rf.entry(index).Term == rf.currentTerm; index-- {
		holders := 1
		for _, match := range rf.matchIndex {
			if match >= index {
				holders++
			}
		}
		if rf.isMajority(holders) {
			rf.commitUpTo(index)
		}
	}
}
