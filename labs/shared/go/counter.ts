/**
 * The Go version of the counter in starter/versioned/counter.ts. It builds on the rsm package of MIT's 2025 and 2026
 * labs.
 *
 * Unlike MIT's counter, it has its own request and result types, which carry an id, and it replies to any other request
 * with `NullRep{}`. MIT's counter returns pointers in 2025, and exits on an unknown request.
 */
import type { GoTable } from "./store";

const SERVER = `
import (
	"encoding/json"
	"slices"
	"strconv"
	"raftlab/labrpc"
	"raftlab/realm"
	"raftlab/service"
	"course/kvraft1/rsm"
	"course/kvsrv1/rpc"
	tester "course/tester1"
)

type CounterServer struct {
	layer *rsm.RSM
	ids   []string
}

func newCounterServer(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int) []any {
	// MIT's counter registers the same types, and a student's layer may rely on that.
	realm.Expect([]any{rsm.Op{}, rsm.Inc{}, rsm.IncRep{}, rsm.Null{}, rsm.NullRep{}, rsm.Dec{}, Increment{}, Counted{}})
	s := new(CounterServer)
	s.layer = service.Call(rsm.MakeRSM, peers, me, persister, maxraftstate, s).(*rsm.RSM)
	return []any{s, s.layer.Raft()}
}

// A layer may add requests of its own, such as a no-op.
func (s *CounterServer) DoOp(request any) any {
	increment, is := request.(Increment)
	if !is {
		return rsm.NullRep{}
	}
	s.ids = append(s.ids, increment.ID)
	return Counted{increment.ID, len(s.ids)}
}

func (s *CounterServer) Snapshot() []byte {
	snapshot, _ := json.Marshal(s.ids)
	return snapshot
}

// MIT's counter also ends the test if it can't decode a snapshot. Here, only the lab part with snapshots checks that.
func (s *CounterServer) Restore(snapshot []byte) {
	if json.Unmarshal(snapshot, &s.ids) != nil && service.Self.Limit > 0 {
		panic("the tester's counter got " + strconv.Itoa(len(snapshot)) + " bytes in Restore that its Snapshot never returned")
	}
}

// MIT's tester treats every error as a rejection.
func (s *CounterServer) Submit(request *Increment, reply *SubmitReply) {
	err, result := s.layer.Submit(*request)
	reply.Err, reply.CountHere = "ErrWrongLeader", len(s.ids)
	if err == rpc.OK {
		reply.Err = "OK"
	}
	if counted, is := result.(Counted); is && err == rpc.OK {
		reply.Result = map[string]any{"id": counted.ID, "count": counted.Count}
	}
}

func (s *CounterServer) Look(_ *LookArgs, reply *LookReply) { reply.IDs = slices.Clone(s.ids) }
`;

/** The messages are declared here, so that this file compiles without the server. */
const CLERK = `
import (
	"strconv"
	"time"
	"raftlab/labrpc"
	"raftlab/service"
)

type Increment struct{ ID string }

type Counted struct {
	ID    string
	Count int
}

type SubmitReply struct {
	Err       string
	Result    map[string]any
	CountHere int
}

type LookArgs struct{}
type LookReply struct{ IDs []string }

const pause = 50 * time.Millisecond

type counterClerk struct {
	servers []*labrpc.ClientEnd
	leader  int
}

func newCounterClerk() *counterClerk { return &counterClerk{servers: labrpc.Ends(service.Self.Groups[0].Size)} }

func (c *counterClerk) submit(server int, id string) (reply SubmitReply, isAnswered bool) {
	isAnswered = c.servers[server].Call("CounterServer.Submit", &Increment{id}, &reply)
	return reply, isAnswered
}

func (c *counterClerk) Increment(label string) any {
	for attempt := 1; ; attempt++ {
		if reply, _ := c.submit(c.leader, label+"."+strconv.Itoa(attempt)); reply.Err == "OK" {
			return reply.Result["count"]
		}
		c.moveOn()
	}
}

func (c *counterClerk) SubmitAt(server int, ids []string) {
	answers, isHeard := make(chan bool), false
	for _, id := range ids {
		go func(id string) {
			_, isAnswered := c.submit(server, id)
			answers <- isAnswered
		}(id)
	}
	for range ids {
		isHeard = <-answers || isHeard
	}
	if !isHeard {
		c.AwaitCount(server, 0)
	}
}

func (c *counterClerk) AwaitCount(server, count int) {
	for {
		var reply LookReply
		if c.servers[server].Call("CounterServer.Look", &LookArgs{}, &reply) && len(reply.IDs) >= count {
			return
		}
		time.Sleep(pause)
	}
}

func (c *counterClerk) Look() {
	for !c.servers[c.leader].Call("CounterServer.Look", &LookArgs{}, &LookReply{}) {
		c.moveOn()
	}
}

func (c *counterClerk) moveOn() {
	if c.leader = (c.leader + 1) % len(c.servers); c.leader == 0 {
		time.Sleep(pause)
	}
}
`;

export const COUNTER_IN_GO: GoTable = {
  receiver: "CounterServer",
  methods: { Submit: "submit", Look: "look" },
  fields: { ID: "id", IDs: "ids", Err: "status", Result: "result", CountHere: "countHere" },
  classes: { CounterServer: { source: SERVER }, CounterClerk: { source: CLERK } },
};

/** Adds the counter to another service, whose own tests must run even if the counter doesn't compile. */
export function withCounterInGo(table: GoTable): GoTable {
  const { receiver, methods, fields, classes } = COUNTER_IN_GO;
  const fullNames = Object.entries(methods).map(([own, name]) => [`${receiver}.${own}`, name] as const);
  return {
    ...table,
    methods: { ...table.methods, ...Object.fromEntries(fullNames) },
    fields: { ...table.fields, ...fields },
    classes: { ...table.classes, ...classes, CounterServer: { source: SERVER, isOptional: true } },
  };
}
