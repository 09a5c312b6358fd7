package rewrite

import "go/ast"

// shuffleGoroutines inserts a random yield at the top of each function that a go statement starts (realm/order.go).
// Otherwise, Go on WebAssembly would always start goroutines in the same order.
func (p *program) shuffleGoroutines() {
	var functions []ast.Expr
	for _, statement := range all[*ast.GoStmt](p) {
		functions = append(functions, statement.Call.Fun)
	}
	started := p.bodiesOf(functions)
	for file, body := range all[*ast.BlockStmt](p) {
		if started[body] {
			file.prepend(body, "raftlabBegin()")
		}
	}
}

// bodiesOf returns the bodies of the submission's functions that these expressions may refer to.
func (p *program) bodiesOf(functions []ast.Expr) map[*ast.BlockStmt]bool {
	bodies := map[*ast.BlockStmt]bool{}
	for _, each := range functions {
		if literal, is := ast.Unparen(each).(*ast.FuncLit); is {
			bodies[literal.Body] = true
		}
		for _, function := range p.declarations(each) {
			bodies[function.Body] = true
		}
	}
	return bodies
}
