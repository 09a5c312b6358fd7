// Package probe reports to the tester what a program does, so that a failure can show its lines, values and waits. Only
// the instrumented build of a submission imports it (adapter/rewrite/branches.go). Nothing here may allocate, read the
// clock or draw a random number, because that build must repeat a run of the graded one.
package probe

import (
	"unsafe"

	"raftlab/goroutine"
)

// The kinds of note, that is, of report to the tester. tester/go/wasm/recorder.ts has the same list.
const (
	ran = iota
	read
	wait
	woke
	enter
	exit
	leave
)

//go:wasmimport raftlab note
//go:noescape
func note(kind, number, goroutine int32, address unsafe.Pointer)

func emitNote(kind, number int32, address unsafe.Pointer) {
	note(kind, number, int32(goroutine.Current()), address)
}

// Ran begins a branch.
func Ran(branch int32) {
	emitNote(ran, branch, nil)
}

// Read returns its argument, after the host has read it from memory.
func Read[T any](probe int32, value T) T {
	emitNote(read, probe, unsafe.Pointer(&value))
	return value
}

// Step reports a probe that has no value. It returns true, so that it can be part of a condition.
func Step(probe int32) bool {
	emitNote(read, probe, nil)
	return true
}

// Wait precedes an operation that may block.
func Wait(probe int32) int32 {
	emitNote(wait, probe, nil)
	return probe
}

// WaitFor precedes an operation that ends with a lock held. The lock is a pointer.
func WaitFor(probe int32, lock any) {
	emitNote(wait, probe, (*[2]unsafe.Pointer)(unsafe.Pointer(&lock))[1])
}

// Woke follows an operation that may block.
func Woke(probe int32) {
	emitNote(woke, probe, nil)
}

// After is Woke for an operation with a result: After(Wait(7), <-ch).
func After[T any](probe int32, result T) T {
	Woke(probe)
	return result
}

// Enter begins a function that may take a lock.
func Enter() {
	emitNote(enter, 0, nil)
}

// Exit precedes each return, break and continue in such a function, and its closing brace.
func Exit(line int32) {
	emitNote(exit, line, nil)
}

// Leave ends such a function, after its own deferred calls.
func Leave() {
	emitNote(leave, 0, nil)
}
