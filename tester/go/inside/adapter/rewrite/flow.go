package rewrite

// This file is a simple data-flow analysis of a submission. counters.go, bounds.go and sources.go use it to find the
// variables from which a program takes ids.

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// flow analyzes the submission. It treats assignments, struct literals, arguments and atomic stores as writes.
type flow struct {
	*program
	// A union-find forest of the variables that share their memory.
	aliases map[types.Object]types.Object
	// The writes to each root of that forest.
	writes map[types.Object][]write
}

type write struct {
	value ast.Expr
	// True for a declaration, an argument, or an assignment during the program's initialization.
	isInitial bool
}

func (p *program) flow() *flow {
	f := &flow{p, map[types.Object]types.Object{}, map[types.Object][]write{}}
	p.walk(func(node ast.Node, isLater bool) {
		for _, each := range assignmentsIn(node) {
			name, _ := each.target.(*ast.Ident)
			f.add(p.variable(each.target), write{each.value, !isLater || p.Defs[name] != nil})
		}
		if literal, is := node.(*ast.CompositeLit); is {
			f.addFields(literal)
		}
		if call, is := node.(*ast.CallExpr); is {
			f.addArguments(call)
			if target, value := p.atomicAccess(call); value != nil {
				f.add(p.variable(target), write{value, !isLater})
			}
		}
	})
	return f
}

// add records a write. If the value is a pointer, it records instead that both variables share their memory.
func (f *flow) add(variable types.Object, w write) {
	if variable = f.root(variable); variable == nil {
		return
	}
	if isPointer(f.Types[w.value].Type) {
		f.join(variable, f.variable(w.value))
	} else {
		f.writes[variable] = append(f.writes[variable], w)
	}
}

func (f *flow) addArguments(call *ast.CallExpr) {
	for _, decl := range f.declarations(call.Fun) {
		function, is := f.Defs[decl.Name].(*types.Func)
		if !is {
			continue
		}
		signature := function.Signature()
		if method, is := call.Fun.(*ast.SelectorExpr); is && signature.Recv() != nil && isPointer(signature.Recv().Type()) {
			f.join(signature.Recv(), f.variable(method.X))
		}
		for i := range min(len(call.Args), signature.Params().Len()) {
			f.add(signature.Params().At(i), write{call.Args[i], true})
		}
	}
}

func (f *flow) addFields(literal *ast.CompositeLit) {
	structure, is := f.underlying(literal).(*types.Struct)
	if !is {
		return
	}
	for i, element := range literal.Elts {
		if pair, is := element.(*ast.KeyValueExpr); is {
			f.add(f.variable(pair.Key), write{pair.Value, true})
		} else if i < structure.NumFields() {
			f.add(structure.Field(i).Origin(), write{element, true})
		}
	}
}

func isPointer(typ types.Type) bool {
	_, is := typ.(*types.Pointer)
	return is
}

// join makes two variables aliases of each other, and merges their writes.
func (f *flow) join(a, b types.Object) {
	if a, b = f.root(a), f.root(b); a != b && b != nil {
		f.aliases[a], f.writes[b] = b, append(f.writes[b], f.writes[a]...)
	}
}

// root returns the variable that represents a variable and all its aliases.
func (f *flow) root(variable types.Object) types.Object {
	for f.aliases[variable] != nil {
		variable = f.aliases[variable]
	}
	return variable
}

// variable returns the variable or field that an expression names, points to, converts or loads, or nil.
func (p *program) variable(expr ast.Expr) types.Object {
	switch expr := ast.Unparen(expr).(type) {
	case *ast.StarExpr:
		return p.variable(expr.X)
	case *ast.UnaryExpr:
		if expr.Op == token.AND {
			return p.variable(expr.X)
		}
	case *ast.CallExpr:
		if p.isConversion(expr) {
			return p.variable(expr.Args[0])
		}
		if target, _ := p.atomicAccess(expr); target != nil {
			return p.variable(target)
		}
	}
	if variable, is := p.object(expr).(*types.Var); is {
		return variable
	}
	return nil
}

// atomicAccess returns the target of a call to sync/atomic, and the value that it stores there, if any.
func (p *program) atomicAccess(call *ast.CallExpr) (target, value ast.Expr) {
	function, is := p.object(call.Fun).(*types.Func)
	if !is || packageOf(function) != "sync/atomic" {
		return nil, nil
	}
	args := call.Args
	if method, is := call.Fun.(*ast.SelectorExpr); is && function.Signature().Recv() != nil {
		args = append([]ast.Expr{method.X}, args...)
	}
	switch {
	case len(args) == 0:
		return nil, nil
	case len(args) == 1:
		return args[0], nil
	case strings.HasPrefix(function.Name(), "Add"):
		return args[0], &ast.BinaryExpr{X: args[0], Op: token.ADD, Y: args[1]}
	}
	return args[0], args[len(args)-1]
}

// sources returns the expressions from which a variable, a conversion or a call gets its value. It ignores fields.
func (f *flow) sources(expr ast.Expr) (found []ast.Expr) {
	if variable := f.root(f.variable(expr)); variable != nil && !isField(variable) {
		return f.values(variable)
	}
	call, is := expr.(*ast.CallExpr)
	if !is {
		return nil
	}
	if f.isConversion(call) {
		return call.Args
	}
	for _, function := range f.declarations(call.Fun) {
		ast.Inspect(function, func(node ast.Node) bool {
			if statement, is := node.(*ast.ReturnStmt); is {
				found = append(found, statement.Results...)
			}
			_, isLiteral := node.(*ast.FuncLit)
			return !isLiteral
		})
	}
	return found
}

// values returns all that is written to a variable or a field.
func (f *flow) values(variable types.Object) (found []ast.Expr) {
	for _, each := range f.writes[f.root(variable)] {
		found = append(found, each.value)
	}
	return found
}

// origins returns the roots of the variables from which some expressions are computed. inputs returns the direct inputs
// of one expression.
func (f *flow) origins(inputs func(ast.Expr) []ast.Expr, exprs ...ast.Expr) map[types.Object]bool {
	found, seen := map[types.Object]bool{}, map[ast.Expr]bool{nil: true}
	for i := 0; i < len(exprs); i++ {
		if expr := ast.Unparen(exprs[i]); !seen[expr] {
			seen[expr], found[f.root(f.variable(expr))] = true, true
			exprs = append(exprs, inputs(expr)...)
		}
	}
	delete(found, nil)
	return found
}
