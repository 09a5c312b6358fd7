package codec

import (
	"reflect"
	"unsafe"
)

const (
	// The number of leading fields that a fingerprint covers.
	fieldsMax = 12
	// A longer list is sampled at even distances, so that a long log costs no more than a short one.
	samplesMax = 8
	// This ends a cycle of pointers.
	depthMax = 8
)

// A Fingerprint detects changes to the encoded fields of a struct. Package labrpc uses it to warn if an RPC's arguments
// change during the call. It neither allocates nor iterates over a map, because both would change the run.
type Fingerprint struct {
	fields []field
	at     unsafe.Pointer
	hashes [fieldsMax]uint64
}

// Take records a struct, or the struct behind a pointer. It ignores any other value.
func (f *Fingerprint) Take(value any) {
	// An interface holds the address of a struct that is larger than a word, just as it holds a pointer.
	if f.at = (*[2]unsafe.Pointer)(unsafe.Pointer(&value))[1]; f.at == nil {
		return
	}
	p := planOf(reflect.TypeOf(value))
	if p.kind == reflect.Pointer && !p.hasCustomCodec {
		p = p.elem
	} else if p.typ.Size() <= unsafe.Sizeof(f.at) {
		return
	}
	f.fields = p.fields[:min(len(p.fields), fieldsMax)]
	for i := range f.fields {
		f.hashes[i] = f.fields[i].plan.hash(unsafe.Add(f.at, f.fields[i].offset), depthMax)
	}
}

// Changed returns the name of the first field that has changed since Take, or "".
func (f *Fingerprint) Changed() string {
	for i := range f.fields {
		if each := &f.fields[i]; each.plan.hash(unsafe.Add(f.at, each.offset), depthMax) != f.hashes[i] {
			return each.name
		}
	}
	return ""
}

// hash represents a string or an interface by the address of its contents, and a map by its size.
func (p *plan) hash(at unsafe.Pointer, depth int) (sum uint64) {
	if p.hasCustomCodec || depth == 0 || at == nil {
		return 0
	}
	switch p.kind {
	case reflect.Int, reflect.Int64, reflect.Uint, reflect.Uint64, reflect.Float64:
		return *(*uint64)(at)
	case reflect.Int32, reflect.Uint32, reflect.Float32:
		return uint64(*(*uint32)(at))
	case reflect.Bool, reflect.Int8, reflect.Uint8, reflect.Int16, reflect.Uint16:
		return uint64(*(*uint8)(at))
	case reflect.String, reflect.Interface:
		return mixed((*[2]uint64)(at)[0], (*[2]uint64)(at)[1])
	case reflect.Map:
		return uint64(len(*(*map[int]int)(at)))
	case reflect.Pointer:
		return p.elem.hash(*(*unsafe.Pointer)(at), depth-1)
	case reflect.Array:
		return p.elem.hashList(at, p.typ.Len(), depth-1)
	case reflect.Slice:
		slice := *(*[]byte)(at)
		return p.elem.hashList(unsafe.Pointer(unsafe.SliceData(slice)), len(slice), depth-1)
	}
	for i := range p.fields {
		sum = mixed(sum, p.fields[i].plan.hash(unsafe.Add(at, p.fields[i].offset), depth-1))
	}
	return sum
}

func (p *plan) hashList(first unsafe.Pointer, length, depth int) uint64 {
	sum, size := uint64(length), int(p.typ.Size())
	for i := 0; i < length; i += 1 + (length-1)/samplesMax {
		sum = mixed(sum, p.hash(unsafe.Add(first, i*size), depth))
	}
	return sum
}

// mixed is one step of FNV-1, on a word.
func mixed(sum, word uint64) uint64 {
	return sum*1099511628211 ^ word
}
