package rewrite

// This file finds client constructors that use a global, such as a MakeClerk that takes its id from a counter. Under go
// test, all clients share that global. In the simulator each has its own copy, in its own Go instance (its realm), so
// all would get the same id.

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// clientConstructors lists the functions with which the course's tests create clients.
var clientConstructors = []string{"MakeClerk", "MakeLock", "MakeShardCtrler"}

// inertPackages lists the packages whose values can't be a source of ids, although programs keep them in globals for
// debug output. The empty path stands for the built-in type error.
var inertPackages = []string{"", "io", "log", "log/slog", "os", "time"}

// announceStatefulConstructors tells the realm if one client's constructor may affect the next one's through a global. The realm
// then repeats the earlier constructors (realm/predecessors.go). A needless announcement costs only time.
func (p *program) announceStatefulConstructors() {
	written := p.writtenAfterStart()
	isStateful := p.reaching(func(node ast.Node) bool {
		name, is := node.(*ast.Ident)
		return is && isGlobal(p.Uses[name]) && (written[p.Uses[name]] || mayChangeInside(p.Uses[name].Type()))
	})
	for file, function := range all[*ast.FuncDecl](p) {
		if slices.Contains(clientConstructors, function.Name.Name) && isStateful(function) {
			file.atStart("raftlabNeedPredecessors()")
		}
	}
}

// writtenAfterStart returns the variables that are assigned after the program's initialization, or whose address is taken.
func (p *program) writtenAfterStart() map[types.Object]bool {
	written := map[types.Object]bool{}
	p.walk(func(node ast.Node, isLater bool) {
		if address, is := node.(*ast.UnaryExpr); is && address.Op == token.AND {
			written[p.variable(address)] = true
		}
		for _, each := range assignmentsIn(node) {
			if isLater {
				written[p.variable(each.target)] = true
			}
		}
	})
	return written
}

// mayChangeInside reports whether a variable of this type can change without being assigned.
func mayChangeInside(typ types.Type) bool {
	_, isBasic := types.Unalias(typ).(*types.Basic)
	name := typeName(typ)
	return !isBasic && (name == nil || !slices.Contains(inertPackages, packageOf(name)))
}
