package realm

// This file locates the Go runtime's random state in memory. The tester copies that state into the instrumented
// instance of a server, so that its selects choose the same cases (tester/go/wasm/instrumented-copy.ts).

import "unsafe"

//go:linkname onlyThread runtime.m0
var onlyThread uint64

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

// threadBefore is a copy of the runtime's record of the thread, which is smaller than this.
var threadBefore [512]uint64

// findRandomState returns the address of the state from which a select chooses among its ready cases, or 0. The place
// depends on the version of Go, so it draws a number, finds the word that has changed, and restores it.
//
//go:wasmexport findRandomState
func findRandomState() uint32 {
	thread := unsafe.Slice(&onlyThread, len(threadBefore))
	copy(threadBefore[:], thread)
	cheaprand()
	for i := range thread {
		if thread[i] != threadBefore[i] {
			thread[i] = threadBefore[i]
			return uint32(uintptr(unsafe.Pointer(&thread[i])))
		}
	}
	return 0
}
