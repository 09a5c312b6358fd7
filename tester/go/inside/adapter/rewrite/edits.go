package rewrite

// This file collects the text edits that the rewrites make to a source file, and applies them all at the end, without
// changing the line or column that Go reports for any original token.

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"adapter/syntax"
)

// An edit replaces a range of a file. Edits must not overlap.
type edit struct {
	from, to token.Pos
	text     string
	// Insertions at one position are sorted by rank, then by the size of what they wrap, and otherwise keep their order.
	rank, wrapped int
}

const (
	// The ranks, in the order in which insertions at one position appear: the end of what precedes the position comes
	// first, and the start of what follows it comes last.
	closing = iota
	first
	plain
	last
	following
	opening
)

func (f *File) replaceRange(from, to token.Pos, text string) {
	f.edits = append(f.edits, edit{from, to, text, plain, 0})
}

func (f *File) replace(node ast.Node, text string) {
	f.replaceRange(node.Pos(), node.End(), text)
}

func (f *File) insertAs(rank int, at token.Pos, text string) {
	f.edits = append(f.edits, edit{at, at, text, rank, 0})
}

func (f *File) insert(at token.Pos, text string) {
	f.insertAs(plain, at, text)
}

// insertLast inserts text after the plain insertions at its position, such as a statement that a later rewrite prepends.
func (f *File) insertLast(at token.Pos, text string) {
	f.insertAs(last, at, text)
}

// close inserts text that must directly follow a node.
func (f *File) close(node ast.Node, text string) {
	f.insertAs(closing, node.End(), text)
}

// follow inserts text after a statement, and after the code that other rewrites put in its place.
func (f *File) follow(statement ast.Stmt, text string) {
	f.insertAs(following, statement.End(), text)
}

// wrap inserts text before and after a node. If several wrapped nodes start at one position, the largest is outermost.
func (f *File) wrap(node ast.Node, before, after string) {
	f.edits = append(f.edits, edit{node.Pos(), node.Pos(), before, opening, int(node.End() - node.Pos())})
	f.close(node, after)
}

// begin inserts statements at the start of a block, before those of other rewrites.
func (f *File) begin(block *ast.BlockStmt, statements string) {
	f.insertAs(first, block.Lbrace+1, statements)
}

// insertAtEnd inserts statements at the end of a block, after those of other rewrites.
func (f *File) insertAtEnd(block *ast.BlockStmt, statements string) {
	f.insertAs(opening, block.Rbrace, ";"+statements)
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
	slices.SortStableFunc(f.edits, func(a, b edit) int {
		return cmp.Or(int(a.from-b.from), int(a.to-b.to), a.rank-b.rank, b.wrapped-a.wrapped)
	})
	var text strings.Builder
	done := 0
	for _, each := range f.edits {
		from, to := syntax.At(each.from), syntax.At(each.to)
		fmt.Fprintf(&text, "%s%s/*line :%d:%d*/", f.Text[done:from.Offset], each.text, to.Line, to.Column)
		done = to.Offset
	}
	return text.String() + f.Text[done:] + f.ending
}
