// Package realm runs one server or clerk. It receives the host's events, and calls the submission as the course's tester would.
package realm

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	_ "unsafe" // for go:linkname

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labrpc"
)

// The event kinds. tester/go/wasm/protocol.ts has the same list, and defines the arguments of each kind.
const (
	bootServer = iota
	bootClerk
	request
	reply
	wake
	start
	snapshot
	kill
	operation
	dump
	slow
	method
	bootNode
	ask
	unstall
)

// stackMax is the stack size at which endless recursion is stopped, in bytes.
const stackMax = 1 << 19

// initialStackSize is the initial stack size of a goroutine. With Go's default, growing stacks takes a tenth of a run's
// time.
const initialStackSize = 8 << 10

// If a later Go version removes this variable, runs get slower but still work.
//
//go:linkname startingStackSize runtime.startingStackSize
var startingStackSize uint32

// Boot holds a server's startup parameters.
type Boot struct {
	Peers []*labrpc.ClientEnd
	Me    int
	// In Lab 3, the maxraftstate. In Lab 2, the number of entries between the tester's snapshots, or 0 for none.
	Limit int
}

// Skeleton holds what differs between the courses (tester/go/skeletons/). The main package sets it.
var Skeleton = struct {
	// The names of the method for a new command, of the message type, and of its field for a command's index.
	Start, Message, Index string
	AllowsNegativeTerms   bool
	InstallsAtOnce        bool
}{Start: "Start", Message: "ApplyMsg", Index: "CommandIndex"}

// NewServer and NewClerk are set by the main package that the build generates.
var (
	NewServer func(Boot) any
	NewClerk  func([]*labrpc.ClientEnd) any
)

var (
	// Closed when the submission's constructor has returned.
	ready         = make(chan struct{})
	isConstructed bool
	// The receiver of Kill: the key/value server if there is one, and otherwise the Raft.
	server any
	// The numbers of the tester's calls that haven't returned, oldest first.
	pending  []int32
	lastCall int32
	isKilled bool
	// True if the server was killed but has no Kill method. Starting in 2026, the course terminates the process instead.
	isGone bool
)

// Expect declares the types that the source code registers anywhere. The build calls it when the program starts.
func Expect(values []any) {
	for _, each := range values {
		codec.Expect(each)
	}
}

// step handles one event, and runs until every goroutine is blocked. The meaning of a, b and c depends on the kind. If
// withStalls is set, the host may delay goroutines at their scheduling points (stalls.go).
// It returns the number of the tester's oldest pending call, or 0.
//
//go:wasmexport step
func step(kind int32, a, b, c float64, withStalls bool) int32 {
	if isGone {
		return 0
	}
	mayStall = withStalls
	wasGetStatePending := pendingGetState != 0
	wakeSpinners()
	handle(kind, int(a), int(b), int(c))
	host.Idle()
	if raft != nil && !isKilled {
		reportState(kind == unstall && wasGetStatePending)
	}
	if len(pending) == 0 {
		return 0
	}
	return pending[0]
}

// handle starts the work of one event. It reads the event's string arguments with host.Text.
func handle(kind int32, a, b, c int) {
	switch kind {
	case bootServer:
		// Here a is the number of servers, b this server's index, and c the Limit of Boot. The serial numbers this boot
		// within the run, and selects its range of ids (counters.go).
		disk.bootState, disk.bootSnapshot, hasLimit = host.Text(0), host.Text(1), c > 0
		serial, _ := strconv.Atoi(host.Text(2))
		FindCounters().Spread(serial)
		boot(func() { server = NewServer(Boot{labrpc.Ends(a), b, c}) })
	case bootClerk:
		boot(func() { makeClerk(a, b, c) })
	case bootNode:
		disk.bootState, disk.bootSnapshot, hasLimit = host.Text(0), host.Text(1), a > 0
		nodeJSON := host.Text(2)
		boot(func() { server = BootNode(nodeJSON) })
	case ask:
		go answer(a, host.Text(0), host.Text(1))
	case request:
		name, args := host.Text(0), host.Text(1)
		go func() {
			<-ready
			Pass(testerCalls)
			labrpc.Serve(a, name, args)
		}()
	case reply:
		labrpc.Settle(a, host.Text(0))
	case start:
		startCommand(host.Text(0))
	case snapshot:
		giveSnapshot(a, host.Text(0))
	case unstall:
		endStall(a)
	case slow:
		slowDown(a)
	case kill:
		killServer()
	case method:
		callMethod(a)
	case operation:
		go operate(a, host.Text(0), host.Text(1), host.Text(2))
	case dump:
		stacks := make([]byte, 1<<20)
		host.Tell(host.Goroutines, host.View(stacks[:runtime.Stack(stacks, true)]))
	}
}

func boot(construct func()) {
	debug.SetMaxStack(stackMax)
	startingStackSize = initialStackSize
	spawn(func() {
		construct()
		isConstructed = true
		close(ready)
	})
}

func killServer() {
	isKilled = true
	killable, is := as[interface{ Kill() }](server)
	if isGone = !is; is {
		spawn(killable.Kill)
	}
}

// spawn runs a tester call in its own goroutine, and tracks it as pending so that a deadlock can be detected.
func spawn(call func()) {
	number := beginPendingCall()
	go func() {
		call()
		endPendingCall(number)
	}()
}

func beginPendingCall() int32 {
	lastCall++
	pending = append(pending, lastCall)
	return lastCall
}

func endPendingCall(number int32) {
	at := slices.Index(pending, number)
	pending = slices.Delete(pending, at, at+1)
}
