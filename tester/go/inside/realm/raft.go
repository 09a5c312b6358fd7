package realm

// This file makes the tester's calls to the submission's Raft: Start when the tester submits a command, and GetState
// after every event. Each runs in a goroutine, because it may block on the Raft's lock.

import (
	"reflect"
	"strconv"
	"strings"
	"time"

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labrpc"
)

// peer holds the methods that a Raft has in every edition of the course.
type peer interface {
	Start(command any) (int, int, bool)
	GetState() (int, bool)
}

type state struct {
	term     int
	isLeader bool
}

var (
	raft peer
	// The same Raft with its own type, which may have further methods.
	ownRaft any
	// The latest result of GetState, and the latest result reported to the host.
	latest, reported = state{term: -1}, state{term: -1}
	// The number of the pending call to GetState, or 0.
	pendingGetState  int32
	getStateRequests = make(chan struct{}, 1)
)

// registerRaft makes a new Raft known to the tester: it offers the Raft's RPC handlers, reports its memory layout,
// finds its locks, and starts the goroutine that calls GetState on request.
func registerRaft(made any) {
	ownRaft = made
	raft, _ = as[peer](made)
	// For a skeleton with other method names, the build wraps the Raft in an adapter. The handlers and the locks are in
	// the wrapped value.
	if adapter, is := made.(interface{ RaftlabAdapts() any }); is {
		made = adapter.RaftlabAdapts()
	}
	labrpc.Offer("Raft", made)
	reportLayout(made)
	if reflect.TypeOf(made).Kind() == reflect.Pointer {
		findLocks(reflect.ValueOf(made), lockDepth)
	}
	go func() {
		for range getStateRequests {
			Pass(testerCalls)
			before := latest
			term, isLeader := raft.GetState()
			if term < 0 && Skeleton.AllowsNegativeTerms {
				term = 0
			} else if term < 0 {
				host.Tell(host.Breach, "GetState's term must be at least 0, but is "+strconv.Itoa(term))
			}
			// If the call was blocked, a peek, which calls GetState with the locks released (peek.go), may have seen a
			// later term in the meantime.
			if latest == before || term >= latest.term {
				latest = state{term, isLeader}
			}
			endPendingCall(pendingGetState)
			pendingGetState = 0
		}
	}()
}

// getStateCallsMax is the maximum number of calls to GetState after one event. Reading the clock advances it, so a
// timer may fire during a call. If that causes effects, the result may be stale, and GetState is called again.
const getStateCallsMax = 4

// reportState calls GetState after an event, and reports the result if it has changed. The argument is true if the
// event ended a stall (an injected delay of a goroutine) while a call to GetState was pending.
func reportState(endedStallDuringCall bool) {
	if endedStallDuringCall && pendingGetState == 0 {
		// The stalled call has just returned, and the tester's invariants must see its result. That result may be
		// outdated, so this timer causes another event and another call.
		time.AfterFunc(time.Millisecond, func() {})
		host.Idle()
	} else {
		askForState()
	}
	if latest != reported {
		reported = latest
		host.Emit(host.State, latest.term, boolToInt(latest.isLeader), 0, "", "")
	}
}

// askForState calls GetState until a call passes without any effect, such as a message or a save. If a call blocks, it
// tries a peek instead.
func askForState() {
	for tries, emitted := 0, -1; pendingGetState == 0 && emitted != host.Emitted && tries < getStateCallsMax; tries++ {
		emitted, pendingGetState = host.Emitted, beginPendingCall()
		getStateRequests <- struct{}{}
		host.Idle()
	}
	// A stalled goroutine may be anywhere in its critical section, so a peek could see any state.
	if pendingGetState != 0 && len(stalled) == 0 {
		mayStall = false
		peek()
	}
}

// startCommand calls Start. The host waits for the result before it submits the next command.
func startCommand(json string) {
	spawn(func() {
		<-ready
		Pass(testerCalls)
		index, term, isLeader := raft.Start(codec.Numbered(commandOf(json)))
		if isLeader && index < 1 {
			host.Tell(host.Breach, Skeleton.Start+"'s index must be at least 1, but is "+strconv.Itoa(index))
		}
		host.Emit(host.Started, max(index, -1), max(term, -1), boolToInt(isLeader), "", "")
	})
}

// callMethod calls a Raft method that has no result. The event's strings are the method's name and the JSON of each argument.
func callMethod(count int) {
	name, texts := host.Text(0), make([]string, count)
	for i := range texts {
		texts[i] = host.Text(i + 1)
	}
	spawn(func() {
		<-ready
		found := reflect.ValueOf(ownRaft).MethodByName(name)
		if args, fit := argumentsFor(found, texts); fit {
			found.Call(args)
		} else {
			host.Tell(host.Breach, "Raft has no method "+name+" that takes ("+strings.Join(texts, ", ")+")")
		}
	})
}

func argumentsFor(function reflect.Value, texts []string) (args []reflect.Value, fit bool) {
	if !function.IsValid() || function.Type().NumIn() != len(texts) {
		return nil, false
	}
	for i, json := range texts {
		arg := reflect.New(function.Type().In(i))
		if codec.Decode(json, "", arg) != nil {
			return nil, false
		}
		args = append(args, arg.Elem())
	}
	return args, true
}

// The course's commands are ints and strings. Any other JSON value is passed as a string with this prefix.
const otherJSON = "json:"

// commandOf converts the JSON of one of the tester's commands to the value that Start gets. jsonOf is its inverse.
func commandOf(json string) any {
	var command any
	if codec.Decode(json, "", reflect.ValueOf(&command)) != nil || command == nil {
		return otherJSON + json
	}
	// A string also gets the prefix if jsonOf couldn't restore it otherwise. That includes the empty string for a Raft
	// whose commands are ints, because the codec would take it for a zero.
	text, is := codec.Unnumbered(command).(string)
	if is && (strings.HasPrefix(text, otherJSON) || jsonOf(text) != json || text == "" && codec.NumbersCommands) {
		return otherJSON + json
	}
	return command
}

func jsonOf(command any) string {
	command = codec.Unnumbered(command)
	// Only a bare Raft, with no service on top, has commands that come from commandOf.
	if text, is := command.(string); is && NewClerk == nil && Ask == nil && strings.HasPrefix(text, otherJSON) {
		return text[len(otherJSON):]
	}
	json, err := codec.EncodeAny(nil, command)
	if err != nil {
		host.Warn("A command can't be sent or saved: " + err.Error() + ". Register its type with labgob.Register.")
		return string(codec.Quote(nil, reflect.TypeOf(command).String()))
	}
	return host.View(json)
}

func boolToInt(is bool) int {
	if is {
		return 1
	}
	return 0
}
