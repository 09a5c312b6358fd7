package labrpc

// This file translates the names of a service's RPC methods and fields between the submission's Go names and the names
// that the lab's tests expect in a trace.

import (
	"reflect"
	"strconv"
	"strings"

	"raftlab/codec"
)

// Pairs maps the submission's names to the lab's names for the same things.
type Pairs [][2]string

// The two sides of a pair, as indexes into it.
const submission, lab = 0, 1

func (pairs Pairs) other(side int, name string) (string, bool) {
	for _, pair := range pairs {
		if pair[side] == name {
			return pair[1-side], true
		}
	}
	return name, false
}

// Names defines how a service's messages are renamed in a trace, so that the lab's scenarios and laws can read them.
// Methods and fields that aren't listed keep the submission's names.
var Names struct {
	// The type of the submission's servers, such as KVServer.
	Receiver        string
	Methods, Fields Pairs
	// The lab's class name for each server of the run.
	Classes []string
}

// String returns the server's name in the trace.
func (e *ClientEnd) String() string {
	return "S" + strconv.Itoa(e.to)
}

// toLab returns the lab's name for a call to a server, if it has one. Names.Methods has the full name only of a renamed method.
func toLab(method string, to int) (string, bool) {
	name, is := Names.Methods.other(submission, method)
	if !is {
		short, hasReceiver := strings.CutPrefix(method, Names.Receiver+".")
		if name, is = Names.Methods.other(submission, short); !is || !hasReceiver {
			return method, false
		}
	}
	return Names.Classes[to] + "." + name, true
}

// fromLab is the inverse of toLab. The lab's names start with a lowercase letter, so they can't collide with a handler's name.
func fromLab(method string) (string, bool) {
	_, name, _ := strings.Cut(method, ".")
	name, is := Names.Methods.other(lab, name)
	switch {
	case !is:
		return method, false
	case strings.Contains(name, "."):
		return name, true
	}
	return Names.Receiver + "." + name, true
}

// translated converts a message's field names from one side's names to the other's. Map keys are data, so they are unchanged.
func translated(json string, typ reflect.Type, from int) string {
	for typ != nil && typ.Kind() == reflect.Pointer {
		typ = typ.Elem()
	}
	if typ == nil || typ.Kind() != reflect.Struct {
		return json
	}
	return codec.Renamed(json, func(field string) string {
		name, _ := Names.Fields.other(from, field)
		return name
	})
}
