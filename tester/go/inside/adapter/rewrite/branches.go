package rewrite

// This file instruments a submission, so that a replay can report which code ran. It divides each function into
// numbered branches, and inserts a note, which is a call such as raftlabProbe.Ran(7), at the start of each. reads.go,
// steps.go, waits.go and locks.go add the notes for values, calls, writes, waits and locks.

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"adapter/syntax"
)

// Branch is a part of the code that may or may not run. Its Kind is "function", "block" (the body of an if, an else, a
// loop or a case), "no else" (the missing else of an if), or "rest" (the code after a statement that may leave or
// wait).
type Branch struct {
	Place
	Kind string `json:"kind"`
	Name string `json:"name,omitempty"`
	// The line of the statement that decides whether the branch runs.
	DecidedAt int `json:"decidedAt"`
	// The lines on which the branch's own statements start.
	Lines []int `json:"lines"`
	// Its other lines, such as the continuation of a long statement.
	MoreLines []int `json:"moreLines,omitempty"`
	Test      *Test `json:"test,omitempty"`
	// Those of its own statements that direct the flow of control.
	Controls []Control `json:"controls,omitempty"`
	// The number of the enclosing branch.
	Within *int `json:"within,omitempty"`

	number int
}

// Control is a statement that repeats code, leaves it, or starts a thread.
type Control struct {
	Kind string `json:"kind"`
	Line int    `json:"line"`
}

// Test is the condition that selects a branch, and the value that it must have.
type Test struct {
	ID     token.Pos `json:"id"`
	IsTrue bool      `json:"isTrue"`
}

// Notes lists the branches and probes of an instrumented program. The program reports each by its index here.
type Notes struct {
	Branches []*Branch `json:"branches,omitempty"`
	Probes   []Probe   `json:"probes,omitempty"`
}

// instrumenter inserts the notes, which are calls to the package raftlab/probe.
type instrumenter struct {
	*sharing
	Notes
	file             *File
	within           *Branch
	mayWait, mayLock func(ast.Node) bool
	locks            map[ast.Node]string
	// The struct of the literal that holds each key, or each value without a key.
	literals map[ast.Node]string
}

// addNotes makes these files report their branches, values and waits. This must be the last rewrite, so that a note comes after
// its statement's scheduling point.
func (p *program) addNotes(names []string) Notes {
	n := instrumenter{sharing: p.sharing(), literals: map[ast.Node]string{}}
	files := slices.DeleteFunc(slices.Clone(p.files), func(file *File) bool { return !slices.Contains(names, file.Name) })
	n.mayWait = n.reachingWait(p)
	n.mayLock = p.reaching(func(node ast.Node) bool { return strings.HasSuffix(n.waitsFor(node), "lock") })
	n.locks = p.namedLocks(files)
	for _, n.file = range files {
		n.file.insert(n.file.tree.Name.End(), `;import raftlabProbe "raftlab/probe"`)
		n.file.declare("var _ = raftlabProbe.Ran")
		for _, decl := range n.file.tree.Decls {
			n.declaration(decl)
		}
	}
	return n.Notes
}

// declaration instruments a top-level declaration. It skips the persister's methods, which are the course's code.
func (n *instrumenter) declaration(decl ast.Decl) {
	function, is := decl.(*ast.FuncDecl)
	if !is {
		n.code(decl, nil)
	} else if function.Body != nil && !strings.HasPrefix(syntax.FunctionName(function), "Persister.") {
		n.function(function, function.Body, nil).Name = function.Name.Name
		// In a function that only wraps a lock, the caller counts as the one that takes the lock.
		if n.wrappers[function] == "" {
			n.followLocks(function.Type, function.Body)
		}
	}
}

func (n *instrumenter) function(node ast.Node, body *ast.BlockStmt, within *Branch) *Branch {
	own := n.add("function", node, node, within)
	own.Lines = []int{own.Line}
	n.block(body, own)
	return own
}

func lineOf(at token.Pos) int {
	return syntax.At(at).Line
}

// add records a new branch that starts at code, inside the branch within. The node decision determines whether it runs.
func (n *instrumenter) add(kind string, decision, code ast.Node, within *Branch) *Branch {
	branch := &Branch{Place: Place{n.file.Name, lineOf(code.Pos())}, Kind: kind, DecidedAt: lineOf(decision.Pos()), Lines: []int{}}
	if within != nil {
		branch.Within = &within.number
	}
	branch.number, n.Branches = len(n.Branches), append(n.Branches, branch)
	return branch
}

func (b *Branch) note() string {
	return fmt.Sprintf("raftlabProbe.Ran(%d);", b.number)
}

// when sets the condition of a branch, unless it has none.
func (b *Branch) when(condition ast.Expr, isTrue bool) *Branch {
	if condition != nil {
		b.Test = &Test{condition.End(), isTrue}
	}
	return b
}

func (n *instrumenter) block(block *ast.BlockStmt, own *Branch) {
	n.file.insert(block.Lbrace+1, own.note())
	n.list(block.List, own)
}

// list instruments a list of statements. It starts a new branch after each statement that may leave the list or wait.
func (n *instrumenter) list(all []ast.Stmt, within *Branch) {
	statements := slices.DeleteFunc(slices.Clone(all), isA[*ast.EmptyStmt])
	for i, statement := range statements {
		n.steps(statement, within)
		n.statementWait(statement)
		missingElse := n.statement(statement, within)
		mayResume := isSimple(statement) && !n.leaves(statement) && n.mayWait(statement)
		isFollowed := i < len(statements)-1 && !n.leaves(statement)
		switch {
		case missingElse != nil:
			within = missingElse
		case mayResume || isFollowed && n.mayInterrupt(statement):
			within = n.add("rest", statement, statement, within)
			n.file.follow(statement, ";"+within.note())
			// The waiting statement resumes in this branch, so its line belongs to this branch too.
			if mayResume {
				within.MoreLines = []int{within.Line}
			}
		}
	}
}

// statement instruments one statement. For an if without else whose body ends by leaving, it returns the branch of the
// missing else, because the statements that follow belong to it. For any other statement, it returns nil.
func (n *instrumenter) statement(statement ast.Stmt, within *Branch) *Branch {
	if line := lineOf(statement.Pos()); !isA[*ast.BlockStmt](statement) && !slices.Contains(within.Lines, line) {
		within.Lines = append(within.Lines, line)
	}
	if kind := n.controlKind(statement); kind != "" {
		within.Controls = append(within.Controls, Control{kind, lineOf(statement.Pos())})
	}
	n.readsIn(statement)
	switch statement := statement.(type) {
	case *ast.BlockStmt:
		n.list(statement.List, within)
	case *ast.LabeledStmt:
		n.statement(statement.Stmt, within)
	case *ast.IfStmt:
		return n.decision(statement, within)
	case *ast.ForStmt:
		n.header(within, statement.Init, statement.Cond, statement.Post)
		n.block(statement.Body, n.add("block", statement, statement.Body, within).when(statement.Cond, true))
	case *ast.RangeStmt:
		n.header(within, statement.X)
		n.block(statement.Body, n.add("block", statement, statement.Body, within))
	case *ast.SwitchStmt:
		n.header(within, statement.Init, statement.Tag)
		n.cases(statement, statement.Body, within)
	case *ast.TypeSwitchStmt:
		n.header(within, statement.Init, statement.Assign)
		n.cases(statement, statement.Body, within)
	case *ast.SelectStmt:
		n.cases(statement, statement.Body, within)
	default:
		n.code(statement, within)
	}
	return nil
}

// decision instruments an if statement, and adds an else if it has none. If its body ends by leaving, the result is the
// branch of that added else. Otherwise it is nil.
func (n *instrumenter) decision(statement *ast.IfStmt, within *Branch) (rest *Branch) {
	n.header(within, statement.Init, statement.Cond)
	n.block(statement.Body, n.add("block", statement, statement.Body, within).when(statement.Cond, true))
	switch other := statement.Else.(type) {
	case *ast.BlockStmt:
		n.block(other, n.add("block", statement, other, within).when(statement.Cond, false))
	case *ast.IfStmt:
		own := n.add("block", statement, other, within).when(statement.Cond, false)
		n.file.insert(other.Pos(), "{"+own.note())
		n.steps(other, own)
		n.statement(other, own)
		n.file.close(other, "}")
	default:
		own := n.add("no else", statement, statement, within).when(statement.Cond, false)
		n.file.close(statement, " else {"+own.note()+"}")
		if body := statement.Body.List; len(body) > 0 && n.leaves(body[len(body)-1]) {
			return own
		}
	}
	return nil
}

func (n *instrumenter) cases(statement ast.Stmt, body *ast.BlockStmt, within *Branch) {
	for _, clause := range body.List {
		own := n.add("block", statement, clause, within)
		own.MoreLines = []int{own.Line}
		n.file.insert(colonOf(clause)+1, own.note())
		n.list(statementsOf(clause), own)
	}
}

func colonOf(clause ast.Stmt) token.Pos {
	if plain, is := clause.(*ast.CaseClause); is {
		return plain.Colon
	}
	return clause.(*ast.CommClause).Colon
}

// header instruments the parts of a statement that precede its block. Any of them may be nil.
func (n *instrumenter) header(within *Branch, parts ...ast.Node) {
	for _, part := range parts {
		if part != nil {
			n.code(part, within)
		}
	}
}

// code instruments a node whose only blocks are function literals. Outside of any function, within is nil.
func (n *instrumenter) code(tree ast.Node, within *Branch) {
	inspectOwn(tree, func(node ast.Node) {
		line := lineOf(node.Pos())
		if within != nil && !slices.Contains(within.Lines, line) && !slices.Contains(within.MoreLines, line) {
			within.MoreLines = append(within.MoreLines, line)
		}
		if literal, is := node.(*ast.FuncLit); is {
			n.function(literal, literal.Body, within)
			n.followLocks(literal.Type, literal.Body)
		}
	})
}

// inspectOwn visits the nodes of a tree, but not those inside a function literal, nor comments.
func inspectOwn(tree ast.Node, visit func(ast.Node)) {
	ast.Inspect(tree, func(node ast.Node) bool {
		if node == nil || isA[*ast.CommentGroup](node) {
			return false
		}
		visit(node)
		return !isA[*ast.FuncLit](node)
	})
}

func isA[Wanted ast.Node, Node ast.Node](node Node) bool {
	_, is := any(node).(Wanted)
	return is
}

// isSimple reports whether a statement has no block of its own and isn't a jump, so that the code after it runs when it
// has finished.
func isSimple(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.ExprStmt, *ast.AssignStmt, *ast.DeclStmt, *ast.SendStmt:
		return true
	}
	return false
}

// leaves reports whether a node is a return, a break, a continue, a goto, a fallthrough or a panic.
func (n *instrumenter) leaves(node ast.Node) bool {
	if plain, is := node.(*ast.ExprStmt); is {
		call, is := ast.Unparen(plain.X).(*ast.CallExpr)
		return is && n.builtin(call) == "panic"
	}
	return isA[*ast.ReturnStmt](node) || isA[*ast.BranchStmt](node)
}

// controlKind returns the Kind of a statement's Control, or "" if it has none.
func (n *instrumenter) controlKind(statement ast.Stmt) string {
	switch statement := statement.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		return "loop"
	case *ast.ReturnStmt:
		return "return"
	case *ast.GoStmt:
		return "go"
	case *ast.BranchStmt:
		if statement.Tok != token.FALLTHROUGH {
			return statement.Tok.String()
		}
	case *ast.ExprStmt:
		if n.leaves(statement) {
			return "throw"
		}
	}
	return ""
}

// mayInterrupt reports whether the code after a statement may run in a later event of the simulation, because the
// statement waits, or may not run at all.
func (n *instrumenter) mayInterrupt(statement ast.Stmt) (may bool) {
	inspectOwn(statement, func(node ast.Node) { may = may || n.leaves(node) })
	return may || !isA[*ast.GoStmt](statement) && !isA[*ast.DeferStmt](statement) && n.mayWait(statement)
}
