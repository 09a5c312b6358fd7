package rewrite

// This file keeps a program's behavior the same when its counters are shifted. Each simulated server or client has its
// own copy of the globals, so the kit shifts each global counter into a separate range, such as 3,000,000 and up, to
// keep ids unique (counters.go). Here, comparisons are rewritten to undo that shift, and variables that must not be
// shifted are found.

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// compareCounts rewrites each comparison of a counter with a bound, such as n == 0, to subtract the counter's shift. So
// a test for the first use, for a limit or for an overflow has the result that it would have without the shift.
func (f *flow) compareCounts(mayBeShifted func(types.Object) bool) {
	shifted := map[types.Object]bool{}
	for _, variable := range f.Defs {
		if mayBeShifted(variable) {
			shifted[f.root(variable)] = true
		}
	}
	for file, comparison := range all[*ast.BinaryExpr](f.program) {
		number, bound := f.numberAndBound(comparison)
		for origin := range f.origins(f.terms, number) {
			if shifted[origin] {
				file.wrap(number, "raftlabCount(raftlabNumber(", "))")
				file.wrap(bound, "raftlabNumber(", ")")
				break
			}
		}
	}
}

// numberAndBound returns the operands of a comparison with a constant or a length. It returns nil for any other expression.
func (f *flow) numberAndBound(expr *ast.BinaryExpr) (number, bound ast.Expr) {
	if expr.Op.Precedence() != token.EQL.Precedence() || !isBasic(f.underlying(expr.X), types.IsInteger|types.IsFloat) ||
		!isBasic(f.underlying(expr.Y), types.IsInteger|types.IsFloat) {
		return nil, nil
	}
	switch {
	case f.isBound(expr.Y):
		return expr.X, expr.Y
	case f.isBound(expr.X):
		return expr.Y, expr.X
	}
	return nil, nil
}

// isBound reports whether an expression is a limit that doesn't depend on a counter's shift: a constant, a length, or
// arithmetic on those.
func (f *flow) isBound(expr ast.Expr) bool {
	switch expr := ast.Unparen(expr).(type) {
	case *ast.BinaryExpr:
		// The operators << and >> are excluded, because converting their result would change the type of an untyped
		// constant in them.
		return f.Types[expr].Value != nil || expr.Op != token.SHL && expr.Op != token.SHR && f.isBound(expr.X) && f.isBound(expr.Y)
	case *ast.CallExpr:
		if f.callsBuiltin(expr, "len", "cap") || f.isConversion(expr) && f.isBound(expr.Args[0]) {
			return true
		}
	}
	return f.constantIn(expr) != nil
}

func (p *program) callsBuiltin(call *ast.CallExpr, names ...string) bool {
	builtin, is := p.object(call.Fun).(*types.Builtin)
	return is && slices.Contains(names, builtin.Name())
}

// terms returns the expressions that a value is a copy or a sum of.
func (f *flow) terms(expr ast.Expr) []ast.Expr {
	if sum, is := expr.(*ast.BinaryExpr); is && isSum(sum) {
		return []ast.Expr{sum.X, sum.Y}
	}
	return f.sources(expr)
}

// sizes returns the variables that must not be shifted, because an index, a length or a delay grows with them.
func (f *flow) sizes() map[types.Object]bool {
	var used []ast.Expr
	for _, node := range all[ast.Node](f.program) {
		used = append(used, f.sizesIn(node)...)
	}
	return f.origins(func(expr ast.Expr) []ast.Expr {
		// A size doesn't grow with the operands of % or &, as in servers[n%3], so the search stops there.
		if binary, is := expr.(*ast.BinaryExpr); is && binary.Op != token.REM && binary.Op != token.AND {
			return []ast.Expr{binary.X, binary.Y}
		}
		return append(f.sources(expr), f.values(f.variable(expr))...)
	}, used...)
}

// narrowKinds lists the types whose ranges are too small for realm.Count to recognize.
var narrowKinds = []types.BasicKind{types.Int8, types.Uint8, types.Int16, types.Uint16}

// sizesIn returns the operands of a syntax node that would have another effect if their values were shifted.
func (f *flow) sizesIn(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.IndexExpr:
		if _, isMap := f.underlying(node.X).(*types.Map); !isMap {
			return []ast.Expr{node.Index}
		}
	case *ast.SliceExpr:
		return []ast.Expr{node.Low, node.High, node.Max}
	case *ast.RangeStmt:
		return []ast.Expr{node.X}
	case *ast.SwitchStmt:
		// A switch compares its tag with its cases, and compareCounts doesn't rewrite those comparisons.
		hasBound := func(clause ast.Stmt) bool { return slices.ContainsFunc(clause.(*ast.CaseClause).List, f.isBound) }
		if slices.ContainsFunc(node.Body.List, hasBound) {
			return []ast.Expr{node.Tag}
		}
	case *ast.ForStmt:
		// In a loop such as for i := 0; i < n; i++, a shift of n would change the number of iterations.
		if test, is := node.Cond.(*ast.BinaryExpr); is && node.Post != nil && (test.Op == token.LSS || test.Op == token.LEQ) {
			return []ast.Expr{node.Cond}
		}
	case *ast.BinaryExpr:
		number, _ := f.numberAndBound(node)
		if basic, is := f.underlying(number).(*types.Basic); is && slices.Contains(narrowKinds, basic.Kind()) {
			return []ast.Expr{number}
		}
	case *ast.CallExpr:
		return f.sizesInCall(node)
	}
	return nil
}

// sizesInCall is sizesIn for a call. It returns the arguments of make and of package time, or a CompareAndSwap that
// expects a fixed value, which a shifted counter wouldn't have.
func (f *flow) sizesInCall(call *ast.CallExpr) []ast.Expr {
	if f.callsBuiltin(call, "make") || packageOf(f.object(call.Fun)) == "time" {
		return call.Args
	}
	isSwap := strings.Contains(f.fullName(call.Fun), ".CompareAndSwap") && len(call.Args) >= 2
	if isSwap && f.isBound(call.Args[len(call.Args)-2]) {
		return []ast.Expr{call}
	}
	return nil
}
