/** Mutants for Labs 4A to 4C. Those with a `source` reproduce a published bug. */
import type { Change, Mutant } from "../change";
import { COMMITS, inFile, NOTES, wrong } from "./program";

const rsm = (find: string, replace: string): Change => inFile("rsm.ts", find, replace);
const store = (find: string, replace: string): Change => inFile("replicated-store.ts", find, replace);
const clerk = (find: string, replace: string): Change => inFile("replicated-clerk.ts", find, replace);
const finder = (find: string, replace: string): Change => inFile("leader-finder.ts", find, replace);

const IS_OWN = "const isOwn = this.waiters.get(index)?.id === id;";
const WAIT = "this.waiters.set(index, { id: entry.id, term, resolve });";
const WATCH = "if (!this.isWatching) void this.watchLeadership();";
const HAS_LOST = "if (!isLeader || waiter.term !== term)";
const EXECUTE = "const result = this.machine.execute(request);";

const ofLayers: Mutant[] = [
  wrong({
    name: "ids-from-a-counter",
    lab: "4a",
    source: `${COMMITS}, fa3c1eb`,
    sin: "A submit waits for its id, which comes from a counter in memory. After a restart an old entry has the same id.",
    changes: [
      rsm("private isKilled = false;", "private isKilled = false;\nprivate submits = 0;"),
      rsm("crypto.randomUUID()", "String(this.submits++)"),
      rsm(IS_OWN, `for (const [at, waiter] of this.waiters) if (waiter.id === id) index = at;\n${IS_OWN}`),
    ],
  }),
  wrong({
    name: "waiter-is-noted-late",
    lab: "4a",
    source: `${COMMITS}, 7fb7295`,
    sin: "A submit lets other code run between start and noting its waiter.",
    changes: [rsm(`${WAIT}\n      ${WATCH}`, `void sleep(0).then(() => {\n${WAIT}\n${WATCH}\n});`)],
  }),
  wrong({
    name: "submit-watches-only-the-term",
    lab: "4a",
    source: `${COMMITS}, 1ea018e`,
    sin: "A submit waits although start has refused it, until the term changes.",
    changes: [
      rsm("if (!isLeader) return Promise.resolve(WRONG_LEADER);", ""),
      rsm(HAS_LOST, "if (waiter.term !== term)"),
    ],
  }),
  wrong({
    name: "kill-forgets-the-submits",
    lab: "4a",
    source: `${COMMITS}, edf3c16`,
    sin: "The loops end at kill, and the submits still wait for them.",
    changes: [
      rsm("for (const index of this.waiters.keys()) this.answer(index, WRONG_LEADER);", ""),
      rsm("await sleep(LEADERSHIP_CHECK_MS);", "await sleep(LEADERSHIP_CHECK_MS);\nif (this.isKilled) return;"),
    ],
  }),
  wrong({
    name: "waiter-is-cleaned-up-twice",
    lab: "4a",
    source: `${COMMITS}, 3a84ef3`,
    sin: "The loop answers the waiter of each entry that this server has submitted, also one that has given up.",
    changes: [
      rsm("private isKilled = false;", "private isKilled = false;\nprivate readonly promised = new Set<number>();"),
      rsm(WAIT, `${WAIT}\nthis.promised.add(index);`),
      rsm(IS_OWN, "const isOwn = this.promised.delete(index) && this.waiters.get(index)!.id === id;"),
    ],
  }),
  wrong({
    name: "submit-trusts-its-index",
    lab: "4a",
    sin: "A submit takes the result of whatever is applied at its index.",
    changes: [rsm(IS_OWN, "const isOwn = id !== undefined;")],
  }),
  wrong({
    name: "submit-watches-only-its-index",
    lab: "4a",
    sin: "Only an entry at its index ends a submit.",
    changes: [rsm(WATCH, "")],
  }),
  wrong({
    name: "only-waiters-execute",
    lab: "4a",
    sin: "A request is carried out only where a submit waits for it.",
    changes: [rsm(EXECUTE, `if (!this.waiters.has(index)) return;\n${EXECUTE}`)],
  }),
  wrong({
    name: "one-submit-at-a-time",
    lab: "4a",
    sin: "A new submit sends away the one that waits.",
    changes: [rsm(WAIT, `for (const at of this.waiters.keys()) this.answer(at, WRONG_LEADER);\n${WAIT}`)],
  }),
  wrong({
    name: "layer-submits-again",
    lab: "4a",
    sin: "The layer gives an entry to Raft again if it isn't applied after 30 ms.",
    changes: [
      rsm(WAIT, `${WAIT}\nsetTimeout(() => this.waiters.has(index) && this.raft.start(entry as unknown as Json), 30);`),
    ],
  }),
];

const ACCEPT = `if (reply !== undefined && reply.status !== "ErrWrongLeader") return reply as Reply;`;
const GET = `return this.submit({ op: "get", ...args });`;
const PUT = `return server.call("ReplicatedStore.put", { key, value, version });`;

const ofStores: Mutant[] = [
  wrong({
    name: "wrong-leader-is-no-doubt",
    lab: "4b",
    source: `${COMMITS}, 9b103a7`,
    sin: "The clerk counts only lost messages as doubt, and not ErrWrongLeader.",
    changes: [
      clerk(PUT, PUT.replace(";", `.then((reply) => (reply?.status === "ErrWrongLeader" && attempts--, reply));`)),
    ],
  }),
  wrong({
    name: "wrong-leader-is-a-result",
    lab: "4b",
    source: `${NOTES}, L4-003`,
    sin: "The clerk hands ErrWrongLeader to the application.",
    changes: [finder(ACCEPT, "if (reply !== undefined) return reply as Reply;")],
  }),
  wrong({
    name: "wrong-leader-is-no-key",
    lab: "4b",
    source: `${NOTES}, L4-003`,
    sin: "A get ends at any reply, so a follower's refusal becomes ErrNoKey.",
    changes: [
      clerk(
        `server.call("ReplicatedStore.get", { key })`,
        `server.call("ReplicatedStore.get", { key }).then((reply) => reply?.status === "ErrWrongLeader" ? { status: "ErrNoKey" as const } : reply)`,
      ),
    ],
  }),
  wrong({
    name: "clerk-asks-a-silent-server-again",
    lab: "4b",
    source: `${COMMITS}, 20ce8c5`,
    sin: "After a call without an answer, the clerk asks the same server again.",
    changes: [finder("this.leader = (this.leader + 1)", "if (reply !== undefined) this.leader = (this.leader + 1)")],
  }),
  wrong({
    name: "clerk-floods-the-servers",
    lab: "4b",
    source: `${COMMITS}, 7cac749`,
    sin: "The clerk goes from server to server without a pause.",
    changes: [finder("await sleep(ROUND_PAUSE_MS);", "")],
  }),
  wrong({
    name: "leader-reads-its-own-table",
    lab: "4b",
    sin: "A server that says that it leads answers a get without the log.",
    changes: [
      store(
        GET,
        `if (this.raft.getState().isLeader) return Promise.resolve(this.machine.execute({ op: "get", ...args }) as GetResult);\n${GET}`,
      ),
    ],
  }),
  wrong({
    name: "clerk-pauses-before-each-put",
    lab: "4b",
    sin: "The clerk sleeps before its first attempt too.",
    changes: [clerk("let attempts = 0;", "let attempts = 0;\nawait new Promise((wake) => setTimeout(wake, 50));")],
  }),
];

const AT_BOOT = "if (snapshot !== undefined) machine.restore(snapshot);";
const INSTALL = `if ("snapshot" in msg) this.machine.restore(msg.snapshot);`;
const IS_LARGE = "this.maxRaftState !== -1 && ";
const SNAPSHOT = "return JSON.stringify(this.table.rows());";
const RESTORE = "this.table = new Table(JSON.parse(snapshot) as Row[]);";

const ofSnapshots: Mutant[] = [
  wrong({
    name: "store-is-emptied-after-the-restore",
    lab: "4c",
    source: `${COMMITS}, 4792d18`,
    sin: "The server makes an empty table after its layer has restored the snapshot.",
    changes: [store("this.raft = this.rsm.raft;", `this.raft = this.rsm.raft;\nthis.machine.restore("[]");`)],
  }),
  wrong({
    name: "store-is-restored-late",
    lab: "4c",
    source: `${NOTES}, L5-009`,
    sin: "The snapshot is restored only after the first entry, which lands on an empty state.",
    changes: [
      rsm(AT_BOOT, "this.unrestored = snapshot;"),
      rsm("private isKilled = false;", "private isKilled = false;\nprivate unrestored: string | undefined;"),
      rsm(
        EXECUTE,
        `${EXECUTE}\nif (this.unrestored !== undefined) this.machine.restore(this.unrestored);\nthis.unrestored = undefined;`,
      ),
    ],
  }),
  wrong({
    name: "snapshot-of-a-map",
    lab: "4c",
    source: `${COMMITS}, 4792d18`,
    sin: "The snapshot is the JSON of a Map, which is {}.",
    changes: [
      store(SNAPSHOT, "return JSON.stringify(new Map(this.table.rows().map((row) => [row.key, row])));"),
      store(RESTORE, "this.table = new Table(Object.values(JSON.parse(snapshot) as Record<string, Row>));"),
    ],
  }),
  wrong({
    name: "snapshot-strands-a-submit",
    lab: "4c",
    source: `${NOTES}, L4-002`,
    sin: "The layer forgets the submits that a snapshot covers, and doesn't answer them.",
    changes: [rsm(INSTALL, `if ("snapshot" in msg) this.waiters.clear();\n${INSTALL}`)],
  }),
  wrong({
    name: "leaders-snapshot-is-ignored",
    lab: "4c",
    sin: "The layer restores only at boot.",
    changes: [rsm(INSTALL, `if ("snapshot" in msg) continue;`)],
  }),
  wrong({
    name: "snapshot-without-versions",
    lab: "4c",
    sin: "Every key comes back from a snapshot with version 1.",
    changes: [store(SNAPSHOT, "return JSON.stringify(this.table.rows().map((row) => ({ ...row, version: 1 })));")],
  }),
  wrong({
    name: "snapshot-in-a-plain-object",
    lab: "4c",
    sin: 'The snapshot goes through a plain object, which loses the key "__proto__".',
    changes: [
      store(
        SNAPSHOT,
        `const rows: Record<string, Row> = {};
        for (const row of this.table.rows()) rows[row.key] = row;
        return JSON.stringify(Object.values(rows));`,
      ),
    ],
  }),
  wrong({
    name: "only-the-leader-takes-snapshots",
    lab: "4c",
    sin: "Only a server at which a submit waits takes a snapshot.",
    changes: [rsm(IS_LARGE, `isOwn && ${IS_LARGE}`)],
  }),
  wrong({
    name: "snapshot-for-the-index-before",
    lab: "4c",
    sin: "The snapshot holds the state before the entry at its index.",
    changes: [
      rsm(EXECUTE, `const before = this.machine.snapshot();\n${EXECUTE}`),
      rsm("index, this.machine.snapshot()", "index, before"),
    ],
  }),
  wrong({
    name: "snapshot-with-a-table-of-clerks",
    lab: "4c",
    sin: "The servers remember every clerk that has put, also in their snapshots.",
    changes: [
      clerk("  constructor(", "  private readonly id = Math.floor(Math.random() * 1e9);\n\n  constructor("),
      clerk("{ key, value, version }", "{ key, value, version, ...{ id: this.id } }"),
      store("private table = new Table();", "private table = new Table();\nprivate clerks = new Set<unknown>();"),
      store("return request.op ===", `if ("id" in request) this.clerks.add(request.id);\nreturn request.op ===`),
      store(SNAPSHOT, "return JSON.stringify([this.table.rows(), [...this.clerks]]);"),
      store(
        RESTORE,
        `const [rows, clerks] = JSON.parse(snapshot) as [Row[], unknown[]];
        [this.table, this.clerks] = [new Table(rows), new Set(clerks)];`,
      ),
    ],
  }),
  wrong({
    name: "minus-one-is-a-limit",
    lab: "4b",
    sin: "The layer takes a snapshot after every entry if maxRaftState is −1.",
    changes: [rsm(IS_LARGE, "")],
  }),
];

export const replicatedMutants: readonly Mutant[] = [...ofLayers, ...ofStores, ...ofSnapshots];
