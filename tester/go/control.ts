/**
 * The Go control program: a tiny stand-in for a submission, which the kit runs to check that a machine can grade Go. It
 * isn't a real Raft: its servers only count each other's requests. Its trace depends on the Go version.
 */

const SERVER = `package raft

import (
	"fmt"
	"math/rand"
	"time"

	"6.5840/labrpc"
)

type ApplyMsg struct{ Command, CommandIndex int }

type Raft struct{ disk *Persister }

func Make(others []*labrpc.ClientEnd, self int, disk *Persister, _ chan ApplyMsg) *Raft {
	go func() {
		for {
			time.Sleep(time.Duration(20+rand.Intn(20)) * time.Millisecond)
			count := 0
			fmt.Println(others[(self+1)%len(others)].Call("Raft.Add", 1, &count), count)
		}
	}()
	return &Raft{disk}
}

func (rf *Raft) Add(amount int, count *int) {
	tally := append(rf.disk.ReadRaftState(), make([]byte, amount)...)
	rf.disk.Save(tally, nil)
	*count = len(tally)
}

func (rf *Raft) Start(interface{}) (int, int, bool) { return 0, 0, false }
func (rf *Raft) GetState() (int, bool)              { return 0, false }
`;

export const GO_CONTROL_FILES: Readonly<Record<string, string>> = { "raft/raft.go": SERVER };
