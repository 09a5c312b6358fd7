package main

import (
	"math"
	"math/big"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"time"
)

type Op struct {
	Kind, Key string
	Clerk     int64
}

type (
	Err     string
	Role    uint8
	ByRef   struct{ N uint8 }
	Unknown struct{ N int }
	Base    struct{ A int }
	Embeds  struct {
		Base
		B string
	}
	Tree struct {
		A int
		B []Tree
		C *Tree
	}
)

// Own encodes itself. Unlike big.Int, it does so with a value receiver.
type Own struct{ n uint8 }

func (o Own) MarshalBinary() ([]byte, error) { return make([]byte, o.n%3), nil }
func (o *Own) UnmarshalBinary(b []byte) error {
	o.n = uint8(len(b))
	return nil
}

func typesOf(values ...any) (types []reflect.Type) {
	for _, each := range values {
		types = append(types, reflect.TypeOf(each))
	}
	return types
}

var (
	anyType = reflect.TypeFor[any]()
	keys    = typesOf(0, int8(0), int64(0), uint(0), uint16(0), false, "", 0.0, Err(""), Role(0), Op{}, [2]byte{})
	leaves  = slices.Concat(keys, []reflect.Type{anyType, anyType}, typesOf(
		int32(0), uint64(0), uintptr(0), float32(0), complex64(0), 0i, []byte{}, []Role{}, struct{}{},
		time.Time{}, big.Int{}, Own{}, Base{}, Embeds{}, Tree{}))
	// Gob rejects these types, or omits them from a struct.
	awkward    = typesOf(make(chan int), func() {}, &sync.Mutex{})
	registered = []any{Op{}, &ByRef{}, Err(""), Tree{}, time.Time{}, []any{}, map[string]Op{}}
	held       = slices.Concat(typesOf(registered...), typesOf(0, "", int64(0), 0.0, 0i, false, []byte{}, []string{}, &Op{}, ByRef{}))

	texts   = []string{"", "", "a", "\x00\t\n\"\\ é 😀 \u2028", "\xff\xfe", "base64:AA==", "{\"a\":1\n}", "\"a\":1,\n", "null", `","value":`}
	numbers = []int64{0, 0, 0, 1, -1, 9, 10, 127, 300, 1<<53 + 1, math.MinInt64}
	floats  = []float64{0, 0, math.Copysign(0, -1), 0.5, -0.1, 3, 1e-7, 1e21, 1e300, math.Inf(-1)}
)

type rng struct{ *rand.Rand }

func rngOf(seed, stream uint64) rng { return rng{rand.New(rand.NewPCG(seed, stream))} }

func (d rng) oneIn(n int) bool { return d.IntN(n) == 0 }

func pick[T any](d rng, from []T) T { return from[d.IntN(len(from))] }

func (d rng) typ(depth int) reflect.Type {
	if d.oneIn(60) {
		return pick(d, awkward)
	}
	if depth == 0 {
		return pick(d, leaves)
	}
	switch d.IntN(8) {
	case 0:
		return reflect.SliceOf(d.typ(depth - 1))
	case 1:
		return reflect.ArrayOf(d.IntN(3), d.typ(depth-1))
	case 2:
		return reflect.MapOf(pick(d, keys), d.typ(depth-1))
	case 3:
		return reflect.PointerTo(d.typ(depth - 1))
	case 4:
		return pick(d, leaves)
	}
	var fields []reflect.StructField
	for _, name := range []string{"A", "B", "C"}[:1+d.IntN(3)] {
		fields = append(fields, reflect.StructField{Name: name, Type: d.typ(depth - 1)})
	}
	if d.oneIn(5) {
		fields = append(fields, reflect.StructField{Name: "lower", PkgPath: "main", Type: keys[0]})
	}
	return reflect.StructOf(fields)
}

// similar returns a type with a few changes, some of which gob allows.
func (d rng) similar(typ reflect.Type) reflect.Type {
	switch kind := typ.Kind(); {
	case d.oneIn(8):
		return d.typ(1)
	case kind == reflect.Pointer:
		return d.similar(typ.Elem())
	case d.oneIn(8):
		return reflect.PointerTo(d.similar(typ))
	case kind == reflect.Slice:
		return reflect.SliceOf(d.similar(typ.Elem()))
	case kind == reflect.Array:
		return reflect.ArrayOf(typ.Len()+d.IntN(5)/4, d.similar(typ.Elem()))
	case kind == reflect.Map && d.oneIn(4):
		return reflect.MapOf(pick(d, keys), typ.Elem())
	case kind == reflect.Map:
		return reflect.MapOf(typ.Key(), d.similar(typ.Elem()))
	case kind == reflect.Struct && typ.Name() == "":
		fields := slices.DeleteFunc(reflect.VisibleFields(typ), func(reflect.StructField) bool { return d.oneIn(5) })
		for i := range fields {
			fields[i].Type = d.similar(fields[i].Type)
		}
		slices.Reverse(fields)
		return reflect.StructOf(fields)
	case kind <= reflect.Complex128 && d.oneIn(2):
		return pick(d, typesOf(int8(0), int64(0), uint8(0), uint64(0), float32(0), complex64(0)))
	}
	return typ
}

func (d rng) value(typ reflect.Type, depth int) reflect.Value {
	v := reflect.New(typ).Elem()
	if depth > 0 && !d.oneIn(8) {
		d.fill(v, depth-1)
	}
	return v
}

func (d rng) fill(v reflect.Value, depth int) {
	switch own := v.Addr().Interface().(type) {
	case *time.Time:
		*own = time.Unix(int64(d.IntN(9)), 5).UTC()
	case *big.Int:
		own.SetInt64(pick(d, numbers))
	case *Own:
		own.n = uint8(d.IntN(4))
	case *any:
		if d.oneIn(20) {
			*own = Unknown{}
		} else {
			*own = d.value(pick(d, held), depth).Interface()
		}
	default:
		d.fillPlain(v, depth)
	}
}

func (d rng) fillPlain(v reflect.Value, depth int) {
	switch kind := v.Kind(); {
	case v.CanInt():
		v.SetInt(pick(d, numbers))
	case v.CanUint():
		v.SetUint(uint64(pick(d, numbers)))
	case v.CanFloat():
		v.SetFloat(pick(d, floats))
	case v.CanComplex():
		v.SetComplex(complex(pick(d, floats), pick(d, floats)))
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString(pick(d, texts))
	case v.Type() == reflect.TypeFor[[]byte]():
		v.SetBytes([]byte(pick(d, texts)))
	case kind == reflect.Pointer:
		v.Set(d.value(v.Type().Elem(), depth+1).Addr())
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range d.IntN(3) {
			v.SetMapIndex(d.value(v.Type().Key(), 2), d.value(v.Type().Elem(), depth))
		}
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanSet() {
				field.Set(d.value(field.Type(), depth))
			}
		}
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), d.IntN(4), 3))
		fallthrough
	case kind == reflect.Array:
		for i := range v.Len() {
			v.Index(i).Set(d.value(v.Type().Elem(), depth))
		}
	}
}
