package rewrite

// This file finds a submission's uses of names that the installed standard library lacks.
// tester/go/toolchain/newer-names.ts then decides whether each is a typo or may come from a newer Go.

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"adapter/syntax"
)

// Unknown is a use of a name that this Go's standard library lacks.
type Unknown struct {
	Place
	Name string `json:"name"`
	// The exported members that the package or the type does have.
	Known []string `json:"known"`
}

func (p *program) unknownNames() []Unknown {
	found := []Unknown{}
	note := func(file *File, owner types.Object, member *ast.Ident) {
		if name, members := libraryMembers(owner); name != "" && member.IsExported() {
			known := slices.DeleteFunc(append([]string{}, members...), func(each string) bool { return !ast.IsExported(each) })
			found = append(found, Unknown{Place{file.Name, syntax.At(member.Pos()).Line}, name + "." + member.Name, known})
		}
	}
	for file, selector := range all[*ast.SelectorExpr](p) {
		if p.Uses[selector.Sel] == nil {
			note(file, p.ownerOf(selector.X), selector.Sel)
		}
	}
	for file, literal := range all[*ast.CompositeLit](p) {
		_, isStruct := p.underlying(literal).(*types.Struct)
		for _, element := range literal.Elts {
			if pair, is := element.(*ast.KeyValueExpr); is && isStruct {
				if key, is := pair.Key.(*ast.Ident); is && p.Uses[key] == nil {
					// Since Go 1.27, a key may be a field of an embedded struct.
					if _, path, _ := types.LookupFieldOrMethod(p.TypeOf(literal), true, file.pkg.types, key.Name); len(path) > 1 {
						place := Place{file.Name, syntax.At(key.Pos()).Line}
						found = append(found, Unknown{place, "a struct literal with the promoted field " + key.Name, []string{}})
					}
					note(file, p.ownerOf(literal), key)
				}
			}
		}
	}
	return found
}

// ownerOf returns the package or the named type whose members an expression has, or nil.
func (p *program) ownerOf(expr ast.Expr) types.Object {
	if pkg, is := p.object(expr).(*types.PkgName); is {
		return pkg
	}
	if name := typeName(p.TypeOf(expr)); name != nil {
		return name
	}
	return nil
}

// libraryMembers returns the name and the members of a standard package or type. It returns "" for any other object.
func libraryMembers(owner types.Object) (name string, members []string) {
	if pkg, is := owner.(*types.PkgName); is && mayGrow(pkg.Imported().Path()) {
		return pkg.Imported().Name(), pkg.Imported().Scope().Names()
	}
	if !mayGrow(packageOf(owner)) {
		return "", nil
	}
	for _, typ := range []types.Type{owner.Type(), types.NewPointer(owner.Type())} {
		for method := range types.NewMethodSet(typ).Methods() {
			members = append(members, method.Obj().Name())
		}
	}
	if structure, is := owner.Type().Underlying().(*types.Struct); is {
		for field := range structure.Fields() {
			members = append(members, field.Name())
		}
	}
	return owner.Pkg().Name() + "." + owner.Name(), members
}

// mayGrow reports whether a package is part of the standard library. It excludes syscall, which is frozen.
func mayGrow(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !slices.Contains([]string{"", "submission", "raftlab", "syscall"}, first)
}
