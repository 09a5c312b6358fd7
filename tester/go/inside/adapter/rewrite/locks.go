package rewrite

// This file instruments a submission's use of locks, so that a report can say which goroutine holds a lock, and at
// which line a function returned without releasing it.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
)

// takesLock matches the library's methods that take a lock, or that let the program take one in another way.
var takesLock = regexp.MustCompile(`^\(\*?sync\.\w+\)\.((Try)?R?Lock|RLocker)$|^\(\*sync\.Cond\)\.Wait$`)

// namedLocks returns a pointer expression for the lock that each call takes. The tester regards the last goroutine that
// took a lock as its holder. That would be wrong if it missed a call, so the result is empty unless it covers every
// call.
func (p *program) namedLocks(files []*File) map[ast.Node]string {
	locks, mentions := map[ast.Node]string{}, 0
	for _, file := range files {
		for node := range ast.Preorder(file.tree) {
			if method, is := node.(*ast.SelectorExpr); is && takesLock.MatchString(p.fullName(method)) {
				mentions++
			}
			for _, statement := range statementsOf(node) {
				if plain, is := unlabeled(statement).(*ast.ExprStmt); is && p.lockOf(plain.X) != "" {
					locks[plain.X] = p.lockOf(plain.X)
				}
			}
		}
	}
	// Some mention of a locking method isn't a plain call that can be followed, such as a TryLock or a method value.
	if len(locks) != mentions {
		return nil
	}
	return locks
}

// lockOf returns a pointer expression for the lock that a call waits for, or "".
func (p *program) lockOf(expr ast.Expr) string {
	call, is := expr.(*ast.CallExpr)
	if !is || !takesLock.MatchString(p.fullName(call.Fun)) || blockingCalls[p.fullName(call.Fun)] == "" {
		return ""
	}
	method, is := call.Fun.(*ast.SelectorExpr)
	if !is || len(call.Args) > 0 || !isPlainPath(method.X) {
		return ""
	}
	path, typ := types.ExprString(method.X), p.TypeOf(method.X)
	if owner := typeName(typ); owner == nil || packageOf(owner) != "sync" {
		// The method belongs to an embedded field.
		name := typeName(p.object(method).(*types.Func).Signature().Recv().Type()).Name()
		field, _, _ := types.LookupFieldOrMethod(typ, true, nil, name)
		if !isField(field) {
			return ""
		}
		path, typ = path+"."+name, field.Type()
	}
	switch {
	case method.Sel.Name == "Wait":
		return path + ".L"
	case isPointer(typ) || types.IsInterface(typ):
		return path
	}
	return "&" + path
}

// isPlainPath reports whether an expression has only names, fields and indexes, so that it can be evaluated twice.
func isPlainPath(expr ast.Expr) bool {
	switch expr := expr.(type) {
	case *ast.SelectorExpr:
		return isPlainPath(expr.X)
	case *ast.IndexExpr:
		return isPlainPath(expr.X) && isPlainPath(expr.Index)
	}
	return isA[*ast.Ident](expr)
}

// followLocks makes a function that may take a lock report its entry, its end, and each return, break or continue that
// it passes. The tester can then tell which exit left the lock held.
func (n *instrumenter) followLocks(signature *ast.FuncType, body *ast.BlockStmt) {
	if !n.mayLock(body) {
		return
	}
	exitNote := func(at token.Pos) string { return fmt.Sprintf("raftlabProbe.Exit(%d);", lineOf(at)) }
	n.file.begin(body, "raftlabProbe.Enter();defer raftlabProbe.Leave();")
	inspectOwn(body, func(node ast.Node) {
		if isA[*ast.ReturnStmt](node) || isA[*ast.BranchStmt](node) {
			n.file.insert(node.Pos(), exitNote(node.Pos()))
		}
	})
	if signature.Results.NumFields() == 0 {
		n.file.insertAtEnd(body, exitNote(body.Rbrace))
	}
}
