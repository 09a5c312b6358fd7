// Package shardcfg defines the configurations of the sharded store. The build uses it only if a submission lacks its own copy.
// It omits joining, leaving and rebalancing, which the tester performs.
package shardcfg

import (
	"encoding/json"
	"hash/fnv"
	"log"
	"slices"

	tester "raftlab/tester1"
)

// The tests rely on: NShards, NumFirst, Gid1, Key2Shard.

// A shard number, and a configuration number.
type (
	Tshid int
	Tnum  int
)

const (
	// NShards is the number of shards.
	NShards = 12
	// NumFirst is the number of the first configuration.
	NumFirst Tnum = 1
	// Gid1 is the group that initially owns all shards.
	Gid1 tester.Tgid = 1
)

// ShardConfig maps each shard to its group, and each group to its servers.
type ShardConfig struct {
	Num    Tnum
	Shards [NShards]tester.Tgid
	Groups map[tester.Tgid][]string
}

// Key2Shard returns the shard of a key.
func Key2Shard(key string) Tshid {
	sum := fnv.New32a()
	sum.Write([]byte(key))
	return Tshid(sum.Sum32() % NShards)
}

// MakeShardConfig returns a configuration without groups.
func MakeShardConfig() *ShardConfig {
	return &ShardConfig{Groups: map[tester.Tgid][]string{}}
}

// String returns a configuration as JSON.
func (config *ShardConfig) String() string {
	text, _ := json.Marshal(config)
	return string(text)
}

// FromString parses the output of String. As in the course, invalid input terminates the process.
func FromString(text string) *ShardConfig {
	config := new(ShardConfig)
	if err := json.Unmarshal([]byte(text), config); err != nil {
		log.Fatalf("shardcfg.FromString can't read %q: %v", text, err)
	}
	return config
}

// Copy returns a deep copy of the configuration.
func (config *ShardConfig) Copy() *ShardConfig {
	copied := &ShardConfig{config.Num, config.Shards, map[tester.Tgid][]string{}}
	for group, servers := range config.Groups {
		copied.Groups[group] = slices.Clone(servers)
	}
	return copied
}

// GidServers returns the owner of a shard, its servers, and whether the configuration lists that group.
func (config *ShardConfig) GidServers(shard Tshid) (tester.Tgid, []string, bool) {
	servers, isListed := config.Groups[config.Shards[shard]]
	return config.Shards[shard], servers, isListed
}

// IsMember reports whether a group owns any shard.
func (config *ShardConfig) IsMember(group tester.Tgid) bool {
	return slices.Contains(config.Shards[:], group)
}
