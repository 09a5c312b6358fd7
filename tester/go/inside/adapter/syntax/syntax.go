// Package syntax parses Go files, and searches their syntax trees.
package syntax

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"iter"
	"strconv"
	"strings"
)

// Positions holds the positions of all parsed files.
var Positions = token.NewFileSet()

// Parse returns as much of a file as it can parse, and whether that is all of it. The compiler reports the errors.
func Parse(name, text string) (tree *ast.File, isValid bool) {
	tree, err := parser.ParseFile(Positions, name, text, parser.ParseComments|parser.SkipObjectResolution|parser.AllErrors)
	return tree, err == nil
}

// At returns a position in the file as it was written, regardless of any line directives.
func At(pos token.Pos) token.Position {
	return Positions.PositionFor(pos, false)
}

// All yields the nodes of one type in a tree, in source order. The tree may be nil.
func All[Node ast.Node](tree ast.Node) iter.Seq[Node] {
	return func(yield func(Node) bool) {
		if tree == nil {
			return
		}
		for each := range ast.Preorder(tree) {
			if node, is := each.(Node); is && !yield(node) {
				return
			}
		}
	}
}

// Path returns the path of an import, or "" if it is malformed.
func Path(spec *ast.ImportSpec) string {
	path, _ := strconv.Unquote(spec.Path.Value)
	return path
}

// Declared yields the names of top-level declarations, with their identifiers.
func Declared(decls ...ast.Decl) iter.Seq2[string, *ast.Ident] {
	return func(yield func(string, *ast.Ident) bool) {
		for _, decl := range decls {
			if function, is := decl.(*ast.FuncDecl); is && !yield(FunctionName(function), function.Name) {
				return
			}
			for _, name := range namesInGroup(decl) {
				if !yield(name.Name, name) {
					return
				}
			}
		}
	}
}

func namesInGroup(decl ast.Decl) (names []*ast.Ident) {
	if group, is := decl.(*ast.GenDecl); is {
		for _, spec := range group.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name)
			case *ast.ValueSpec:
				names = append(names, spec.Names...)
			}
		}
	}
	return names
}

// Signature returns the types of a function's parameters and results.
func Signature(function *ast.FuncDecl) (text string) {
	for field := range All[*ast.Field](function.Type) {
		text += strings.Repeat(types.ExprString(field.Type)+" ", max(1, len(field.Names)))
	}
	return text
}

// FunctionName returns a name such as clone, or Persister.Save for a method.
func FunctionName(function *ast.FuncDecl) string {
	if function.Recv.NumFields() > 0 {
		for receiver := range All[*ast.Ident](function.Recv.List[0].Type) {
			return receiver.Name + "." + function.Name.Name
		}
	}
	return function.Name.Name
}
