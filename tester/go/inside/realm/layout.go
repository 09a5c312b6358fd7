package realm

import (
	"reflect"
	"strconv"
	"strings"

	"raftlab/host"
)

// layoutDepth is how deep fields are described. It is enough for a log inside a struct, its entries, and their fields.
const layoutDepth = 5

// reportLayout sends the memory layout of a Raft to the tester, which then reads the fields directly, so that
// inspecting them doesn't change the run. tester/go/wasm/inspection.ts defines the format.
func reportLayout(made any) {
	pointer := reflect.ValueOf(made)
	if pointer.Kind() != reflect.Pointer {
		return
	}
	out := describe(nil, pointer.Type().Elem(), pointer.Type().Elem(), layoutDepth)
	host.Emit(host.Layout, int(pointer.Pointer()), addressOf(""), addressOf(0), host.View(out), "")
}

// addressOf returns the type pointer that an interface stores for this value.
func addressOf(value any) int {
	return int(reflect.ValueOf(reflect.TypeOf(value)).Pointer())
}

func describe(out []byte, typ, root reflect.Type, depth int) []byte {
	kind := typ.Kind()
	out = append(append(append(out, `{"kind":"`...), kind.String()...), `","size":`...)
	out = strconv.AppendInt(out, int64(typ.Size()), 10)
	switch {
	case depth == 0:
	case (kind == reflect.Slice || kind == reflect.Pointer) && typ.Elem() != root:
		out = describe(append(out, `,"elem":`...), typ.Elem(), root, depth-1)
	case kind == reflect.Struct && (strings.HasPrefix(typ.PkgPath(), "submission") || typ.PkgPath() == "sync/atomic"):
		out = append(out, `,"fields":[`...)
		for i := range typ.NumField() {
			if i > 0 {
				out = append(out, ',')
			}
			field := typ.Field(i)
			out = append(append(append(out, `["`...), field.Name...), `",`...)
			out = append(strconv.AppendInt(out, int64(field.Offset), 10), ',')
			out = append(describe(out, field.Type, root, depth-1), ']')
		}
		out = append(out, ']')
	}
	return append(out, '}')
}
