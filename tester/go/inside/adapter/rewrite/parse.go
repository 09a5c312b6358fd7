package rewrite

// This file parses the files of a build, and merges the kit's replacements for the course's files into the submission's
// packages, so that no name is declared twice.

import (
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"adapter/syntax"
)

// The values of File.Origin, except for "kit". tester/go/course-files.ts explains them.
const (
	submitted = "submission"
	fallback  = "fallback"
	onDemand  = "on-demand"
)

// parse reads all files, redirects their imports, and fits the kit's replacements for the course's files into the packages.
func parse(packages []*Package) {
	// The names that the submission or the generated main package mentions.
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
		pkg.dropUnneededDeclarations(used)
	}
}

func (f *File) redirectImports() {
	for _, spec := range f.tree.Imports {
		if path, is := f.Imports[syntax.Path(spec)]; is {
			alias := ""
			// A skeleton may have another name for the RPC package.
			if own := syntax.Path(spec); spec.Name == nil && path == "raftlab/labrpc" && !strings.HasSuffix(own, "labrpc") {
				alias = own[strings.LastIndex(own, "/")+1:]
				spec.Name = &ast.Ident{NamePos: spec.Path.Pos(), Name: alias}
			}
			f.replace(spec.Path, alias+strconv.Quote(path))
			spec.Path.Value = strconv.Quote(path)
		}
	}
}

// dropUnneededDeclarations removes the kit's declarations that the submission has itself, and the on-demand ones that
// it doesn't use.
func (pkg *Package) dropUnneededDeclarations(used map[string]bool) {
	for _, file := range pkg.Files {
		if file.Replaces != nil {
			pkg.replaceMethods(file)
		}
	}
	isDeclaredByStudent := map[string]bool{}
	for _, file := range pkg.Files {
		for name := range syntax.Declared(file.tree.Decls...) {
			isDeclaredByStudent[name] = isDeclaredByStudent[name] || file.Origin == submitted
		}
	}
	pkg.Files = slices.DeleteFunc(pkg.Files, func(file *File) bool {
		isWanted := func(name string) bool { return !isDeclaredByStudent[name] && (file.Origin == fallback || used[name]) }
		return (file.Origin == fallback || file.Origin == onDemand) && file.Replaces == nil && file.keepOnly(isWanted) == 0
	})
}

// replaceMethods drops the submission's methods that a file of the kit replaces. In that file, it retains only those
// methods and their helpers.
func (pkg *Package) replaceMethods(kitFile *File) {
	signatures, replaced := kitFile.signatures(), map[string]bool{}
	for _, file := range pkg.Files {
		if file.Origin != submitted {
			continue
		}
		for name, signature := range file.signatures() {
			replaced[name] = slices.Contains(kitFile.Replaces, name) && signature == signatures[name]
		}
		file.keepOnly(func(name string) bool { return !replaced[name] })
	}
	kitFile.keepOnly(func(name string) bool { return replaced[name] || strings.Contains(name, "raftlab") })
}

// signatures returns the signature of each function, by name.
func (f *File) signatures() map[string]string {
	found := map[string]string{}
	for function := range syntax.All[*ast.FuncDecl](f.tree) {
		found[syntax.FunctionName(function)] = syntax.Signature(function)
	}
	return found
}

// keepOnly renames to _ each declaration whose name fails the test, and returns how many remain. Removing them could
// leave an import unused.
func (f *File) keepOnly(isWanted func(string) bool) (remaining int) {
	for name, identifier := range syntax.Declared(f.tree.Decls...) {
		if isWanted(name) {
			remaining++
		} else {
			f.replace(identifier, "_")
			identifier.Name = "_"
		}
	}
	return remaining
}
