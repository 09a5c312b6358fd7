// Package realm runs one server or clerk: it takes the host's events, and calls the submission as the course's tester would.
package realm

import (
	"runtime"
	"runtime/debug"
	"slices"
	_ "unsafe" // for go:linkname

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labrpc"
)

// The kinds of events. ../../protocol.ts has the same list, and says what the numbers and texts of each mean.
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
)

// An endless recursion ends at this size, in bytes.
const stackMax = 1 << 19

// Growing the stack of each new goroutine took a tenth of a run, so goroutines start with this many bytes.
const stackAtFirst = 8 << 10

// If a later Go drops this variable, runs only get slower.
//
//go:linkname startingStackSize runtime.startingStackSize
var startingStackSize uint32

// Boot is what a server is told when it starts.
type Boot struct {
	Peers []*labrpc.ClientEnd
	Me    int
	// The maxraftstate of Lab 3. In Lab 2, the tester's service takes a snapshot at each multiple of this, unless it is 0.
	Limit int
}

// NewServer and NewClerk are set by the package main that the build writes.
var (
	NewServer func(Boot) any
	NewClerk  func([]*labrpc.ClientEnd) Clerk
)

var (
	// Closed when the submission's constructor has returned.
	ready = make(chan struct{})
	// What Kill goes to: the k/v server, or else the Raft.
	server any
	// The numbers of the tester's calls that haven't returned, oldest first.
	pending  []int32
	lastCall int32
	isKilled bool
	// The server was killed, and has no Kill. From 2026 on the course ends its process.
	isGone bool
)

// Expect announces types that the source registers somewhere. The build calls it when the program starts.
func Expect(values []any) {
	for _, each := range values {
		codec.Expect(each)
	}
}

// step handles one event, and runs until every goroutine waits.
// It returns the number of the oldest call of the tester's that hasn't returned, or 0.
//
//go:wasmexport step
func step(kind int32, a, b, c float64) int32 {
	if isGone {
		return 0
	}
	wakeSpinners()
	handle(kind, int(a), int(b), int(c))
	host.Idle()
	if raft != nil && !isKilled {
		tellState()
	}
	if len(pending) == 0 {
		return 0
	}
	return pending[0]
}

func handle(kind int32, a, b, c int) {
	switch kind {
	case bootServer:
		disk.bootState, disk.bootSnapshot, hasLimit = host.Text(0), host.Text(1), c > 0
		boot(func() { server = NewServer(Boot{labrpc.Ends(a), b, c}) })
	case bootClerk:
		boot(func() { clerk = NewClerk(labrpc.Ends(a)) })
	case bootNode:
		disk.bootState, disk.bootSnapshot, hasLimit = host.Text(0), host.Text(1), a > 0
		told := host.Text(2)
		boot(func() { server = BootNode(told) })
	case ask:
		go answer(a, host.Text(0), host.Text(1))
	case request:
		name, args := host.Text(0), host.Text(1)
		go func() {
			<-ready
			labrpc.Serve(a, name, args)
		}()
	case reply:
		labrpc.Settle(a, host.Text(0))
	case start:
		startCommand(host.Text(0))
	case snapshot:
		handDown(a, host.Text(0))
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
	startingStackSize = stackAtFirst
	spawn(func() {
		construct()
		close(ready)
	})
}

func killServer() {
	isKilled = true
	mortal, is := server.(interface{ Kill() })
	if isGone = !is; is {
		spawn(mortal.Kill)
	}
}

// spawn makes a call that must return soon, in a goroutine of its own.
func spawn(call func()) {
	number := begin()
	go func() {
		call()
		end(number)
	}()
}

func begin() int32 {
	lastCall++
	pending = append(pending, lastCall)
	return lastCall
}

func end(number int32) {
	at := slices.Index(pending, number)
	pending = slices.Delete(pending, at, at+1)
}
