package rewrite

// This file instruments a submission to report its recorded steps, which are its calls, its writes and the fields that
// its literals set, for a replay that explains a run.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// steps makes a statement report its calls, the fields that it sets and its writes. A plain assignment reports
// afterward, with its value. Everything else reports before the statement, because not every expression can be wrapped
// in a call. The right operand of && or || reports only if it is reached.
func (n *instrumenter) steps(statement ast.Stmt, within *Branch) {
	n.within = within
	n.stepsIn(statement, statement, func(kind string, node ast.Node) {
		n.file.insert(statement.Pos(), fmt.Sprintf("raftlabProbe.Step(%d);", n.addProbe(kind, node, nil)))
	})
}

// beforeOperand turns b into (Step(7) == true && b). The comparison is untyped, so it fits any boolean type.
func (n *instrumenter) beforeOperand(operand ast.Expr) func(string, ast.Node) {
	return func(kind string, node ast.Node) {
		n.file.wrap(operand, fmt.Sprintf("(raftlabProbe.Step(%d) == true && ", n.addProbe(kind, node, nil)), ")")
	}
}

// stepsIn finds the recorded steps in root, which is a part of statement. It calls before with the kind and the node of
// each step that must report before it happens.
func (n *instrumenter) stepsIn(statement ast.Stmt, root ast.Node, before func(string, ast.Node)) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BlockStmt:
			return false
		case *ast.IfStmt:
			// An inner if is an else if, which is instrumented as a statement of its own.
			return node == unlabeled(statement)
		case *ast.BinaryExpr:
			if node.Op == token.LAND || node.Op == token.LOR {
				n.stepsIn(statement, node.X, before)
				n.stepsIn(statement, node.Y, n.beforeOperand(node.Y))
				return false
			}
		case *ast.CallExpr:
			n.callStep(node, before)
		case *ast.KeyValueExpr:
			before("field", node.Key)
		case *ast.CompositeLit:
			n.noteLiteral(node)
			n.fieldsByPosition(node, before)
		case *ast.SendStmt:
			before("write", node.Chan)
		}
		for _, each := range assignmentsIn(node) {
			if node == statement {
				n.writeAfter(statement, each.target)
			} else {
				before("write", each.target)
			}
		}
		return true
	})
}

// fieldsByPosition reports the fields of a struct literal that has no keys, under their names.
func (n *instrumenter) fieldsByPosition(literal *ast.CompositeLit, before func(string, ast.Node)) {
	fields, isStruct := n.underlying(literal).(*types.Struct)
	for i, value := range literal.Elts {
		if isStruct && !isA[*ast.KeyValueExpr](value) {
			before("field", value)
			n.Probes[len(n.Probes)-1].Text = fields.Field(i).Name()
		}
	}
}

func (n *instrumenter) callStep(call *ast.CallExpr, before func(string, ast.Node)) {
	switch name := n.builtin(call); {
	case name == "delete" || name == "copy" || name == "close":
		before("write", call.Args[0])
	case name == "" && !n.isConversion(call) && !n.isPrint(call) && !isA[*ast.FuncLit](call.Fun):
		before("call", call.Fun)
		if changed := n.changedBy(call); changed != nil {
			probe := &n.Probes[len(n.Probes)-1]
			probe.Ownership = n.ownershipOf(changed)
			probe.Changes = types.ExprString(changed)
		}
	}
}

// writeAfter reports a write after its statement, with the new value if it is safe to read the target again. A local
// variable has a value only if that is a number, a string or a boolean. A probe could move any other to the heap.
func (n *instrumenter) writeAfter(statement ast.Stmt, target ast.Expr) {
	number := n.addProbe("write", target, nil)
	report := fmt.Sprintf(";raftlabProbe.Step(%d)", number)
	if n.TypeOf(target) != nil && canReread(statement, target) {
		_, isPlain := n.underlying(target).(*types.Basic)
		if shape := writtenShapeOf(n.TypeOf(target)); shape != nil && (isPlain || !isA[*ast.Ident](target)) {
			n.Probes[number].Shape = shape
			report = fmt.Sprintf(";raftlabProbe.Read(%d,%s)", number, types.ExprString(target))
		}
	}
	n.file.follow(statement, report)
}

// canReread reports whether evaluating a target after its statement has no effect, and gives the place that was written.
func canReread(statement ast.Stmt, target ast.Expr) bool {
	for node := range ast.Preorder(target) {
		switch node := node.(type) {
		case *ast.IndexExpr:
			// The write may have changed an element that the index reads.
			for inner := range ast.Preorder(node.Index) {
				if isA[*ast.IndexExpr](inner) {
					return false
				}
			}
		case *ast.Ident, *ast.SelectorExpr, *ast.StarExpr, *ast.BasicLit, *ast.BinaryExpr, *ast.ParenExpr:
		default:
			return false
		}
		// In i, list[i] = 1, 2, one target is a part of another.
		for _, each := range assignmentsIn(statement) {
			if each.target != target && types.ExprString(each.target) == types.ExprString(node.(ast.Expr)) {
				return false
			}
		}
	}
	return types.ExprString(target) != "_"
}
