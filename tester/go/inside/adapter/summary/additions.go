package summary

// This file extracts a student's own helpers from the course's tester files. The build leaves those files out, but the
// student's Raft may use something that was added to them.

import (
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"

	"adapter/syntax"
)

// CourseNames lists the names that the course declares in a package. The kit declares the provided ones too.
type CourseNames struct{ Provided, Missing []string }

// extractAdditions returns a file with only what a student added to a tester file or a test file and uses elsewhere,
// such as a logger in config.go. The declarations keep their line numbers. It returns "" if the package's other files
// need none.
func extractAdditions(source Source, tree *ast.File, testers, others []*ast.File) string {
	var decls []ast.Decl
	for _, tester := range testers {
		decls = append(decls, addedDeclarations(tester, others, *source.Course)...)
	}
	needed := slices.DeleteFunc(neededBy(others, decls), func(decl ast.Decl) bool { return !slices.Contains(tree.Decls, decl) })
	if len(needed) == 0 {
		return ""
	}
	text, line := "package "+tree.Name.Name+";"+importsFor(needed, tree), 1
	for _, decl := range needed {
		from, to := syntax.At(decl.Pos()), syntax.At(decl.End())
		// A declaration with a syntax error may have no end.
		if to.Filename == from.Filename && to.Offset > from.Offset {
			text += strings.Repeat("\n", max(0, from.Line-line)) + source.Text[from.Offset:to.Offset] + ";"
			line = to.Line
		}
	}
	return text + "\n"
}

// addedDeclarations returns the declarations that aren't the course's, and that don't depend on its tester.
func addedDeclarations(tree *ast.File, others []*ast.File, course CourseNames) []ast.Decl {
	taken := slices.Concat(course.Provided, course.Missing, []string{"_"})
	for _, other := range others {
		taken = append(taken, declared(other)...)
	}
	return slices.DeleteFunc(slices.Clone(tree.Decls), func(decl ast.Decl) bool {
		for name := range syntax.Declared(decl) {
			if slices.Contains(taken, name) {
				return true
			}
		}
		used := namesUsed(decl)
		return used["testing"] || slices.ContainsFunc(course.Missing, func(name string) bool { return used[name] })
	})
}

// neededBy returns the declarations that the files use, directly or indirectly. A method is needed whenever its type is.
func neededBy(files []*ast.File, decls []ast.Decl) []ast.Decl {
	used, needed := map[string]bool{}, map[ast.Decl]bool{}
	for _, file := range files {
		maps.Copy(used, namesUsed(file))
	}
	for count := -1; count < len(needed); {
		count = len(needed)
		for _, decl := range decls {
			for name := range syntax.Declared(decl) {
				if owner, _, _ := strings.Cut(name, "."); used[owner] && !needed[decl] {
					needed[decl] = true
					maps.Copy(used, namesUsed(decl))
				}
			}
		}
	}
	return slices.DeleteFunc(decls, func(decl ast.Decl) bool { return !needed[decl] })
}

// namesUsed returns the identifiers that may be package-level names, which are those that don't follow a dot.
func namesUsed(tree ast.Node) map[string]bool {
	used, members := map[string]bool{}, map[*ast.Ident]bool{}
	for selector := range syntax.All[*ast.SelectorExpr](tree) {
		members[selector.Sel] = true
	}
	for name := range syntax.All[*ast.Ident](tree) {
		if !members[name] {
			used[name.Name] = true
		}
	}
	return used
}

func importsFor(decls []ast.Decl, tree *ast.File) (text string) {
	qualifiers := map[string]bool{}
	for _, decl := range decls {
		for selector := range syntax.All[*ast.SelectorExpr](decl) {
			if name, is := selector.X.(*ast.Ident); is {
				qualifiers[name.Name] = true
			}
		}
	}
	for _, spec := range tree.Imports {
		if alias := localName(spec); qualifiers[alias] {
			text += fmt.Sprintf("import %s %s;", alias, spec.Path.Value)
		}
	}
	return text
}
