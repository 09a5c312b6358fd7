package rewrite

// This file finds the globals that may be a source of ids, but aren't plain counters. Each simulated server or client
// has its own copy of the globals, so such ids may repeat, which they wouldn't under go test. The kit can fix that only
// for counters (counters.go), so it warns about the others.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"

	"adapter/syntax"
)

// announceOtherIDSources handles the globals that may give ids, but that shifting a counter doesn't make unique. A
// function that uses one reports that at run time, so that a failure can mention it. The Raft package is exempt,
// because it may be the course's secret one.
func (f *flow) announceOtherIDSources(isUnique func(types.Object) bool) {
	sources := f.findOtherIDSources(isUnique)
	for file, function := range all[*ast.FuncDecl](f.program) {
		if function.Body == nil || file.pkg.IsRaft {
			continue
		}
		unreported := maps.Clone(sources)
		for name := range syntax.All[*ast.Ident](function.Body) {
			if global := f.Uses[name]; unreported[global] {
				delete(unreported, global)
				at := syntax.At(global.Pos())
				file.prepend(function.Body, fmt.Sprintf("raftlabOwnCopy(%q)", fmt.Sprintf("%s (%s:%d)", name, at.Filename, at.Line)))
			}
		}
	}
}

// findOtherIDSources returns the globals that may give the same ids on two servers or clients. A variable advances if
// it can yield a series of values, and repeats if it advances and no shift makes it unique.
func (f *flow) findOtherIDSources(isUnique func(types.Object) bool) map[types.Object]bool {
	advancing, written, captured := f.advancing(), f.writtenAfterStart(), f.captured()
	advances := func(variable types.Object) bool { return advancing[f.root(variable)] }
	repeats := func(variable types.Object) bool { return advances(variable) && !isUnique(variable) }
	isRepeatingClosure := f.reaching(func(node ast.Node) bool {
		name, is := node.(*ast.Ident)
		return is && captured[f.Uses[name]] && repeats(f.Uses[name])
	})
	found := map[types.Object]bool{}
	for _, global := range f.Defs {
		if !isGlobal(global) {
			continue
		}
		_, isFunction := global.Type().Underlying().(*types.Signature)
		// The realm, which is the kit's runtime in each server or client, shifts only the counters that exist when the
		// program starts. It misses those behind a pointer that is set later.
		isLate := isPointer(global.Type()) && written[global]
		// The four cases: the global itself repeats; it is a late pointer to something that advances; it contains a
		// field that repeats; or it holds a closure whose captured variable repeats.
		found[global] = repeats(global) || isLate && (advances(global) || containsField(global.Type(), advances, advances, nil)) ||
			containsField(global.Type(), repeats, advances, nil) ||
			isFunction && slices.ContainsFunc(f.values(global), func(value ast.Expr) bool { return isRepeatingClosure(value) })
	}
	return found
}

// containsField reports whether a type contains a field that passes a test. The realm's search for counters doesn't
// enter the elements of a collection or the results of a function, so the second test, hidden, applies there. The list
// outer holds the enclosing types, to stop at a recursive one.
func containsField(typ types.Type, test, hidden func(types.Object) bool, outer []types.Type) bool {
	if name := typeName(typ); name != nil && !isSubmitted(name) || slices.Contains(outer, typ) {
		return false
	}
	outer = append(outer, typ)
	switch typ := typ.Underlying().(type) {
	case *types.Struct:
		return slices.ContainsFunc(slices.Collect(typ.Fields()), func(field *types.Var) bool {
			return test(field.Origin()) || containsField(field.Type(), test, hidden, outer)
		})
	case *types.Pointer:
		return containsField(typ.Elem(), test, hidden, outer)
	case *types.Signature:
		return typ.Results().Len() > 0 && containsField(typ.Results().At(0).Type(), hidden, hidden, outer)
	case interface{ Elem() types.Type }:
		return containsField(typ.Elem(), hidden, hidden, outer)
	}
	return false
}

// advancing returns the roots of the variables that can yield a series of values: those that are computed from themselves, the
// collections whose elements change, and the channels that deliver numbers or strings.
func (f *flow) advancing() map[types.Object]bool {
	found := map[types.Object]bool{}
	for variable, writes := range f.writes {
		found[variable] = slices.ContainsFunc(writes, func(each write) bool {
			return !each.isInitial && f.origins(f.inputs, each.value)[variable]
		})
	}
	f.walk(func(node ast.Node, isLater bool) {
		for _, each := range f.changedInside(node) {
			if variable := f.root(f.variable(each)); variable != nil && isLater {
				found[variable] = true
			}
		}
	})
	return found
}

// inputs returns the expressions from which a value is computed in any way.
func (f *flow) inputs(expr ast.Expr) []ast.Expr {
	switch expr := expr.(type) {
	case *ast.BinaryExpr:
		return []ast.Expr{expr.X, expr.Y}
	case *ast.SliceExpr:
		return []ast.Expr{expr.X}
	case *ast.CallExpr:
		return append(f.sources(expr), expr.Args...)
	}
	return f.sources(expr)
}

// changedInside returns the values that a node changes without assigning to them.
func (f *flow) changedInside(node ast.Node) (found []ast.Expr) {
	var targets []ast.Expr
	for _, each := range assignmentsIn(node) {
		targets = append(targets, each.target)
	}
	switch node := node.(type) {
	case *ast.UnaryExpr:
		if node.Op == token.ARROW && isBasic(f.underlying(node), types.IsOrdered) {
			found = append(found, node.X)
		}
	case *ast.SelectorExpr:
		if name := typeName(f.TypeOf(node.X)); name != nil && slices.Contains(containers, name.Type().String()) {
			found = append(found, node.X)
		}
	case *ast.CallExpr:
		if target, value := f.atomicAccess(node); value != nil {
			targets = append(targets, target)
		}
	}
	for _, target := range targets {
		for element := range syntax.All[*ast.IndexExpr](target) {
			found = append(found, element.X)
		}
	}
	return found
}

// containers lists the library's types whose methods can keep a count.
var containers = []string{"container/list.List", "math/big.Int", "sync.Map"}
