package raft

type RequestVoteRequest struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteResponse struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesRequest struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	LeaderCommit int
	Entries      []Entry
}

type AppendEntriesResponse struct {
	Term          int
	Success       bool
	ConflictIndex int
}

type InstallSnapshotRequest struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotResponse struct {
	Term int
}

func (rf *Raft) sendRequestVote(peer int, request *RequestVoteRequest, response *RequestVoteResponse) bool {
	return rf.peers[peer].Call("Raft.RequestVote", request, response)
}

func (rf *Raft) sendAppendEntries(peer int, request *AppendEntriesRequest, response *AppendEntriesResponse) bool {
	return rf.peers[peer].Call("Raft.AppendEntries", request, response)
}

func (rf *Raft) sendInstallSnapshot(peer int, request *InstallSnapshotRequest, response *InstallSnapshotResponse) bool {
	return rf.peers[peer].Call("Raft.InstallSnapshot", request, response)
}
