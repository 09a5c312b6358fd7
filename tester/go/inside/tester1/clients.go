package tester

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"time"

	"raftlab/host"
	"raftlab/labrpc"
)

// Clnt is a client's connection to the servers.
type Clnt struct {
	// The number of ErrWrongGroup replies since the last result.
	refusals  int
	rehearsal *labrpc.Rehearsal
}

// RaftlabConnect is called before a constructor gets this connection.
func (clnt *Clnt) RaftlabConnect() {
	clnt.rehearsal = labrpc.Current
}

// TesterClnt is a server's connection to the 2026 tester. Only the course's own code uses it.
type TesterClnt struct{}

// Call sends a request to the named server and waits for the reply. It returns false if no reply arrives.
func (clnt *Clnt) Call(server, method string, args any, reply any) bool {
	clnt.rehearsal.Admit(method)
	if end := labrpc.EndOf(raftlabPlaceOf(server)); end != nil {
		isAnswered := end.Call(method, args, reply)
		if isAnswered {
			clnt.raftlabPace(reply)
		}
		return isAnswered
	}
	// In the course, an unknown name behaves like a server that is down.
	host.Warn(fmt.Sprintf("A client calls %q, but no server has that name.", server))
	time.Sleep(time.Duration(1+rand.IntN(100)) * time.Millisecond)
	return false
}

// The number of consecutive refusals before throttling starts, and the maximum delay in ms. Each further refusal adds 1 ms.
const raftlabQuickRefusals, raftlabDelayMax = 20, 100

// raftlabPace throttles a clerk that retries a frozen shard without a delay. Each request adds a log entry, and the trace stores
// every save of that log, so a few seconds of retries would exhaust the tester's memory.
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

// RaftlabNameOf returns a server's name in the trace, such as S4. It returns an unknown name unchanged.
func RaftlabNameOf(server string) string {
	if end := labrpc.EndOf(raftlabPlaceOf(server)); end != nil {
		return end.String()
	}
	return server
}

var raftlabPlaces map[string][2]int

// raftlabPlaceOf is the inverse of ServerName. The group is -1 if the name has another form.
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
