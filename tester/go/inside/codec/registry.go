package codec

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"
)

// This file holds gob's registry of the types that may appear in interfaces. Under go test, all servers and clerks
// share one registry, which survives restarts. In the simulator, each boot of a node (a server or a clerk) has its own
// memory. So a node finds the types that other nodes registered in two ways: from the source code (Expect), and from
// the data (typeNamed).

var (
	// The arguments of Register since this boot. They are used only to detect duplicates.
	registeredNames = map[reflect.Type]string{}
	registeredTypes = map[string]reflect.Type{}
	// The type names used in JSON. They are the names that Go prints, regardless of the registered name.
	names  = map[reflect.Type]string{}
	byName = map[string]reflect.Type{}

	stringPlan, intPlan = planOf(reflect.TypeFor[string]()), planOf(reflect.TypeFor[int]())
)

// basics holds the types that gob registers by default.
var basics = []any{
	0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0), uintptr(0),
	float32(0), float64(0), complex64(0), complex128(0), false, "", []byte{}, []int{}, []int8{}, []int16{}, []int32{}, []int64{},
	[]uint{}, []uint16{}, []uint32{}, []uint64{}, []uintptr{}, []float32{}, []float64{}, []complex64{}, []complex128{}, []bool{},
	[]string{},
}

// Register allows values of a type in interfaces. Like gob, it panics unless types and names map one to one.
func Register(name string, typ reflect.Type) {
	mu.Lock()
	defer mu.Unlock()
	if name == "" {
		panic("attempt to register empty name")
	}
	if known, is := registeredTypes[name]; is && known != typ {
		panic(fmt.Sprintf("gob: registering duplicate types for %q: %s != %s", name, known, typ))
	}
	if known, is := registeredNames[base(typ)]; is && known != name {
		panic(fmt.Sprintf("gob: registering duplicate names for %s: %q != %q", typ, known, name))
	}
	registeredNames[base(typ)], registeredTypes[name] = name, typ
	addTypeName(typ)
}

// Expect allows a type that is registered anywhere in the source code, even if only the clerk or only the server registers it.
func Expect(value any) {
	mu.Lock()
	defer mu.Unlock()
	if typ := reflect.TypeOf(value); typ != nil && names[base(typ)] == "" {
		addTypeName(typ)
	}
}

func addTypeName(typ reflect.Type) {
	// Two packages may have the same name.
	name := typ.String()
	for byName[name] != nil && byName[name] != typ {
		name += "'"
	}
	names[base(typ)], byName[name], lastHeld = name, typ, nil
}

// WasHeld reports whether a value of this type has been encoded or decoded inside an interface. This is true of every
// log command, so the realm uses it to tell commands from other values on applyCh.
func WasHeld(typ reflect.Type) bool {
	return planOf(typ).target().wasHeld
}

func nameOf(typ reflect.Type) string {
	mu.Lock()
	name, is := names[base(typ)]
	mu.Unlock()
	if is {
		return name
	}
	if basicNamed(base(typ).String()) == nil {
		fail("type not registered for interface: %s", base(typ))
	}
	return base(typ).String()
}

// typeNamed returns the type with this name. Any name in the data is valid, because the node that wrote it had registered it.
func typeNamed(name string) reflect.Type {
	mu.Lock()
	defer mu.Unlock()
	if typ := byName[name]; typ != nil {
		return typ
	}
	if typ := basicNamed(name); typ != nil {
		return typ
	}
	for _, typ := range linkedTypes(strings.TrimRight(name, "'")) {
		if byName[typ.String()] != typ {
			byName[name] = typ
			if names[base(typ)] == "" {
				names[base(typ)] = name
			}
			return typ
		}
	}
	fail("name not registered for interface: %q", name)
	return nil
}

func basicNamed(name string) reflect.Type {
	for _, each := range basics {
		if typ := reflect.TypeOf(each); typ.String() == name {
			return typ
		}
	}
	return nil
}

// linkedTypes returns the program's types that have this name. The linker lists a named type only through its pointer type.
func linkedTypes(name string) (types []reflect.Type) {
	for _, each := range typesByString(name) {
		types = append(types, toType(each))
	}
	for _, each := range typesByString("*" + name) {
		types = append(types, toType(each).Elem())
	}
	return types
}

// Go promises to keep these two internal functions: see go.dev/issue/67401.
//

//go:linkname typesByString reflect.typesByString
func typesByString(name string) []unsafe.Pointer

//go:linkname toType reflect.toType
func toType(typ unsafe.Pointer) reflect.Type
