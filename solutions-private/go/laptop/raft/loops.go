package raft

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// compute checks that a long computation takes no virtual time.
func compute() {
	from := time.Now()
	steps := 0
	for steps < 1_000_000 {
		steps++
	}
	var mu sync.Mutex
	for {
		mu.Lock()
		steps--
		mu.Unlock()
		if steps == 980_000 {
			break
		}
	}
	var isSet atomic.Bool
	go isSet.Store(true)
	for !isSet.Load() {
	}
	check(time.Since(from) < time.Millisecond, "computing took ", time.Since(from))
}

// spin checks that busy-waiting loops terminate.
func spin() {
	const pause = 10 * time.Millisecond
	from := time.Now()
	for turns := 0; time.Since(from) < pause; turns++ {
	}
	var isSet atomic.Bool
	time.AfterFunc(pause, func() { isSet.Store(true) })
again:
	if !isSet.Load() {
		runtime.Gosched()
		goto again
	}
	isDone := false
	time.AfterFunc(pause, func() { isDone = true })
	for !isDone {
	}
	println("spun")
}
