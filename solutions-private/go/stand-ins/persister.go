// A student's modified copy of the 2020 persister.
package raft

import "sync"

type Persister struct {
	sync.RWMutex
	raftstate, snapshot []byte
	saves               *int
}

func MakePersister() *Persister { return &Persister{saves: new(int)} }

func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }
func (p *Persister) RaftStateSize() int    { return len(p.raftstate) }

// SaveBoth is a method that the student has added.
func (p *Persister) SaveBoth(state, snapshot []byte) {
	p.Lock()
	defer p.Unlock()
	*p.saves++
	p.raftstate = state
	if len(snapshot) > 0 {
		p.snapshot = clone(snapshot)
	}
}

// The course added a function with this name a year later.
func clone(bytes []byte, _ ...int) []byte { return append([]byte(nil), bytes...) }
