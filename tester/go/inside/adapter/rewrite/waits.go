package rewrite

// This file instruments each operation that may block with a note, which is a call to the package raftlab/probe, before
// and after it. A report can then say where each goroutine waits, and for what.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// blockingCalls says what each library function waits for. tester/go/wasm/waits.ts reads these strings.
var blockingCalls = map[string]string{
	"(*raftlab/labrpc.ClientEnd).Call": "reply",
	"time.Sleep":                       "timer",
	"(*sync.Mutex).Lock":               "lock",
	"(*sync.RWMutex).Lock":             "lock",
	"(sync.Locker).Lock":               "lock",
	"(*sync.RWMutex).RLock":            "shared lock",
	"(*sync.Cond).Wait":                "condition",
	"(*sync.WaitGroup).Wait":           "condition",
}

// waitsFor returns what a node itself may wait for, or "".
func (n *instrumenter) waitsFor(node ast.Node) string {
	isOnChannel := false
	switch node := node.(type) {
	case *ast.CallExpr:
		return blockingCalls[n.fullName(node.Fun)]
	case *ast.SendStmt:
		isOnChannel = true
	case *ast.UnaryExpr:
		isOnChannel = node.Op == token.ARROW
	case *ast.RangeStmt:
		_, isOnChannel = n.underlying(node.X).(*types.Chan)
	case *ast.SelectStmt:
		// A select with a default case never waits.
		isOnChannel = !slices.ContainsFunc(node.Body.List, func(clause ast.Stmt) bool { return clause.(*ast.CommClause).Comm == nil })
	}
	if isOnChannel {
		return "channel"
	}
	return ""
}

// formatters lists the methods that the package fmt calls on the values that it prints.
var formatters = []string{"String", "Error", "GoString", "Format"}

// reachingWait returns a function that reports whether a node may wait. A print may if one of the formatters does.
func (n *instrumenter) reachingWait(p *program) func(ast.Node) bool {
	mayWait := p.reaching(func(node ast.Node) bool { return n.waitsFor(node) != "" })
	for _, method := range all[*ast.FuncDecl](p) {
		if method.Recv != nil && slices.Contains(formatters, method.Name.Name) && mayWait(method) {
			return p.reaching(func(node ast.Node) bool {
				call, isCall := node.(*ast.CallExpr)
				return n.waitsFor(node) != "" || isCall && n.isPrint(call)
			})
		}
	}
	return mayWait
}

func (n *instrumenter) addWait(node ast.Node) int {
	number := n.addProbe("wait", node, nil)
	n.Probes[number].WaitsFor = n.waitsFor(node)
	return number
}

// hasOneValue reports whether an expression can be the argument of a function.
func (n *instrumenter) hasOneValue(expr ast.Expr) bool {
	_, isTuple := n.TypeOf(expr).(*types.Tuple)
	return !isTuple
}

// expressionWait instruments an RPC or a receive with one result.
func (n *instrumenter) expressionWait(expr ast.Expr) {
	if expr = ast.Unparen(expr); n.waitsFor(expr) != "" && n.hasOneValue(expr) {
		n.file.wrap(expr, fmt.Sprintf("raftlabProbe.After(raftlabProbe.Wait(%d),", n.addWait(expr)), ")")
	}
}

// statementWait instruments the waits that expressionWait doesn't. The statement must be part of a list.
func (n *instrumenter) statementWait(whole ast.Stmt) {
	statement := unlabeled(whole)
	switch statement := statement.(type) {
	case *ast.SelectStmt:
		if n.waitsFor(statement) != "" {
			n.selectWait(whole, statement)
		}
	case *ast.RangeStmt:
		if n.waitsFor(statement) != "" {
			n.rangeWait(whole, statement)
		}
	case *ast.IfStmt:
		// In if v, ok := <-ch; ok, no statement can follow the receive, so the condition reports the end of the wait.
		if operation := n.operationIn(statement.Init); operation != nil {
			number := n.addWait(operation)
			n.file.insert(statement.Pos(), waitNote(number))
			n.file.wrap(statement.Cond, fmt.Sprintf("raftlabProbe.After(%d,", number), ")")
		}
	default:
		if operation := n.operationIn(statement); operation != nil {
			number := n.addWait(operation)
			n.file.insert(statement.Pos(), n.noteBeforeWait(number, operation))
			n.file.follow(statement, ";"+wokeNote(number))
		}
	}
}

func unlabeled(statement ast.Stmt) ast.Stmt {
	if labeled, is := statement.(*ast.LabeledStmt); is {
		return unlabeled(labeled.Stmt)
	}
	return statement
}

// operationIn returns the wait of a simple statement if it has no result or two, and otherwise nil.
func (n *instrumenter) operationIn(statement ast.Stmt) ast.Node {
	var expr ast.Expr
	switch statement := statement.(type) {
	case *ast.SendStmt:
		return statement
	case *ast.ExprStmt:
		expr = ast.Unparen(statement.X)
	case *ast.AssignStmt:
		expr = ast.Unparen(statement.Rhs[0])
	}
	if expr == nil || n.waitsFor(expr) == "" || n.hasOneValue(expr) {
		return nil
	}
	return expr
}

func waitNote(probe int) string {
	return fmt.Sprintf("raftlabProbe.Wait(%d);", probe)
}

func wokeNote(probe int) string {
	return fmt.Sprintf("raftlabProbe.Woke(%d);", probe)
}

// noteBeforeWait returns the note that precedes an operation. It names the lock that the operation takes, if that is
// known.
func (n *instrumenter) noteBeforeWait(probe int, operation ast.Node) string {
	if lock := n.locks[operation]; lock != "" {
		return fmt.Sprintf("raftlabProbe.WaitFor(%d,%s);", probe, lock)
	}
	return waitNote(probe)
}

func (n *instrumenter) selectWait(whole ast.Stmt, statement *ast.SelectStmt) {
	number := n.addWait(statement)
	n.Probes[number].Text = "select"
	n.file.insert(whole.Pos(), waitNote(number))
	for _, clause := range statement.Body.List {
		n.file.insert(colonOf(clause)+1, wokeNote(number))
	}
}

// rangeWait instruments a range over a channel. The wait begins wherever the loop continues to its next receive.
func (n *instrumenter) rangeWait(whole ast.Stmt, loop *ast.RangeStmt) {
	number := n.addWait(loop)
	n.Probes[number].Text = "range " + types.ExprString(loop.X)
	n.file.insert(whole.Pos(), waitNote(number))
	n.file.begin(loop.Body, wokeNote(number))
	for _, jump := range continuesOf(whole, loop.Body) {
		n.file.insert(jump.Pos(), waitNote(number))
	}
	n.file.insertAtEnd(loop.Body, waitNote(number))
	n.file.follow(loop, ";"+wokeNote(number))
}

// continuesOf returns the continue statements that belong to a loop, which may have a label.
func continuesOf(loop ast.Stmt, body *ast.BlockStmt) (found []*ast.BranchStmt) {
	labeled, hasLabel := loop.(*ast.LabeledStmt)
	// The end of the inner loops seen so far. A continue without a label before that position belongs to one of them.
	var innerEnd token.Pos
	inspectOwn(body, func(node ast.Node) {
		if isA[*ast.ForStmt](node) || isA[*ast.RangeStmt](node) {
			innerEnd = max(innerEnd, node.End())
		}
		if jump, is := node.(*ast.BranchStmt); is && jump.Tok == token.CONTINUE {
			if jump.Label == nil && jump.Pos() > innerEnd || jump.Label != nil && hasLabel && jump.Label.Name == labeled.Label.Name {
				found = append(found, jump)
			}
		}
	})
	return found
}
