package rewrite

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"adapter/syntax"
)

// An edit replaces a range of a file. Edits must not overlap. Insertions at one position keep their order.
type edit struct {
	from, to token.Pos
	text     string
}

func (f *File) replace(node ast.Node, text string) {
	f.edits = append(f.edits, edit{node.Pos(), node.End(), text})
}

func (f *File) insert(at token.Pos, text string) {
	f.edits = append(f.edits, edit{at, at, text})
}

// insertLast inserts text after all other insertions at its position, such as a statement that a later rewrite prepends.
func (f *File) insertLast(at token.Pos, text string) {
	f.lastEdits = append(f.lastEdits, edit{at, at, text})
}

func (f *File) wrap(node ast.Node, before, after string) {
	f.insert(node.Pos(), before)
	f.insert(node.End(), after)
}

// prepend inserts a statement at the start of a block.
func (f *File) prepend(block *ast.BlockStmt, statement string) {
	f.insert(block.Lbrace+1, statement+";")
}

// declare appends a declaration to the file.
func (f *File) declare(declaration string) {
	f.ending += "\n" + declaration + "\n"
}

// atStart makes the program run a statement when it starts.
func (f *File) atStart(statement string) {
	f.declare("func init() { " + statement + " }")
}

// edited returns the new text. A line directive follows each edit, so that every token keeps its reported line and column.
func (f *File) edited() string {
	edits := slices.Concat(f.edits, f.lastEdits)
	slices.SortStableFunc(edits, func(a, b edit) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	var text strings.Builder
	done := 0
	for _, each := range edits {
		from, to := syntax.At(each.from), syntax.At(each.to)
		fmt.Fprintf(&text, "%s%s/*line :%d:%d*/", f.Text[done:from.Offset], each.text, to.Line, to.Column)
		done = to.Offset
	}
	return text.String() + f.Text[done:] + f.ending
}
