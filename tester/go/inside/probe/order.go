package probe

// This file lets the tester choose which goroutine runs next (tester/go/wasm/schedule.ts). After linking,
// tester/go/wasm/runtime-notes.ts puts findInOrder in the place of the runtime's findRunnable, and that in the place of
// the empty function here.

import "runtime"

//go:wasmimport raftlab choose
func choose(runnable uint32) uint32

// kept makes the linker keep a function that nothing calls yet.
var kept any

func init() {
	kept = findInOrder
	// The first collection interrupts the goroutine that causes it, so get it over with.
	runtime.GC()
}

func findInOrder() (goroutine uintptr, inheritsTime, wakesProcessor bool) {
	chosen := choose(0)
	for chosen == 0 {
		goroutine, inheritsTime, wakesProcessor = findRunnable()
		chosen = choose(uint32(goroutine))
	}
	return uintptr(chosen), inheritsTime, wakesProcessor
}

//go:noinline
func findRunnable() (goroutine uintptr, inheritsTime, wakesProcessor bool) { return }
