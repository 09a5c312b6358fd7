package realm

import (
	"reflect"
	"strings"
	"sync"

	"raftlab/host"
)

// This file gets a Raft's term while its lock is held. A goroutine may block while it holds the lock, for example to
// wait for votes. GetState then blocks too, but the tester's invariants need to know immediately if the term increased
// or a leader stepped down. So peek unlocks the Raft's locks for one call to GetState.

// locks holds the Raft's locks. It is cleared once a peek has failed.
var locks []reflect.Value

// lockDepth is how deep to search for locks in the Raft and in the structs that it contains or points to.
const lockDepth = 4

func findLocks(v reflect.Value, depth int) {
	switch typ := v.Type(); {
	case typ == reflect.TypeFor[sync.Mutex]() || typ == reflect.TypeFor[sync.RWMutex]():
		locks = append(locks, reflect.NewAt(typ, v.Addr().UnsafePointer()).Elem())
	case depth == 0:
	case typ.Kind() == reflect.Pointer && !v.IsNil():
		findLocks(v.Elem(), depth-1)
	case typ.Kind() == reflect.Struct && strings.HasPrefix(typ.PkgPath(), "submission"):
		for i := range v.NumField() {
			findLocks(v.Field(i), depth-1)
		}
	}
}

// peek calls GetState with the locks released. It trusts only the result "not the leader", because the lock holder may be
// mid-update.
func peek() {
	restore := releaseLocks()
	if restore == nil {
		return
	}
	holdTimers(true)
	defer holdTimers(false)
	isDone := false
	go func() {
		defer func() { _ = recover() }()
		if term, isLeader := raft.GetState(); !isLeader && term >= latest.term && locks != nil {
			latest = state{term, false}
		}
		isDone = true
	}()
	// This returns once the call has finished or is blocked on something else.
	host.Idle()
	if restore(); !isDone {
		locks = nil
	}
}

// holdTimers stops or resumes timers. A goroutine that woke up during a peek could enter a critical section that is occupied.
func holdTimers(isHeld bool) {
	host.Emit(host.HoldTimers, boolToInt(isHeld), 0, 0, "", "")
}

// releaseLocks unlocks all held locks. It returns a function that restores them, or nil if none was held.
func releaseLocks() (restore func()) {
	var held, copies []reflect.Value
	for _, lock := range locks {
		if !lock.IsZero() {
			copied := reflect.New(lock.Type()).Elem()
			copied.Set(lock)
			lock.SetZero()
			held, copies = append(held, lock), append(copies, copied)
		}
	}
	if held == nil {
		return nil
	}
	return func() {
		for i, lock := range held {
			lock.Set(copies[i])
		}
	}
}
