package rewrite

// This file instruments a submission to report the values that it reads and the results of its conditions, for a replay
// that explains a run. For example, rf.term becomes raftlabProbe.Read(7,rf.term), where 7 is the number of the probe.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"adapter/syntax"
)

// Probe is an expression whose evaluations the program reports. GoProbe in tester/go/wasm/program.ts documents the
// fields.
type Probe struct {
	Place
	Kind     string    `json:"kind"`
	Text     string    `json:"text"`
	Within   int       `json:"within"`
	ID       token.Pos `json:"id,omitempty"`
	Shape    *Shape    `json:"shape,omitempty"`
	WaitsFor string    `json:"waitsFor,omitempty"`
	Ownership
}

// shownBuiltins lists the built-in functions whose results are worth showing.
var shownBuiltins = []string{"len", "cap", "min", "max"}

// addProbe returns the new probe's number.
func (n *instrumenter) addProbe(kind string, node ast.Node, shape *Shape) int {
	from, to := syntax.At(node.Pos()), syntax.At(node.End())
	text := strings.Join(strings.Fields(n.file.Text[from.Offset:to.Offset]), " ")
	probe := Probe{Place: Place{n.file.Name, from.Line}, Kind: kind, Text: text, Within: n.within.number, Shape: shape}
	if kind == "test" {
		probe.ID = node.End()
	}
	if target, is := node.(ast.Expr); is && (kind == "write" || kind == "call") {
		probe.Ownership = n.ownershipOf(target)
	} else if kind == "field" {
		probe.Owner = n.literals[node]
	}
	n.Probes = append(n.Probes, probe)
	return len(n.Probes) - 1
}

// report wraps an expression in a probe, unless the tester can't read values of its type (shapes.go).
func (n *instrumenter) report(kind string, expr ast.Expr) {
	if shape := shapeOf(n.TypeOf(expr)); shape != nil {
		n.file.wrap(expr, fmt.Sprintf("raftlabProbe.Read(%d,", n.addProbe(kind, expr, shape)), ")")
	}
}

// readsIn instruments the expressions of a statement, which may be nil, but not those in its blocks.
func (n *instrumenter) readsIn(statement ast.Stmt) {
	switch statement := statement.(type) {
	case *ast.ExprStmt:
		n.expressionWait(statement.X)
		n.parts(statement.X)
	case *ast.AssignStmt:
		n.parts(statement.Lhs...)
		n.values(statement.Rhs...)
	case *ast.DeclStmt:
		for _, spec := range statement.Decl.(*ast.GenDecl).Specs {
			if variables, is := spec.(*ast.ValueSpec); is {
				n.values(variables.Values...)
			}
		}
	case *ast.IncDecStmt:
		n.parts(statement.X)
	case *ast.SendStmt:
		n.parts(statement.Chan)
		n.values(statement.Value)
	case *ast.ReturnStmt:
		n.values(statement.Results...)
	case *ast.GoStmt:
		n.parts(statement.Call)
	case *ast.DeferStmt:
		n.parts(statement.Call)
	default:
		n.readsInHeader(statement)
	}
}

func (n *instrumenter) readsInHeader(statement ast.Stmt) {
	switch statement := statement.(type) {
	case *ast.IfStmt:
		n.readsIn(statement.Init)
		n.test(statement.Cond)
	case *ast.ForStmt:
		n.readsIn(statement.Init)
		n.test(statement.Cond)
	case *ast.RangeStmt:
		n.values(statement.X)
	case *ast.SwitchStmt:
		n.readsIn(statement.Init)
		n.values(statement.Tag)
		for _, clause := range statement.Body.List {
			for _, choice := range clause.(*ast.CaseClause).List {
				if statement.Tag == nil {
					n.test(choice)
				} else {
					n.values(choice)
				}
			}
		}
	}
}

// test instruments a condition, so that it reports its result and the values that it reads. It skips a missing or
// constant condition.
func (n *instrumenter) test(condition ast.Expr) {
	if condition != nil && n.Types[condition].Value == nil {
		n.report("test", condition)
		n.values(condition)
	}
}

// values instruments expressions that are evaluated for their values. Some may be nil.
func (n *instrumenter) values(all ...ast.Expr) {
	for _, expr := range all {
		if expr = ast.Unparen(expr); expr == nil || !n.Types[expr].IsValue() || n.Types[expr].Value != nil {
			continue
		}
		if n.isRead(expr) {
			n.report("read", expr)
		}
		n.expressionWait(expr)
		n.parts(expr)
	}
}

// isRead reports whether an expression fetches a value that is worth reporting: a variable, a field, an element, the
// result of a call, or a received message.
func (n *instrumenter) isRead(expr ast.Expr) bool {
	switch expr := expr.(type) {
	case *ast.Ident:
		// The compiler may keep a local slice on the stack, unless it is passed to a function. So a probe would change
		// when the garbage collector runs.
		_, isSlice := n.underlying(expr).(*types.Slice)
		return !isSlice && !n.Types[expr].IsNil()
	case *ast.CallExpr:
		return !n.isConversion(expr) && (n.builtin(expr) == "" || slices.Contains(shownBuiltins, n.builtin(expr)))
	case *ast.UnaryExpr:
		return expr.Op == token.ARROW
	}
	return isA[*ast.SelectorExpr](expr) || isA[*ast.IndexExpr](expr) || isA[*ast.StarExpr](expr)
}

// parts instruments the values inside expressions. It doesn't wrap the expressions themselves, which may have to stay
// addressable.
func (n *instrumenter) parts(all ...ast.Expr) {
	for _, expr := range all {
		switch expr := ast.Unparen(expr).(type) {
		case *ast.SelectorExpr:
			n.parts(expr.X)
		case *ast.StarExpr:
			n.parts(expr.X)
		case *ast.TypeAssertExpr:
			n.parts(expr.X)
		case *ast.IndexExpr:
			n.parts(expr.X)
			n.values(expr.Index)
		case *ast.SliceExpr:
			n.parts(expr.X)
			n.values(expr.Low, expr.High, expr.Max)
		case *ast.UnaryExpr:
			if expr.Op == token.AND {
				n.parts(expr.X)
			} else {
				n.values(expr.X)
			}
		case *ast.BinaryExpr:
			n.values(expr.X, expr.Y)
		case *ast.CallExpr:
			n.parts(expr.Fun)
			n.arguments(expr)
		case *ast.CompositeLit:
			n.values(expr.Elts...)
			for _, element := range expr.Elts {
				if pair, is := element.(*ast.KeyValueExpr); is {
					n.values(pair.Value)
				}
			}
		}
	}
}

func (n *instrumenter) arguments(call *ast.CallExpr) {
	switch name := n.builtin(call); {
	// The compiler turns a loop that deletes each key of a map into one call, which draws no random order. A probe
	// would prevent that, and so change the run.
	case name == "delete" || n.isPrint(call):
	case name == "len" || name == "cap":
		n.parts(call.Args...)
	default:
		n.values(call.Args...)
	}
}

// isPrint reports whether a function takes any number of values of any type.
func (n *instrumenter) isPrint(call *ast.CallExpr) bool {
	signature, is := n.underlying(call.Fun).(*types.Signature)
	if !is || !signature.Variadic() || n.builtin(call) != "" {
		return false
	}
	rest, is := signature.Params().At(signature.Params().Len() - 1).Type().(*types.Slice)
	return is && types.IsInterface(rest.Elem())
}

// builtin returns the name of the built-in function that a call calls, or "".
func (n *instrumenter) builtin(call *ast.CallExpr) string {
	if function, is := n.object(call.Fun).(*types.Builtin); is {
		return function.Name()
	}
	return ""
}
