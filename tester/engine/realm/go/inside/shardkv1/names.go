// Package shardkv has the names that the course's tester declares in the student's package of that name.
// The build adds each one that a submission uses and doesn't declare.
package shardkv

// The group of the controller's store, the size of the other groups, and a pause of the course's tests in ms.
const (
	Controler     = 0
	NSRV          = 3
	INTERGRPDELAY = 200
)
