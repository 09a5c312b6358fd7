package realm

// This file simulates a slow service, a fault in which the reader of applyCh stops reading for a while.

import "time"

// The reader of applyCh is slow until this time. It is zero if the reader isn't slow, which avoids a clock read that would
// advance the time.
var slowUntil time.Time

func slowDown(leftUs int) {
	slowUntil = time.Now().Add(time.Duration(leftUs) * time.Microsecond)
}

// waitIfSlow blocks the reader of applyCh while the service is slow, and reports whether it was slow.
func waitIfSlow() bool {
	if slowUntil.IsZero() {
		return false
	}
	time.Sleep(time.Until(slowUntil))
	slowUntil = time.Time{}
	return true
}
