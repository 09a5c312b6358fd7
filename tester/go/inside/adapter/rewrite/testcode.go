package rewrite

// This file removes the code that a student wrote for the course's tester, such as a debug helper that takes a *config.
// The build doesn't include that tester, so such code wouldn't compile.

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"adapter/syntax"
)

// A unit is a function, a top-level type or variable, a group of constants, or a named field of a top-level struct.
type unit struct {
	file *File
	node ast.Node
	// The identifiers in the unit, without those of the units inside it.
	names []*ast.Ident
}

// references links the units of a program.
type references struct {
	*program
	// In source order.
	units []unit
	// The unit that declares each object.
	declaring   map[types.Object]ast.Node
	testerNames []string
	// The units that use the tester, directly or through other units.
	dependent map[ast.Node]bool
	// The errors in code that would otherwise be dropped.
	mistakes []Place
}

// withoutTestCode drops the code that needs the course's tester and that no server can reach, and returns the new text
// of each changed file. The other code keeps its line numbers. Code that also has an unrelated compile error stays, so
// that the student sees the error, and the second result says where those errors are.
func (p *program) withoutTestCode(testerNames []string) (map[string]string, []Place) {
	r := references{p, nil, map[types.Object]ast.Node{}, testerNames, map[ast.Node]bool{}, []Place{}}
	r.findUnits()
	r.grow(r.dependent, func(each unit) bool { return slices.ContainsFunc(each.names, r.needsTester) })
	needed, dropped := r.needed(), map[*File][]ast.Node{}
	for _, each := range r.units {
		if !needed[each.node] {
			dropped[each.file] = append(dropped[each.file], each.node)
		}
	}
	texts := map[string]string{}
	for file, nodes := range dropped {
		texts[file.Name] = blankOut(file.Text, append(p.importsUnusedWithout(file, nodes), nodes...))
	}
	return texts, r.mistakes
}

func (r *references) findUnits() {
	for _, pkg := range r.packages {
		for _, file := range pkg.Files {
			for _, decl := range file.tree.Decls {
				if group, is := decl.(*ast.GenDecl); file.isValid && is && group.Tok != token.CONST {
					for _, spec := range group.Specs {
						r.addUnit(file, spec)
					}
				} else if file.isValid {
					r.addUnit(file, decl)
				}
			}
		}
	}
}

func (r *references) addUnit(file *File, node ast.Node) {
	if _, isImport := node.(*ast.ImportSpec); isImport {
		return
	}
	fields := namedFields(node)
	names := slices.DeleteFunc(slices.Collect(syntax.All[*ast.Ident](node)), func(name *ast.Ident) bool { return within(name, fields) })
	for _, name := range names {
		if object := r.Defs[name]; object != nil {
			r.declaring[object] = node
		}
	}
	r.units = append(r.units, unit{file, node, names})
	for _, field := range fields {
		r.addUnit(file, field)
	}
}

func namedFields(node ast.Node) (fields []ast.Node) {
	if spec, is := node.(*ast.TypeSpec); is {
		if structure, is := spec.Type.(*ast.StructType); is {
			for _, field := range structure.Fields.List {
				if len(field.Names) > 0 {
					fields = append(fields, field)
				}
			}
		}
	}
	return fields
}

func within(inner ast.Node, nodes []ast.Node) bool {
	return slices.ContainsFunc(nodes, func(node ast.Node) bool { return node.Pos() <= inner.Pos() && inner.End() <= node.End() })
}

// grow adds units to a set until no more belong to it.
func (r *references) grow(set map[ast.Node]bool, belongs func(unit) bool) {
	for count := -1; count < len(set); {
		count = len(set)
		for _, each := range r.units {
			if !set[each.node] && belongs(each) {
				set[each.node] = true
			}
		}
	}
}

// targets returns the units that a name may refer to.
func (r *references) targets(name *ast.Ident) []ast.Node {
	// An embedded field both declares a field and uses a type.
	found := []ast.Node{r.declaring[r.object(name)], r.declaring[r.Uses[name]]}
	for _, function := range r.declarations(name) {
		found = append(found, function)
	}
	return found
}

// needsTester reports whether a name is an import of the course's tester, an undefined name that the tester would
// declare, or a reference to a unit that uses the tester.
func (r *references) needsTester(name *ast.Ident) bool {
	if imported, is := r.Uses[name].(*types.PkgName); is {
		return slices.Contains(r.testerNames, imported.Imported().Path())
	}
	if r.Uses[name] == nil {
		// The name of an embedded field is also that of its type.
		defined, isDeclared := r.Defs[name]
		isEmbedded := isField(defined) && defined.(*types.Var).Embedded()
		return (!isDeclared || isEmbedded) && slices.Contains(r.testerNames, name.Name)
	}
	return slices.ContainsFunc(r.targets(name), func(node ast.Node) bool { return r.dependent[node] })
}

// needed returns the units that must stay. If one of them uses the course's tester, the compiler reports the name that
// it lacks.
func (r *references) needed() map[ast.Node]bool {
	needed, used := map[ast.Node]bool{}, map[ast.Node]bool{}
	r.grow(needed, func(each unit) bool {
		function, isFunction := each.node.(*ast.FuncDecl)
		isImplicit := isFunction && r.isCalledImplicitly(function, used)
		// Drop a student's unit that uses the tester, unless a needed unit refers to it, it may be called implicitly,
		// or it has an error of its own.
		if r.dependent[each.node] && each.file.Origin == submitted && !used[each.node] && !isImplicit && !r.recordMistakes(each) {
			return false
		}
		for _, name := range each.names {
			for _, target := range r.targets(name) {
				// Neither a type's own declaration nor a method's receiver creates a value of that type.
				used[target] = used[target] || target != each.node && (!isFunction || name.Pos() > function.Name.Pos())
			}
		}
		return true
	})
	return needed
}

// recordMistakes records a unit's errors that it would have even with the course's tester, such as a misspelled name,
// and reports whether it has any.
func (r *references) recordMistakes(each unit) (isWrong bool) {
	for selector := range syntax.All[*ast.SelectorExpr](each.node) {
		// A type that embeds one of the tester's has members that are unknown here.
		if r.dependent[r.declaring[typeName(r.TypeOf(selector.X))]] {
			delete(r.errors, selector.Sel.Pos())
		}
	}
	for _, name := range each.names {
		if r.errors[name.Pos()] && !r.needsTester(name) {
			r.mistakes, isWrong = append(r.mistakes, Place{each.file.Name, syntax.At(name.Pos()).Line}), true
		}
	}
	return isWrong
}

// isCalledImplicitly reports whether a function may run although no code names it. The kit and the library call exported methods
// through interfaces and reflection, but they have no value of the tester's types to pass.
func (r *references) isCalledImplicitly(function *ast.FuncDecl, used map[ast.Node]bool) bool {
	if function.Recv == nil {
		return function.Name.Name == "init"
	}
	if !function.Name.IsExported() || slices.ContainsFunc(slices.Collect(syntax.All[*ast.Ident](function.Type)), r.needsTester) {
		return false
	}
	return slices.ContainsFunc(slices.Collect(syntax.All[*ast.Ident](function.Recv)), func(name *ast.Ident) bool {
		receiver := r.declaring[r.Uses[name]]
		return receiver != nil && used[receiver]
	})
}

// importsUnusedWithout returns the imports that a file needs only for these nodes.
func (p *program) importsUnusedWithout(file *File, nodes []ast.Node) (unused []ast.Node) {
	used := map[types.Object]bool{}
	for name := range syntax.All[*ast.Ident](file.tree) {
		used[p.Uses[name]] = used[p.Uses[name]] || !within(name, nodes)
	}
	for _, spec := range file.tree.Imports {
		if name := p.PkgNameOf(spec); name != nil && !used[name] && name.Name() != "_" && name.Name() != "." {
			unused = append(unused, spec)
		}
	}
	return unused
}

// blankOut replaces each node with one of the same kind that declares nothing. The nodes are in source order.
func blankOut(text string, nodes []ast.Node) string {
	result, done := "", 0
	for _, node := range nodes {
		if from, to := syntax.At(node.Pos()).Offset, syntax.At(node.End()).Offset; from >= done {
			result += text[done:from] + strings.Repeat("\n", strings.Count(text[from:to], "\n")) + blankFor(node)
			done = to
		}
	}
	return result + text[done:]
}

func blankFor(node ast.Node) string {
	switch node.(type) {
	case *ast.ImportSpec:
		return `_ "unsafe"`
	case ast.Decl:
		return "func _() {}"
	default:
		return "_ interface{}"
	}
}
