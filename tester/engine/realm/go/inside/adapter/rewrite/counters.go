package rewrite

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strings"

	"adapter/syntax"
)

// A counter is a number that only moves in one direction, in constant steps, and that is never compared with a bound or used as an
// index. So it can start at any value. announceCounters tells the realm where they are (realm/counters.go).
func (p *program) announceCounters() {
	isCounter := p.flow().counterTest()
	for file, structure := range all[*ast.StructType](p) {
		if typ, is := p.TypeOf(structure).(*types.Struct); is {
			announceFields(file, typ, isCounter)
		}
	}
	for _, file := range p.files {
		for _, name := range syntax.Declared(file.tree.Decls...) {
			if global := p.Defs[name]; isGlobal(global) && name.Name != "_" {
				file.atStart(fmt.Sprintf("raftlabGlobal(&%s, %t)", name.Name, isCounter(global)))
			}
		}
	}
	p.announceCaptured(isCounter)
}

// announceFields identifies a struct by the names of its fields, because it may have no name itself.
func announceFields(file *File, structure *types.Struct, isCounter func(types.Object) bool) {
	var names []string
	for field := range structure.Fields() {
		names = append(names, field.Name())
	}
	for i := range names {
		if isCounter(structure.Field(i)) {
			file.atStart(fmt.Sprintf("raftlabCounterField(%q, %d)", strings.Join(names, " "), i))
		}
	}
}

// announceCaptured handles the counters of closures. One that is created during the program's initialization acts as a global.
func (p *program) announceCaptured(isCounter func(types.Object) bool) {
	captured := map[types.Object]bool{}
	for _, literal := range all[*ast.FuncLit](p) {
		for name := range syntax.All[*ast.Ident](literal) {
			if variable := p.variable(name); variable != nil && variable.Pos() < literal.Pos() {
				captured[variable] = true
			}
		}
	}
	// announce handles the variables that a node declares, and that are visible at a position.
	announce := func(file *File, declaring ast.Node, at token.Pos) {
		for name := range syntax.All[*ast.Ident](declaring) {
			if local := p.Defs[name]; captured[local] && local.Parent() != nil && local.Parent().Contains(at) && isCounter(local) {
				file.insert(at, ";raftlabGlobal(&"+name.Name+", true);")
			}
		}
	}
	for file, node := range all[ast.Node](p) {
		switch node := node.(type) {
		case *ast.FuncDecl:
			if node.Body != nil {
				announce(file, node.Type, node.Body.Lbrace+1)
			}
		case *ast.BlockStmt:
			for _, statement := range node.List {
				announce(file, statement, statement.End())
			}
		}
	}
}

// A movement says how a value may differ from a variable's. It is a set of these flags, and empty for a copy.
type movement int

const (
	up movement = 1 << iota
	down
	unrelated = up | down
)

func (f *flow) counterTest() func(types.Object) bool {
	bounded := f.bounded()
	return func(variable types.Object) bool {
		variable = f.root(variable)
		var moves movement
		for _, each := range f.writes[variable] {
			if !each.isInitial {
				moves |= f.movementOf(each.value, variable, map[ast.Expr]bool{})
			}
		}
		return (moves == up || moves == down) && !bounded[variable]
	}
}

func (f *flow) movementOf(value ast.Expr, from types.Object, seen map[ast.Expr]bool) (moves movement) {
	if value = ast.Unparen(value); seen[value] || f.root(f.variable(value)) == from {
		return 0
	}
	seen[value] = true
	if sum, is := value.(*ast.BinaryExpr); is && isSum(sum) {
		if step := f.stepOf(sum.Y, sum.Op); step != unrelated || sum.Op == token.SUB {
			return step | f.movementOf(sum.X, from, seen)
		}
		return f.stepOf(sum.X, sum.Op) | f.movementOf(sum.Y, from, seen)
	}
	sources := f.sources(value)
	if len(sources) == 0 {
		return unrelated
	}
	for _, source := range sources {
		moves |= f.movementOf(source, from, seen)
	}
	return moves
}

// constantIn returns the value of a constant, or of a variable that only ever holds one. Otherwise it returns nil.
func (f *flow) constantIn(expr ast.Expr) constant.Value {
	if sources := f.sources(expr); len(sources) == 1 && f.Types[expr].Value == nil {
		expr = sources[0]
	}
	if expr == one {
		return constant.MakeInt64(1)
	}
	return f.Types[expr].Value
}

// stepOf returns the movement from adding or subtracting an amount, which must be a constant or a variable that holds one.
func (f *flow) stepOf(amount ast.Expr, operator token.Token) movement {
	value := f.constantIn(amount)
	if value == nil || constant.ToInt(value).Kind() != constant.Int {
		return unrelated
	}
	if (constant.Sign(value) >= 0) == (operator == token.ADD) {
		return up
	}
	return down
}

// bounded returns the variables whose size matters, because they or their copies are compared with a bound, or index a slice.
func (f *flow) bounded() map[types.Object]bool {
	found, seen := map[types.Object]bool{}, map[ast.Expr]bool{}
	var mark func(exprs ...ast.Expr)
	mark = func(exprs ...ast.Expr) {
		for _, expr := range exprs {
			if expr = ast.Unparen(expr); !seen[expr] {
				seen[expr], found[f.root(f.variable(expr))] = true, true
				if sum, is := expr.(*ast.BinaryExpr); is && isSum(sum) {
					mark(sum.X, sum.Y)
				}
				mark(f.sources(expr)...)
			}
		}
	}
	for _, expr := range all[ast.Expr](f.program) {
		switch expr := expr.(type) {
		case *ast.BinaryExpr:
			isComparison := expr.Op.Precedence() == token.EQL.Precedence()
			if f.testsForZero(expr) {
				// On the variable itself, this detects its first use. On a copy, it checks that an id is valid.
				found[f.root(f.variable(ast.Unparen(expr.X)))] = true
			} else if isComparison && (f.isBound(expr.X) || f.isBound(expr.Y)) {
				mark(expr.X, expr.Y)
			}
		case *ast.IndexExpr:
			if typ := f.TypeOf(expr.X); typ != nil {
				if _, isMap := typ.Underlying().(*types.Map); !isMap {
					mark(expr.Index)
				}
			}
		case *ast.SliceExpr:
			mark(expr.Low, expr.High)
		}
	}
	return found
}

// testsForZero reports whether a comparison distinguishes zero from all positive numbers.
func (f *flow) testsForZero(expr *ast.BinaryExpr) bool {
	value := f.Types[expr.Y].Value
	switch expr.Op {
	case token.EQL, token.NEQ, token.GTR, token.LEQ:
		return value != nil && value.String() == "0"
	case token.LSS, token.GEQ:
		return value != nil && value.String() == "1"
	}
	return false
}

// isBound reports whether an expression is a length or a positive constant. It excludes the constants that detect an overflow.
func (f *flow) isBound(expr ast.Expr) bool {
	if value := f.constantIn(expr); value != nil {
		bound, isExact := constant.Int64Val(constant.ToInt(value))
		return isExact && 0 < bound && bound < 1<<30
	}
	call, is := expr.(*ast.CallExpr)
	return is && f.Types[call.Fun].IsBuiltin()
}
