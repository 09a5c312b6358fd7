/** Mutants whose services execute operations or shut down incorrectly. */
import type { Mutant } from "../change";

export const stateMachine: readonly Mutant[] = [
  {
    name: "kill-leaves-raft-running",
    lab: "3a",
    sin: "kill() stops the service, but not its Raft.",
    rule: "silent-when-killed",
    source: "docs/students/interface.md#crash-restart-pause-kill",
    changes: [{ file: "server.ts", find: `    this.raft.kill();\n`, replace: `` }],
  },

  // ---- executing operations ----
  {
    name: "put-appends",
    lab: "3a",
    sin: "A put appends to the old value instead of replacing it.",
    rule: "operations-mean-what-they-say",
    source: "Raft §8",
    changes: [{ file: "server.ts", find: `op === "put" ? value : before + value`, replace: `before + value` }],
  },
  {
    name: "store-is-a-plain-object",
    lab: "3a",
    sin: "The store is a plain object, so inherited properties such as `constructor` and `toString` look like stored values.",
    rule: "operations-mean-what-they-say",
    source: "docs/students/interface.md#clerks",
    changes: [
      {
        file: "server.ts",
        find: `    const before = this.store.get(key) ?? "";`,
        replace: `    const before = ({ ...Object.fromEntries(this.store) }[key] as string | undefined) ?? "";`,
      },
    ],
  },
  {
    name: "append-to-nothing",
    lab: "3a",
    sin: "An append to a key that was never written is dropped.",
    rule: "operations-mean-what-they-say",
    source: "docs/students/interface.md#clerks",
    changes: [
      {
        file: "server.ts",
        find: `      this.store.set(key, op === "put" ? value : before + value);`,
        replace: `      if (op === "put" || this.store.has(key)) this.store.set(key, op === "put" ? value : before + value);`,
      },
    ],
  },
  {
    name: "only-the-leader-executes",
    lab: "3a",
    sin: "Only the leader executes committed operations, so a new leader lacks the writes that it skipped as a follower.",
    rule: "state-from-the-log-alone",
    source: "Raft §2 (replicated state machines)",
    changes: [
      {
        file: "server.ts",
        find: `    const value = this.execute(operation);`,
        replace: `    const value = this.raft.getState().isLeader ? this.execute(operation) : "";`,
      },
    ],
  },
  {
    name: "own-write-given-up-and-left-out",
    lab: "3a",
    sin:
      "A server executes a write that it started only if the handler is still waiting, so it skips one that a later " +
      "leader commits.",
    rule: "state-from-the-log-alone",
    source: "Raft §8",
    report: "ArcadeData/arcadedb#4790",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private openedTerm = 0;`,
        replace: `  private openedTerm = 0;\n  private readonly own = new Set<string>();`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return {};`,
        replace: `    if (!isLeader) return {};\n    this.own.add(\`\${write.clerk} \${write.number}\`);`,
      },
      {
        file: "server.ts",
        find: `    this.execute(write);`,
        replace: `    const isOwnWrite = this.own.has(\`\${write.clerk} \${write.number}\`);
    if (!isOwnWrite || this.waiters.has(msg.index)) this.execute(write);`,
      },
    ],
  },
  // All servers restart, and no new clerk arrives. The leader has applied nothing, so it rejects every request, and
  // therefore never commits or applies anything.
  {
    name: "session-not-yet-applied-is-unknown",
    lab: "3a",
    sin: "A server rejects requests from an unknown session, although it may just not have applied the entry that opens it yet.",
    rule: "state-from-the-log-alone",
    source: "Raft §2, Figure 1",
    report: "atomix/copycat#87",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind !== "open" && !this.sessions.has(request.session)) return NO;
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // A put is answered. More than ten seconds later, all servers restart and skip the put when they replay the log. A
  // get misses it.
  {
    name: "replay-leaves-out-expired-requests",
    lab: "3a",
    sin: "A server skips a committed request whose session has since expired, even when it is only replaying its log.",
    rule: "state-from-the-log-alone",
    source: "Raft §2, Figure 1",
    report: "JDRaftKeeper/RaftKeeper#332",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 60;`,
        replace: `const LOOK_MS = 60;
const SESSION_MS = 10_000;`,
      },
      {
        file: "server.ts",
        find: `interface Command {`,
        replace: `interface Command {
  /** The new expiration time of the request's session. */
  untilMs: number;`,
      },
      {
        file: "server.ts",
        find: `start({ ticket, request } as`,
        replace: `start({ ticket, request, untilMs: Date.now() + SESSION_MS } as`,
      },
      {
        file: "server.ts",
        find: `    const { ticket, request } = msg.command as unknown as Command;`,
        replace: `    const { ticket, request, untilMs } = msg.command as unknown as Command;
    if (request.kind !== "open" && Date.now() > untilMs) return this.respond(ticket, NO);`,
      },
    ],
  },
  // Two clerks read at the follower S1, which asks S0 for two read indices. The second reply overtakes the first. S1
  // removes both reads from its queue, and throws.
  {
    name: "read-answer-releases-the-reads-before",
    lab: "3a",
    sin: "A follower that gets one read's index treats all earlier reads as ready, and throws if one of them has no index yet.",
    rule: "no-error",
    source: "Ongaro's thesis §6.4",
    report: "tikv/tikv#20001",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly asked: { index?: number | null }[] = [];`,
      },
      {
        file: "server.ts",
        find: `await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});`,
        replace: `await this.askForIndex(leader);`,
      },
      {
        file: "server.ts",
        find: `  // ---- writes ----`,
        replace: `  private async askForIndex(leader: number): Promise<number | null> {
    const own: { index?: number | null } = {};
    this.asked.push(own);
    own.index = (await this.servers[leader]!.call<number | null>("KVServer.readIndex", {})) ?? null;
    if (own.index === null) return null;
    for (const read of this.asked.splice(0, this.asked.indexOf(own) + 1))
      if (read.index === undefined) throw new Error("a ready read has no index");
    return own.index;
  }

  // ---- writes ----`,
      },
    ],
  },
  // S1 starts to save an entry from S0. 2 ms later S2, which was cut off and lacks the entry, asks for votes in a
  // higher term. When the save ends S1 calls server -1, and throws.
  {
    name: "save-ends-with-no-leader-to-tell",
    lab: "2b",
    sin: "A follower sends an acknowledgment when a save finishes, even if a new term has started and it knows no leader.",
    rule: "no-error",
    source: "Raft §5.1; Ongaro's thesis §10.2.1",
    report: "canonical/raft#367",
    folder: "variants/background-saves",
    changes: [
      {
        find: `interface Saving {`,
        replace: `interface Saving {
  /** The term in which the save started, if this server was a follower then. */
  followedIn: number | undefined;`,
      },
      {
        find: `    const saving = { state: this.state, last: this.last };`,
        replace: `    const followedIn = this.role === "follower" ? this.term : undefined;
    const saving = { state: this.state, last: this.last, followedIn };`,
      },
      {
        find: `    if (this.saving !== saving || this.isKilled) return;`,
        replace: `    const isOld = saving.followedIn !== undefined && saving.followedIn < this.term;
    if (isOld && this.role === "follower" && !this.isKilled) this.acknowledge();
    if (this.saving !== saving || this.isKilled) return;`,
      },
    ],
  },
  // A clerk's request 1 is delayed for 1.5 seconds. The clerk repeats it, and then finishes request 2. The first copy
  // reaches the leader and is committed. Each server that applies it throws.
  {
    name: "overtaken-request-stops-the-service",
    lab: "3a",
    sin:
      "A server throws when it applies a request that is older than the session's latest, although a delayed retry can " +
      "cause that.",
    rule: "no-error",
    source: "Raft §8; Ongaro's thesis §6.3",
    report: "lni/dragonboat#376",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `    if (number <= known.number) return known.value;`,
        replace: `    if (number < known.number) throw new Error("a session went backwards");
    if (number <= known.number) return known.value;`,
      },
    ],
  },
];
