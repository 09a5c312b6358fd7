package labrpc

import (
	"reflect"

	"raftlab/codec"
)

// Change is the first Call whose arguments changed before it returned. Field is "" if there was none.
var Change struct {
	File, Field string
	Line        int
}

// RaftlabCall replaces Call in the submission (adapter/rewrite/calls.go). The build supplies the position, because Go draws
// random numbers when it reads a stack, which would change the run.
func (e *ClientEnd) RaftlabCall(file string, line int, method string, args any, reply any) bool {
	var before codec.Fingerprint
	// If both have one type, the reply may be decoded into the arguments.
	if reflect.TypeOf(args) != reflect.TypeOf(reply) {
		before.Take(args)
	}
	isAnswered := e.Call(method, args, reply)
	if field := before.Changed(); field != "" && Change.Field == "" {
		Change.File, Change.Line, Change.Field = file, line, field
	}
	return isAnswered
}

// Pending returns the number of calls that wait for a reply.
func Pending() int {
	return len(open)
}
