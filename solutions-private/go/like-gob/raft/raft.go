// Package raft is no Raft. Its Make copies values with the kit's labgob and with encoding/gob, and panics if they differ.
package raft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"reflect"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

// ApplyMsg is never sent.
type ApplyMsg struct{}

// Raft never leads.
type Raft struct{}

// Start refuses.
func (rf *Raft) Start(interface{}) (int, int, bool) { return 0, 0, false }

// GetState says term 0.
func (rf *Raft) GetState() (int, bool) { return 0, false }

type op struct {
	Kind, Key, Value string
	Clerk            int64
	Sequence         int
}

type byPointer struct{ N uint8 }
type unregistered struct{ N int }
type hidden struct{ n int }

type entry struct {
	Term    int
	Command interface{}
}

type mixed struct {
	Number  int
	Flag    bool
	Text    string
	Bytes   []byte
	List    []entry
	Table   map[string]int
	Pointer *int
	Inner   *entry
	When    time.Time
	Ratio   float64
	Channel chan int
	lower   int
}

// A value, and a function that makes what it is decoded into.
type copying struct {
	value  interface{}
	target func() interface{}
}

func fresh(value interface{}) copying {
	return copying{value, func() interface{} { return reflect.New(reflect.TypeOf(value)).Interface() }}
}

func copyings() []copying {
	zero, seven := 0, 7
	used := func() interface{} {
		return &mixed{Number: 1, Flag: true, Text: "old", List: []entry{{9, "old"}, {9, 9}}, Table: map[string]int{"old": 1}}
	}
	commands := []interface{}{nil, 0, -5, "", "x", int64(1) << 62, 1.0, false, []string{"a"}, []byte{0, 255}, op{Key: "k"}, &byPointer{3}}
	return []copying{
		fresh(math.MinInt64), fresh(uint64(math.MaxUint64)), fresh(math.Inf(1)), fresh(0.5), fresh(struct{}{}), fresh([2]int{0, 1}),
		fresh("\x00\t\n\"\\ é 😀 \u2028"), fresh("\xff\xfe"), fresh("base64:AA=="), fresh([]byte("{\"a\":1\n}")), fresh([]byte("\"a\":1,\n")),
		fresh(commands), fresh([]int{}), fresh(map[int]string(nil)), fresh(map[int64]op{-1: {Kind: "Put"}, 2: {}}),
		fresh(map[byPointer][]int{{1}: {2}}), fresh(mixed{}), fresh(mixed{Bytes: []byte{}, List: []entry{}, Table: map[string]int{}, Pointer: &zero}),
		fresh(mixed{1, true, "a", []byte{1}, []entry{{1, 0}}, map[string]int{"": 0}, &seven, &entry{}, time.Unix(5, 0).UTC(), 0.25, nil, 3}),
		{mixed{}, used}, {mixed{List: []entry{{}}, Table: map[string]int{"new": 2}}, used},
		{entry{3, "x"}, func() interface{} { return new(struct{ Term int8 }) }},
		// These are errors.
		fresh(entry{1, unregistered{1}}), fresh(hidden{1}), fresh([]*entry{nil}),
		{"text", func() interface{} { return new(int) }}, {300, func() interface{} { return new(int8) }},
		{[]entry{}, func() interface{} { return new(int) }}, {1, func() interface{} { return new([]entry) }},
		{entry{1, nil}, func() interface{} { return new(op) }}, {1, func() interface{} { return 0 }},
	}
}

// Make compares.
func Make(_ []*labrpc.ClientEnd, _ int, persister *Persister, _ chan ApplyMsg) *Raft {
	for _, each := range []interface{}{op{}, &byPointer{}} {
		gob.Register(each)
		labgob.Register(each)
	}
	for _, each := range copyings() {
		var theirs, ours bytes.Buffer
		expected, got := each.target(), each.target()
		theyFail := gob.NewEncoder(&theirs).Encode(each.value) != nil || gob.NewDecoder(&theirs).Decode(expected) != nil
		weFail := labgob.NewEncoder(&ours).Encode(each.value) != nil || labgob.NewDecoder(&ours).Decode(got) != nil
		if theyFail != weFail || !theyFail && !reflect.DeepEqual(expected, got) {
			panic(fmt.Sprintf("%#v: gob has %#v (%t), and labgob %#v (%t)", each.value, expected, theyFail, got, weFail))
		}
	}
	compareSizes(persister)
	fmt.Println("compared", len(copyings()))
	return &Raft{}
}

// compareSizes demands that the size of a log or a map is within a quarter of gob's.
func compareSizes(persister *Persister) {
	var log []entry
	for i := 1; i <= 40; i++ {
		log = append(log, entry{2, op{"Append", "x", "x 0 17 y", 1 << 61, i}})
		var theirs, ours bytes.Buffer
		gob.NewEncoder(&theirs).Encode(log)
		labgob.NewEncoder(&ours).Encode(log)
		persister.Save(ours.Bytes(), nil)
		if share := float64(persister.RaftStateSize()) / float64(theirs.Len()); i >= 5 && math.Abs(share-1) > 0.25 {
			panic(fmt.Sprintf("%d entries take %d bytes in gob, but count as %d", i, theirs.Len(), persister.RaftStateSize()))
		}
	}
	sessions := map[int64]int{}
	for i := int64(1); i <= 40; i++ {
		sessions[1<<61+i] = int(i)
	}
	var theirs, ours bytes.Buffer
	gob.NewEncoder(&theirs).Encode(sessions)
	labgob.NewEncoder(&ours).Encode(sessions)
	if persister.Save(ours.Bytes(), nil); 4*persister.RaftStateSize() > 5*theirs.Len() {
		panic(fmt.Sprintf("a map takes %d bytes in gob, but counts as %d", theirs.Len(), persister.RaftStateSize()))
	}
}
