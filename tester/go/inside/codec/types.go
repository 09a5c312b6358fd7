package codec

// This file builds and caches a plan for each Go type: what the encoder and the decoder need to know about it, worked
// out once by reflection.

import (
	"encoding"
	"fmt"
	"reflect"
	"sync"
)

// plan describes how to encode and decode the values of one type.
type plan struct {
	kind reflect.Kind
	typ  reflect.Type
	// The plans for the element of a pointer, slice, array or map, and for the key of a map.
	elem, key *plan
	// A struct's encoded fields, and the fields that are lost because they are unexported.
	fields, lost []field
	// The type has its own encoding method, as time.Time does.
	hasCustomCodec bool
	// The encoding method of the type, or of one of its parts, has a pointer receiver. Gob can't call it on a copy.
	needsAddress bool
	// The cached result of shapeOf, and the last shape that was found to fit this type.
	shape, fitting string
	// A value of this type has been encoded or decoded inside an interface.
	wasHeld bool
	// The type is an empty interface.
	isAny bool
}

type field struct {
	name string
	// The field's JSON prefix, such as `"Name":`.
	label  string
	index  int
	offset uintptr
	plan   *plan
}

type gobEncoder interface{ GobEncode() ([]byte, error) }
type gobDecoder interface{ GobDecode([]byte) error }

var (
	// The lock is needed even with one thread, because the garbage collector may preempt a goroutine at any call.
	mu    sync.Mutex
	plans = map[reflect.Type]*plan{}
)

func planOf(typ reflect.Type) *plan {
	mu.Lock()
	found := planOfLocked(typ)
	mu.Unlock()
	return found
}

func planOfLocked(typ reflect.Type) *plan {
	if known := plans[typ]; known != nil {
		return known
	}
	p := &plan{kind: typ.Kind(), typ: typ, hasCustomCodec: writerOf(typ) != ""}
	p.isAny = p.kind == reflect.Interface && typ.NumMethod() == 0
	plans[typ] = p
	switch {
	case p.hasCustomCodec:
		p.needsAddress = writerAmong(typ) != writerOf(typ)
	case p.kind == reflect.Map:
		p.key, p.elem = planOfLocked(typ.Key()), planOfLocked(typ.Elem())
	case p.kind == reflect.Pointer || p.kind == reflect.Slice || p.kind == reflect.Array:
		p.elem = planOfLocked(typ.Elem())
		p.needsAddress = p.kind == reflect.Array && typ.Len() > 0 && p.elem.needsAddress
	case p.kind == reflect.Struct:
		p.addFields()
	}
	return p
}

// writerOf returns "gob" or "binary" for a type with its own encoding method, and "" for other types.
func writerOf(typ reflect.Type) string {
	return writerAmong(reflect.PointerTo(typ))
}

func writerAmong(methods reflect.Type) string {
	return either[gobEncoder, encoding.BinaryMarshaler](methods)
}

// readerOf is like writerOf, for decoding methods.
func readerOf(typ reflect.Type) string {
	return either[gobDecoder, encoding.BinaryUnmarshaler](reflect.PointerTo(typ))
}

func either[Gob, Binary any](methods reflect.Type) string {
	switch {
	case methods.Implements(reflect.TypeFor[Gob]()):
		return "gob"
	case methods.Implements(reflect.TypeFor[Binary]()):
		return "binary"
	}
	return ""
}

func (p *plan) addFields() {
	for i := range p.typ.NumField() {
		each := p.typ.Field(i)
		switch kind := base(each.Type).Kind(); {
		case kind == reflect.Chan || kind == reflect.Func:
		case each.IsExported():
			p.fields = append(p.fields, field{each.Name, `"` + each.Name + `":`, i, each.Offset, planOfLocked(each.Type)})
			p.needsAddress = p.needsAddress || planOfLocked(each.Type).needsAddress
		default:
			p.lost = append(p.lost, field{name: each.Name, index: i})
		}
	}
}

func (p *plan) isBytes() bool {
	return p.kind == reflect.Slice && p.elem.kind == reflect.Uint8
}

// hasNames reports whether a map is encoded as a JSON object. Other maps are encoded as lists of pairs.
func (p *plan) hasNames() bool {
	return !p.key.hasCustomCodec && (p.key.kind == reflect.String || reflect.Int <= p.key.kind && p.key.kind <= reflect.Uintptr)
}

// target returns the plan of the type after dereferencing all pointers.
func (p *plan) target() *plan {
	for p.kind == reflect.Pointer {
		p = p.elem
	}
	return p
}

func base(typ reflect.Type) reflect.Type {
	for typ.Kind() == reflect.Pointer {
		typ = typ.Elem()
	}
	return typ
}

// failure is a panic value that aborts Encode or Decode, which then returns it as an error.
type failure struct{ error }

func fail(format string, args ...any) {
	panic(failure{fmt.Errorf("gob: "+format, args...)})
}

func catch(err *error) {
	switch caught := recover().(type) {
	case nil:
	case failure:
		*err = caught.error
	default:
		panic(caught)
	}
}
