package rewrite

// This file rewrites a submission's uses of gob and labgob, so that the trace can name each saved value, and so that
// every server knows every registered type.

import (
	"go/ast"
	"go/types"
	"regexp"
	"strconv"

	"adapter/syntax"
)

// nameEncodedValues rewrites e.Encode(rf.log) to also pass the name "log". Gob doesn't name values, and the trace needs names.
func (p *program) nameEncodedValues() {
	for file, call := range all[*ast.CallExpr](p) {
		method, is := call.Fun.(*ast.SelectorExpr)
		if !is || len(call.Args) != 1 || p.fullName(method) != "(*raftlab/labgob.LabEncoder).Encode" {
			continue
		}
		// An encoder that isn't stored in a variable writes only one value, which needs no name.
		if name := p.nameOf(call.Args[0]); name != "" && p.variable(method.X) != nil {
			file.replace(method.Sel, "EncodeAs")
			file.insert(call.Lparen+1, strconv.Quote(name)+", ")
		}
	}
}

// nameOf returns the name that describes a value best, such as log for &rf.log[1:], or "".
func (p *program) nameOf(value ast.Expr) string {
	switch value := ast.Unparen(value).(type) {
	case *ast.Ident:
		if !p.Types[value].IsBuiltin() {
			return value.Name
		}
	case *ast.SelectorExpr:
		return value.Sel.Name
	case *ast.StarExpr:
		return p.nameOf(value.X)
	case *ast.UnaryExpr:
		return p.nameOf(value.X)
	case *ast.BinaryExpr:
		return p.nameOf(value.X)
	case *ast.IndexExpr:
		return p.nameOf(value.X)
	case *ast.SliceExpr:
		return p.nameOf(value.X)
	case *ast.CompositeLit:
		return p.nameOf(value.Type)
	case *ast.CallExpr:
		if p.isConversion(value) {
			return p.nameOf(value.Args[0])
		}
		return p.nameOf(value.Fun)
	}
	return ""
}

func (p *program) isConversion(call *ast.CallExpr) bool {
	return p.Types[call.Fun].IsType() && len(call.Args) == 1
}

var registration = regexp.MustCompile(`^raftlab/(lab)?gob\.Register(Name)?$`)

// announceRegisteredTypes tells every server and client of the types that any of them registers. Under go test they
// share one registry, but in the simulator each has its own.
func (p *program) announceRegisteredTypes() {
	for file, call := range all[*ast.CallExpr](p) {
		if len(call.Args) == 0 || !registration.MatchString(p.fullName(call.Fun)) {
			continue
		}
		if typ := p.TypeOf(call.Args[len(call.Args)-1]); typ != nil && !types.IsInterface(typ) {
			if name, is := p.spell(typ, file); is {
				file.atStart("var value " + name + "; raftlabExpect(value)")
			}
		}
	}
}

// spell returns a type as it is written at the top level of a file, and whether it is visible there.
func (p *program) spell(typ types.Type, file *File) (string, bool) {
	name := types.TypeString(typ, func(pkg *types.Package) string {
		for _, spec := range file.tree.Imports {
			if alias := p.PkgNameOf(spec); alias != nil && alias.Imported() == pkg && alias.Name() != "." {
				return alias.Name()
			}
		}
		return ""
	})
	found, err := types.Eval(syntax.Positions, file.pkg.types, file.tree.Name.Pos(), name)
	return name, err == nil && found.IsType() && types.Identical(found.Type, typ)
}
