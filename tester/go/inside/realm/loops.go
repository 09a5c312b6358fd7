package realm

import (
	"runtime"
	"time"
)

// This file handles loops that busy-wait or never end. There is one thread and no preemption, so the build inserts a
// call to Turn, Compute or Poll into every loop of the submission. Iterations take no virtual time, until a loop has
// run so long that it must be waiting for the clock or another goroutine. Here, a turn is one iteration of a loop.
const (
	// The maximum number of loop iterations in one event.
	iterationsMax = 5_000_000
	// After this many iterations in one event, any loop without a counter is treated as waiting.
	computingMax = 4_000_000
	// A loop that checks the clock, a lock, a channel or an atomic is treated as waiting after this many iterations in one event.
	pollingMax = 100_000
	// Below pollingMax, a polling loop yields to other goroutines once every yieldEvery iterations.
	yieldEvery = 1_000
	// A loop that has waited before gets this many iterations when it is entered again.
	spinsAtFirst = 2_000
	// A waiting loop gets this many iterations in each event.
	spinsLater = 50
	// A waiting loop resumes at the next event, or after this time. Go's real scheduler may delay a goroutine for twice as long.
	spinPause = 5 * time.Millisecond
)

var (
	// The number of the current event, and its loop iterations so far.
	events, turns int
	// nextEvent is closed when the next event starts. It is nil while no loop is waiting.
	nextEvent chan struct{}
)

// Loop counts the iterations of one loop in one event.
type Loop struct {
	event, turns int
	hasWaited    bool
}

// Turn counts one loop iteration, and ends the run if the event has too many.
func Turn() {
	if turns++; turns == iterationsMax {
		endless()
	}
}

// endless is a separate function so that it appears in the stack trace, where it identifies the looping goroutine to the host.
//
//go:noinline
func endless() {
	panic("raftlab: endless")
}

// Compute counts an iteration of a loop that has no counter and doesn't appear to wait. The loop might still spin on a plain
// variable.
func Compute(loop *Loop) {
	loop.count(computingMax)
}

// Poll counts an iteration of a loop that may be waiting for another goroutine or the clock. It yields, as preemption would.
func Poll(loop *Loop) {
	if loop.count(pollingMax); loop.turns%yieldEvery == 0 {
		runtime.Gosched()
	}
}

// count records one iteration. Once the loop reaches its limit for this event, it is treated as waiting, and sleeps
// until the next event or a short timeout.
func (loop *Loop) count(limit int) {
	Turn()
	if loop.event != events {
		loop.event, loop.turns = events, 0
	}
	if loop.hasWaited {
		limit = spinsAtFirst
	}
	if loop.turns++; loop.turns < limit && turns < computingMax {
		return
	}
	// The iterations of a waiting loop don't count against other loops.
	if !loop.hasWaited || turns >= computingMax {
		turns = 0
	}
	loop.hasWaited = true
	preempted()
	// Start the count just below the limit, so that the loop sleeps again after spinsLater iterations.
	loop.event, loop.turns = events, spinsAtFirst-spinsLater
}

// preempted blocks until the next event or a short timeout. Like endless, it must appear in the stack trace.
//
//go:noinline
func preempted() {
	if nextEvent == nil {
		nextEvent = make(chan struct{})
	}
	pause := time.NewTimer(spinPause)
	select {
	case <-nextEvent:
		pause.Stop()
	case <-pause.C:
	}
}

// wakeSpinners begins a new event: it resets the count of iterations, and wakes the waiting loops.
func wakeSpinners() {
	events, turns = events+1, 0
	if nextEvent != nil {
		close(nextEvent)
		nextEvent = nil
	}
}
