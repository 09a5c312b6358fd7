// Package summary lists what the planner of a build needs to know about each file. tester/go/file-summary.ts has the same types.
package summary

import (
	"go/ast"
	"go/types"
	"path"
	"strings"

	"adapter/syntax"
)

// Source is one file of a submission.
type Source struct {
	Name, Text string
	// Set if the file is part of the course's tester, or a test file.
	Course *CourseNames
	// Set if the course hands out this file, and the tests rely on parts of it.
	Original *Original
}

// Summary describes one file.
type Summary struct {
	Name       string     `json:"name"`
	Text       string     `json:"text"`
	Package    string     `json:"package"`
	Imports    []Mention  `json:"imports"`
	Directives []Mention  `json:"directives"`
	Declared   []string   `json:"declared"`
	Fields     []string   `json:"fields"`
	Functions  []Function `json:"functions"`
	Changed    []Mention  `json:"changed"`
}

// Mention is an import path, a directive or a name, with its line.
type Mention struct {
	Text string `json:"text"`
	Line int    `json:"line"`
}

// Function is a declared function or method.
type Function struct {
	Name       string `json:"name"`
	IsVariadic bool   `json:"isVariadic"`
	Request    string `json:"request"`
}

// Files summarizes each file. It reduces a file of the course's tester to the student's additions, or omits it if there are none.
func Files(sources []Source) []Summary {
	trees, own, testers := map[string]*ast.File{}, map[string][]*ast.File{}, map[string][]*ast.File{}
	changed := map[string][]Mention{}
	for i := range sources {
		source := &sources[i]
		source.Text, changed[source.Name] = restore(*source)
		trees[source.Name], _ = syntax.Parse(source.Name, source.Text)
		if folder := path.Dir(source.Name); source.Course == nil {
			own[folder] = append(own[folder], trees[source.Name])
		} else {
			testers[folder] = append(testers[folder], trees[source.Name])
		}
	}
	summaries := []Summary{}
	for _, source := range sources {
		tree := trees[source.Name]
		if folder := path.Dir(source.Name); source.Course != nil {
			if source.Text = extractAdditions(source, tree, testers[folder], own[folder]); source.Text == "" {
				continue
			}
			tree, _ = syntax.Parse(source.Name, source.Text)
		}
		summaries = append(summaries, Summary{
			source.Name, source.Text, tree.Name.Name, imports(tree), directives(tree), declared(tree), fields(tree), functions(tree),
			changed[source.Name],
		})
	}
	return summaries
}

func imports(tree *ast.File) []Mention {
	found := []Mention{}
	for _, spec := range tree.Imports {
		if path := syntax.Path(spec); path != "" {
			found = append(found, Mention{path, syntax.At(spec.Path.Pos()).Line})
		}
	}
	return found
}

func directives(tree *ast.File) []Mention {
	found := []Mention{}
	for _, group := range tree.Comments {
		for _, comment := range group.List {
			if strings.HasPrefix(comment.Text, "//go:") {
				found = append(found, Mention{strings.Fields(comment.Text)[0], syntax.At(comment.Pos()).Line})
			}
		}
	}
	return found
}

func declared(tree *ast.File) []string {
	found := []string{}
	for name := range syntax.Declared(tree.Decls...) {
		found = append(found, name)
	}
	return found
}

func fields(tree *ast.File) []string {
	found := []string{}
	for spec := range syntax.All[*ast.TypeSpec](tree) {
		if structure, is := spec.Type.(*ast.StructType); is {
			for _, field := range structure.Fields.List {
				for _, name := range field.Names {
					found = append(found, spec.Name.Name+"."+name.Name)
				}
			}
		}
	}
	return found
}

func functions(tree *ast.File) []Function {
	found := []Function{}
	for decl := range syntax.All[*ast.FuncDecl](tree) {
		function := Function{Name: syntax.FunctionName(decl)}
		for _, parameter := range decl.Type.Params.List {
			_, function.IsVariadic = parameter.Type.(*ast.Ellipsis)
		}
		if decl.Recv != nil && decl.Name.IsExported() && decl.Type.Params.NumFields() == 2 && decl.Type.Results == nil {
			function.Request = types.ExprString(decl.Type.Params.List[0].Type)
		}
		found = append(found, function)
	}
	return found
}
