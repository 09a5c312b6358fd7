package realm

import (
	"sync"

	"raftlab/labrpc"
)

// In the course, all clients share one process, so a constructor can take a unique id from any global state. Here each client
// has its own memory. So a client first calls the constructors of the clients before it, and discards the results. Its globals
// are then as they would be in the course, but it learns nothing about what the other clients do.

var needsPredecessors bool

// NeedPredecessors is called when the program starts, if a client's constructor uses a global that may change.
func NeedPredecessors() {
	needsPredecessors = true
}

// Predecessors calls a constructor count times. The calls overlap, so that the delays of a slow constructor don't add up.
func Predecessors(count int, construct func()) {
	if !needsPredecessors {
		return
	}
	labrpc.Rehearse(func() {
		var running sync.WaitGroup
		for range count {
			running.Add(1)
			go func() {
				defer running.Done()
				construct()
			}()
		}
		running.Wait()
	})
}
