// Package kvtest replaces the course's package kvtest1, and has the parts that a solution may use. The build compiles it with the
// submission, because it needs the submission's package rpc.
package kvtest

import (
	"math/rand/v2"
	"strconv"
	"time"

	"raftlab/kvsrv1/rpc"
	tester "raftlab/tester1"
)

// ElectionTimeout is the time that the course allows for an election.
const ElectionTimeout = time.Second

// IKVClerk is a client of any versioned store.
type IKVClerk interface {
	Get(key string) (string, rpc.Tversion, rpc.Err)
	Put(key, value string, version rpc.Tversion) rpc.Err
}

// TestClerk is the clerk that the tester passes to a lock.
type TestClerk struct {
	IKVClerk
	Clnt *tester.Clnt
}

// RandValue returns a string of random letters with the given length.
func RandValue(length int) string {
	letters := make([]byte, length)
	for i := range letters {
		letters[i] = "Aa"[rand.IntN(2)] + byte(rand.IntN(26))
	}
	return string(letters)
}

// MakeKeys returns the keys k0, k1 and so on.
func MakeKeys(count int) (keys []string) {
	for len(keys) < count {
		keys = append(keys, "k"+strconv.Itoa(len(keys)))
	}
	return keys
}
