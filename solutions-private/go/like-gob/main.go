// This program copies random values of random types with the kit's labgob and with encoding/gob, and prints where they differ.
package main

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"os"
	"reflect"
	"regexp"
	"strconv"

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labgob"
)

type encoder interface{ Encode(any) error }
type decoder interface{ Decode(any) error }

// A copying is a test case: a value, and a function that creates the target to decode it into.
type copying struct {
	value  any
	target func() any
}

func copyingOf(seed uint64) copying {
	d := rngOf(seed, 0)
	from := d.typ(d.IntN(4))
	to := from
	if d.oneIn(2) {
		to = d.similar(from)
	}
	value := d.value(from, 6)
	// Avoid nil pointers at the end of a chain of pointers, for which gob writes an incomplete value.
	for value.Kind() == reflect.Pointer && !value.IsNil() {
		value = value.Elem()
	}
	if value.Kind() != reflect.Pointer && d.oneIn(2) {
		value = value.Addr()
	}
	// At depth 0, the target starts out empty.
	depth := 6 * d.IntN(2)
	return copying{value.Interface(), func() any { return rngOf(seed, 1).value(to, depth).Addr().Interface() }}
}

// copied returns the target, and the step that failed, if any. It also checks that a second value can follow the first.
func copied(c copying, e encoder, d decoder) (target any, failed string, err any) {
	defer func() {
		if caught := recover(); caught != nil {
			err = caught
		}
	}()
	target, failed = c.target(), "Encode"
	if err := e.Encode(c.value); err != nil {
		return target, failed, err
	}
	e.Encode("next")
	failed = "Decode"
	if err := d.Decode(target); err != nil {
		return target, failed, err
	}
	var next string
	if d.Decode(&next) != nil || next != "next" || d.Decode(&next) != io.EOF {
		return target, "the rest", nil
	}
	return target, "", nil
}

// Gob can't skip every value of a field that the target lacks. It then reports corrupt data, but the kit doesn't.
var losesItsPlace = regexp.MustCompile("bad data|EOF|corrupt|exceeds input size|bad interface encoding|duplicate type")

func compare(name string, c copying) (failed string) {
	var theirs, ours bytes.Buffer
	expected, failed, theirError := copied(c, gob.NewEncoder(&theirs), gob.NewDecoder(&theirs))
	got, weFailed, ourError := copied(c, labgob.NewEncoder(&ours), labgob.NewDecoder(&ours))
	if failed == "Decode" && losesItsPlace.MatchString(fmt.Sprint(theirError)) {
		return failed
	}
	if failed != weFailed || failed == "" && !reflect.DeepEqual(expected, got) {
		fmt.Printf("%s differs: %#v\n  gob: %#v %s %v\n  kit: %#v %s %v\n", name, c.value, expected, failed, theirError, got, weFailed, ourError)
	}
	return failed
}

// compareSize checks that the size charged for a save is within 25 % of gob's.
func compareSize(value any) {
	var theirs, ours bytes.Buffer
	gob.NewEncoder(&theirs).Encode(value)
	labgob.NewEncoder(&ours).Encode(value)
	if size := host.GobSize(codec.TextOf(ours.String())); 4*size > 5*theirs.Len() || 4*size < 3*theirs.Len() {
		fmt.Printf("%T takes %d bytes in gob, but counts as %d\n", value, theirs.Len(), size)
	}
}

func compareSizes() {
	type entry struct {
		Term    int
		Command any
	}
	var log []entry
	sessions := map[int64]int{}
	for i := range 40 {
		log = append(log, entry{2, Op{"Append", "x 0 17 y", 1 << 61}})
		sessions[1<<61+int64(i)] = i
		if i >= 4 {
			compareSize(log)
		}
	}
	compareSize(sessions)
}

func main() {
	for _, each := range registered {
		gob.Register(each)
		labgob.Register(each)
	}
	seeds, _ := strconv.Atoi(os.Args[0])
	counts := map[string]int{}
	for seed := range uint64(seeds) {
		counts[compare(fmt.Sprint("seed ", seed), copyingOf(seed))]++
	}
	compareSizes()
	fmt.Printf("%d copied, %d refused by Encode, %d by Decode\n", counts[""], counts["Encode"], counts["Decode"])
}
