package tester

import (
	"fmt"
	"math/rand/v2"
	"time"

	"raftlab/labrpc"
)

// Clnt is a client's way to the servers. It has a field, so that two pointers to it differ.
type Clnt struct{ _ byte }

// TesterClnt is a server's way to the tester of 2026. Only the course's own code uses it.
type TesterClnt struct{}

// Call sends a request to the server of a name, and waits. It returns false if no reply comes.
func (*Clnt) Call(server, method string, args any, reply any) bool {
	if end := labrpc.EndOf(raftlabPlaceOf(server)); end != nil {
		return end.Call(method, args, reply)
	}
	// In the course, a name that no server has is like a server that is down.
	time.Sleep(time.Duration(1+rand.IntN(100)) * time.Millisecond)
	return false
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
