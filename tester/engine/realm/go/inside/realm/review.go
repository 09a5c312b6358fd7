package realm

import (
	"runtime"

	"raftlab/host"
	"raftlab/labrpc"
)

// review is called only after the run (../../review.ts). It reports a Call whose arguments changed, and returns the number of
// goroutines that may have leaked.
//
//go:wasmexport review
func review() int32 {
	if change := labrpc.Change; change.Field != "" {
		host.Emit(host.Warning, change.Line, 0, 0, change.File, change.Field)
	}
	if isKilled {
		return 0
	}
	return int32(runtime.NumGoroutine() - labrpc.Pending())
}
