package tester

import (
	"fmt"

	"raftlab/random"
)

// Tgid is the number of a group of servers.
type Tgid int

// GRP0 is the only group in the Raft labs.
const GRP0 = 0

// IService is a part of a server that the 2025 tester can kill.
type IService interface{ Kill() }

// The 2026 tester sets these two variables for its own service. Raft doesn't need them.
var (
	MaxRaftState        int
	UseRaftStateMachine bool
)

// ServerName returns the name of a server in the course's network.
func ServerName(group Tgid, server int) string { return fmt.Sprintf("server-%d-%d", group, server) }

// Randstring returns a random string of the given length.
func Randstring(length int) string { return random.RandomText(length) }
