// Package rsm has the names that the course's tester declares in the student's package of that name.
// The build adds each one that a submission uses and doesn't declare.
package rsm

// The sizes of the course's tests, and the number of their only group.
const (
	NSRV = 3
	NSEC = 10
	Gid  = 0
)

// The requests and results of the course's counter.
type (
	Inc     struct{}
	IncRep  struct{ N int }
	Dec     struct{}
	Null    struct{}
	NullRep struct{}
)
