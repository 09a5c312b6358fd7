package raft

import "time"

// RequestVoteArgs is defined in Figure 2.
type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

// RequestVoteReply is defined in Figure 2.
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

// RequestVote grants one vote in a term, to a candidate whose log is at least as up to date (§5.2, §5.4.1).
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	reply.Term = rf.currentTerm
	isFree := rf.votedFor == nobody || rf.votedFor == args.CandidateId
	lastTerm := rf.entry(rf.lastIndex()).Term
	isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	if args.Term < rf.currentTerm || !isFree || !isUpToDate {
		return
	}
	rf.votedFor = args.CandidateId
	rf.persist()
	rf.resetElectionTimer()
	reply.VoteGranted = true
}

func (rf *Raft) ticker() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !rf.killed {
		if !time.Now().Before(rf.electionAt) {
			rf.resetElectionTimer()
			if rf.role != leader {
				rf.stand()
			}
		}
		pause := min(time.Until(rf.electionAt), timeoutMin)
		rf.mu.Unlock()
		time.Sleep(pause)
		rf.mu.Lock()
	}
}

func (rf *Raft) stand() {
	rf.currentTerm++
	rf.role, rf.votedFor = candidate, rf.me
	rf.persist()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.entry(rf.lastIndex()).Term}
	votes := 0
	count := func() {
		if votes++; rf.role == candidate && rf.isMajority(votes) {
			rf.lead()
		}
	}
	count()
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.askForVote(peer, args, count)
		}
	}
}

func (rf *Raft) askForVote(peer int, args RequestVoteArgs, count func()) {
	var reply RequestVoteReply
	if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.killed {
		return
	}
	rf.observe(reply.Term)
	if reply.VoteGranted && rf.currentTerm == args.Term {
		count()
	}
}

func (rf *Raft) lead() {
	rf.role = leader
	rf.nextIndex = make([]int, len(rf.peers))
	rf.matchIndex = make([]int, len(rf.peers))
	rf.sentIndex = make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
	}
	go rf.sendHeartbeats(rf.currentTerm)
}
