package realm

import (
	"time"

	"raftlab/host"
	"raftlab/labrpc"
)

// This file keeps client ids unique. Under go test, all clients share one process, so a constructor can take a unique
// id from any global state. In the simulator each client has its own memory. So a client first calls the constructors
// of the clients before it, and discards these copies. Its globals are then as they would be under go test, but it
// learns nothing about what the other clients do.

var needsPredecessors bool

// NeedPredecessors is called when the program starts, if a client's constructor uses a global that may change.
func NeedPredecessors() {
	needsPredecessors = true
}

// copiesTimeout limits the wait for the copies. A copy may wait for a server that the real client could reach, but this
// one can't.
const copiesTimeout = 2 * time.Second

const copyFailed = "The tester repeats the constructors of earlier clients to keep ids unique, and such a copy didn't finish. " +
	"That may cause this failure: use random ids and no global in a constructor, or tell your instructor."

// Predecessors calls construct with each number below count. The calls overlap, so that the delays of a slow
// constructor don't add up. If a copy fails, the client continues without it, and warns that the kit may be to blame
// for any failure of the run.
func Predecessors(count int, construct func(int)) {
	if !needsPredecessors || count == 0 {
		return
	}
	// Nothing can recover from os.Exit, or from a panic in a goroutine that a copy has started.
	host.Tell(host.CrashDoubt, copyFailed)
	labrpc.Rehearse(func() {
		if !runCopies(count, construct) {
			host.WarnOfDoubt(copyFailed)
		}
	})
	host.Tell(host.CrashDoubt, "")
}

// runCopies reports whether all of them have returned in time.
func runCopies(count int, construct func(int)) bool {
	ends := make(chan bool, count)
	for i := range count {
		go func() {
			hasReturned := false
			defer func() {
				recover()
				ends <- hasReturned
			}()
			construct(i)
			hasReturned = true
		}()
	}
	timeout := time.NewTimer(copiesTimeout)
	defer timeout.Stop()
	haveReturned := true
	for range count {
		select {
		case hasReturned := <-ends:
			haveReturned = haveReturned && hasReturned
		case <-timeout.C:
			return false
		}
	}
	return haveReturned
}
