// Package labrpc replaces the course's labrpc. It sends calls through the simulated network.
package labrpc

import (
	"bytes"
	"reflect"
	"strings"
	"sync"

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labgob"
)

// The delays of the course's network, in milliseconds.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = LONGDELAY + 100
)

// ClientEnd is the endpoint through which a server or a clerk calls one server.
type ClientEnd struct {
	to        int
	rehearsal *Rehearsal
}

// GroupSizes holds the number of servers in each group of the run.
var GroupSizes []int

// EndOf returns the endpoint of a group's server, or nil if the run has no such server.
func EndOf(group, server int) *ClientEnd {
	if group < 0 || group >= len(GroupSizes) || server < 0 || server >= GroupSizes[group] {
		return nil
	}
	for _, size := range GroupSizes[:group] {
		server += size
	}
	return &ClientEnd{to: server}
}

// Ends returns an endpoint for each server of a cluster.
func Ends(servers int) []*ClientEnd {
	ends := make([]*ClientEnd, servers)
	for i := range ends {
		ends[i] = &ClientEnd{i, Current}
	}
	return ends
}

var (
	mu       sync.Mutex
	lastCall int
	// The pending calls, by number. Each channel receives the reply, or "" if there is none.
	open = map[int]chan string{}
)

// Call sends a request and waits for the reply. It returns false if no reply arrives.
func (e *ClientEnd) Call(method string, args any, reply any) bool {
	return e.call("", 0, method, args, reply)
}

// call implements Call. It also takes the position of the Call in the submission, or an empty file if that isn't known.
func (e *ClientEnd) call(file string, line int, method string, args any, reply any) bool {
	// This blocks forever if the endpoint belongs to a throwaway copy of a client (rehearsal.go).
	e.rehearsal.Admit(method)
	request := encoded(reflect.ValueOf(args))
	// If the lab has its own name for this RPC, the trace uses the lab's names for the method and its fields
	// (names.go).
	method, isListed := toLab(method, e.to)
	if isListed {
		request = translated(request, reflect.TypeOf(args), submission)
	}
	settled := make(chan string, 1)
	mu.Lock()
	lastCall++
	open[lastCall] = settled
	host.Emit(host.Send, lastCall, e.to, 0, method, request)
	mu.Unlock()
	json := <-settled
	if json == "" {
		return false
	}
	if isListed {
		json = translated(json, reflect.TypeOf(reply), lab)
	}
	if file != "" {
		UsedReply.note(file, line, filledField(reflect.ValueOf(reply), filledDepthMax))
	}
	must(codec.Decode(json, "", reflect.ValueOf(reply)))
	return true
}

// Settle completes a call with its reply, or with "" if there is none.
func Settle(call int, reply string) {
	mu.Lock()
	settled := open[call]
	delete(open, call)
	mu.Unlock()
	settled <- reply
}

// handlers caches this server's RPC handlers, by names such as Raft.RequestVote.
var handlers = map[string]reflect.Value{}

// Offer exposes a receiver's methods as RPCs, if they have the signature of a handler.
func Offer(class string, receiver any) {
	value := reflect.ValueOf(receiver)
	receivers[class] = value
	if value.Kind() == reflect.Pointer {
		host.PointTo(class, value.Pointer(), reflect.ValueOf(value.Type()).Pointer())
	}
}

var receivers = map[string]reflect.Value{}

func handlerOf(method string) (handler reflect.Value, is bool) {
	mu.Lock()
	defer mu.Unlock()
	if handler, is = handlers[method]; is {
		return handler, true
	}
	class, name, _ := strings.Cut(method, ".")
	if receiver, is := receivers[class]; is {
		handler = receiver.MethodByName(name)
	}
	if !handler.IsValid() {
		return handler, false
	}
	if typ := handler.Type(); typ.NumIn() != 2 || typ.In(1).Kind() != reflect.Pointer || typ.NumOut() != 0 {
		return handler, false
	}
	handlers[method] = handler
	return handler, true
}

// Serve handles one request, and sends the reply when the handler returns.
func Serve(request int, method, json string) {
	method, isListed := fromLab(method)
	handler, is := handlerOf(method)
	if !is {
		host.Tell(host.NoHandler, `called "`+method+`", but there is no such handler. `+
			"A handler's name must start with a capital letter. It must take the arguments and a pointer to the reply, and return nothing")
		return
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	if isListed {
		json = translated(json, args.Type(), lab)
	}
	must(codec.Decode(json, "", args))
	handler.Call([]reflect.Value{args.Elem(), reply})
	if json = encoded(reply); isListed {
		json = translated(json, reply.Type(), submission)
	}
	host.Emit(host.Answer, request, 0, 0, json, "")
}

// Marshall encodes a value with labgob.
func Marshall(value any) []byte {
	var written bytes.Buffer
	must(labgob.NewEncoder(&written).Encode(value))
	return written.Bytes()
}

// Unmarshall decodes the output of Marshall.
func Unmarshall(written []byte, pointer any) {
	must(labgob.NewDecoder(bytes.NewBuffer(written)).Decode(pointer))
}

func encoded(value reflect.Value) string {
	json, err := codec.Encode(make([]byte, 0, 160), value)
	must(err)
	return host.View(json)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
