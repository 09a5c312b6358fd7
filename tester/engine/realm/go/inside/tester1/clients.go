package tester

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"time"

	"raftlab/host"
	"raftlab/labrpc"
)

// Clnt is a client's way to the servers.
type Clnt struct {
	// The number of ErrWrongGroup replies since the last result.
	refusals int
}

// TesterClnt is a server's way to the tester of 2026. Only the course's own code uses it.
type TesterClnt struct{}

// Call sends a request to the server of a name, and waits. It returns false if no reply comes.
func (clnt *Clnt) Call(server, method string, args any, reply any) bool {
	if end := labrpc.EndOf(raftlabPlaceOf(server)); end != nil {
		isAnswered := end.Call(method, args, reply)
		if isAnswered {
			clnt.raftlabPace(reply)
		}
		return isAnswered
	}
	// In the course, a name that no server has is like a server that is down.
	host.Warn(fmt.Sprintf("A client calls %q, which is no server of the course's setup.", server))
	time.Sleep(time.Duration(1+rand.IntN(100)) * time.Millisecond)
	return false
}

// After so many refusals in a row, each reply takes a millisecond longer than the one before, up to the second number.
const raftlabQuickRefusals, raftlabDelayMax = 20, 100

// raftlabPace slows down a clerk that asks for a frozen shard without a pause. Each of its requests adds an entry to a log, and
// a trace holds every save of that log, so a wait of some seconds would fill the tester's memory.
func (clnt *Clnt) raftlabPace(reply any) {
	fields := reflect.Indirect(reflect.ValueOf(reply))
	if fields.Kind() != reflect.Struct {
		return
	}
	switch fields.FieldByName("Err").String() {
	case "ErrWrongGroup":
		clnt.refusals++
		time.Sleep(time.Duration(min(clnt.refusals-raftlabQuickRefusals, raftlabDelayMax)) * time.Millisecond)
	case "OK", "ErrNoKey", "ErrVersion":
		clnt.refusals = 0
	}
}

// RaftlabNameOf returns a server's name in the trace, such as S4. It returns any other text as it is.
func RaftlabNameOf(server string) string {
	if end := labrpc.EndOf(raftlabPlaceOf(server)); end != nil {
		return labrpc.NameOf(end)
	}
	return server
}

var raftlabPlaces map[string][2]int

func raftlabPlaceOf(name string) (group, server int) {
	if raftlabPlaces == nil {
		raftlabPlaces = map[string][2]int{}
	}
	place, isKnown := raftlabPlaces[name]
	if !isKnown {
		if fmt.Sscanf(name, "server-%d-%d", &place[0], &place[1]); ServerName(Tgid(place[0]), place[1]) != name {
			place[0] = -1
		}
		raftlabPlaces[name] = place
	}
	return place[0], place[1]
}
