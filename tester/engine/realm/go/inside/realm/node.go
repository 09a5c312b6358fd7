package realm

import (
	"reflect"

	"raftlab/host"
)

// Package service sets these two functions if the lab defines its service in a table.
var (
	// BootNode creates a server or a client, and returns the receiver of Kill.
	BootNode func(nodeJSON string) any
	// Ask runs a client's operation.
	Ask func(name, args string) string
)

func answer(number int, name, args string) {
	<-ready
	if result := Ask(name, args); result != "" {
		host.Emit(host.DoneWithValue, number, 0, 0, result, "")
	} else {
		host.Emit(host.Done, number, 0, 0, "", "")
	}
}

// counters holds pointers to the global counters from which clients take their ids.
var counters []any

// Counter registers a pointer to a global id counter. The build calls it when the program starts.
func Counter(pointer any) {
	counters = append(counters, pointer)
}

// SpreadCounters offsets the counters, so that each client has its own range of a million ids.
func SpreadCounters(client int) {
	for _, pointer := range counters {
		counter := reflect.ValueOf(pointer).Elem()
		if counter.Type().PkgPath() == "sync/atomic" {
			// An atomic type stores its value in its last field.
			field := counter.Field(counter.NumField() - 1)
			counter = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
		}
		if first := int64(client) * 1_000_000; counter.CanInt() {
			counter.SetInt(counter.Int() + first)
		} else if counter.CanUint() {
			counter.SetUint(counter.Uint() + uint64(first))
		}
	}
}

// IsRaft reports whether a value has the methods that every edition's Raft has.
func IsRaft(value any) bool {
	_, is := value.(peer)
	return is
}

// Hold registers the Raft that a service runs on.
func Hold(made any) {
	if made == nil || !isWatching {
		host.Tell(host.Breach, "the server's constructor must call raft.Make, and return that Raft among its services")
		return
	}
	adopt(made)
}
