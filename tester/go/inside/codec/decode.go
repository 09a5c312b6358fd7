package codec

// This file decodes the JSON that encode.go writes. It behaves like encoding/gob, including its errors and its habit of
// leaving a field unchanged if the value that was sent is zero. A plan (types.go) is the cached description of a Go
// type. A shape (shape.go) is the sender's type as text, such as []{Term int}.

import (
	"encoding"
	"reflect"
	"strconv"

	"raftlab/host"
)

// Decode decodes JSON into the value that target points to. If target is the zero Value, it discards the data.
// It fails if the encoded value's shape doesn't fit the target. An empty shape means that the shape is unknown.
func Decode(json, shape string, target reflect.Value) (err error) {
	defer catch(&err)
	if !target.IsValid() {
		return nil
	}
	if !target.CanSet() {
		if target.Kind() != reflect.Pointer {
			fail("attempt to decode into a non-pointer")
		}
		if target.IsNil() {
			fail("DecodeValue of unassignable value")
		}
		target = target.Elem()
	}
	p := planOf(target.Type())
	if shape != "" {
		p.checkFit(shape)
	}
	// Like gob, refuse a top-level struct if the data has fields and the target has none of them.
	if inner := p.target(); inner.kind != reflect.Struct || inner.hasCustomCodec {
		p.decode(&scanner{json}, target)
	} else if count, matched := inner.decodeStruct(&scanner{json}, allocated(target)); count > 0 && matched == 0 && inner.typ.NumField() > 0 {
		fail("type mismatch: no fields matched compiling decoder for %s", inner.typ.Name())
	}
	return nil
}

// allocated dereferences v, allocating any nil pointers on the way.
func allocated(v reflect.Value) reflect.Value {
	for ; v.Kind() == reflect.Pointer; v = v.Elem() {
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
	}
	return v
}

func (p *plan) decode(s *scanner, v reflect.Value) {
	if p.hasCustomCodec {
		decodeCustom(BytesOf(s.text()), v)
		return
	}
	switch p.kind {
	case reflect.String:
		v.SetString(unmarked(s.text()))
	case reflect.Struct:
		p.decodeStruct(s, v)
	case reflect.Pointer:
		p.target().decode(s, allocated(v))
	case reflect.Slice, reflect.Array:
		p.decodeList(s, v)
	case reflect.Map:
		p.decodeMap(s, v)
	case reflect.Interface:
		decodeDynamic(s, v)
	default:
		// A number or a bool. It is quoted if JSON can't express it, such as NaN, or if it is an int that stands for
		// one of the tester's string commands (numbers.go).
		word := ""
		if s.next() == '"' && (v.CanFloat() || v.CanComplex()) {
			word = s.text()
		} else if NumbersCommands && s.next() == '"' {
			word = strconv.Itoa(Numbered(unmarked(s.text())).(int))
		} else {
			word = s.word()
		}
		decodeWord(word, v)
	}
}

// decodeWord stores a number or a bool, given as text. It fails if the value doesn't fit v.
func decodeWord(word string, v reflect.Value) {
	switch {
	case v.CanInt():
		if number, err := strconv.ParseInt(word, 10, 64); err == nil && !v.OverflowInt(number) {
			v.SetInt(number)
			return
		}
	case v.CanUint():
		if number, err := strconv.ParseUint(word, 10, 64); err == nil && !v.OverflowUint(number) {
			v.SetUint(number)
			return
		}
	case v.CanFloat():
		if number, err := strconv.ParseFloat(word, 64); err == nil && !v.OverflowFloat(number) {
			v.SetFloat(number)
			return
		}
	case v.CanComplex():
		if number, err := strconv.ParseComplex(word, 128); err == nil && !v.OverflowComplex(number) {
			v.SetComplex(number)
			return
		}
	case v.Kind() == reflect.Bool && (word == "true" || word == "false"):
		v.SetBool(word == "true")
		return
	}
	fail("decoding into local type %s, received %.30s", v.Type(), word)
}

func decodeCustom(written []byte, v reflect.Value) {
	var err error
	switch own := v.Addr().Interface().(type) {
	case gobDecoder:
		err = own.GobDecode(written)
	case encoding.BinaryUnmarshaler:
		err = own.UnmarshalBinary(written)
	}
	if err != nil {
		fail("%v", err)
	}
}

func (p *plan) decodeStruct(s *scanner, v reflect.Value) (count, matched int) {
	s.expect('{')
	return p.decodeFields(s, v)
}

// decodeFields reads the rest of a JSON object. It returns the number of fields in the data, and how many of them the
// struct has.
func (p *plan) decodeFields(s *scanner, v reflect.Value) (count, matched int) {
	for ; s.more('}'); count++ {
		if each, value := p.fieldAt(s, count, v); each != nil {
			p.decodeField(s, each, value)
			matched++
		} else {
			s.skip()
		}
	}
	return count, matched
}

// fieldAt reads a field's name and finds the field. It tries the same position first, since both sides usually share a type.
func (p *plan) fieldAt(s *scanner, position int, v reflect.Value) (*field, reflect.Value) {
	if position < len(p.fields) && s.take(p.fields[position].label) {
		return &p.fields[position], v.Field(p.fields[position].index)
	}
	name := s.text()
	s.expect(':')
	// FieldByName also finds the fields of embedded structs.
	found, is := p.typ.FieldByName(name)
	if !is || !found.IsExported() {
		return nil, v
	}
	value, err := v.FieldByIndexErr(found.Index)
	if err != nil {
		fail("%v", err)
	}
	return &field{name: name, plan: planOf(found.Type)}, value
}

// decodeField leaves a field unchanged if gob would have omitted its value. It warns if a number, a bool or a string
// thus keeps a value other than zero, which is a common bug.
func (p *plan) decodeField(s *scanner, each *field, v reflect.Value) {
	if !each.plan.target().takeOmitted(s) {
		each.plan.decode(s, v)
	} else if kind := each.plan.kind; kind <= reflect.Float64 || kind == reflect.String {
		if !v.IsZero() {
			host.Warn("The field " + each.name + " of " + p.typ.String() +
				" keeps its old value, because gob doesn't send zero values. Decode into a new variable.")
		}
	}
}

// takeOmitted consumes the next value if gob would have omitted it for a field of this type, and reports whether it
// did.
func (p *plan) takeOmitted(s *scanner) bool {
	if p.hasCustomCodec || p.kind == reflect.Interface || p.kind == reflect.Map || p.kind == reflect.Array {
		return s.take("null")
	}
	return s.takeZero()
}

// decodeList reuses a slice's capacity without clearing it, as gob does.
func (p *plan) decodeList(s *scanner, v reflect.Value) {
	if p.isBytes() {
		v.SetBytes(append(v.Bytes()[:0], BytesOf(s.text())...))
		return
	}
	if p.kind == reflect.Slice {
		if length := lengthOf(*s); v.Cap() < length {
			v.Set(reflect.MakeSlice(p.typ, length, length))
		} else {
			v.SetLen(length)
		}
	}
	s.expect('[')
	for i := 0; s.more(']'); i++ {
		if i == v.Len() {
			fail("length mismatch in decodeArray")
		}
		p.elem.decode(s, v.Index(i))
	}
}

func lengthOf(s scanner) (length int) {
	for s.expect('['); s.more(']'); length++ {
		s.skip()
	}
	return length
}

func (p *plan) decodeMap(s *scanner, v reflect.Value) {
	if v.IsNil() {
		v.Set(reflect.MakeMap(p.typ))
	}
	if s.take("null") {
		return
	}
	// A map with string or integer keys is a JSON object. Any other map is a list of [key, value] pairs.
	hasNames, brackets := s.next() == '{', "[]"
	if hasNames {
		brackets = "{}"
	}
	for s.expect(brackets[0]); s.more(brackets[1]); {
		key, value := reflect.New(p.key.typ).Elem(), reflect.New(p.elem.typ).Elem()
		if hasNames {
			p.decodeName(s, key)
			p.elem.decode(s, value)
		} else {
			p.decodePair(s, key, value)
		}
		v.SetMapIndex(key, value)
	}
}

func (p *plan) decodeName(s *scanner, key reflect.Value) {
	if p.key.target().kind == reflect.String {
		p.key.decode(s, key)
	} else {
		decodeWord(s.text(), allocated(key))
	}
	s.expect(':')
}

func (p *plan) decodePair(s *scanner, key, value reflect.Value) {
	s.expect('[')
	p.key.decode(s, key)
	s.expect(',')
	p.elem.decode(s, value)
	s.expect(']')
}

// decodeDynamic decodes into an interface. The data is null, a string, an int, or an object whose "$type" names a
// registered type. Each decoded type is marked as seen in an interface (see WasHeld).
func decodeDynamic(s *scanner, v reflect.Value) {
	var value reflect.Value
	switch {
	case s.take("null"):
		v.SetZero()
		return
	case s.next() == '"':
		value, stringPlan.wasHeld = reflect.ValueOf(Numbered(unmarked(s.text()))), true
	case s.take(typeLabel):
		value = decodeNamed(s)
	default:
		value, intPlan.wasHeld = reflect.ValueOf(new(int)).Elem(), true
		decodeWord(s.word(), value)
	}
	if !value.Type().AssignableTo(v.Type()) {
		fail("%s is not assignable to type %s", value.Type(), v.Type())
	}
	v.Set(value)
}

// decodeNamed reads the rest of {"$type":"T",...}. A struct's fields follow the name directly, and any other value is
// under "$value".
func decodeNamed(s *scanner) reflect.Value {
	value := reflect.New(typeNamed(s.text())).Elem()
	p := planOf(value.Type()).target()
	p.wasHeld = true
	if s.take("," + valueLabel) {
		p.decode(s, allocated(value))
		s.expect('}')
	} else {
		p.decodeFields(s, allocated(value))
	}
	return value
}
