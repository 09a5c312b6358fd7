package rewrite

import (
	"go/ast"
	"slices"
	"strconv"

	"adapter/syntax"
)

// The origins of a file, except for "kit".
const (
	submitted = "submission"
	fallback  = "fallback"
	onDemand  = "on-demand"
)

// parse reads all files, redirects their imports, and fits the kit's replacements for the course's files into the packages.
func parse(packages []*Package) {
	used := map[string]bool{}
	for _, pkg := range packages {
		for _, file := range pkg.Files {
			file.pkg = pkg
			file.tree, file.isValid = syntax.Parse(file.Name, file.Text)
			file.redirectImports()
			for name := range syntax.All[*ast.Ident](file.tree) {
				used[name.Name] = used[name.Name] || file.Origin == submitted || pkg.Path == "main"
			}
		}
	}
	for _, pkg := range packages {
		pkg.dropUnwanted(used)
	}
}

func (f *File) redirectImports() {
	for _, spec := range f.tree.Imports {
		if path, is := f.Imports[syntax.Path(spec)]; is {
			f.replace(spec.Path, strconv.Quote(path))
			spec.Path.Value = strconv.Quote(path)
		}
	}
}

// dropUnwanted removes the kit's declarations that the submission has itself, or doesn't ask for.
func (pkg *Package) dropUnwanted(used map[string]bool) {
	own := map[string]bool{}
	for _, file := range pkg.Files {
		for name := range syntax.Declared(file.tree.Decls...) {
			own[name] = own[name] || file.Origin == submitted
		}
	}
	pkg.Files = slices.DeleteFunc(pkg.Files, func(file *File) bool {
		isWanted := func(name string) bool { return !own[name] && (file.Origin == fallback || used[name]) }
		return (file.Origin == fallback || file.Origin == onDemand) && file.keepOnly(isWanted) == 0
	})
}

// keepOnly renames the other declarations to _. Removing them could leave an import unused.
func (f *File) keepOnly(isWanted func(string) bool) (kept int) {
	for name, identifier := range syntax.Declared(f.tree.Decls...) {
		if isWanted(name) {
			kept++
		} else {
			f.replace(identifier, "_")
			identifier.Name = "_"
		}
	}
	return kept
}
