package rewrite

import (
	"go/ast"
	"go/types"
)

// standIns lists the library functions that can't work in WebAssembly, with their replacements in realm/library.go.
var standIns = map[string]string{
	"os/signal.Notify":              "raftlabNotify",
	"os/signal.NotifyContext":       "raftlabNotifyContext",
	"runtime/pprof.StartCPUProfile": "raftlabStartProfile",
	"runtime/trace.Start":           "raftlabStartProfile",
	"testing.Short":                 "raftlabNoFlag",
	"testing.Verbose":               "raftlabNoFlag",
}

func (p *program) replaceLibraryCalls() {
	for file, selector := range all[*ast.SelectorExpr](p) {
		if standIn, is := standIns[p.fullName(selector)]; is {
			file.replace(selector, standIn)
			// The import must stay in use.
			file.declare("var _ = " + types.ExprString(selector))
		}
	}
}
