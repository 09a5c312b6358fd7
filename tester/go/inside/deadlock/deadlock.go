// Package deadlock replaces github.com/sasha-s/go-deadlock, which students use in place of sync. It detects nothing, because the
// tester itself reports a lock that is never released.
package deadlock

import (
	"io"
	"os"
	"sync"
	"time"
)

// The mutexes are aliases, so that the tester's injected delays and its reports about locks treat them as those of
// sync.
type (
	Mutex   = sync.Mutex
	RWMutex = sync.RWMutex
)

// The real module wraps these types in structs, and a composite literal depends on that.
type (
	Cond      struct{ sync.Cond }
	Locker    struct{ sync.Locker }
	Map       struct{ sync.Map }
	Once      struct{ sync.Once }
	Pool      struct{ sync.Pool }
	WaitGroup struct{ sync.WaitGroup }
)

// NewCond returns a condition of sync, and not a Cond, as the real function does.
func NewCond(lock sync.Locker) *sync.Cond { return sync.NewCond(lock) }

// TimerPoolMode is the type of the option TimerPool.
type TimerPoolMode int

const (
	TimerPoolDefault TimerPoolMode = iota
	TimerPoolEnabled
	TimerPoolDisabled
)

type options struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool

	DeadlockTimeout     time.Duration
	LogBuf              io.Writer
	MaxMapSize          int
	OnPotentialDeadlock func()
	TimerPool           TimerPoolMode
}

// Opts has the real module's options and their defaults. They have no effect.
var Opts = options{
	DeadlockTimeout:     30 * time.Second,
	LogBuf:              os.Stderr,
	MaxMapSize:          1 << 16,
	OnPotentialDeadlock: func() { os.Exit(2) },
}
