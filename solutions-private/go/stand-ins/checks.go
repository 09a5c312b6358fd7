// Each check covers one behavior of the course's packages. The tests add this file to a Raft, whose Make calls begin().
package raft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

func check(line string, holds bool) {
	fmt.Println("line", line, holds)
}

func panics(call func()) (does bool) {
	defer func() { does = recover() != nil }()
	call()
	return false
}

func (rf *Raft) begin(applyCh chan<- ApplyMsg, isOf2020 bool) {
	checkPersister(rf.persister, isOf2020)
	checkLabgob()
	// A call that arrives while Make is still running must wait for it to return.
	go rf.checkCalls()
	if rf.me == 0 {
		time.Sleep(40 * time.Millisecond)
	}
	isMade = true
	check("apply-waits", cap(applyCh) == 0)
}

func checkPersister(disk *Persister, isOf2020 bool) {
	if disk.RaftStateSize() == 0 {
		check("nothing-saved", (disk.ReadRaftState() == nil) == isOf2020 && (disk.ReadSnapshot() == nil) == isOf2020)
	} else {
		check("restart", !bytes.Contains(disk.ReadRaftState(), []byte("memory")) && len(disk.ReadRaftState()) > 0)
	}
	ps, state := MakePersister(), []byte("memory")
	ps.Save(state, []byte("snapshot"))
	check("own-persister", string(ps.ReadRaftState()) == "memory" && string(disk.ReadSnapshot()) != "snapshot")
	check("sizes", ps.RaftStateSize() == 6 && ps.SnapshotSize() == 8)
	state[0], ps.ReadSnapshot()[0] = 'M', 'S'
	check("copies", (ps.ReadRaftState()[0] == 'M') == isOf2020 && (ps.ReadSnapshot()[0] == 'S') == isOf2020)
	copied := ps.Copy()
	ps.SaveRaftState([]byte("later"))
	check("state-alone", ps.SnapshotSize() == 8)
	ps.Save(state, nil)
	check("erases", ps.SnapshotSize() == 0)
	check("copy", copied.RaftStateSize() == 6 && copied.SnapshotSize() == 8)
}

type (
	ByGob     struct{ N int }
	ByPointer struct{ N int }
	Never     struct{ N int }
)

func checkLabgob() {
	var stream bytes.Buffer
	var first, second interface{} = ByGob{1}, ByPointer{2}
	for _, each := range []interface{}{first, &ByPointer{}} {
		gob.Register(each)
	}
	labgob.NewEncoder(&stream).Encode(&first)
	gob.NewEncoder(&stream).Encode(&second)
	stream.WriteString("rest")
	reader := bytes.NewReader(stream.Bytes())
	first, second = nil, nil
	isRead := gob.NewDecoder(reader).Decode(&first) == nil && labgob.NewDecoder(reader).Decode(&second) == nil
	check("one-format", isRead && first == ByGob{1})
	pointer, isPointer := second.(*ByPointer)
	check("registered-form", isPointer && pointer.N == 2)
	check("reads-no-further", reader.Len() == len("rest"))
	check("end", labgob.NewDecoder(new(bytes.Buffer)).Decode(&first) == io.EOF)
	check("unregistered", labgob.NewEncoder(&stream).Encode([]interface{}{Never{}}) != nil)
	again, other := func() { labgob.Register(&ByPointer{}) }, func() { labgob.Register(ByPointer{}) }
	check("registers-twice", !panics(again) && panics(other))
}

type Probe struct {
	Numbers []int
	Zero    int
	Wait    time.Duration
	lower   int
}

var isMade bool

// Echo takes its arguments by value.
func (rf *Raft) Echo(args Probe, reply *Probe) {
	check("after-make", isMade)
	check("fresh-reply", reply.Numbers == nil && reply.Zero == 0)
	time.Sleep(args.Wait)
	args.Numbers[0]++
	*reply = args
}

func (rf *Raft) checkCalls() {
	if rf.me > 1 {
		return
	}
	args, reply := Probe{Numbers: []int{1}, lower: 1}, Probe{Zero: 7}
	if !rf.peers[0].Call("Raft.Echo", args, &reply) {
		return
	}
	check("call-copies", args.Numbers[0] == 1 && reply.Numbers[0] == 2 && reply.lower == 0)
	check("used-reply", reply.Zero == 7)
	if rf.me == 0 {
		check("calls-itself", true)
	}
	slow, began := make(chan bool, 1), time.Now()
	go func() {
		slow <- rf.peers[0].Call("Raft.Echo", Probe{Numbers: []int{1}, Wait: 200 * time.Millisecond}, &Probe{})
	}()
	time.Sleep(30 * time.Millisecond)
	if rf.peers[0].Call("Raft.Echo", args, &reply) && len(slow) == 0 && <-slow {
		check("call-waits", time.Since(began) >= 200*time.Millisecond)
		check("handlers-overlap", true)
	}
	var number int
	labrpc.Unmarshall(labrpc.Marshall(5), &number)
	check("marshall", number == 5)
	check("bad-arguments", panics(func() { rf.peers[0].Call("Raft.Echo", []interface{}{Never{}}, &reply) }))
}

// checkSilence is called when a call has returned false.
func checkSilence(reply AppendEntriesReply) {
	check("no-reply", reply == AppendEntriesReply{})
}
