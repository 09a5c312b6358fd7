package codec

// This file encodes Go values as JSON, with the rules and the errors of encoding/gob. A submission's RPCs and saves go
// through it, so that the tester can read them in a trace. A plan (types.go) is the cached description of a Go type.

import (
	"bytes"
	"encoding"
	"math"
	"reflect"
	"slices"
	"strconv"
	"unsafe"

	"raftlab/host"
)

// Encode appends a value as JSON on one line.
func Encode(out []byte, value reflect.Value) (_ []byte, err error) {
	defer catch(&err)
	if !value.IsValid() {
		fail("cannot encode nil value")
	}
	if value.Kind() == reflect.Pointer && value.IsNil() {
		panic("gob: cannot encode nil pointer of type " + value.Type().String())
	}
	p := planOf(value.Type())
	// Called for its check: it fails if gob can't encode the type.
	p.shapeOf()
	if !value.CanAddr() {
		p.checkCopy()
	}
	return p.encode(out, addressOf(value)), nil
}

// EncodeAny appends the value of an interface, such as a command.
func EncodeAny(out []byte, value any) (_ []byte, err error) {
	defer catch(&err)
	return encodeDynamic(out, value), nil
}

// checkCopy fails if gob can encode this type only through a pointer.
func (p *plan) checkCopy() {
	if p.needsAddress {
		fail("unaddressable value of type *%s", p.typ)
	}
}

func addressOf(value reflect.Value) unsafe.Pointer {
	copied := reflect.New(value.Type())
	copied.Elem().Set(value)
	return copied.UnsafePointer()
}

// encode reads common kinds directly from memory. Every save encodes the whole log, and reflect would double the cost.
func (p *plan) encode(out []byte, at unsafe.Pointer) []byte {
	switch {
	case p.hasCustomCodec:
		return encodeCustom(out, reflect.NewAt(p.typ, at).Interface())
	case p.kind == reflect.Int || p.kind == reflect.Int64:
		return encodeInt(out, *(*int64)(at))
	case p.kind == reflect.String:
		return encodeString(out, *(*string)(at))
	case p.kind == reflect.Struct:
		return append(p.encodeFields(append(out, '{'), at), '}')
	case p.isAny:
		return encodeDynamic(out, *(*any)(at))
	case p.kind == reflect.Bool:
		return strconv.AppendBool(out, *(*bool)(at))
	case p.isBytes():
		return Quote(out, TextOf(host.View(*(*[]byte)(at))))
	case p.kind == reflect.Slice:
		slice := *(*[]byte)(at)
		return p.encodeList(out, unsafe.Pointer(unsafe.SliceData(slice)), len(slice))
	case p.kind == reflect.Array:
		return p.encodeList(out, at, p.typ.Len())
	case p.kind == reflect.Pointer && *(*unsafe.Pointer)(at) != nil:
		return p.elem.encode(out, *(*unsafe.Pointer)(at))
	}
	return p.encodeByReflection(out, reflect.NewAt(p.typ, at).Elem())
}

func (p *plan) encodeByReflection(out []byte, v reflect.Value) []byte {
	switch {
	case v.CanInt():
		return encodeInt(out, v.Int())
	case v.CanUint():
		return strconv.AppendUint(out, v.Uint(), 10)
	case v.CanFloat():
		return encodeFloat(out, v.Float())
	case p.kind == reflect.Interface:
		return encodeDynamic(out, v.Interface())
	case v.CanComplex() && v.Complex() == 0:
		return append(out, '0')
	case v.CanComplex():
		return Quote(out, strconv.FormatComplex(v.Complex(), 'g', -1, 128))
	case !v.IsNil():
		return p.encodeMap(out, v)
	}
	return append(out, "null"...)
}

func encodeInt(out []byte, number int64) []byte {
	if 0 <= number && number < 10 {
		return append(out, byte('0'+number))
	}
	// This int may stand for one of the tester's string commands (numbers.go).
	if NumbersCommands {
		if text, is := numbered[number]; is {
			return encodeString(out, text)
		}
	}
	return strconv.AppendInt(out, number, 10)
}

func encodeFloat(out []byte, number float64) []byte {
	if math.IsInf(number, 0) || math.IsNaN(number) {
		return Quote(out, strconv.FormatFloat(number, 'g', -1, 64))
	}
	return strconv.AppendFloat(out, number, 'g', -1, 64)
}

// encodeString has a fast path for ASCII strings that need no escaping and don't start with the base64 marker.
func encodeString(out []byte, text string) []byte {
	for i := 0; i < len(text); i++ {
		if c := text[i]; c < ' ' || c > '~' || c == '"' || c == '\\' || c == ':' && i == len(marker)-1 {
			return Quote(out, plain(text))
		}
	}
	return append(append(append(out, '"'), text...), '"')
}

func encodeCustom(out []byte, pointer any) []byte {
	var written []byte
	var err error
	switch own := pointer.(type) {
	case gobEncoder:
		written, err = own.GobEncode()
	case encoding.BinaryMarshaler:
		written, err = own.MarshalBinary()
	}
	if err != nil {
		fail("%v", err)
	}
	return Quote(out, TextOf(host.View(written)))
}

func (p *plan) encodeFields(out []byte, at unsafe.Pointer) []byte {
	if len(p.lost) > 0 {
		p.warnOfLostFields(reflect.NewAt(p.typ, at).Elem())
	}
	for i := range p.fields {
		each := &p.fields[i]
		if out[len(out)-1] != '{' {
			out = append(out, ',')
		}
		out = append(out, each.label...)
		// Gob omits a zero field without calling its custom encoder, and null stands for that.
		if own := each.plan; own.hasCustomCodec && !own.needsAddress && reflect.NewAt(own.typ, unsafe.Add(at, each.offset)).Elem().IsZero() {
			out = append(out, "null"...)
		} else {
			out = own.encode(out, unsafe.Add(at, each.offset))
		}
	}
	return out
}

func (p *plan) warnOfLostFields(v reflect.Value) {
	for _, each := range p.lost {
		if !v.Field(each.index).IsZero() {
			host.Warn("The field " + each.name + " of " + p.typ.String() +
				" is lost in every call and save, because its name starts with a lower-case letter.")
		}
	}
}

func (p *plan) encodeList(out []byte, first unsafe.Pointer, length int) []byte {
	out = append(out, '[')
	size := p.elem.typ.Size()
	for i := range uintptr(length) {
		if i > 0 {
			out = append(out, ',')
		}
		out = p.elem.encodeElement(out, unsafe.Add(first, i*size))
	}
	return append(out, ']')
}

// encodeElement encodes an element of a list or a map. Unlike a field, it must not be a nil pointer.
func (p *plan) encodeElement(out []byte, at unsafe.Pointer) []byte {
	for ; p.kind == reflect.Pointer; p = p.elem {
		if at = *(*unsafe.Pointer)(at); at == nil && p.elem.hasCustomCodec {
			// Gob calls the type's custom encoder even on a nil pointer.
			return encodeCustom(out, reflect.Zero(p.typ).Interface())
		} else if at == nil {
			fail("encodeArray: nil element")
		}
	}
	return p.encode(out, at)
}

// encodeMap sorts the entries, so that equal maps have equal encodings.
func (p *plan) encodeMap(out []byte, v reflect.Value) []byte {
	entries := make([][]byte, 0, v.Len())
	key, value := reflect.New(p.key.typ), reflect.New(p.elem.typ)
	for each := v.MapRange(); each.Next(); {
		p.key.checkCopy()
		p.elem.checkCopy()
		key.Elem().SetIterKey(each)
		value.Elem().SetIterValue(each)
		entries = append(entries, p.encodeEntry(key.UnsafePointer(), value.UnsafePointer()))
	}
	slices.SortFunc(entries, bytes.Compare)
	brackets := "[]"
	if p.hasNames() {
		brackets = "{}"
	}
	return append(append(append(out, brackets[0]), bytes.Join(entries, []byte{','})...), brackets[1])
}

func (p *plan) encodeEntry(key, value unsafe.Pointer) []byte {
	out := make([]byte, 0, 64)
	switch {
	case !p.hasNames():
		out = append(p.key.encodeElement(append(out, '['), key), ',')
		return append(p.elem.encodeElement(out, value), ']')
	case p.key.kind == reflect.String:
		out = p.key.encode(out, key)
	default:
		out = append(p.key.encode(append(out, '"'), key), '"')
	}
	return p.elem.encodeElement(append(out, ':'), value)
}

const typeLabel, valueLabel = `{"$type":`, `"$value":`

// held caches what is needed to encode one type inside an interface, including a scratch value.
type held struct {
	typ     reflect.Type
	plan    *plan
	start   []byte
	scratch reflect.Value
}

// lastHeld caches the most recently used held value, and is nil while that value is in use. A log's commands usually share one
// type.
var lastHeld *held

// encodeDynamic encodes an interface's value. Strings and ints are written directly, and other values with their type's name.
func encodeDynamic(out []byte, value any) []byte {
	switch simple := value.(type) {
	case nil:
		return append(out, "null"...)
	case string:
		stringPlan.wasHeld = true
		return encodeString(out, simple)
	case int:
		intPlan.wasHeld = true
		return encodeInt(out, int64(simple))
	}
	h, typ := lastHeld, reflect.TypeOf(value)
	if lastHeld = nil; h == nil || h.typ != typ {
		h = &held{typ, planOf(typ), Quote([]byte(typeLabel), nameOf(typ)), reflect.New(typ).Elem()}
		h.plan.shapeOf()
		h.plan.checkCopy()
		h.plan.target().wasHeld = true
	}
	h.scratch.Set(reflect.ValueOf(value))
	out = h.plan.encodeHeld(append(out, h.start...), unsafe.Pointer(h.scratch.UnsafeAddr()))
	lastHeld = h
	return append(out, '}')
}

// encodeHeld appends what follows {"$type":"T" for a value inside an interface: a struct's fields, or else "$value" and
// the value.
func (p *plan) encodeHeld(out []byte, at unsafe.Pointer) []byte {
	switch {
	case p.kind == reflect.Struct && !p.hasCustomCodec:
		return p.encodeFields(out, at)
	case p.kind != reflect.Pointer:
		return p.encode(append(out, ","+valueLabel...), at)
	case *(*unsafe.Pointer)(at) == nil:
		fail("encodeReflectValue: nil element")
	}
	return p.elem.encodeHeld(out, *(*unsafe.Pointer)(at))
}
