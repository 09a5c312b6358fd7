package kvraft

import (
	"crypto/rand"
	"math/big"
	"time"

	"6.5840/labrpc"
)

type Clerk struct {
	servers   []*labrpc.ClientEnd
	leaderId  int
	clientId  int64
	commandId int64
}

func nrand() int64 {
	x, _ := rand.Int(rand.Reader, big.NewInt(int64(1)<<62))
	return x.Int64()
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{
		servers:   servers,
		clientId:  nrand(),
		commandId: 1,
	}
}

func (ck *Clerk) Get(key string) string {
	return ck.command(&CommandRequest{Op: OpGet, Key: key})
}

func (ck *Clerk) Put(key string, value string) {
	ck.command(&CommandRequest{Op: OpPut, Key: key, Value: value})
}

func (ck *Clerk) Append(key string, value string) {
	ck.command(&CommandRequest{Op: OpAppend, Key: key, Value: value})
}

func (ck *Clerk) command(request *CommandRequest) string {
	request.ClientId, request.CommandId = ck.clientId, ck.commandId
	for tries := 1; ; tries++ {
		var response CommandResponse
		ok := ck.servers[ck.leaderId].Call("KVServer.Command", request, &response)
		if !ok || response.Err == ErrWrongLeader || response.Err == ErrTimeout {
			ck.leaderId = (ck.leaderId + 1) % len(ck.servers)
			if tries%len(ck.servers) == 0 {
				time.Sleep(RetryInterval)
			}
			continue
		}
		ck.commandId++
		return response.Value
	}
}
