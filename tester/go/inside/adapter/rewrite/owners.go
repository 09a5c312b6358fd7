package rewrite

// This file finds whose field a recorded step changes, so that a page can list the writes of one object.

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
)

// Ownership has the fields of the same names of Probe in engine/runtime/program.ts.
type Ownership struct {
	Changes    string `json:"changes,omitempty"`
	Owner      string `json:"owner,omitempty"`
	IsReceiver bool   `json:"isReceiver,omitempty"`
}

var (
	// The library's methods that change their receiver.
	changingMethods = regexp.MustCompile(`^\(\*(sync/atomic\..*|sync\.Map|time\.Ti(mer|cker))\)\.(Store|Add|Swap|Compare|LoadOr|LoadAnd|Delete|Clear|Reset|Stop)`)
	// The functions that store through their first argument.
	storingFunctions = regexp.MustCompile(`^sync/atomic\.(Store|Add|Swap|Compare)|\.Decode$`)
)

// changedBy returns the expression that a call of the library changes, or nil.
func (n *instrumenter) changedBy(call *ast.CallExpr) ast.Expr {
	selector, is := call.Fun.(*ast.SelectorExpr)
	if !is {
		return nil
	}
	function, is := n.Uses[selector.Sel].(*types.Func)
	if is && changingMethods.MatchString(function.FullName()) {
		return selector.X
	}
	if is && storingFunctions.MatchString(function.FullName()) && len(call.Args) > 0 {
		if address, is := call.Args[0].(*ast.UnaryExpr); is && address.Op == token.AND {
			return address.X
		}
	}
	return nil
}

// ownershipOf describes the variable with which an expression starts.
func (n *instrumenter) ownershipOf(expr ast.Expr) Ownership {
	switch expr := expr.(type) {
	case *ast.SelectorExpr:
		return n.ownershipOf(expr.X)
	case *ast.IndexExpr:
		return n.ownershipOf(expr.X)
	case *ast.StarExpr:
		return n.ownershipOf(expr.X)
	case *ast.Ident:
		if variable, is := n.Uses[expr].(*types.Var); is {
			return Ownership{Owner: nameOfType(variable.Type()), IsReceiver: n.isReceiver(variable)}
		}
	}
	return Ownership{}
}

func (n *instrumenter) isReceiver(variable *types.Var) bool {
	for _, decl := range n.file.tree.Decls {
		if method, is := decl.(*ast.FuncDecl); is && method.Recv != nil {
			if method.Recv.Pos() <= variable.Pos() && variable.Pos() < method.Recv.End() {
				return true
			}
		}
	}
	return false
}

func (n *instrumenter) noteLiteral(literal *ast.CompositeLit) {
	for _, each := range literal.Elts {
		if pair, is := each.(*ast.KeyValueExpr); is {
			each = pair.Key
		}
		n.literals[each] = nameOfType(n.TypeOf(literal))
	}
}

// nameOfType looks through a pointer. It returns "" for a type without a name, and for nil.
func nameOfType(typ types.Type) string {
	if pointer, is := typ.(*types.Pointer); is {
		typ = pointer.Elem()
	}
	if named, is := typ.(*types.Named); is {
		return named.Obj().Name()
	}
	return ""
}
