package rewrite

// This file finds the statements through which goroutines may affect each other: locks, channels, RPCs and uses of
// shared variables. stalls.go makes each a scheduling point, at which the tester may delay the goroutine.

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"

	"adapter/syntax"
)

// sharing is a heuristic analysis of how a program's goroutines communicate. Go may delay a goroutine anywhere, so a
// stall at a wrongly guessed point is never unfair.
type sharing struct {
	*program
	// The fields that a method changes through its receiver, and the variables that a goroutine changes outside its own function.
	shared map[types.Object]bool
	// The functions that only wrap a lock, each with "lock" or "unlock". Their callers get the scheduling points.
	wrappers map[*ast.FuncDecl]string
}

var (
	lockKinds    = map[string]string{"Lock": "lock", "RLock": "lock", "Unlock": "unlock", "RUnlock": "unlock"}
	wrapperNames = regexp.MustCompile(`(?i)lock|acquire|release`)
	// Library functions that use shared state.
	sharingCalls = regexp.MustCompile(`^\(?\*?sync[./]|^\(\*time\.Ti(mer|cker)\)|\.Persister\)\.`)
	raftMethods  = []string{"Start", "GetState", "Snapshot", "CondInstallSnapshot"}
)

func (p *program) sharing() *sharing {
	s := &sharing{p, map[types.Object]bool{}, map[*ast.FuncDecl]string{}}
	for _, function := range all[*ast.FuncDecl](p) {
		if function.Recv != nil {
			s.recordSharedWrites(function, func(root types.Object) bool { return isDeclaredIn(root, function.Recv) })
		}
		if wrapperNames.MatchString(function.Name.Name) {
			s.recordLockWrapper(function)
		}
	}
	for _, statement := range all[*ast.GoStmt](p) {
		s.recordSharedWrites(statement, func(root types.Object) bool { return !isDeclaredIn(root, statement) })
	}
	return s
}

func isDeclaredIn(object types.Object, node ast.Node) bool {
	return node.Pos() <= object.Pos() && object.Pos() < node.End()
}

// recordSharedWrites marks as shared the variables that a tree assigns, if the first name of the assignment's target
// passes a test.
func (s *sharing) recordSharedWrites(tree ast.Node, isShared func(root types.Object) bool) {
	for node := range ast.Preorder(tree) {
		for _, each := range assignmentsIn(node) {
			names := slices.Collect(syntax.All[*ast.Ident](each.target))
			if len(names) == 0 || s.object(names[0]) == nil || !isShared(s.object(names[0])) {
				continue
			}
			if changed := s.operands(each.target); len(changed) > 0 {
				s.shared[changed[0]] = true
			}
		}
	}
}

// recordLockWrapper records a function as a wrapper if it only locks or only unlocks.
func (s *sharing) recordLockWrapper(function *ast.FuncDecl) {
	var kinds []string
	for call := range syntax.All[*ast.CallExpr](function) {
		if kind, _ := s.locking(call); kind != "" {
			kinds = append(kinds, kind)
		}
	}
	if kinds = slices.Compact(kinds); len(kinds) == 1 {
		s.wrappers[function] = kinds[0]
	}
}

// locking returns "lock" or "unlock" and the name of the lock, or "" for any other call.
func (s *sharing) locking(call *ast.CallExpr) (kind, lock string) {
	lock = "a mutex"
	if method, is := ast.Unparen(call.Fun).(*ast.SelectorExpr); is {
		if lock = types.ExprString(method.X); packageOf(s.object(method)) == "sync" {
			return lockKinds[method.Sel.Name], lock
		}
	}
	for _, function := range s.declarations(call.Fun) {
		kind = s.wrappers[function]
	}
	return kind, lock
}

// use returns the kind and the subject of a statement's scheduling point, or "". It ignores the statement's inner blocks.
func (s *sharing) use(file *File, statement ast.Stmt) (kind, subject string) {
	ast.Inspect(statement, func(node ast.Node) bool {
		// The first use wins, except that a plain access to shared state yields to a lock, a channel operation or a
		// call.
		if found, name := s.useAt(file, node); found != "" && (kind == "" || kind == "access" && found != kind) {
			kind, subject = found, name
		}
		_, isBlock := node.(*ast.BlockStmt)
		return !isBlock
	})
	// A go statement only evaluates the arguments of its call.
	if _, is := statement.(*ast.GoStmt); is && kind != "access" {
		return "", ""
	}
	return kind, subject
}

func (s *sharing) useAt(file *File, node ast.Node) (kind, subject string) {
	switch node := node.(type) {
	case *ast.SelectStmt:
		return "select", ""
	case *ast.SendStmt:
		return "send", types.ExprString(node.Chan)
	case *ast.UnaryExpr:
		if node.Op == token.ARROW {
			return "receive", types.ExprString(node.X)
		}
	case *ast.CallExpr:
		return s.useInCall(file, node)
	case *ast.SelectorExpr, *ast.Ident:
		if s.shared[s.object(node.(ast.Expr))] {
			return "access", types.ExprString(node.(ast.Expr))
		}
	}
	return "", ""
}

func (s *sharing) useInCall(file *File, call *ast.CallExpr) (kind, subject string) {
	callee, name := s.object(call.Fun), types.ExprString(call.Fun)
	switch kind, lock := s.locking(call); {
	case kind != "" || callee == nil:
		return kind, lock
	// An RPC, or a service's call to its Raft.
	case callee.Name() == "Call", !file.pkg.IsRaft && slices.Contains(raftMethods, callee.Name()):
		return "call", name
	case callee == types.Universe.Lookup("close"), sharingCalls.MatchString(s.fullName(call.Fun)):
		return "access", name
	}
	return "", ""
}
