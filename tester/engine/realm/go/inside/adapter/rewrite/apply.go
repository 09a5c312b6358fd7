package rewrite

import (
	"go/ast"
	"go/types"
	"slices"
)

// watchApplyChannel lets the tester observe applyCh (realm/kv.go). A service passes it to Make, or to another exported function
// that returns a Raft.
func (p *program) watchApplyChannel() {
	for file, decl := range all[*ast.FuncDecl](p) {
		function, is := p.Defs[decl.Name].(*types.Func)
		if !is || !file.pkg.IsRaft || decl.Recv != nil || decl.Body == nil || !function.Exported() {
			continue
		}
		if channel := applyChannel(function); channel != "" && channel != "_" {
			file.prepend(decl.Body, "raftlabWatch(&"+channel+")")
		}
	}
}

// applyChannel returns the name of a constructor's parameter for applyCh, or "".
func applyChannel(function *types.Func) string {
	parameters, results := function.Signature().Params(), slices.Collect(function.Signature().Results().Variables())
	if function.Name() == "Make" && parameters.Len() >= 4 {
		return parameters.At(3).Name()
	}
	if !slices.ContainsFunc(results, func(each *types.Var) bool { return isNamed(each.Type(), "Raft") }) {
		return ""
	}
	for parameter := range parameters.Variables() {
		if channel, is := parameter.Type().Underlying().(*types.Chan); is && isNamed(channel.Elem(), "ApplyMsg") {
			return parameter.Name()
		}
	}
	return ""
}

func isNamed(typ types.Type, name string) bool {
	found := typeName(typ)
	return found != nil && found.Name() == name
}
