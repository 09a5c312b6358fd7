package realm

// This file stalls goroutines. A stall is a delay of one goroutine at a scheduling point, such as just before it takes
// a lock. The tester injects stalls to expose races.

import (
	"sync"

	"raftlab/goroutine"
	"raftlab/host"
)

// The scheduling points at which the tester calls the submission. tester/go/wasm/points.ts has the same numbers.
const (
	// An RPC handler, Start or GetState begins.
	testerCalls = -1
	// The Lab 2 service calls Snapshot or CondInstallSnapshot.
	serviceCalls = -2
)

var (
	// Whether the host wants to see the scheduling points. Most runs have no stalls, and only pay for reading this flag.
	mayStall bool
	// Closing one of these channels ends the stall with that number.
	stalled = map[int]chan struct{}{}
)

// Pass lets the host stall this goroutine. The build inserts it at each scheduling point (adapter/rewrite/stalls.go).
func Pass(point int) {
	if mayStall {
		offerStall(point, nil)
	}
}

// Wait replaces cond.Wait. A goroutine that has been signaled may be stalled before it gets the lock back.
func Wait(point int, cond *sync.Cond) {
	cond.Wait()
	if mayStall {
		offerStall(point, cond.L)
	}
}

// offerStall asks the host whether to stall here, and blocks until the host ends the stall. It releases the lock in the
// meantime, unless that is nil.
func offerStall(point int, lock sync.Locker) {
	// A server is up when its constructor has returned, so nothing may delay that.
	if !isConstructed {
		return
	}
	number := host.Pass(point, goroutine.Current())
	if number == 0 {
		return
	}
	released := make(chan struct{})
	stalled[number] = released
	if lock != nil {
		lock.Unlock()
		defer lock.Lock()
	}
	<-released
}

func endStall(number int) {
	close(stalled[number])
	delete(stalled, number)
}
