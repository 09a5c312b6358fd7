// Package shardkv holds the names that the course's tester declares in the student's package shardkv.
// The build adds each one that a submission uses but doesn't declare.
package shardkv

// The group id of the controller's store, the size of the other groups, and a delay in the course's tests, in ms.
const (
	Controler     = 0
	NSRV          = 3
	INTERGRPDELAY = 200
)
