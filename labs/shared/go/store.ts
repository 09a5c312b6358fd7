/**
 * The versioned stores' identifiers in MIT's 2025 and 2026 Go labs, and the clients that drive a student's clerk and
 * lock.
 */
import type { ServiceTables } from "raftlab/kit";

export type GoTable = NonNullable<ServiceTables["go"]>;

/** The messages that the single-server, replicated and sharded stores share. */
export const STORE_MESSAGES = {
  receiver: "KVServer",
  methods: { Get: "get", Put: "put" },
  fields: { Key: "key", Value: "value", Version: "version", Err: "status" },
};

/** A clerk's possible results, named after the constants in the student's rpc package. */
const RESULTS = ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe"];

/**
 * Returns the Go source of a clerk class.
 *
 * @param imports the packages that `made` uses, apart from `service` and `tester`
 * @param made an expression that creates the student's clerk on the client `clnt`
 */
export function clerkClass(name: string, imports: string, made: string): { source: string } {
  const source = `
import (
	"fmt"
	"raftlab/service"
	"course/kvsrv1/rpc"
	kvtest "course/kvtest1"
	tester "course/tester1"
	${imports}
)

type clerk struct{ inner kvtest.TestClerk }

func new${name}() *clerk { return newClerk() }

func newClerk() *clerk {
	clnt := new(tester.Clnt)
	return &clerk{kvtest.TestClerk{IKVClerk: ${made}.(kvtest.IKVClerk), Clnt: clnt}}
}

func serversOf(group int) (names []string) {
	for i := 0; i < service.Self.Groups[group].Size; i++ {
		names = append(names, tester.ServerName(tester.Tgid(group), i))
	}
	return names
}

func statusOf(err rpc.Err) string {
	switch {
	${RESULTS.map((result) => `case err == rpc.${result}: return "${result}"`).join("\n")}
	}
	return fmt.Sprint(err)
}

func (c *clerk) Get(key string) map[string]any {
	value, version, err := c.inner.Get(key)
	if err != rpc.OK {
		return map[string]any{"status": statusOf(err)}
	}
	return map[string]any{"status": "OK", "value": value, "version": version}
}

func (c *clerk) Put(key, value string, version rpc.Tversion) string {
	return statusOf(c.inner.Put(key, value, version))
}
`;
  return { source };
}

const SCRATCH_STORE = `
// scratchStore holds all values that each key has had.
type scratchStore map[string][]string

func (s scratchStore) Get(key string) (string, rpc.Tversion, rpc.Err) {
	if count := len(s[key]); count > 0 {
		return s[key][count-1], rpc.Tversion(count), rpc.OK
	}
	return "", 0, rpc.ErrNoKey
}

func (s scratchStore) Put(key, value string, _ rpc.Tversion) rpc.Err {
	s[key] = append(s[key], value)
	return rpc.OK
}
`;

/** Returns the Go source of a client that has one lock per name. The table must also contain a {@link clerkClass}. */
function lockUserClass(name: string): { source: string } {
  const source = `
import (
	"raftlab/realm"
	"raftlab/service"
	"course/kvsrv1/lock"
	"course/kvsrv1/rpc"
	kvtest "course/kvtest1"
)

type lockUser struct {
	clerk *clerk
	locks map[string]*lock.Lock
	// The name of the newest lock.
	last string
}

func new${name}() *lockUser { return &lockUser{clerk: newClerk(), locks: map[string]*lock.Lock{}} }

func (u *lockUser) Acquire(name string) { u.lockOf(name).Acquire() }
func (u *lockUser) Release(name string) { u.lockOf(name).Release() }

// Locks are created in rounds, with one turn for each possible client, so that no two get the same id from a global. The number
// is prime, because clerks may take their ids from the same global.
const turnsInRound = 61

func (u *lockUser) lockOf(name string) *lock.Lock {
	if u.locks[name] == nil {
		if len(u.locks) > 0 {
			u.skipTurns(turnsInRound-1-service.Self.Client, u.last)
		}
		u.skipTurns(service.Self.Client, name)
		u.locks[name], u.last = service.Call(lock.MakeLock, &u.clerk.inner, name).(*lock.Lock), name
	}
	return u.locks[name]
}

// skipTurns creates the locks of other clients. MakeLock may write its key, so each gets a store of its own.
func (u *lockUser) skipTurns(count int, name string) {
	realm.Predecessors(count, func(int) {
		service.Call(lock.MakeLock, &kvtest.TestClerk{IKVClerk: scratchStore{}, Clnt: u.clerk.inner.Clnt}, name)
	})
}
${SCRATCH_STORE}`;
  return { source };
}

export const STORE_CLASS = { package: "kvsrv1", constructors: ["StartKVServer"] };

export const SINGLE_STORE_IN_GO: GoTable = {
  ...STORE_MESSAGES,
  classes: {
    Store: STORE_CLASS,
    StoreClerk: clerkClass(
      "StoreClerk",
      'kvsrv "course/kvsrv1"',
      "service.Call(kvsrv.MakeClerk, clnt, serversOf(0)[0])",
    ),
  },
};

export const STORE_WITH_LOCKS_IN_GO: GoTable = {
  ...STORE_MESSAGES,
  classes: { ...SINGLE_STORE_IN_GO.classes, LockUser: lockUserClass("LockUser") },
};

export const REPLICATED_STORE_IN_GO: GoTable = {
  ...STORE_MESSAGES,
  classes: {
    // MIT's 2026 tester calls NewServer.
    ReplicatedStore: { package: "kvraft1", constructors: ["NewServer", "StartKVServer"] },
    ReplicatedClerk: clerkClass(
      "ReplicatedClerk",
      'kvraft "course/kvraft1"',
      "service.Call(kvraft.MakeClerk, clnt, serversOf(0))",
    ),
    ReplicatedLockUser: { ...lockUserClass("ReplicatedLockUser"), isOptional: true },
  },
};
