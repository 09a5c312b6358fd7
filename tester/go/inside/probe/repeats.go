package probe

import (
	"unsafe"

	"raftlab/goroutine"
	"raftlab/realm"
)

// A loop that spins takes the same branches and reads the same values in each pass, millions of times in a run. So after
// repeatsMax such notes in a row, the rest are left out, until one differs. A change behind a pointer isn't noticed.
const repeatsMax = 32

// latestNote is the latest note of a probe or a branch.
type latestNote struct {
	key, event  int32
	fingerprint uint64
}

var (
	// Indexed by key. If two keys share a place, their notes just don't count as repeats.
	latest [1 << 12]latestNote
	// How many notes in a row have repeated their probe's or branch's latest one in this event.
	repeats int
	// The goroutine of those notes.
	running uintptr
)

// isLeftOut records a note of a probe or a branch, and reports whether the host can do without it.
func isLeftOut(kind, number int32, fingerprint uint64) bool {
	key := 2*number + kind
	now, before := latestNote{key, int32(realm.Event()), fingerprint}, &latest[key&int32(len(latest)-1)]
	if current := goroutine.Current(); *before != now || current != running {
		*before, repeats, running = now, 0, current
		return false
	}
	repeats++
	return repeats > repeatsMax
}

// fingerprintOf hashes a value's own bytes with FNV-1a. It doesn't follow pointers.
func fingerprintOf(value unsafe.Pointer, size uintptr) (hash uint64) {
	if size == 8 {
		return *(*uint64)(value)
	}
	for _, each := range unsafe.Slice((*byte)(value), size) {
		hash = (hash ^ uint64(each)) * 1099511628211
	}
	return hash
}
