package realm

// This file drives the key/value store of Lab 3: it creates a clerk and runs its operations, and registers a server for
// RPCs.

import (
	"reflect"
	"strings"

	"raftlab/host"
	"raftlab/labrpc"
)

// Clerk is a client of Lab 3.
type Clerk interface {
	Get(key string) string
	Put(key, value string)
	Append(key, value string)
}

var (
	clerk Clerk
	// hasLimit is true if the service has a maxraftstate, and therefore takes snapshots.
	hasLimit bool
)

// makeClerk creates the clerk with the number client. It first repeats the constructors of the earlier clerks, and then
// shifts the global counters to the range of this boot, whose number is serial. Both keep ids unique (predecessors.go
// and counters.go).
func makeClerk(servers, client, serial int) {
	counters := FindCounters()
	Predecessors(client, func(int) { NewClerk(labrpc.Ends(servers)) })
	clerk, _ = as[Clerk](NewClerk(labrpc.Ends(servers)))
	counters.Spread(serial)
}

// operate runs one operation once the clerk's constructor has returned, and reports the result under the operation's
// number.
func operate(number int, op, key, value string) {
	<-ready
	switch op {
	case "get":
		host.Emit(host.DoneWithValue, number, 0, 0, strings.ToValidUTF8(clerk.Get(key), "\uFFFD"), "")
		return
	case "put":
		clerk.Put(key, value)
	case "append":
		clerk.Append(key, value)
	}
	host.Emit(host.Done, number, 0, 0, "", "")
}

// KVServer registers a Lab 3 server and its Raft as RPC receivers.
func KVServer(made any) any {
	// isWatching shows that Raft's constructor has run (relay.go).
	if found := raftIn(reflect.Indirect(reflect.ValueOf(made))); found != nil && isWatching {
		registerRaft(found)
	} else {
		host.Tell(host.Breach, "StartKVServer must call raft.Make, and keep the Raft in the field rf")
	}
	labrpc.Offer(reflect.Indirect(reflect.ValueOf(made)).Type().Name(), made)
	return made
}

// raftIn returns the server's rf field, as the course's tester does. If there is none, it returns any field that holds a Raft.
func raftIn(server reflect.Value) (found any) {
	if server.Kind() != reflect.Struct || !server.CanAddr() {
		return nil
	}
	for _, each := range reflect.VisibleFields(server.Type()) {
		field, err := server.FieldByIndexErr(each.Index)
		if err != nil || field.IsZero() {
			continue
		}
		value := reflect.NewAt(each.Type, field.Addr().UnsafePointer()).Elem().Interface()
		if IsRaft(value) && (found == nil || each.Name == "rf") {
			found = value
		}
	}
	return found
}
