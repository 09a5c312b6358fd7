package realm

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"raftlab/host"
)

// This file keeps ids unique that a program takes from a global counter, such as one for each request. Under go test,
// all nodes (servers and clients) share the counter, but in the simulator each has its own copy. Nobody knows in
// advance how many ids a node takes, so each boot of a node gets its own range of the counter.
// adapter/rewrite/counters.go decides which variables are counters.
const (
	rangeSize = 1_000_000
	// A type that is too small for such ranges is split into 1<<rangeBits of them.
	rangeBits = 6
)

type global struct {
	pointer   any
	isCounter bool
}

type counterField struct {
	// The names of all fields of the struct.
	names string
	index int
}

var (
	globals       []global
	counterFields []counterField
	// True once Spread has run. From then on, this node takes ids that Predecessors (predecessors.go) doesn't make
	// unique.
	isSpread bool
	// The start of this boot's range, or 0 if no counter has moved.
	rangeStart float64
)

// Global registers a variable that is a counter, or may contain one. It ignores those that are created after the initialization.
func Global(pointer any, isCounter bool) {
	// No event has been handled yet, so the program is still being initialized.
	if events == 0 {
		globals = append(globals, global{pointer, isCounter})
	}
}

// CounterField registers a field that is a counter.
func CounterField(names string, index int) {
	counterFields = append(counterFields, counterField{names, index})
}

// Counters holds the global counters of this node.
type Counters struct {
	numbers []reflect.Value
	seen    map[visit]bool
}

type visit struct {
	address   unsafe.Pointer
	typ       reflect.Type
	isCounter bool
}

// FindCounters searches the globals. Call it before any constructor, which might store a node's own state in a global.
func FindCounters() (c Counters) {
	for _, each := range globals {
		c.search(reflect.ValueOf(each.pointer), each.isCounter)
	}
	return c
}

func (c *Counters) search(value reflect.Value, isCounter bool) {
	if value.CanAddr() {
		at := visit{value.Addr().UnsafePointer(), value.Type(), isCounter}
		if c.seen[at] {
			return
		}
		if c.seen == nil {
			c.seen = map[visit]bool{}
		}
		c.seen[at] = true
		if isCounter && (value.CanInt() || value.CanUint() || value.CanFloat()) {
			c.numbers = append(c.numbers, reflect.NewAt(at.typ, at.address).Elem())
		}
	}
	switch value.Kind() {
	case reflect.Pointer, reflect.Interface:
		c.search(value.Elem(), isCounter)
	case reflect.Struct:
		c.searchFields(value, isCounter)
	}
}

func (c *Counters) searchFields(value reflect.Value, isCounter bool) {
	typ := value.Type()
	if typ.PkgPath() == "sync/atomic" && typ.NumField() > 0 {
		// An atomic type stores its value in its last field.
		c.search(value.Field(typ.NumField()-1), isCounter)
	}
	if typ.PkgPath() != "" && !strings.HasPrefix(typ.PkgPath(), "submission/") {
		return
	}
	var names []string
	for i := range typ.NumField() {
		names = append(names, typ.Field(i).Name)
	}
	for i := range names {
		isListed := slices.Contains(counterFields, counterField{strings.Join(names, " "), i})
		c.search(value.Field(i), isListed || isCounter && typ.Field(i).Anonymous)
	}
}

// Spread moves the counters to the range of one boot. The boots of a run count from 1.
func (c Counters) Spread(boot int) {
	isSpread = true
	for _, number := range c.numbers {
		rangeStart = float64(boot * rangeSize)
		offset := int64(boot) * min(rangeSize, int64(1)<<(number.Type().Bits()-rangeBits))
		switch {
		case number.CanInt():
			number.SetInt(number.Int() + offset)
		case number.CanUint():
			number.SetUint(number.Uint() + uint64(offset))
		default:
			number.SetFloat(number.Float() + float64(offset))
		}
	}
}

// Count returns what a counter's value would be without Spread. A value far below the range was taken earlier, or after a reset.
func Count(value float64) float64 {
	if value < rangeStart-rangeSize/2 {
		return value
	}
	return value - rangeStart
}

// OwnCopy is called when a function uses a global whose values may repeat on other nodes. Only a failure shows the warning.
func OwnCopy(global string) {
	if isSpread {
		host.WarnOfDoubt("Unlike in MIT's tests, each client and each boot of a server has its own copy of the global " + global +
			". If you take ids from it, they may repeat here even if they are unique there: use random ids, or tell your instructor.")
	}
}
