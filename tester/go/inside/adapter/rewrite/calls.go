package rewrite

import (
	"fmt"
	"go/ast"
	"go/types"

	"adapter/syntax"
)

// watchArguments makes each Call notice if its arguments change (labrpc/changes.go).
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
