package kvraft

import "time"

const (
	ExecuteTimeout = 500 * time.Millisecond
	RetryInterval  = 60 * time.Millisecond
)

type Err string

const (
	OK             Err = "OK"
	ErrNoKey       Err = "ErrNoKey"
	ErrWrongLeader Err = "ErrWrongLeader"
	ErrTimeout     Err = "ErrTimeout"
)

type OpType string

const (
	OpGet    OpType = "Get"
	OpPut    OpType = "Put"
	OpAppend OpType = "Append"
)

type CommandRequest struct {
	Op        OpType
	Key       string
	Value     string
	ClientId  int64
	CommandId int64
}

type CommandResponse struct {
	Err   Err
	Value string
}
