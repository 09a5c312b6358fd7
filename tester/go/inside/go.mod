module raftlab

go 1.24
