package rewrite

import (
	"go/types"
	"slices"
)

// Shape describes the memory layout of a type, so that the tester can read a value straight from the WebAssembly
// memory, without running any Go code (tester/go/wasm/values.ts).
type Shape struct {
	Kind string `json:"kind"`
	Size int64  `json:"size"`
	Elem *Shape `json:"elem,omitempty"`
	// Each field is its name, its offset and its shape.
	Fields [][3]any `json:"fields,omitempty"`
	// The names of an integer type's constants, by value.
	Names map[string]string `json:"names,omitempty"`
}

const (
	// Enough for a pointer to a message, its entries, and their fields.
	shapeDepth = 5
	// A larger value isn't worth copying, and a struct with more fields is unlikely to be a message or a log entry.
	sizeMax, fieldsMax = 256, 12
)

var wasmSizes = types.SizesFor("gc", "wasm")

// shapeOf returns the memory layout of a type, or nil if values of this type aren't shown.
func shapeOf(typ types.Type) *Shape {
	return shapeWithin(typ, shapeDepth)
}

// writtenShapeOf also knows time.Time, so that the writes of a deadline have values.
func writtenShapeOf(typ types.Type) *Shape {
	if typ.String() == "time.Time" {
		return &Shape{Kind: "time", Size: wasmSizes.Sizeof(typ)}
	}
	return shapeOf(typ)
}

func shapeWithin(typ types.Type, depth int) *Shape {
	if typ == nil || depth == 0 || !hasSize(typ) {
		return nil
	}
	shape := &Shape{Size: wasmSizes.Sizeof(types.Default(typ))}
	switch inner := types.Default(typ).Underlying().(type) {
	case *types.Basic:
		shape.Kind, shape.Names = basicKind(typ, inner), constantsOf(typ)
	case *types.Interface:
		// In an interface with methods, the first word isn't the value's type.
		if inner.Empty() {
			shape.Kind = "interface"
		}
	case *types.Pointer:
		if shape.Elem = shapeWithin(inner.Elem(), depth-1); shape.Elem != nil {
			shape.Kind = "pointer"
		}
	case *types.Slice:
		shape.Kind, shape.Elem = "slice", shapeWithin(inner.Elem(), depth-1)
	case *types.Struct:
		if name := typeName(typ); inner.NumFields() <= fieldsMax && (name == nil || isSubmitted(name) || isCourseMessage(name)) {
			shape.Kind, shape.Fields = "struct", fieldsOf(inner, depth-1)
		}
	}
	if shape.Kind == "" || shape.Size > sizeMax || shape.Kind == "struct" && len(shape.Fields) == 0 {
		return nil
	}
	return shape
}

// isCourseMessage reports whether a type is a message that the course declares, such as ApplyMsg.
func isCourseMessage(name *types.TypeName) bool {
	return slices.Contains([]string{"raftlab/raftapi", "raftlab/raftapi/killable", "raftlab/kvsrv1/rpc"}, packageOf(name))
}

// hasSize reports whether the size of a type is known before the type parameters around it are.
func hasSize(typ types.Type) bool {
	if _, is := types.Unalias(typ).(*types.TypeParam); is {
		return false
	}
	switch inner := types.Default(typ).Underlying().(type) {
	case *types.Basic:
		return inner.Kind() != types.Invalid && inner.Info()&types.IsUntyped == 0
	case *types.Array:
		return hasSize(inner.Elem())
	case *types.Struct:
		return !slices.ContainsFunc(slices.Collect(inner.Fields()), func(field *types.Var) bool { return !hasSize(field.Type()) })
	case *types.Tuple:
		return false
	}
	return true
}

func basicKind(typ types.Type, basic *types.Basic) string {
	switch {
	case typ.String() == "time.Duration":
		return "duration"
	case isBasic(basic, types.IsBoolean):
		return "bool"
	case isBasic(basic, types.IsString):
		return "string"
	case isBasic(basic, types.IsUnsigned):
		return "uint"
	case isBasic(basic, types.IsInteger):
		return "int"
	case basic.Kind() == types.Float64:
		return "float"
	}
	return ""
}

// constantsOf returns the constants of one of the submission's integer types. A value with several names gets none.
func constantsOf(typ types.Type) map[string]string {
	name, names := typeName(typ), map[string]string{}
	if name == nil || !isSubmitted(name) || !isBasic(typ.Underlying(), types.IsInteger) {
		return nil
	}
	for _, each := range name.Pkg().Scope().Names() {
		if constant, is := name.Pkg().Scope().Lookup(each).(*types.Const); is && types.Identical(constant.Type(), typ) {
			value := constant.Val().ExactString()
			if _, isTaken := names[value]; isTaken {
				each = value
			}
			names[value] = each
		}
	}
	return names
}

func fieldsOf(structure *types.Struct, depth int) (found [][3]any) {
	fields := slices.Collect(structure.Fields())
	for i, offset := range wasmSizes.Offsetsof(fields) {
		if shape := shapeWithin(fields[i].Type(), depth); shape != nil {
			found = append(found, [3]any{fields[i].Name(), offset, shape})
		}
	}
	return found
}
