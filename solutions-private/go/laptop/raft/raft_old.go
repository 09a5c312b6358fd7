// +build ignore

package raft

// A draft that is excluded only by an old-style build constraint.
type Raft struct{}
