// Package ids has many ways to make ids that are unique within one process. ids.long.test.ts reads what it prints.
package ids

import (
	"fmt"
	"math/big"
	"sync"
	"sync/atomic"
)

type source struct {
	sync.Mutex
	last uint32
}

func (s *source) next() uint32 {
	s.Lock()
	defer s.Unlock()
	id := s.last
	s.last = id + 1
	return id
}

type serial int16

func (s *serial) next() serial {
	*s++
	return *s
}

func from(first int) func() int {
	return func() int { first++; return first }
}

func after(id int) int { return 1 + id }

func bump(counter *int, by int) int {
	*counter += by
	return *counter
}

var (
	sum, helped, pointed, falling int
	swapped, added                int64
	float                         float64
	typed                         atomic.Uint64
	embedded                      struct{ atomic.Int32 }
	named                         serial
	allocated                     = new(int)
	hidden                        = interface{ next() uint32 }(&source{})
	parameter                     = from(100)
	closure                       = func() func() int {
		var last int
		return func() int { last += 2; return last }
	}()
)

var (
	starts, limit int64 = 0, 100_000
	taken         map[int64]bool
)

// guarded checks for its first use, an overflow and a limit.
func guarded() int64 {
	if 0 == atomic.LoadInt64(&starts) {
		taken = map[int64]bool{}
	}
	id := atomic.AddInt64(&starts, 1)
	if starts <= 0 || id >= limit-1 {
		panic("out of ids")
	}
	taken[id] = true
	return id
}

// PrintNumbers prints an id from each source that works anywhere.
func PrintNumbers() {
	sum = sum + 1
	helped = after(helped)
	falling--
	float++
	*allocated++
	old := atomic.LoadInt64(&swapped)
	atomic.CompareAndSwapInt64(&swapped, old, old+1)
	fmt.Println("numbers", sum, helped, falling, float, *allocated, old, bump(&pointed, 1), atomic.AddInt64(&added, 1),
		typed.Add(1), embedded.Add(1), named.next(), hidden.next(), parameter(), closure(), guarded())
}

var (
	text      string
	list      []bool
	byKind    = map[string]int{}
	large     big.Int
	slot      int
	slots     [1000]bool
	lazy      = sync.OnceValue(func() *source { return new(source) })
	generated = make(chan int)
)

func init() {
	go func() {
		for id := 0; ; id++ {
			generated <- id
		}
	}()
}

// Exotic returns an id from each source that works only in a client's constructor.
func Exotic() string {
	id := <-generated
	text += "i"
	list = append(list, true)
	byKind["client"]++
	slot++
	slots[slot] = true
	return fmt.Sprintln("exotic", id, text, len(list), byKind["client"], large.Add(&large, big.NewInt(1)), slot, lazy().next())
}
