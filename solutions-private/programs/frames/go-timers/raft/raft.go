package raft

import (
	"bytes"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
	CommandTerm  int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

type Raft struct {
	mu        sync.RWMutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	dead      int32

	applyCh     chan ApplyMsg
	applySignal chan struct{}
	replicateCh []chan struct{}
	state       NodeState

	currentTerm int
	votedFor    int
	logs        []Entry

	grantedVotes int
	commitIndex  int
	lastApplied  int
	nextIndex    []int
	matchIndex   []int

	electionTimer  *time.Timer
	heartbeatTimer *time.Timer
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{
		peers:          peers,
		persister:      persister,
		me:             me,
		applyCh:        applyCh,
		applySignal:    make(chan struct{}, 1),
		replicateCh:    make([]chan struct{}, len(peers)),
		state:          StateFollower,
		votedFor:       -1,
		logs:           make([]Entry, 1),
		nextIndex:      make([]int, len(peers)),
		matchIndex:     make([]int, len(peers)),
		electionTimer:  time.NewTimer(randomElectionTimeout()),
		heartbeatTimer: time.NewTimer(heartbeatTimeout()),
	}
	rf.readPersist(persister.ReadRaftState())
	for peer := range peers {
		if peer != me {
			rf.replicateCh[peer] = make(chan struct{}, 1)
			go rf.replicator(peer)
		}
	}
	go rf.ticker()
	go rf.applier()
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.RLock()
	defer rf.mu.RUnlock()
	return rf.currentTerm, rf.state == StateLeader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.state != StateLeader {
		return -1, -1, false
	}
	entry := rf.appendNewEntry(command)
	rf.persist()
	rf.matchIndex[rf.me] = entry.Index
	rf.advanceLeaderCommit()
	rf.broadcast(false)
	return entry.Index, entry.Term, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.firstLog().Index {
		return
	}
	rf.compactLog(index, rf.logAt(index).Term)
	rf.persister.Save(rf.encodeState(), snapshot)
}

func (rf *Raft) Kill() {
	atomic.StoreInt32(&rf.dead, 1)
}

func (rf *Raft) killed() bool {
	return atomic.LoadInt32(&rf.dead) == 1
}

func (rf *Raft) encodeState() []byte {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.logs)
	return w.Bytes()
}

func (rf *Raft) persist() {
	rf.persister.Save(rf.encodeState(), rf.persister.ReadSnapshot())
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	var term, votedFor int
	var logs []Entry
	if d.Decode(&term) != nil || d.Decode(&votedFor) != nil || d.Decode(&logs) != nil {
		panic("cannot decode raft state")
	}
	rf.currentTerm, rf.votedFor, rf.logs = term, votedFor, logs
	rf.commitIndex, rf.lastApplied = logs[0].Index, logs[0].Index
}

func (rf *Raft) changeState(state NodeState) {
	if rf.state == state {
		return
	}
	previous := rf.state
	rf.state = state
	switch state {
	case StateFollower:
		if previous == StateLeader {
			rf.heartbeatTimer.Stop()
			resetTimer(rf.electionTimer, randomElectionTimeout())
		}
	case StateLeader:
		last := rf.lastLog()
		for peer := range rf.peers {
			rf.nextIndex[peer], rf.matchIndex[peer] = last.Index+1, 0
		}
		rf.electionTimer.Stop()
		resetTimer(rf.heartbeatTimer, heartbeatTimeout())
		rf.broadcast(true)
	}
}

func (rf *Raft) observeTerm(term int) {
	if term > rf.currentTerm {
		rf.changeState(StateFollower)
		rf.currentTerm, rf.votedFor = term, -1
		rf.persist()
	}
}

func (rf *Raft) ticker() {
	for !rf.killed() {
		select {
		case <-rf.electionTimer.C:
			rf.mu.Lock()
			if rf.state != StateLeader && !rf.killed() {
				rf.changeState(StateCandidate)
				rf.electionTimer.Reset(randomElectionTimeout())
				rf.startElection()
			}
			rf.mu.Unlock()
		case <-rf.heartbeatTimer.C:
			rf.mu.Lock()
			if rf.state == StateLeader {
				rf.broadcast(true)
				rf.heartbeatTimer.Reset(heartbeatTimeout())
			}
			rf.mu.Unlock()
		}
	}
}

func (rf *Raft) startElection() {
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.persist()
	rf.grantedVotes = 0
	request := rf.genRequestVoteRequest()
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func(peer int) {
			response := new(RequestVoteResponse)
			if rf.sendRequestVote(peer, request, response) && !rf.killed() {
				rf.mu.Lock()
				defer rf.mu.Unlock()
				rf.handleRequestVoteResponse(request, response)
			}
		}(peer)
	}
	rf.countVote()
}

func (rf *Raft) countVote() {
	rf.grantedVotes++
	if rf.grantedVotes > len(rf.peers)/2 {
		rf.changeState(StateLeader)
	}
}

func (rf *Raft) genRequestVoteRequest() *RequestVoteRequest {
	last := rf.lastLog()
	return &RequestVoteRequest{
		Term:         rf.currentTerm,
		CandidateId:  rf.me,
		LastLogIndex: last.Index,
		LastLogTerm:  last.Term,
	}
}

func (rf *Raft) handleRequestVoteResponse(request *RequestVoteRequest, response *RequestVoteResponse) {
	rf.observeTerm(response.Term)
	if rf.state == StateCandidate && rf.currentTerm == request.Term && response.VoteGranted {
		rf.countVote()
	}
}

func (rf *Raft) RequestVote(request *RequestVoteRequest, response *RequestVoteResponse) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(request.Term)
	response.Term = rf.currentTerm
	if request.Term < rf.currentTerm || (rf.votedFor != -1 && rf.votedFor != request.CandidateId) {
		return
	}
	if !rf.isLogUpToDate(request.LastLogIndex, request.LastLogTerm) {
		return
	}
	rf.votedFor = request.CandidateId
	rf.persist()
	resetTimer(rf.electionTimer, randomElectionTimeout())
	response.VoteGranted = true
}

func (rf *Raft) AppendEntries(request *AppendEntriesRequest, response *AppendEntriesResponse) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(request.Term)
	response.Term = rf.currentTerm
	if request.Term < rf.currentTerm {
		return
	}
	rf.changeState(StateFollower)
	resetTimer(rf.electionTimer, randomElectionTimeout())

	if request.PrevLogIndex < rf.firstLog().Index {
		response.ConflictIndex = rf.firstLog().Index + 1
		return
	}
	if !rf.matchLog(request.PrevLogIndex, request.PrevLogTerm) {
		response.ConflictIndex = rf.findConflictIndex(request.PrevLogIndex)
		return
	}
	if rf.mergeEntries(request.Entries) {
		rf.persist()
	}
	rf.commitTo(min(request.LeaderCommit, request.PrevLogIndex+len(request.Entries)))
	response.Success = true
}

func (rf *Raft) InstallSnapshot(request *InstallSnapshotRequest, response *InstallSnapshotResponse) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(request.Term)
	response.Term = rf.currentTerm
	if request.Term < rf.currentTerm {
		return
	}
	rf.changeState(StateFollower)
	resetTimer(rf.electionTimer, randomElectionTimeout())

	if request.LastIncludedIndex <= rf.commitIndex {
		return
	}
	rf.compactLog(request.LastIncludedIndex, request.LastIncludedTerm)
	rf.persister.Save(rf.encodeState(), request.Data)
	rf.commitTo(request.LastIncludedIndex)
}

func (rf *Raft) broadcast(heartbeat bool) {
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		if heartbeat {
			go rf.replicateOnce(peer)
		} else {
			notify(rf.replicateCh[peer])
		}
	}
}

func (rf *Raft) replicator(peer int) {
	for !rf.killed() {
		<-rf.replicateCh[peer]
		if !rf.isBehind(peer) {
			continue
		}
		// don't wait for long if the RPC hangs
		done := make(chan struct{})
		go func() {
			rf.replicateOnce(peer)
			close(done)
		}()
		select {
		case <-done:
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func (rf *Raft) isBehind(peer int) bool {
	rf.mu.RLock()
	defer rf.mu.RUnlock()
	return rf.state == StateLeader && rf.matchIndex[peer] < rf.lastLog().Index
}

func (rf *Raft) replicateOnce(peer int) {
	rf.mu.RLock()
	if rf.state != StateLeader || rf.killed() {
		rf.mu.RUnlock()
		return
	}
	prevLogIndex := rf.nextIndex[peer] - 1
	if prevLogIndex < rf.firstLog().Index {
		request := rf.genInstallSnapshotRequest()
		rf.mu.RUnlock()
		response := new(InstallSnapshotResponse)
		if rf.sendInstallSnapshot(peer, request, response) && !rf.killed() {
			rf.mu.Lock()
			rf.handleInstallSnapshotResponse(peer, request, response)
			rf.mu.Unlock()
		}
		return
	}
	request := rf.genAppendEntriesRequest(prevLogIndex)
	rf.mu.RUnlock()
	response := new(AppendEntriesResponse)
	if rf.sendAppendEntries(peer, request, response) && !rf.killed() {
		rf.mu.Lock()
		rf.handleAppendEntriesResponse(peer, request, response)
		rf.mu.Unlock()
	}
}

func (rf *Raft) genAppendEntriesRequest(prevLogIndex int) *AppendEntriesRequest {
	return &AppendEntriesRequest{
		Term:         rf.currentTerm,
		LeaderId:     rf.me,
		PrevLogIndex: prevLogIndex,
		PrevLogTerm:  rf.logAt(prevLogIndex).Term,
		LeaderCommit: rf.commitIndex,
		Entries:      rf.sliceLog(prevLogIndex+1, rf.lastLog().Index+1),
	}
}

func (rf *Raft) handleAppendEntriesResponse(peer int, request *AppendEntriesRequest, response *AppendEntriesResponse) {
	rf.observeTerm(response.Term)
	if rf.state != StateLeader || rf.currentTerm != request.Term {
		return
	}
	if response.Success {
		rf.updateProgress(peer, request.PrevLogIndex+len(request.Entries))
		rf.advanceLeaderCommit()
	} else if request.PrevLogIndex == rf.nextIndex[peer]-1 {
		rf.nextIndex[peer] = max(response.ConflictIndex, rf.matchIndex[peer]+1)
		notify(rf.replicateCh[peer])
	}
}

func (rf *Raft) genInstallSnapshotRequest() *InstallSnapshotRequest {
	first := rf.firstLog()
	return &InstallSnapshotRequest{
		Term:              rf.currentTerm,
		LeaderId:          rf.me,
		LastIncludedIndex: first.Index,
		LastIncludedTerm:  first.Term,
		Data:              rf.persister.ReadSnapshot(),
	}
}

func (rf *Raft) handleInstallSnapshotResponse(peer int, request *InstallSnapshotRequest, response *InstallSnapshotResponse) {
	rf.observeTerm(response.Term)
	if rf.state == StateLeader && rf.currentTerm == request.Term {
		rf.updateProgress(peer, request.LastIncludedIndex)
		notify(rf.replicateCh[peer])
	}
}

func (rf *Raft) updateProgress(peer int, index int) {
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer] = index
		rf.nextIndex[peer] = index + 1
	}
}

func (rf *Raft) advanceLeaderCommit() {
	n := len(rf.matchIndex)
	sorted := make([]int, n)
	copy(sorted, rf.matchIndex)
	sort.Ints(sorted)
	index := sorted[(n-1)/2]
	if index > rf.commitIndex && rf.matchLog(index, rf.currentTerm) {
		rf.commitTo(index)
	}
}

func (rf *Raft) commitTo(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		notify(rf.applySignal)
	}
}

func (rf *Raft) applier() {
	for range rf.applySignal {
		for _, msg := range rf.takeApplyMsgs() {
			if rf.killed() {
				return
			}
			rf.applyCh <- msg
		}
	}
}

func (rf *Raft) takeApplyMsgs() []ApplyMsg {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	var msgs []ApplyMsg
	if first := rf.firstLog(); rf.lastApplied < first.Index {
		msgs = append(msgs, ApplyMsg{
			SnapshotValid: true,
			Snapshot:      rf.persister.ReadSnapshot(),
			SnapshotTerm:  first.Term,
			SnapshotIndex: first.Index,
		})
		rf.lastApplied = first.Index
	}
	for _, entry := range rf.sliceLog(rf.lastApplied+1, rf.commitIndex+1) {
		msgs = append(msgs, ApplyMsg{
			CommandValid: true,
			Command:      entry.Command,
			CommandIndex: entry.Index,
			CommandTerm:  entry.Term,
		})
	}
	rf.lastApplied = rf.commitIndex
	return msgs
}
