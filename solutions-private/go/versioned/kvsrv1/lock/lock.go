// Package lock is a lock in one key of a versioned store. The key's value is the id of the holder.
package lock

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
)

const (
	// free is also the value that a clerk returns for a missing key.
	free = ""
	// lookPause is the polling interval for a lock that another client holds.
	lookPause = 50 * time.Millisecond
)

// Lock is one client's handle on a named lock.
type Lock struct {
	ck   kvtest.IKVClerk
	name string
	id   string
	// The version of the key while this client holds the lock.
	heldVersion rpc.Tversion
}

// MakeLock returns a handle with a unique id.
func MakeLock(ck kvtest.IKVClerk, name string) *Lock {
	return &Lock{ck: ck, name: name, id: kvtest.RandValue(16)}
}

// Acquire returns when this client holds the lock. Only a read decides that, so ErrMaybe needs no handling.
func (lk *Lock) Acquire() {
	for {
		holder, version, _ := lk.ck.Get(lk.name)
		switch holder {
		case lk.id:
			lk.heldVersion = version
			return
		case free:
			lk.ck.Put(lk.name, lk.id, version)
		default:
			time.Sleep(lookPause)
		}
	}
}

// Release frees the lock. Only the holder writes a held lock, so ErrMaybe means that an earlier attempt has freed it.
func (lk *Lock) Release() {
	lk.ck.Put(lk.name, free, lk.heldVersion)
}
