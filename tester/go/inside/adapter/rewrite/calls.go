package rewrite

import (
	"fmt"
	"go/ast"
	"go/types"

	"adapter/syntax"
)

// watchArguments rewrites each ClientEnd.Call to RaftlabCall, which also takes the file and the line of the call. The
// kit can then say where an RPC's arguments were changed while it was in flight (labrpc/changes.go).
func (p *program) watchArguments() {
	for file, call := range all[*ast.CallExpr](p) {
		selector, is := call.Fun.(*ast.SelectorExpr)
		isCall := is && p.fullName(selector) == "(*raftlab/labrpc.ClientEnd).Call"
		if isCall && len(call.Args) == 3 && isBasic(p.underlying(call.Args[0]), types.IsString) {
			file.replace(selector.Sel, "RaftlabCall")
			file.insert(call.Lparen+1, fmt.Sprintf("%q, %d, ", file.Name, syntax.At(call.Lparen).Line))
		}
	}
}
