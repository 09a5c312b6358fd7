package rewrite

// This file finds the counters from which a program may take ids, such as a global nextID++. Under go test, all servers
// and clients share such a variable. In the simulator each has its own copy, in its own Go instance (its realm), so the
// realm shifts each copy into a separate range to keep the ids unique.

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strings"

	"adapter/syntax"
)

// announceCounters tells the realm where the counters are (realm/counters.go). A counter is a number that only moves in
// one direction, by constant amounts, unless it is reset, and that never serves as a size. So it can start at any
// value.
func (p *program) announceCounters() {
	f := p.flow()
	sizes, captured := f.sizes(), p.captured()
	isCounter := func(variable types.Object) bool {
		// Apart from resets to a constant, all changes must go in the same direction.
		moves := f.movements(variable) &^ reset
		return (moves == up || moves == down) && !sizes[f.root(variable)] && !isDuration(variable)
	}
	// A counter that outlives a call may be shifted, so its comparisons must undo the shift (bounds.go).
	f.compareCounts(func(variable types.Object) bool {
		return (isGlobal(variable) || isField(variable) || captured[variable]) && isCounter(variable)
	})
	// A counter that is reset loses its shift, so its ids may repeat, and it needs a warning (sources.go).
	f.announceOtherIDSources(func(variable types.Object) bool { return isCounter(variable) && f.movements(variable)&reset == 0 })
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
	p.announceCaptured(func(local types.Object) bool { return captured[local] && isCounter(local) })
}

// isDuration reports whether a variable counts nanoseconds. realm.Count would mistake a few milliseconds for a node's range.
func isDuration(variable types.Object) bool {
	name := typeName(variable.Type())
	return name != nil && name.Type().String() == "time.Duration"
}

// announceFields tells the realm which fields of a struct are counters. It identifies the struct by the names of its
// fields, because it may have no name itself.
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

// captured returns the variables that a function literal uses, and that are declared before it.
func (p *program) captured() map[types.Object]bool {
	captured := map[types.Object]bool{}
	for _, literal := range all[*ast.FuncLit](p) {
		for name := range syntax.All[*ast.Ident](literal) {
			if variable := p.variable(name); variable != nil && variable.Pos() < literal.Pos() {
				captured[variable] = true
			}
		}
	}
	return captured
}

// announceCaptured handles the counters of closures. One that is created during the program's initialization acts as a global.
func (p *program) announceCaptured(isCounter func(types.Object) bool) {
	// announce handles the variables that a node declares, and that are visible at a position.
	announce := func(file *File, declaring ast.Node, at token.Pos) {
		for name := range syntax.All[*ast.Ident](declaring) {
			if local := p.Defs[name]; isCounter(local) && local.Parent() != nil && local.Parent().Contains(at) {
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
	// The variable is set to a constant.
	reset
	// The value may be anything, so it counts as moving both ways.
	unrelated = up | down
)

// movements returns how a variable may change after it is initialized.
func (f *flow) movements(variable types.Object) (moves movement) {
	variable = f.root(variable)
	for _, each := range f.writes[variable] {
		switch {
		case each.isInitial:
		case f.Types[each.value].Value != nil:
			moves |= reset
		default:
			moves |= f.movementOf(each.value, variable, map[ast.Expr]bool{})
		}
	}
	return moves
}

// movementOf returns how a value differs from the variable from. For example, from+1 moves up. The set seen stops
// cycles of assignments.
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
