package rewrite

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"adapter/syntax"
)

// Unknown is a use of a name that this Go's standard library lacks, but that a newer one may have.
type Unknown struct {
	Place
	Name string `json:"name"`
}

func (p *program) unknownNames() []Unknown {
	found := []Unknown{}
	note := func(file *File, owner types.Object, member *ast.Ident) {
		name, known := libraryMembers(owner)
		isMeant := func(each string) bool { return isTypo(member.Name, each) && ast.IsExported(each) }
		if name != "" && member.IsExported() && !slices.ContainsFunc(known, isMeant) {
			found = append(found, Unknown{Place{file.Name, syntax.At(member.Pos()).Line}, name + "." + member.Name})
		}
	}
	for file, selector := range all[*ast.SelectorExpr](p) {
		if p.Uses[selector.Sel] == nil {
			note(file, p.ownerOf(selector.X), selector.Sel)
		}
	}
	for file, literal := range all[*ast.CompositeLit](p) {
		for _, element := range literal.Elts {
			if pair, is := element.(*ast.KeyValueExpr); is {
				if key, is := pair.Key.(*ast.Ident); is && p.Uses[key] == nil {
					note(file, p.ownerOf(literal), key)
				}
			}
		}
	}
	return found
}

// isTypo reports whether a name is a known one with the wrong case, a missing inner letter, or two swapped letters. An added or
// replaced letter may make a real name: atomic.AndInt32 is newer than atomic.AddInt32.
func isTypo(name, known string) bool {
	for i := 1; i < len(known)-1; i++ {
		if name == known[:i]+known[i+1:] || name == known[:i]+known[i+1:i+2]+known[i:i+1]+known[i+2:] {
			return true
		}
	}
	return strings.EqualFold(name, known)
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
	return owner.Pkg().Name() + "." + owner.Name(), members
}

// mayGrow reports whether a package is part of the standard library. It excludes syscall, which is frozen.
func mayGrow(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !slices.Contains([]string{"", "submission", "raftlab", "syscall"}, first)
}
