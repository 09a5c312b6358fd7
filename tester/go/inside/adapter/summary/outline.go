package summary

// This file reduces a function to its outline, a rough fingerprint. originals.go compares outlines to tell whether a
// student has changed what one of the course's functions computes.

import (
	"go/ast"
	"go/constant"
	"go/token"
	"slices"

	"adapter/syntax"
)

// outlineOf returns the operators, values, branches and library calls of a function. It leaves out what differs between the
// course's editions or does no harm: comments, names, conversions, copies, locks and prints.
func outlineOf(function *ast.FuncDecl, constants map[string]constant.Value) map[string]bool {
	locals, outline := localsOf(function), map[string]bool{}
	ast.Inspect(function.Body, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.ExprStmt, *ast.DeferStmt, *ast.IfStmt:
			if isIgnorable(node, locals) {
				return false
			}
			if _, is := node.(*ast.IfStmt); is {
				outline["if"] = true
			}
		case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt:
			outline["loop or switch"] = true
		case *ast.BinaryExpr:
			outline[node.Op.String()] = true
		case *ast.BasicLit:
			outline[valueOf(node).ExactString()] = true
		case *ast.Ident:
			if value := constants[node.Name]; value != nil {
				outline[value.ExactString()] = true
			}
		case *ast.SelectorExpr:
			if firstName(node) != receiverOf(function) && node.Sel.Name != "Clone" {
				outline[node.Sel.Name] = true
			}
		}
		return true
	})
	return outline
}

// isIgnorable reports whether a statement only makes calls, and none on a local variable. Locks and prints are of this
// kind.
func isIgnorable(node ast.Node, locals []string) bool {
	switch node := node.(type) {
	case nil, *ast.DeferStmt:
		return true
	case *ast.ExprStmt:
		return !slices.Contains(locals, firstName(node))
	case *ast.IfStmt:
		return isIgnorable(node.Body, locals) && isIgnorable(node.Else, locals)
	case *ast.BlockStmt:
		return !slices.ContainsFunc(node.List, func(each ast.Stmt) bool { return !isIgnorable(each, locals) })
	}
	return false
}

func localsOf(function *ast.FuncDecl) (names []string) {
	for statement := range syntax.All[*ast.AssignStmt](function) {
		if statement.Tok == token.DEFINE {
			names = append(names, firstName(statement))
		}
	}
	for spec := range syntax.All[*ast.ValueSpec](function) {
		names = append(names, firstName(spec))
	}
	return names
}

func receiverOf(function *ast.FuncDecl) string {
	if function.Recv == nil {
		return ""
	}
	return firstName(function.Recv)
}

func firstName(node ast.Node) string {
	for name := range syntax.All[*ast.Ident](node) {
		return name.Name
	}
	return ""
}
