// Statements that are hard to instrument. frames.long.test.ts adds this file to the reference, and the file runs at each boot.
package raft

import (
	"sync"
	"time"
)

type mood int

const (
	calm mood = iota
	cross
)

type flag bool

type guarded struct {
	count int
	sync.RWMutex
	grid [2][2]int
}

var hook = func(n int) (doubled int) { doubled = 2 * n; return }

func pair() (int, flag) { return 1, true }

func sign(n int) int {
	if n < 0 { return -1 } else if n > 0 { return 1 } else { panic("zero") }
}

func never(ch chan int) int {
	select {}
}

func awkward(ch chan int, held interface{}) {
	g, table, state := &guarded{}, map[string][]int{"a": {1}}, cross
	g.Lock(); g.grid[1][g.count]++; g.Unlock()
	seen, order := map[struct{ a, b int }]bool{}, []int{0}
	seen[struct{ a, b int }{1, 2}] = true; order[order[0]] = 5
	if n, is := pair(); is { g.count += hook(sign(n)) << uint(n) }
	if list, has := table["a"]; has && len(list) == 1 {} else if state == calm {}
	switch value := held.(type) {
	case nil:
	case string:
		_ = value
	}
	switch {
	case state == cross:
		fallthrough
	default:
	}
again:
	if g.count--; g.count > 0 { goto again }
	go func() { defer close(ch); for i := 0; i < 3; i++ { ch <- i; time.Sleep(time.Millisecond) } }()
	if _, isOpen := <-ch; !isOpen { never(ch) }
outer:
	for n := range ch {
		for range g.grid { if n == 1 { continue outer }; continue }
	}
	for range ch {}
	select {
	case n, isOpen := <-ch:
		_, _ = n, isOpen
	case <-time.After(time.Second):
	}
}
