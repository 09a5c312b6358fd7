package realm

import (
	"context"
	"io"
	"os"
)

// The build substitutes these functions for standard library functions that would block an event forever, or that need `go test`.

// Notify replaces signal.Notify. No signal is ever delivered.
func Notify(chan<- os.Signal, ...os.Signal) {}

// NotifyContext replaces signal.NotifyContext.
func NotifyContext(parent context.Context, _ ...os.Signal) (context.Context, context.CancelFunc) {
	return context.WithCancel(parent)
}

// StartProfile replaces pprof.StartCPUProfile and trace.Start. It records nothing.
func StartProfile(io.Writer) error { return nil }

// NoFlag replaces testing.Verbose and testing.Short.
func NoFlag() bool { return false }
