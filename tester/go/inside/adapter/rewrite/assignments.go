package rewrite

// This file has helpers for the analyses of a submission's variables: it gives all kinds of assignment a single form,
// and tells code that runs during initialization from code that may run later.

import (
	"go/ast"
	"go/token"
)

// An assignment sets a target to a value. The value is nil if no single expression gives it.
type assignment struct{ target, value ast.Expr }

// one is the amount in x++ and x--.
var one = &ast.BasicLit{Kind: token.INT, Value: "1"}

var operators = map[token.Token]token.Token{
	token.INC: token.ADD, token.ADD_ASSIGN: token.ADD, token.DEC: token.SUB, token.SUB_ASSIGN: token.SUB,
}

// assignmentsIn returns the assignments of one statement or declaration in a single form: x++ and x += 1 become x = x + 1.
func assignmentsIn(node ast.Node) (found []assignment) {
	var targets, values []ast.Expr
	switch node := node.(type) {
	case *ast.IncDecStmt:
		return []assignment{{node.X, &ast.BinaryExpr{X: node.X, Op: operators[node.Tok], Y: one}}}
	case *ast.AssignStmt:
		if targets, values = node.Lhs, node.Rhs; node.Tok != token.ASSIGN && node.Tok != token.DEFINE {
			values = []ast.Expr{&ast.BinaryExpr{X: targets[0], Op: operators[node.Tok], Y: values[0]}}
		}
	case *ast.ValueSpec:
		if values = node.Values; len(values) > 0 {
			for _, name := range node.Names {
				targets = append(targets, name)
			}
		}
	}
	if len(values) != len(targets) {
		values = make([]ast.Expr, len(targets))
	}
	for i, target := range targets {
		found = append(found, assignment{target, values[i]})
	}
	return found
}

func isSum(expr *ast.BinaryExpr) bool {
	return expr.Op == token.ADD || expr.Op == token.SUB
}

func isInit(decl ast.Decl) bool {
	function, is := decl.(*ast.FuncDecl)
	return is && function.Recv == nil && function.Name.Name == "init"
}

// walk calls visit for each node of the submission. isLater says whether the node may run after the program's
// initialization.
func (p *program) walk(visit func(node ast.Node, isLater bool)) {
	for _, file := range p.files {
		for _, decl := range file.tree.Decls {
			_, isFunction := decl.(*ast.FuncDecl)
			literalEnd := token.NoPos
			for node := range ast.Preorder(decl) {
				if _, is := node.(*ast.FuncLit); is {
					literalEnd = max(literalEnd, node.End())
				}
				visit(node, isFunction && !isInit(decl) || node.Pos() < literalEnd)
			}
		}
	}
}
