package rewrite

// This file passes a submission's random draws through realm/luck.go, which may replace them with unlucky values.
//
// Go's generators reduce their bits with a remainder, so no bias in the bits themselves would give a short timeout. A
// draw must therefore show its range: rand.Intn(n), rand.Int63() % n or rand.Float64(). Any other draw stays fair.

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
)

// These match the functions of math/rand and math/rand/v2, and the methods of their generators.
const randPrefix = `^(\(\*)?math/rand(/v2)?\.(Rand\)\.)?`

var (
	boundedDraw   = regexp.MustCompile(randPrefix + `((Int|Uint)\d*[nN]|N)$`)
	unboundedDraw = regexp.MustCompile(randPrefix + `(Int|Uint)\d*$`)
	fractionDraw  = regexp.MustCompile(randPrefix + `Float\d+$`)
)

func (p *program) exposeDraws() {
	unused := p.unusedCalls()
	count := 0
	for file, expr := range all[ast.Expr](p) {
		bound, isDraw := p.boundOfDraw(expr)
		if !isDraw || unused[expr] || p.TypeOf(expr) == nil {
			continue
		}
		typ, isVisible := p.spell(p.TypeOf(expr), file)
		if !isVisible {
			continue
		}
		// A local name may hide the type's own.
		count++
		alias := fmt.Sprintf("raftlabDraw%d", count)
		file.declare("type " + alias + " = " + typ)
		if bound == nil {
			file.wrap(expr, alias+"(raftlabFraction(raftlabNumber(", ")))")
			continue
		}
		file.wrap(expr, alias+"(raftlabDrawn(raftlabInteger(", ")))")
		file.wrap(bound, alias+"(raftlabBound(raftlabInteger(", ")))")
	}
}

// boundOfDraw reports whether an expression draws from a known range. It returns the bound, which has the type of the
// result, or nil for a fraction.
func (p *program) boundOfDraw(expr ast.Expr) (bound ast.Expr, isDraw bool) {
	switch expr := expr.(type) {
	case *ast.CallExpr:
		name := p.fullName(expr.Fun)
		if boundedDraw.MatchString(name) && len(expr.Args) == 1 {
			return expr.Args[0], p.isBoundOf(expr, expr.Args[0])
		}
		return nil, fractionDraw.MatchString(name)
	case *ast.BinaryExpr:
		return expr.Y, expr.Op == token.REM && p.isUnboundedDraw(expr.X) && p.isBoundOf(expr, expr.Y)
	}
	return nil, false
}

func (p *program) isUnboundedDraw(expr ast.Expr) bool {
	call, is := ast.Unparen(expr).(*ast.CallExpr)
	if is && p.isConversion(call) {
		return p.isUnboundedDraw(call.Args[0])
	}
	return is && unboundedDraw.MatchString(p.fullName(call.Fun))
}

// isBoundOf reports whether a bound can be converted to int64 and back, without hiding or causing a compile error.
func (p *program) isBoundOf(draw, bound ast.Expr) bool {
	if p.TypeOf(draw) == nil || p.TypeOf(bound) == nil || !types.Identical(p.TypeOf(draw), p.TypeOf(bound)) {
		return false
	}
	value := p.Types[bound].Value
	if value == nil {
		return true
	}
	number, fits := constant.Int64Val(constant.ToInt(value))
	return fits && number > 0
}

// unusedCalls returns the calls that are statements. A conversion can't stand in their place.
func (p *program) unusedCalls() map[ast.Expr]bool {
	unused := map[ast.Expr]bool{}
	for _, statement := range all[ast.Stmt](p) {
		switch statement := statement.(type) {
		case *ast.ExprStmt:
			unused[ast.Unparen(statement.X)] = true
		case *ast.GoStmt:
			unused[statement.Call] = true
		case *ast.DeferStmt:
			unused[statement.Call] = true
		}
	}
	return unused
}
