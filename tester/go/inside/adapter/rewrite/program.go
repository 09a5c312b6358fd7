package rewrite

// This file type-checks a submission, and has the queries about its names, types and calls that all rewrites share.

import (
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"iter"
	"os"
	"strings"

	"adapter/syntax"
)

// program is a type-checked submission. An expression with an error may have no type, and a name no object.
type program struct {
	types.Info
	packages []*Package
	library  types.Importer
	// The submission's own files that have no syntax errors.
	files []*File
	// The functions and methods of these files, by name.
	functions map[string][]*ast.FuncDecl
	// Where the type checker found errors.
	errors map[token.Pos]bool
}

// check type-checks the packages, and records their errors instead of failing. The string compiled is the compiler's
// import configuration.
func check(packages []*Package, compiled string) *program {
	p := &program{packages: packages, library: library(compiled), functions: map[string][]*ast.FuncDecl{}}
	p.Types = map[ast.Expr]types.TypeAndValue{}
	p.Defs, p.Uses = map[*ast.Ident]types.Object{}, map[*ast.Ident]types.Object{}
	p.Implicits = map[ast.Node]types.Object{}
	p.errors = map[token.Pos]bool{}
	config := types.Config{Importer: p, Error: func(err error) { p.errors[err.(types.Error).Pos] = true }}
	for _, pkg := range p.packages {
		var trees []*ast.File
		for _, file := range pkg.Files {
			if file.isValid {
				trees = append(trees, file.tree)
			}
			if file.isValid && file.Origin == submitted {
				p.files = append(p.files, file)
			}
		}
		pkg.types, _ = config.Check(pkg.Path, syntax.Positions, trees, &p.Info)
	}
	for _, function := range all[*ast.FuncDecl](p) {
		if function.Body != nil {
			p.functions[function.Name.Name] = append(p.functions[function.Name.Name], function)
		}
	}
	return p
}

// library returns an importer for the compiled packages that an import configuration lists.
func library(configuration string) types.Importer {
	archives := map[string]string{}
	for line := range strings.Lines(configuration) {
		path, archive, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(line), "packagefile "), "=")
		archives[path] = archive
	}
	return importer.ForCompiler(syntax.Positions, "gc", func(path string) (io.ReadCloser, error) { return os.Open(archives[path]) })
}

// Import implements types.Importer.
func (p *program) Import(path string) (*types.Package, error) {
	for _, pkg := range p.packages {
		if pkg.Path == path && pkg.types != nil {
			return pkg.types, nil
		}
	}
	return p.library.Import(path)
}

// all yields the submission's nodes of one type, each with its file.
func all[Node ast.Node](p *program) iter.Seq2[*File, Node] {
	return func(yield func(*File, Node) bool) {
		for _, file := range p.files {
			for node := range syntax.All[Node](file.tree) {
				if !yield(file, node) {
					return
				}
			}
		}
	}
}

// object returns what a name or a selector refers to, or nil. All instances of a generic declaration have the same object.
func (p *program) object(expr ast.Expr) types.Object {
	switch expr := ast.Unparen(expr).(type) {
	case *ast.SelectorExpr:
		return p.object(expr.Sel)
	case *ast.Ident:
		switch object := p.ObjectOf(expr).(type) {
		case *types.Func:
			return object.Origin()
		case *types.Var:
			return object.Origin()
		default:
			return object
		}
	}
	return nil
}

// fullName returns the name of the function that an expression refers to, such as os.Exit or (*sync.Mutex).Lock, or "".
func (p *program) fullName(expr ast.Expr) string {
	if function, is := p.object(expr).(*types.Func); is {
		return function.FullName()
	}
	return ""
}

// declarations returns the submission's functions that an expression may refer to. An interface's method matches by name.
func (p *program) declarations(expr ast.Expr) (found []*ast.FuncDecl) {
	function, is := p.object(expr).(*types.Func)
	if !is {
		return nil
	}
	receiver := function.Signature().Recv()
	for _, each := range p.functions[function.Name()] {
		if p.Defs[each.Name] == function || receiver != nil && types.IsInterface(receiver.Type()) && each.Recv != nil {
			found = append(found, each)
		}
	}
	return found
}

// reaching returns a predicate that reports whether a tree has a matching node, either itself or in a function that it
// may call.
func (p *program) reaching(matches func(ast.Node) bool) func(ast.Node) bool {
	known := map[*ast.FuncDecl]bool{}
	reaches := func(tree ast.Node) bool {
		for name := range syntax.All[*ast.Ident](tree) {
			for _, function := range p.declarations(name) {
				if known[function] {
					return true
				}
			}
		}
		for node := range syntax.All[ast.Node](tree) {
			if matches(node) {
				return true
			}
		}
		return false
	}
	// Repeat until a pass finds no further function that reaches a match.
	for count := -1; count < len(known); {
		count = len(known)
		for _, function := range all[*ast.FuncDecl](p) {
			if !known[function] && reaches(function) {
				known[function] = true
			}
		}
	}
	return reaches
}

// typeName returns the name of a type, or of the type that it points to. It returns nil if that type has no name.
func typeName(typ types.Type) *types.TypeName {
	if pointer, is := types.Unalias(typ).(*types.Pointer); is {
		typ = pointer.Elem()
	}
	if named, is := types.Unalias(typ).(*types.Named); is {
		return named.Obj()
	}
	return nil
}

// packageOf returns the import path of the package that declares an object, or "".
func packageOf(object types.Object) string {
	if object == nil || object.Pkg() == nil {
		return ""
	}
	return object.Pkg().Path()
}

func isSubmitted(object types.Object) bool {
	return strings.HasPrefix(packageOf(object), "submission/")
}

// isGlobal reports whether an object is a package-level variable of the submission.
func isGlobal(object types.Object) bool {
	_, isVariable := object.(*types.Var)
	return isVariable && isSubmitted(object) && object.Parent() == object.Pkg().Scope()
}

func isField(object types.Object) bool {
	variable, is := object.(*types.Var)
	return is && variable.IsField()
}

// underlying returns the underlying type of an expression, or nil.
func (p *program) underlying(expr ast.Expr) types.Type {
	if typ := p.TypeOf(expr); typ != nil {
		return typ.Underlying()
	}
	return nil
}

// isBasic reports whether a type, which may be nil, is of one of these kinds.
func isBasic(typ types.Type, kinds types.BasicInfo) bool {
	basic, is := typ.(*types.Basic)
	return is && basic.Info()&kinds != 0
}
