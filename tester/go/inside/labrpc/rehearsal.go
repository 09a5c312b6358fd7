package labrpc

import (
	"strings"

	"raftlab/host"
)

// A Rehearsal is the period in which a client repeats the constructors of earlier clients, to bring its own copy of the
// globals up to date (realm/predecessors.go). The throwaway clients that this creates have the ids of real ones, so the
// goroutines that they leave behind must not reach a server.
type Rehearsal struct{ isOver bool }

// Current is the rehearsal in progress, or nil. A connection belongs to the one in which it is created.
var Current *Rehearsal

// Rehearse calls construct, and then cuts the connections that were created meanwhile.
func Rehearse(construct func()) {
	Current = new(Rehearsal)
	construct()
	Current.isOver, Current = true, nil
}

// Admit blocks forever if the connection belongs to a rehearsal that is over. A constructor may wait for a reply, so
// calls during the rehearsal go through. Only a Get is sure to do no harm the second time, so any other call causes a
// warning.
func (r *Rehearsal) Admit(method string) {
	switch {
	case r == nil:
	case r.isOver:
		host.Warn("The tester repeats a client's constructor to keep ids unique, and has blocked an RPC of such a copy. " +
			"That matters only if your clients share a connection through a global.")
		select {}
	case !strings.HasSuffix(method, ".Get"):
		host.WarnOfDoubt("A client's constructor uses a global and sends an RPC. The tester repeats that constructor to keep ids unique, " +
			"so a server may get its RPC again later. If that causes this failure, send it in the first operation, or tell your instructor.")
	}
}
