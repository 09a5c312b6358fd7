package rewrite

// This file makes every loop of a submission count its iterations. The simulator has one thread and no preemption, so a
// loop that busy-waits would never end. After too many iterations, realm/loops.go puts it to sleep.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"

	"adapter/syntax"
)

// The kinds of loop, named after the function that counts their iterations (realm/loops.go). A wrong guess changes only how
// many iterations a loop gets before it is put to sleep.
const (
	// The loop has a range or a counter, and never waits.
	counted = "raftlabTurn"
	// The loop reads the clock, or state that it shares with other goroutines.
	polls = "raftlabPoll"
	// Any other loop.
	computes = "raftlabCompute"
)

// observers matches the library functions through which a loop can see that time has passed or other goroutines have run.
var observers = regexp.MustCompile(`^((Try)?R?Lock|Load\w*|CompareAndSwap\w*|Now|Since|Until|Sleep|Gosched)$`)

// countLoops makes every loop and every goto count its iterations, and returns their places.
func (p *program) countLoops() []Place {
	places, observes := []Place{}, p.reaching(p.isObservation)
	count := func(file *File, at token.Pos, kind string) {
		argument := ""
		if kind != counted {
			file.declare(fmt.Sprintf("var raftlabLoop%d raftlabLoop", len(places)))
			argument = fmt.Sprintf("&raftlabLoop%d", len(places))
		}
		file.insert(at, kind+"("+argument+");")
		places = append(places, Place{file.Name, syntax.At(at).Line})
	}
	for file, statement := range all[ast.Stmt](p) {
		switch loop := statement.(type) {
		case *ast.RangeStmt:
			count(file, loop.Body.Lbrace+1, counted)
		case *ast.ForStmt:
			count(file, loop.Body.Lbrace+1, p.kindOf(loop, observes))
		case *ast.BranchStmt:
			if loop.Tok == token.GOTO {
				count(file, loop.Pos(), polls)
			}
		}
	}
	return places
}

func (p *program) isObservation(node ast.Node) bool {
	if call, is := node.(*ast.CallExpr); is {
		callee := p.object(call.Fun)
		return callee != nil && p.declarations(call.Fun) == nil && observers.MatchString(callee.Name())
	}
	_, is := node.(*ast.SelectStmt)
	return is
}

// kindOf classifies a loop. One that changes a variable of its own condition in every iteration is making progress.
func (p *program) kindOf(loop *ast.ForStmt, observes func(ast.Node) bool) string {
	tested := p.operands(loop.Cond)
	isTested := func(tree ast.Node) bool {
		return slices.ContainsFunc(p.operands(tree), func(each types.Object) bool { return slices.Contains(tested, each) })
	}
	hasCounter, isObserving := isTested(loop.Post), observes(loop.Body)
	switch {
	// For example, for time.Since(start) < timeout.
	case observes(loop.Cond):
		return polls
	// For example, for i := 0; i < n; i++ with a body that only computes.
	case hasCounter && !isObserving:
		return counted
	// The loop advances a variable of its condition, or sees nothing that it could be waiting for.
	case hasCounter || !isObserving || slices.ContainsFunc(steppedTargets(loop.Body), isTested):
		return computes
	}
	return polls
}

// operands returns the variables in a tree, which may be nil. In a selector such as a.b.c, only the last name counts.
func (p *program) operands(tree ast.Node) (found []types.Object) {
	if tree == nil {
		return nil
	}
	ast.Inspect(tree, func(node ast.Node) bool {
		if expr, is := node.(ast.Expr); is {
			if variable, is := p.object(expr).(*types.Var); is {
				found = append(found, variable)
			}
		}
		selector, is := node.(*ast.SelectorExpr)
		return !is || p.object(selector.X) == nil
	})
	return found
}

// steppedTargets returns the expressions that a block increases or decreases outside of any inner block.
func steppedTargets(block *ast.BlockStmt) (found []ast.Node) {
	for _, statement := range block.List {
		for _, each := range assignmentsIn(statement) {
			if sum, is := each.value.(*ast.BinaryExpr); is && isSum(sum) && types.ExprString(sum.X) == types.ExprString(each.target) {
				found = append(found, each.target)
			}
		}
	}
	return found
}
