package realm

// This file answers the tester's check after a run for likely mistakes that cost no points: misused RPC arguments or
// replies, and leaked goroutines (tester/go/wasm/review.ts).

import (
	"runtime"

	"raftlab/host"
	"raftlab/labrpc"
)

// review is called only after the run (../../review.ts). It reports the doubtful Calls, and returns the number of
// goroutines that may have leaked.
//
//go:wasmexport review
func review() int32 {
	for kind, mistake := range [...]labrpc.Mistake{labrpc.Change, labrpc.UsedReply} {
		if mistake.Field != "" {
			host.Emit(host.Warning, mistake.Line, kind, 0, mistake.File, mistake.Field)
		}
	}
	if isKilled {
		return 0
	}
	return int32(runtime.NumGoroutine() - labrpc.Pending())
}
