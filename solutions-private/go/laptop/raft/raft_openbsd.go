package raft

// The file's name restricts it to another operating system.
type Raft struct{}
