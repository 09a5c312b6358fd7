package summary

// This file detects a student's changes to the course's constants and functions on which the tests rely, and restores
// the originals.

import (
	"cmp"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"

	"adapter/syntax"
)

// Original is the kit's version of a file that the course hands out. Its text isn't the course's, and the course's
// differs from year to year, so only the values of constants and the outlines of functions (outline.go) are compared.
type Original struct {
	Text string
	// The constants, functions and methods that the tests rely on.
	Names []string
}

// A replacement puts text in place of a range of a file.
type replacement struct {
	from, to int
	text     string
}

// restore returns a file's text with the original constants and functions, and the names that differed. A changed
// method is listed but not restored, because package rewrite replaces the persister's methods.
func restore(source Source) (text string, changed []Mention) {
	changed = []Mention{}
	if source.Original == nil {
		return source.Text, changed
	}
	tree, isValid := syntax.Parse(source.Name, source.Text)
	if !isValid {
		return source.Text, changed
	}
	original, _ := syntax.Parse("original.go", source.Original.Text)
	own, course := declarationsOf(tree), declarationsOf(original)
	var replacements []replacement
	for name, identifier := range syntax.Declared(tree.Decls...) {
		if !slices.Contains(source.Original.Names, name) {
			continue
		}
		if own.hasOtherValue(name, course) {
			replacements = append(replacements, replacing(own.constants[name], course.values[name].ExactString()))
		} else if !own.hasOtherOutline(name, course) {
			continue
		} else if function := course.functions[name]; function.Recv == nil {
			replacements = append(replacements, swapFunction(source, tree, identifier, function, original)...)
		}
		changed = append(changed, Mention{name, syntax.At(identifier.Pos()).Line})
	}
	return apply(source.Text, replacements), changed
}

// swapFunction renames the student's function, which may be the only user of an import, and appends the original.
func swapFunction(source Source, tree *ast.File, name *ast.Ident, function *ast.FuncDecl, original *ast.File) []replacement {
	missing := *original
	missing.Imports = slices.DeleteFunc(slices.Clone(original.Imports), func(spec *ast.ImportSpec) bool {
		return slices.ContainsFunc(tree.Imports, func(own *ast.ImportSpec) bool { return localName(own) == localName(spec) })
	})
	header := tree.Name.Name
	if imports := importsFor([]ast.Decl{function}, &missing); imports != "" {
		header += ";" + imports[:len(imports)-1]
	}
	code := source.Original.Text[syntax.At(function.Pos()).Offset:syntax.At(function.End()).Offset]
	end := len(source.Text)
	return []replacement{replacing(tree.Name, header), replacing(name, "_"), {end, end, "\n" + code + "\n"}}
}

func localName(spec *ast.ImportSpec) string {
	if spec.Name != nil {
		return spec.Name.Name
	}
	return path.Base(syntax.Path(spec))
}

func replacing(node ast.Node, text string) replacement {
	return replacement{syntax.At(node.Pos()).Offset, syntax.At(node.End()).Offset, text}
}

func apply(text string, replacements []replacement) string {
	slices.SortFunc(replacements, func(a, b replacement) int { return cmp.Compare(b.from, a.from) })
	for _, each := range replacements {
		text = text[:each.from] + each.text + text[each.to:]
	}
	return text
}

// declarations holds the constants and functions of one file, by name.
type declarations struct {
	// Each constant's expression without its conversions, and its value if the file alone determines it.
	constants map[string]ast.Expr
	values    map[string]constant.Value
	functions map[string]*ast.FuncDecl
}

func declarationsOf(tree *ast.File) declarations {
	found := declarations{map[string]ast.Expr{}, map[string]constant.Value{}, map[string]*ast.FuncDecl{}}
	for _, decl := range tree.Decls {
		if function, is := decl.(*ast.FuncDecl); is && function.Body != nil {
			found.functions[syntax.FunctionName(function)] = function
		} else if group, is := decl.(*ast.GenDecl); is && group.Tok == token.CONST {
			maps.Copy(found.constants, constantsIn(group))
		}
	}
	info := types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	config := types.Config{IgnoreFuncBodies: true, Error: func(error) {}}
	config.Check("", syntax.Positions, []*ast.File{tree}, &info)
	for name, expr := range found.constants {
		if literal, is := expr.(*ast.BasicLit); is {
			found.values[name] = valueOf(literal)
		} else if value := info.Types[expr].Value; value != nil {
			found.values[name] = value
		}
	}
	return found
}

func constantsIn(group *ast.GenDecl) map[string]ast.Expr {
	found := map[string]ast.Expr{}
	for _, each := range group.Specs {
		spec := each.(*ast.ValueSpec)
		for i := range min(len(spec.Names), len(spec.Values)) {
			expr := spec.Values[i]
			if conversion, is := expr.(*ast.CallExpr); is && len(conversion.Args) == 1 {
				expr = conversion.Args[0]
			}
			found[spec.Names[i].Name] = expr
		}
	}
	return found
}

func valueOf(literal *ast.BasicLit) constant.Value {
	return constant.MakeFromLiteral(literal.Value, literal.Kind, 0)
}

// hasOtherValue reports whether a constant differs from the course's, and is of the same kind, so that the course's can
// replace it.
func (own declarations) hasOtherValue(name string, course declarations) bool {
	value, original := own.values[name], course.values[name]
	return value != nil && original != nil && value.Kind() == original.Kind() && constant.Compare(value, token.NEQ, original)
}

// hasOtherOutline reports whether a function computes something other than the course's, and has the same signature, so
// that the course's can replace it.
func (own declarations) hasOtherOutline(name string, course declarations) bool {
	function, original := own.functions[name], course.functions[name]
	if function == nil || original == nil || syntax.Signature(function) != syntax.Signature(original) {
		return false
	}
	return !maps.Equal(outlineOf(function, course.values), outlineOf(original, course.values))
}
