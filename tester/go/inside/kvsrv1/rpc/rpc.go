// Package rpc defines the messages of the versioned store. The build uses it only if a submission lacks its own copy.
package rpc

// The tests rely on: OK, ErrNoKey, ErrVersion, ErrMaybe.

// Err is the outcome of a request.
type Err string

// The possible outcomes. Only a clerk returns ErrMaybe.
const (
	OK             = "OK"
	ErrMaybe       = "ErrMaybe"
	ErrNoKey       = "ErrNoKey"
	ErrVersion     = "ErrVersion"
	ErrWrongGroup  = "ErrWrongGroup"
	ErrWrongLeader = "ErrWrongLeader"
)

// Tversion counts the writes to a key.
type Tversion uint64

// The requests and their replies.
type (
	GetArgs  struct{ Key string }
	GetReply struct {
		Value   string
		Version Tversion
		Err     Err
	}
	PutArgs struct {
		Key, Value string
		Version    Tversion
	}
	PutReply struct{ Err Err }
)
