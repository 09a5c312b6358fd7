module likegob

go 1.24

require raftlab v0.0.0

replace raftlab => ../../../tester/go/inside
