// Package rpc defines the messages of the versioned store, under the course's names.
package rpc

// Err is the outcome of a request.
type Err string

// The outcomes are untyped constants, as in the course.
const (
	OK         = "OK"
	ErrNoKey   = "ErrNoKey"
	ErrVersion = "ErrVersion"
	// ErrMaybe comes only from a clerk: the write happened either once or not at all.
	ErrMaybe = "ErrMaybe"
	// ErrWrongLeader guarantees nothing: the request may still be executed.
	ErrWrongLeader = "ErrWrongLeader"
	// ErrWrongGroup means that the group doesn't serve the key's shard, and has done nothing.
	ErrWrongGroup = "ErrWrongGroup"
)

// Tversion counts the writes to one key.
type Tversion uint64

// GetArgs asks for one key.
type GetArgs struct {
	Key string
}

// GetReply has a value and a version only if Err is OK.
type GetReply struct {
	Value   string
	Version Tversion
	Err     Err
}

// PutArgs names the version that the key must have now, or 0 to create the key.
type PutArgs struct {
	Key     string
	Value   string
	Version Tversion
}

// PutReply reports whether this particular attempt performed the write.
type PutReply struct {
	Err Err
}
