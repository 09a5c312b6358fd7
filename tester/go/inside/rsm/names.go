// Package rsm holds the names that the course's tester declares in the student's package rsm.
// The build adds each one that a submission uses but doesn't declare.
package rsm

// The sizes that the course's tests use, and the id of their only group.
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
