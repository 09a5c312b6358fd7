// Package goroutine tells goroutines apart. Go's own way is to print a stack trace, which is too slow to do at every lock.
package goroutine

// Current returns a number that no other running goroutine has. A later goroutine may get the same number.
func Current() uintptr
