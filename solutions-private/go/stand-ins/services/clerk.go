// Each check in this folder covers one behavior of the course's packages. The tests add this file to the sharded store's
// clerk, whose MakeClerk calls begin.
package shardkv

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/kvsrv1/table"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	"6.5840/shardkv1/shardgrp/shardrpc"
	tester "6.5840/tester1"
	"github.com/google/uuid"
)

func check(line string, holds bool) {
	fmt.Println("line", line, holds)
}

func begin(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) {
	checkStore(clnt)
	checkGroups(clnt)
	checkHelpers()
	checkMessages()
	checkConfigs()
	checkIds()
	first := sck.Query()
	servers := []string{"server-1-0", "server-1-1", "server-1-2"}
	isAtFirstGroup := first.Shards[0] == shardcfg.Gid1 && slices.Equal(first.Groups[shardcfg.Gid1], servers)
	check("first-config", first.Num == shardcfg.NumFirst && isAtFirstGroup)
}

func checkStore(clnt *tester.Clnt) {
	store := tester.ServerName(tester.GRP0, 0)
	var reply rpc.GetReply
	isAnswered := clnt.Call(store, "KVServer.Get", &rpc.GetArgs{Key: "missing"}, &reply)
	check("store-name", store == "server-0-0" && isAnswered && reply.Err == rpc.ErrNoKey)
	args := struct{ Note, Key string }{"more", "config"}
	var other struct{ Err string }
	check("similar-types", clnt.Call(store, "KVServer.Get", args, &other) && other.Err == rpc.OK)
	isSilent := true
	for _, name := range []string{"", "server-0-1", "server-9-0", "server-00-0", "S0"} {
		began := time.Now()
		isSilent = isSilent && !clnt.Call(name, "KVServer.Get", args, &reply) && time.Since(began) < 101*time.Millisecond
	}
	check("unknown-server", isSilent && reply.Err == rpc.ErrNoKey)
}

func checkGroups(clnt *tester.Clnt) {
	ask := func(method string, args shardgrp.Question) (reply shardgrp.Place) {
		clnt.Call(tester.ServerName(2, 1), method, &args, &reply)
		return reply
	}
	place := ask("Probe.Where", shardgrp.Question{Key: "asked"})
	check("own-receiver", place.Key == "asked")
	check("own-method", ask("KVServer.Echo", shardgrp.Question{Key: "asked"}).Key == "asked")
	check("server-arguments", place.Gid == 2 && place.Me == 1 && place.Peers == 3)
	check("max-raft-state", place.Limit == 1000)
	peer := ask("Probe.AskLastPeer", shardgrp.Question{})
	check("peers", peer.Gid == 2 && peer.Me == 2)
	slow := make(chan shardgrp.Place, 1)
	go func() { slow <- ask("Probe.Where", shardgrp.Question{Key: "slow", Wait: 200 * time.Millisecond}) }()
	time.Sleep(30 * time.Millisecond)
	quick := ask("Probe.Where", shardgrp.Question{Key: "quick"})
	check("shared-clnt", quick.Key == "quick" && len(slow) == 0 && (<-slow).Key == "slow")
}

func checkHelpers() {
	value := kvtest.RandValue(200)
	isMixed := regexp.MustCompile(`[a-z][A-Z]`).MatchString(value)
	check("rand-value", regexp.MustCompile(`^[a-zA-Z]{200}$`).MatchString(value) && isMixed && value != kvtest.RandValue(200))
	check("make-keys", slices.Equal(kvtest.MakeKeys(3), []string{"k0", "k1", "k2"}))
	check("constants", kvtest.ElectionTimeout == time.Second && Controler == tester.GRP0 && NSRV == 3 && INTERGRPDELAY == 200)
}

func checkMessages() {
	errors := []string{rpc.OK, rpc.ErrNoKey, rpc.ErrVersion, rpc.ErrMaybe, rpc.ErrWrongLeader, rpc.ErrWrongGroup}
	check("errors", fmt.Sprint(errors) == "[OK ErrNoKey ErrVersion ErrMaybe ErrWrongLeader ErrWrongGroup]")
	ofKeys := fmt.Sprintf("%+v", []any{rpc.GetArgs{}, rpc.GetReply{}, rpc.PutArgs{}, rpc.PutReply{}})
	check("key-messages", ofKeys == "[{Key:} {Value: Version:0 Err:} {Key: Value: Version:0} {Err:}]" && ^rpc.Tversion(0) == 1<<64-1)
	requests := fmt.Sprintf("%+v", []any{shardrpc.FreezeShardArgs{}, shardrpc.InstallShardArgs{}, shardrpc.DeleteShardArgs{}})
	replies := fmt.Sprintf("%+v", []any{shardrpc.FreezeShardReply{}, shardrpc.InstallShardReply{}, shardrpc.DeleteShardReply{}})
	check("move-messages", requests == "[{Shard:0 Num:0} {Shard:0 State:[] Num:0} {Shard:0 Num:0}]" && replies == "[{State:[] Num:0 Err:} {Err:} {Err:}]")
}

func checkConfigs() {
	// The expected values are published FNV-1a test vectors.
	check("key-to-shard", shardcfg.Key2Shard("a") == 0xe40c292c%12 && shardcfg.Key2Shard("foobar") == 0xbf9cf968%12 && shardcfg.Key2Shard("") == 0x811c9dc5%12)
	config := shardcfg.MakeShardConfig()
	check("empty-config", config.Num == 0 && config.Groups != nil && len(config.Groups) == 0)
	config.Num, config.Shards[1], config.Groups[4], config.Groups[5] = 3, 4, []string{"a"}, []string{"b"}
	text := `{"Num":3,"Shards":[0,4,0,0,0,0,0,0,0,0,0,0],"Groups":{"4":["a"],"5":["b"]}}`
	check("config-text", config.String() == text && shardcfg.FromString(text).String() == text)
	copied := config.Copy()
	isEqual := copied.String() == text
	copied.Shards[1], copied.Groups[4][0], copied.Groups[6] = 5, "c", nil
	check("config-copy", isEqual && config.String() == text)
	owner, servers, isListed := config.GidServers(1)
	_, _, isOtherListed := config.GidServers(0)
	check("gid-servers", owner == 4 && slices.Equal(servers, []string{"a"}) && isListed && !isOtherListed)
	check("is-member", config.IsMember(4) && !config.IsMember(5))
}

func checkIds() {
	form := regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$`)
	id := uuid.New()
	texts := []string{id.String(), uuid.NewString(), uuid.Must(uuid.NewRandom()).String()}
	isOdd := func(text string) bool { return !form.MatchString(text) }
	check("random-ids", !slices.ContainsFunc(texts, isOdd) && len(slices.Compact(texts)) == 3 && id != uuid.Nil)
	_, err := uuid.Parse("0123")
	known := uuid.MustParse("01020304-0506-0708-090a-0b0c0d0e0f10")
	check("parsed-ids", uuid.MustParse(id.String()) == id && err != nil && known.ID() == 0x01020304 && known[15] == 16)
	type holder struct {
		Id   uuid.UUID
		Seen map[uuid.UUID]int
	}
	saved := table.Decode[holder](table.Encode(holder{id, map[uuid.UUID]int{known: 1}}))
	inJSON, _ := json.Marshal(id)
	check("saved-ids", saved.Id == id && saved.Seen[known] == 1 && string(inJSON) == `"`+id.String()+`"`)
}
