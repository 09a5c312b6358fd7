// Package service runs the servers and clients of a lab's service. The lab lists them in a table, which the build writes into the
// main package (tester/go/main-package.ts).
package service

import (
	"encoding/json"
	"reflect"
	"slices"
	"strconv"

	"raftlab/host"
	"raftlab/labrpc"
	"raftlab/realm"
)

// Node holds the startup parameters of a server or a client. tester/go/wasm/protocol.ts creates it.
type Node struct {
	// The lab's name for the node's class.
	Class string
	// All groups of the run, in order. If the scenario has no groups, one group holds all servers.
	Groups []Group
	// A server's group, its number within the group, and its maxraftstate. Me is -1 for a client.
	Group, Me, Limit int
	// A client's number among the clients, and this boot's number among all boots of the run.
	Client, Serial int
	// The class of each client that has booted before this one.
	Earlier []string
}

// Group is a set of consecutive servers of one class.
type Group struct {
	Name, Class string
	Size        int
	// True if the group's servers have no Raft.
	IsPlain bool
}

// Self describes the node that this instance runs.
var Self Node

// ServersShareGlobals is true if the submission's edition runs all servers in one process, which outlives their restarts.
var ServersShareGlobals bool

// Constructor pairs a class with the function that creates its nodes.
type Constructor struct {
	Class    string
	Function any
}

// Run registers these classes with the realm. A server's constructor gets the matching values from serverArguments.
func Run(constructors []Constructor, serverArguments func(Node) []any) {
	realm.Ask = ask
	realm.BootNode = func(nodeJSON string) any {
		loadSelf(nodeJSON)
		construct := constructorOf(Self.Class, constructors)
		switch {
		case construct == nil:
			host.Tell(host.Breach, "this test needs a package that is missing, or that doesn't compile")
		case Self.Me >= 0:
			// In the course, these servers would take ids from the same global counters, so give this boot its own
			// range.
			if ServersShareGlobals && !Self.Groups[Self.Group].IsPlain {
				realm.FindCounters().Spread(Self.Serial)
			}
			return offer(Call(construct, serverArguments(Self)...))
		default:
			makeClient(constructors)
		}
		return nil
	}
}

// constructorOf returns nil if the build has left the class out.
func constructorOf(class string, all []Constructor) any {
	for _, each := range all {
		if each.Class == class {
			return each.Function
		}
	}
	return nil
}

// makeClient creates this client. To keep ids unique that come from globals, it first repeats the constructors of the
// earlier clients, and afterward shifts the global counters to this boot's own range.
func makeClient(all []Constructor) {
	counters := realm.FindCounters()
	realm.Predecessors(len(Self.Earlier), func(i int) { Call(constructorOf(Self.Earlier[i], all)) })
	client = reflect.ValueOf(Call(constructorOf(Self.Class, all)))
	counters.Spread(Self.Serial)
}

func loadSelf(nodeJSON string) {
	must(json.Unmarshal([]byte(nodeJSON), &Self))
	for _, group := range Self.Groups {
		labrpc.GroupSizes = append(labrpc.GroupSizes, group.Size)
		labrpc.Names.Classes = append(labrpc.Names.Classes, slices.Repeat([]string{group.Class}, group.Size)...)
	}
}

// Peers returns the servers of this server's group.
func Peers() []*labrpc.ClientEnd {
	ends := make([]*labrpc.ClientEnd, Self.Groups[Self.Group].Size)
	for i := range ends {
		ends[i] = labrpc.EndOf(Self.Group, i)
	}
	return ends
}

// Call calls a function of the submission, and returns its first result. The parameters differ between editions, so each
// parameter gets the first unused value of its type, or the zero value if there is none.
func Call(function any, values ...any) any {
	callee := reflect.ValueOf(function)
	count := callee.Type().NumIn()
	if callee.Type().IsVariadic() {
		count--
	}
	args := make([]reflect.Value, count)
	for i := range args {
		args[i] = take(values, callee.Type().In(i))
		if connection, is := args[i].Interface().(interface{ RaftlabConnect() }); is && args[i].Kind() == reflect.Pointer && !args[i].IsNil() {
			connection.RaftlabConnect()
		}
	}
	if results := callee.Call(args); len(results) > 0 {
		return results[0].Interface()
	}
	return nil
}

// take returns the first value that fits a type, and removes it from values. If none fits, it returns the zero value.
func take(values []any, typ reflect.Type) reflect.Value {
	for i, value := range values {
		if value != nil && reflect.TypeOf(value).AssignableTo(typ) {
			values[i] = nil
			return reflect.ValueOf(value)
		}
	}
	return reflect.Zero(typ)
}

// receivers holds the components of one server that have a Kill method.
type receivers []interface{ Kill() }

func (all receivers) Kill() {
	for _, each := range all {
		each.Kill()
	}
}

// offer registers each value that a server's constructor returned as an RPC receiver, under the name of its type.
func offer(made any) any {
	var killable receivers
	var raft any
	for _, each := range elementsOf(made) {
		name := reflect.Indirect(reflect.ValueOf(each)).Type().Name()
		labrpc.Offer(name, each)
		if realm.IsRaft(each) && (raft == nil || name == "Raft") {
			raft = each
		}
		if part, is := each.(interface{ Kill() }); is {
			killable = append(killable, part)
		}
	}
	if !Self.Groups[Self.Group].IsPlain {
		realm.Hold(raft)
	}
	// Starting in 2026, the course kills a server by terminating its process.
	if _, is := raft.(interface{ Kill() }); !is {
		return nil
	}
	return killable
}

func elementsOf(made any) (elements []any) {
	list := reflect.ValueOf(made)
	if list.Kind() != reflect.Slice {
		list = reflect.ValueOf([]any{made})
	}
	for i := range list.Len() {
		if each := list.Index(i).Interface(); each != nil && reflect.Indirect(reflect.ValueOf(each)).IsValid() {
			elements = append(elements, each)
		}
	}
	return elements
}

var client reflect.Value

// ask calls the named client method with a JSON list of arguments. It returns the result as JSON, or "" if there is none.
func ask(name, list string) string {
	method := client.MethodByName(name)
	if !method.IsValid() {
		panic("the lab's client has no method " + strconv.Quote(name))
	}
	args, pointers := make([]reflect.Value, method.Type().NumIn()), []any{}
	for i := range args {
		pointer := reflect.New(method.Type().In(i))
		args[i], pointers = pointer.Elem(), append(pointers, pointer.Interface())
	}
	must(json.Unmarshal([]byte(list), &pointers))
	results := method.Call(args)
	if len(results) == 0 {
		return ""
	}
	text, err := json.Marshal(results[0].Interface())
	must(err)
	return string(text)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
