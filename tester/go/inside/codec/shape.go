package codec

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// This file computes and compares shapes, so that decoding into an incompatible type fails as it does in gob. A shape
// is the part of a type that matters to gob, such as `[]{Term int;Command any}`. It omits pointers, number sizes and
// type names. In a recursive type, `^2` refers to the second enclosing shape, counted from the outside.

// ShapeOf returns the shape of a value's type, or "" if gob can't encode that type.
func ShapeOf(value reflect.Value) (shape string) {
	if !value.IsValid() {
		return ""
	}
	defer catch(new(error))
	return planOf(value.Type()).shapeOf()
}

// shapeOf returns the type's shape. It fails if gob can't encode the type, regardless of the value.
func (p *plan) shapeOf() string {
	if p.shape == "" {
		p.shape = p.shapeIn(nil)
	}
	return p.shape
}

func (p *plan) shapeIn(enclosing []*plan) string {
	p = p.target()
	if word := wordOf(p.typ, writerOf(p.typ)); word != "" {
		return word
	}
	if at := slices.Index(enclosing, p); at >= 0 {
		return "^" + strconv.Itoa(at+1)
	}
	enclosing = append(enclosing, p)
	switch p.kind {
	case reflect.Slice:
		return "[]" + p.elem.shapeIn(enclosing)
	case reflect.Array:
		return "[" + strconv.Itoa(p.typ.Len()) + "]" + p.elem.shapeIn(enclosing)
	case reflect.Map:
		return "map[" + p.key.shapeIn(enclosing) + "]" + p.elem.shapeIn(enclosing)
	case reflect.Struct:
		if len(p.fields) == 0 && p.typ.NumField() > 0 {
			fail("type %s has no exported fields", p.typ)
		}
		fields := make([]string, len(p.fields))
		for i, each := range p.fields {
			fields[i] = each.name + " " + each.plan.shapeIn(enclosing)
		}
		return "{" + strings.Join(fields, ";") + "}"
	}
	fail("can't handle type: %s", p.typ)
	return ""
}

// wordOf returns the shape of a non-composite type, and "" for other types. own names the type's custom encoding, if any.
func wordOf(typ reflect.Type, own string) string {
	switch kind := typ.Kind(); {
	case own != "":
		return own
	case kind == reflect.Bool || kind == reflect.String:
		return kind.String()
	case kind <= reflect.Int64:
		return "int"
	case kind <= reflect.Uintptr:
		return "uint"
	case kind <= reflect.Float64:
		return "float"
	case kind <= reflect.Complex128:
		return "complex"
	case kind == reflect.Interface:
		return "any"
	case kind == reflect.Slice && typ.Elem().Kind() == reflect.Uint8:
		return "bytes"
	}
	return ""
}

// parsed is a shape's syntax tree. Its head is a word, `[]`, `[3]`, `map` or `{`.
type parsed struct {
	head string
	// The key and element shapes, or a struct's field shapes and field names.
	parts []*parsed
	names []string
}

func (s *scanner) shape(enclosing []*parsed) *parsed {
	shape := &parsed{}
	part := func() { shape.parts = append(shape.parts, s.shape(append(enclosing, shape))) }
	switch {
	case s.take("^"):
		at, _ := strconv.Atoi(s.until(";]}"))
		if at < 1 || at > len(enclosing) {
			fail("bad data: %.30s", s.rest)
		}
		return enclosing[at-1]
	case s.take("map["):
		shape.head = "map"
		part()
		s.expect(']')
		part()
	case s.next() == '[':
		shape.head = s.until("]") + "]"
		s.expect(']')
		part()
	case s.take("{"):
		for shape.head = "{"; !s.take("}"); s.take(";") {
			shape.names = append(shape.names, s.until(" "))
			s.expect(' ')
			part()
		}
	default:
		shape.head = s.until(";]}")
	}
	return shape
}

// until reads up to the first of the given characters, or to the end of the input.
func (s *scanner) until(signs string) (read string) {
	end := strings.IndexAny(s.rest, signs)
	if end < 0 {
		end = len(s.rest)
	}
	read, s.rest = s.rest[:end], s.rest[end:]
	return read
}

// checkFit fails if gob would refuse to decode a value of the given shape into the plan's type.
func (p *plan) checkFit(shape string) {
	if shape == p.fitting {
		return
	}
	if !(fitting{}).fits((&scanner{shape}).shape(nil), p.typ) {
		fail("decoding into local type %s, received remote type %s", p.typ, shape)
	}
	p.fitting = strings.Clone(shape)
}

// fitting holds the pairs that have already been compared, so that comparing a recursive type terminates.
type fitting map[pair]bool

type pair struct {
	shape *parsed
	typ   reflect.Type
}

func (f fitting) fits(shape *parsed, typ reflect.Type) bool {
	typ = base(typ)
	if word := wordOf(typ, readerOf(typ)); word != "" {
		return shape.head == word
	}
	if f[pair{shape, typ}] {
		return true
	}
	f[pair{shape, typ}] = true
	switch typ.Kind() {
	case reflect.Slice:
		return shape.head == "[]" && f.fits(shape.parts[0], typ.Elem())
	case reflect.Array:
		return shape.head == "["+strconv.Itoa(typ.Len())+"]" && f.fits(shape.parts[0], typ.Elem())
	case reflect.Map:
		return shape.head == "map" && f.fits(shape.parts[0], typ.Key()) && f.fits(shape.parts[1], typ.Elem())
	case reflect.Struct:
		for i, name := range shape.names {
			if own, is := typ.FieldByName(name); is && !f.fits(shape.parts[i], own.Type) {
				fail("wrong type (%s) for received field %s", own.Type, name)
			}
		}
		return shape.head == "{"
	}
	return false
}
