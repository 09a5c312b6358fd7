// Package rewrite adapts the build's copy of a submission to the simulator: it adds points at which a goroutine can be
// stalled, counts loop iterations, connects the persister to the simulated disk, and more. Program lists the rewrites.
//
// The inserted code calls the functions whose names start with raftlab, which tester/go/glue.ts adds to each package.
// tester/go/plan.ts documents the request.
package rewrite

import (
	"cmp"
	"go/ast"
	"go/types"
)

// Request lists the packages of a build, each after those that it imports.
type Request struct {
	Packages []*Package
	// The compiler's import configuration for the standard library and the kit's packages.
	Compiled  string
	IsService bool
	// If true, the submission's files change only in their imports, and lose their test code.
	IsPlain bool
	// The names of the files that the grader has put in place of the student's.
	Substitute []string
	// The names of the files to instrument, so that they report their branches, values and waits.
	Noted []string
	// The names and the import paths that `go test` would find, but that the build may lack.
	TesterNames []string
}

// Package is one package of a build.
type Package struct {
	Path                 string
	Files                []*File
	IsRaft, HasPersister bool

	types *types.Package
}

// File is one file of a package.
type File struct {
	Name, Text, Origin string
	Imports            map[string]string
	Replaces           []string

	pkg     *Package
	tree    *ast.File
	isValid bool
	edits   []edit
	ending  string
}

// Answer holds the rewritten files.
type Answer struct {
	// The new text of each file, by name. A file that the build doesn't need is absent.
	Texts map[string]string `json:"texts"`
	Loops []Place           `json:"loops"`
	// The uses of names that the installed standard library lacks.
	Unknown []Unknown `json:"unknown"`
	// The scheduling points, at which the tester may stall a goroutine.
	Points []Point `json:"points"`
	// The lines on which code that was written for the course's tester has a compile error that is the student's, not
	// the kit's.
	Mistakes []Place `json:"mistakes"`
	Notes
}

// Place is a line of a file.
type Place struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

// Program rewrites all files. It tolerates errors in them, which the compiler reports afterward.
func Program(request Request) Answer {
	p := load(request, nil)
	texts, mistakes := p.withoutTestCode(request.TesterNames)
	answer := Answer{map[string]string{}, []Place{}, []Unknown{}, []Point{}, mistakes, Notes{}}
	// Code that needs the course's tester was removed, so the rest is parsed and checked again.
	if len(texts) > 0 {
		p = load(request, texts)
	}
	if !request.IsPlain {
		answer.Points = p.markPoints(request.Substitute)
		p.watchArguments()
		answer.Loops = p.countLoops()
		answer.Unknown = p.unknownNames()
		p.shuffleGoroutines()
		p.connectPersister()
		p.nameEncodedValues()
		p.announceRegisteredTypes()
		p.replaceLibraryCalls()
		if request.IsService {
			p.watchApplyChannel()
			p.awaitApplies()
			p.announceStatefulConstructors()
			p.announceCounters()
		}
		p.exposeDraws()
		if len(request.Noted) > 0 {
			answer.Notes = p.addNotes(request.Noted)
		}
	}
	for _, pkg := range p.packages {
		for _, file := range pkg.Files {
			answer.Texts[file.Name] = file.edited()
		}
	}
	return answer
}

// load parses and checks a copy of the packages, in which some files may have new texts.
func load(request Request, texts map[string]string) *program {
	var packages []*Package
	for _, pkg := range request.Packages {
		copied := *pkg
		copied.Files = nil
		for _, original := range pkg.Files {
			file := *original
			file.Text = cmp.Or(texts[file.Name], file.Text)
			copied.Files = append(copied.Files, &file)
		}
		packages = append(packages, &copied)
	}
	parse(packages)
	return check(packages, request.Compiled)
}
