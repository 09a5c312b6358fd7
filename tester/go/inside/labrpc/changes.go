package labrpc

// This file detects two common mistakes with Call: changing its arguments while it is in flight, and passing a reply
// that already has a value. They become warnings after the run (realm/review.go).

import (
	"reflect"

	"raftlab/codec"
)

// A Mistake records the first Call that made one kind of mistake, and the field concerned. Field is "" if there was
// none.
type Mistake struct {
	File, Field string
	Line        int
}

var (
	// Change is a Call whose arguments changed before it returned.
	Change Mistake
	// UsedReply is a Call whose reply was decoded into a variable that already had a value.
	UsedReply Mistake
)

func (m *Mistake) note(file string, line int, field string) {
	if field != "" && m.Field == "" {
		*m = Mistake{file, field, line}
	}
}

// filledDepthMax is the number of pointers and structs that filledField follows, as in the course's labgob.
const filledDepthMax = 3

// filledField returns the name of the first number, string or bool in a reply that isn't zero, or "". Gob doesn't send zeros, so
// such a field may keep its value.
func filledField(v reflect.Value, depth int) string {
	switch kind := v.Kind(); {
	case depth == 0 || kind == reflect.Invalid:
	case kind == reflect.Pointer:
		return filledField(v.Elem(), depth-1)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanInterface() && filledField(field, depth-1) != "" {
				return v.Type().Field(i).Name
			}
		}
	case (kind <= reflect.Float64 || kind == reflect.String) && !v.IsZero():
		return v.Type().Name()
	}
	return ""
}

// RaftlabCall replaces Call in the submission (adapter/rewrite/calls.go). The build supplies the position, because Go draws
// random numbers when it reads a stack, which would change the run.
func (e *ClientEnd) RaftlabCall(file string, line int, method string, args any, reply any) bool {
	var before codec.Fingerprint
	// If both have one type, the reply may be decoded into the arguments.
	if reflect.TypeOf(args) != reflect.TypeOf(reply) {
		before.Take(args)
	}
	isAnswered := e.call(file, line, method, args, reply)
	Change.note(file, line, before.Changed())
	return isAnswered
}

// Pending returns the number of calls that wait for a reply.
func Pending() int {
	return len(open)
}
