package rewrite

import "go/ast"

// shuffleGoroutines lets each function that a go statement starts yield first (realm/order.go).
func (p *program) shuffleGoroutines() {
	started := map[*ast.BlockStmt]bool{}
	for _, statement := range all[*ast.GoStmt](p) {
		if literal, is := ast.Unparen(statement.Call.Fun).(*ast.FuncLit); is {
			started[literal.Body] = true
		}
		for _, function := range p.declarations(statement.Call.Fun) {
			started[function.Body] = true
		}
	}
	for file, body := range all[*ast.BlockStmt](p) {
		if started[body] {
			file.prepend(body, "raftlabBegin()")
		}
	}
}
