package rewrite

import (
	"fmt"
	"go/ast"
	"go/types"
	"strings"

	"adapter/syntax"
)

// connectPersister connects the kit's or the student's persister to the simulated disk (realm/disk.go).
func (p *program) connectPersister() {
	for _, pkg := range p.packages {
		for _, file := range pkg.Files {
			if !pkg.HasPersister || !file.isValid {
				continue
			}
			for method := range syntax.All[*ast.FuncDecl](file.tree) {
				if name := syntax.FunctionName(method); name == "Persister.RaftStateSize" {
					p.measureAsGob(file, method)
				} else if strings.HasPrefix(name, "Persister.") {
					p.reportSave(file, method)
				}
			}
		}
	}
}

// measureAsGob makes a method return the size of the state's gob encoding, which services compare with maxraftstate.
// SnapshotSize isn't adjusted, because programs use it to allocate buffers.
func (p *program) measureAsGob(file *File, method *ast.FuncDecl) {
	for name := range syntax.All[*ast.Ident](method) {
		if p.Uses[name] == types.Universe.Lookup("len") {
			file.replace(name, "raftlabSize")
		}
	}
}

// reportSave makes a method end with a save, if it sets the state or the snapshot of its receiver.
func (p *program) reportSave(file *File, method *ast.FuncDecl) {
	for _, receiver := range method.Recv.List[0].Names {
		sets := map[string]bool{}
		for statement := range syntax.All[*ast.AssignStmt](method) {
			for _, target := range statement.Lhs {
				if field, is := ast.Unparen(target).(*ast.SelectorExpr); is && p.variable(field.X) == p.Defs[receiver] {
					sets[field.Sel.Name] = true
				}
			}
		}
		if sets["raftstate"] || sets["snapshot"] {
			file.prepend(method.Body, fmt.Sprintf("defer raftlabSaved(&%s.raftstate, %t)", receiver.Name, sets["snapshot"]))
		}
	}
}
