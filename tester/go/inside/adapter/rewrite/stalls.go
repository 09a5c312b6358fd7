package rewrite

// This file inserts the scheduling points: calls such as raftlabPass(7), at which the tester may stall (delay) a
// goroutine to expose a race.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"adapter/syntax"
)

// Point is a scheduling point: a statement through which goroutines can affect each other. tester/go/wasm/points.ts
// lists the kinds.
type Point struct {
	Place
	Kind string `json:"kind"`
	// The lock, channel, field or function that the statement uses.
	Subject  string `json:"subject"`
	Function string `json:"function"`
	IsInRaft bool   `json:"isInRaft"`
}

// marker inserts the scheduling points.
type marker struct {
	*sharing
	started  map[*ast.BlockStmt]bool
	file     *File
	function *ast.FuncDecl
	points   []Point
}

// markPoints lets the tester stall a goroutine at each scheduling point (realm/stalls.go). A substitute file, which the
// grader has put in place of the student's, gets none: its lines are secret, and its bugs aren't the student's. This
// must be the first rewrite, because others may wrap the start of a statement.
func (p *program) markPoints(substitute []string) []Point {
	m := marker{sharing: p.sharing(), started: p.startedBodies(), points: []Point{}}
	for m.file, m.function = range all[*ast.FuncDecl](p) {
		isExempt := slices.Contains(substitute, m.file.Name) || strings.HasPrefix(syntax.FunctionName(m.function), "Persister.")
		if !isExempt && m.wrappers[m.function] == "" {
			for node := range ast.Preorder(m.function) {
				m.mark(node)
			}
		}
	}
	return m.points
}

// mark inserts the points of one node: at the start of a goroutine's function, after each receive of a range over a
// channel, or at the statements of a block.
func (m *marker) mark(node ast.Node) {
	switch node := node.(type) {
	case *ast.FuncDecl:
		if m.started[node.Body] {
			m.file.prepend(node.Body, m.pass(node.Pos(), "enter", ""))
		}
	case *ast.FuncLit:
		// A literal may read the variables around it, so its start matters even if it takes no lock.
		if m.started[node.Body] {
			m.file.prepend(node.Body, m.pass(node.Pos(), "start", ""))
		}
	case *ast.RangeStmt:
		if _, is := m.underlying(node.X).(*types.Chan); is {
			m.file.insert(node.Body.Lbrace+1, m.pass(node.Pos(), "received", types.ExprString(node.X))+";")
		}
	default:
		m.markEach(statementsOf(node))
	}
}

// statementsOf returns the statements of a block or a case, and nil for any other node.
func statementsOf(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.BlockStmt:
		return node.List
	case *ast.CaseClause:
		return node.Body
	case *ast.CommClause:
		return node.Body
	}
	return nil
}

func (m *marker) markEach(statements []ast.Stmt) {
	for _, statement := range statements {
		at := statement.Pos()
		switch statement := statement.(type) {
		case *ast.CaseClause, *ast.CommClause:
		case *ast.DeferStmt:
			// Deferred calls run in reverse order, so this point is passed just after the deferred unlock.
			if kind, lock := m.locking(statement.Call); kind == "unlock" {
				m.file.insert(at, "defer "+m.pass(at, "return", lock)+";")
			}
		default:
			if cond := m.awaited(statement); cond != nil {
				m.markWait(statement, cond)
			} else if kind, subject := m.use(m.file, statement); kind != "" {
				m.file.insert(at, m.pass(at, kind, subject)+";")
			}
		}
	}
}

// awaited returns c if a statement is c.Wait() on a sync.Cond, and otherwise nil.
func (m *marker) awaited(statement ast.Stmt) ast.Expr {
	if plain, is := statement.(*ast.ExprStmt); is {
		if call, is := plain.X.(*ast.CallExpr); is && len(call.Args) == 0 && m.fullName(call.Fun) == "(*sync.Cond).Wait" {
			if method, is := call.Fun.(*ast.SelectorExpr); is {
				if name := typeName(m.TypeOf(method.X)); name != nil && packageOf(name) == "sync" {
					return method.X
				}
			}
		}
	}
	return nil
}

// markWait gives c.Wait() two points, one before the wait and one at waking. For the second, the call becomes
// raftlabWait(7,&c).
func (m *marker) markWait(statement ast.Stmt, cond ast.Expr) {
	at, name, address := statement.Pos(), types.ExprString(cond), "&"
	if isPointer(m.underlying(cond)) {
		address = ""
	}
	m.file.insert(at, m.pass(at, "wait", name)+";")
	m.file.insertLast(at, fmt.Sprintf("raftlabWait(%d,%s", m.add(at, "wake", name), address))
	m.file.replaceRange(cond.End(), statement.End(), ")")
}

// pass adds a point, and returns the call that reports it.
func (m *marker) pass(at token.Pos, kind, subject string) string {
	return fmt.Sprintf("raftlabPass(%d)", m.add(at, kind, subject))
}

func (m *marker) add(at token.Pos, kind, subject string) int {
	place := Place{m.file.Name, syntax.At(at).Line}
	m.points = append(m.points, Point{place, kind, subject, m.function.Name.Name, m.file.pkg.IsRaft})
	return len(m.points) - 1
}

// startedBodies returns the functions in which a goroutine may begin: those of go statements and of time.AfterFunc, and literals
// that are stored in a variable which one of these uses.
func (p *program) startedBodies() map[*ast.BlockStmt]bool {
	var functions []ast.Expr
	for _, statement := range all[*ast.GoStmt](p) {
		functions = append(functions, statement.Call.Fun)
	}
	for _, call := range all[*ast.CallExpr](p) {
		if p.fullName(call.Fun) == "time.AfterFunc" && len(call.Args) == 2 {
			functions = append(functions, call.Args[1])
		}
	}
	for _, node := range all[ast.Node](p) {
		for _, each := range assignmentsIn(node) {
			target := p.object(each.target)
			if target != nil && slices.ContainsFunc(functions, func(function ast.Expr) bool { return p.object(function) == target }) {
				functions = append(functions, each.value)
			}
		}
	}
	return p.bodiesOf(functions)
}
