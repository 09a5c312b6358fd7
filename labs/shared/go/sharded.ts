/**
 * The sharded store's identifiers in MIT's 2025 and 2026 Go labs, and the client that drives a student's controller.
 */
import { clerkClass, STORE_CLASS, STORE_MESSAGES, type GoTable } from "./store";

/**
 * The Go client that drives a controller. It numbers the groups in order (the store is 0, G1 is 1), as MIT's course
 * does.
 */
const CONTROLLER = `
import (
	"fmt"
	"slices"
	"raftlab/service"
	"course/shardkv1/shardcfg"
	"course/shardkv1/shardctrler"
	tester "course/tester1"
)

type config struct {
	Num    int                 \`json:"num"\`
	Shards []string            \`json:"shards"\`
	Groups map[string][]string \`json:"groups"\`
}

func gidOf(name string) tester.Tgid {
	return tester.Tgid(slices.IndexFunc(service.Self.Groups, func(each service.Group) bool { return each.Name == name }))
}

func nameOf(gid tester.Tgid) string {
	if gid < 1 || int(gid) >= len(service.Self.Groups) {
		return fmt.Sprint("group ", gid)
	}
	return service.Self.Groups[gid].Name
}

func (c config) inGo() *shardcfg.ShardConfig {
	made := shardcfg.MakeShardConfig()
	made.Num = shardcfg.Tnum(c.Num)
	for shard, name := range c.Shards {
		made.Shards[shard] = gidOf(name)
	}
	for name := range c.Groups {
		made.Groups[gidOf(name)] = serversOf(int(gidOf(name)))
	}
	return made
}

func configOf(found *shardcfg.ShardConfig) *config {
	if found == nil {
		return nil
	}
	c := &config{Num: int(found.Num), Groups: map[string][]string{}}
	for _, gid := range found.Shards {
		c.Shards = append(c.Shards, nameOf(gid))
	}
	for gid, servers := range found.Groups {
		for _, server := range servers {
			c.Groups[nameOf(gid)] = append(c.Groups[nameOf(gid)], tester.RaftlabNameOf(server))
		}
	}
	return c
}

func makeController() *shardctrler.ShardCtrler {
	return service.Call(shardctrler.MakeShardCtrler, new(tester.Clnt)).(*shardctrler.ShardCtrler)
}

type controller struct{ inner *shardctrler.ShardCtrler }

func newController() *controller { return &controller{makeController()} }

func (c *controller) InitConfig(first config)    { service.Call(c.inner.InitConfig, first.inGo()) }
func (c *controller) ChangeConfigTo(next config) { service.Call(c.inner.ChangeConfigTo, next.inGo()) }
func (c *controller) InitController()            { service.Call(c.inner.InitController) }
func (c *controller) Query() *config             { return configOf(service.Call(c.inner.Query).(*shardcfg.ShardConfig)) }
`;

export const SHARDED_STORE_IN_GO: GoTable = {
  receiver: STORE_MESSAGES.receiver,
  methods: {
    ...STORE_MESSAGES.methods,
    FreezeShard: "freezeShard",
    InstallShard: "installShard",
    DeleteShard: "deleteShard",
  },
  steps: {
    package: "shardkv1/shardgrp",
    words: { FreezeShard: "freez", InstallShard: "install", DeleteShard: "delet" },
  },
  fields: { ...STORE_MESSAGES.fields, Shard: "shard", Num: "num" },
  classes: {
    Store: STORE_CLASS,
    // MIT's 2026 tester calls NewServer.
    ShardServer: { package: "shardkv1/shardgrp", constructors: ["NewServer", "StartServerShardGrp"] },
    ShardClerk: clerkClass(
      "ShardClerk",
      'shardkv "course/shardkv1"',
      "service.Call(shardkv.MakeClerk, clnt, makeController())",
    ),
    Controller: { source: CONTROLLER },
  },
};
