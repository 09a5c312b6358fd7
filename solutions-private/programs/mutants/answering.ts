/** Mutants that reply to a request at the wrong time, or never. */
import type { Mutant } from "../change";
import { clerkWithoutClock } from "./designs";

export const answering: readonly Mutant[] = [
  // ---- replies to waiting requests ----
  {
    name: "answers-any-apply-at-the-index",
    lab: "3a",
    sin: "A handler that waits for an index reports success when any entry is applied there.",
    rule: "answered-when-applied",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `waiter.clerk === clerk && waiter.request === request`,
        replace: `waiter.request > 0 && request > 0`,
      },
    ],
  },
  {
    name: "answered-before-committed",
    lab: "3a",
    sin: "A write is answered as soon as the leader has it in its log.",
    rule: "answered-when-applied",
    source: "Raft §8, Figure 2 (Leaders: respond after entry applied)",
    changes: [
      {
        file: "server.ts",
        find: `    this.waiters.get(index)?.answer({ status: "not leader" });`,
        replace: `    if (operation.op !== "get") return { status: "ok", value: "" };\n    this.waiters.get(index)?.answer({ status: "not leader" });`,
      },
    ],
  },
  {
    name: "deposed-leader-says-ok",
    lab: "3a",
    sin: "When leadership is lost, waiting handlers report success.",
    rule: "answered-when-applied",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `for (const { answer } of waiters) answer({ status: "not leader" });`,
        replace: `for (const { answer } of waiters) answer({ status: "ok", value: "" });`,
      },
    ],
  },
  {
    name: "waiters-never-woken",
    lab: "3a",
    sin: "Waiting handlers aren't woken when leadership is lost, so their clerks wait until the call times out.",
    rule: "waiters-woken",
    source: "Raft §8",
    changes: [
      clerkWithoutClock,
      {
        file: "server.ts",
        find: `      if (!isLeader || waits.some((waiter) => waiter.term !== term)) this.dismissAll();\n`,
        replace: ``,
      },
      {
        file: "server.ts",
        find: `      const { term, isLeader } = this.raft.getState();\n      const waits = [...this.waiters.values()];\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "waiters-woken-by-entries-only",
    lab: "3a",
    sin:
      "Waiting handlers aren't woken when the leader steps down, only when an entry is applied at their index or it " +
      "leads again.",
    rule: "waiters-woken",
    source: "Raft §8",
    changes: [
      clerkWithoutClock,
      {
        file: "server.ts",
        find: `      if (!isLeader || waits.some((waiter) => waiter.term !== term)) this.dismissAll();`,
        replace: `      if (isLeader && waits.some((waiter) => waiter.term !== term)) this.dismissAll();`,
      },
    ],
  },
  {
    name: "remembered-when-started",
    lab: "3a",
    sin: "A leader treats a write as done once it has started it, so if the entry is lost, the write is lost too.",
    rule: "answered-when-applied",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `    const { clerk, request } = operation;\n    return`,
        replace: `    const { clerk, request } = operation;
    if (request <= (this.started.get(clerk) ?? 0) && operation.op !== "get") return { status: "ok", value: "" };
    this.started.set(clerk, request);
    return`,
      },
      {
        file: "server.ts",
        find: `  private readonly waiters = new Map<number, Waiter>();`,
        replace: `  private readonly waiters = new Map<number, Waiter>();\n  private readonly started = new Map<string, number>();`,
      },
    ],
  },
  // S2 is down, and S0 leads. S1 is briefly cut off and starts an election. When it returns, its heartbeat reply has a
  // higher term, so S0 steps down. S0 then answers nothing until its last call to S2 times out, up to 7 s later, and
  // there is no leader.
  {
    name: "deposed-leader-waits-for-its-calls",
    lab: "2a",
    sin: "A leader that steps down neither replies nor starts an election until all its outstanding calls have returned.",
    rule: "requests-are-answered",
    source: "Raft §5.1, §5.2",
    report: "hashicorp/raft#512, dotnet/dotNext#221",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;
  private calls: Promise<unknown>[] = [];
  private closed: Promise<unknown> = Promise.resolve();`,
      },
      {
        find: `    if (this.role === "leader") this.resetElectionTimer();`,
        replace: `    if (this.role === "leader") {
      this.closed = Promise.all(this.calls).then(() => this.resetElectionTimer());
      this.calls = [];
    }`,
      },
      {
        find: `    const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;`,
        replace: `    const call = this.peers[peer].call("Raft.appendEntries", args);
    this.calls.push(call);
    const reply = (await call) as AppendEntriesReply | undefined;`,
      },
      {
        find: `  requestVote(args: RequestVoteArgs): RequestVoteReply {`,
        replace: `  async requestVote(args: RequestVoteArgs): Promise<RequestVoteReply> {\n    await this.closed;`,
      },
      {
        find: `  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {`,
        replace: `  async appendEntries(args: AppendEntriesArgs): Promise<AppendEntriesReply> {\n    await this.closed;`,
      },
      {
        find: `  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {`,
        replace: `  async installSnapshot(args: InstallSnapshotArgs): Promise<InstallSnapshotReply> {\n    await this.closed;`,
      },
    ],
  },
  // S0 accepts a write, is deposed, and rejects the write. It becomes leader again before the clerk finds another
  // leader. Every retry gets the same rejection.
  {
    name: "refusal-is-remembered",
    lab: "3a",
    sin: "A server caches its reply to each request that it has started, and repeats it even if it was a wrong-leader reply.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "apache/ratis#1339",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly answers = new Map<string, Promise<OperationReply>>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
        replace: `    const name = \`\${operation.clerk} \${operation.request}\`;
    const known = this.answers.get(name);
    if (known !== undefined) {
      return known;
    }
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
      },
      {
        file: "server.ts",
        find: `    return new Promise((answer) => {`,
        replace: `    const reply = new Promise<OperationReply>((answer) => {`,
      },
      {
        file: "server.ts",
        find: `      if (this.waiters.size === 1) void this.watchLeadership();\n    });`,
        replace: `      if (this.waiters.size === 1) void this.watchLeadership();
    });
    this.answers.set(name, reply);
    return reply;`,
      },
    ],
  },
  // S0 leads, and its first request opens a session. All servers restart, and S0 leads again. Now its first request is
  // a get, which causes the old entries to be applied. The entry that opened the session has the same ticket, so it
  // answers the get, without a value.
  {
    name: "tickets-begin-anew",
    lab: "3a",
    sin: "A server's request numbers start over after a restart, so an old entry answers a new request.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "hydra-db/hydradb#159",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;\n  private tickets = 0;`,
      },
      {
        file: "server.ts",
        find: `    me: number,\n    private readonly persister`,
        replace: `    private readonly me: number,\n    private readonly persister`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    const ticket = \`\${this.me}-\${++this.tickets}\`;`,
      },
    ],
  },
  // S0 answers a client's fifth request and crashes before it announces the commit. S1 becomes leader with only the
  // fourth applied. It sets the sixth request aside, and never replies to any retry.
  {
    name: "request-put-aside-for-ever",
    lab: "3a",
    sin: "A leader defers a request if it hasn't applied the client's previous one yet, and never resumes it.",
    rule: "requests-are-answered",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "atomix/atomix#466",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;\n  private readonly aside = new Set<string>();`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind !== "open" && this.raft.getState().isLeader) {
      const name = \`\${request.session} \${request.number}\`;
      const previous = this.sessions.get(request.session)?.number ?? 0;
      if (request.number > previous + 1) this.aside.add(name);
      if (this.aside.has(name)) return new Promise<Response>(() => undefined);
    }
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // S0 starts a write and steps down, and the entry isn't committed. S0 leads again before the clerk reaches another
  // leader, and rejects every retry.
  {
    name: "write-under-way-since-an-earlier-term",
    lab: "3a",
    sin: "A server rejects a write that it has already started, and keeps doing so after it loses leadership.",
    rule: "waiters-woken",
    source: "Raft §8",
    report: "nats-io/nats-server#6486",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly underWay = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(write as unknown as Json);`,
        replace: `    if (this.underWay.get(write.clerk) === write.number) return {};
    const { index, term, isLeader } = this.raft.start(write as unknown as Json);`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return {};`,
        replace: `    if (!isLeader) return {};
    this.underWay.set(write.clerk, write.number);`,
      },
    ],
  },
  // S0 leads. S1 and S2 each ask it for a read index, and both calls are lost. S0 is cut off permanently. S1 and S2
  // elect a leader and commit writes, but neither answers a get again.
  {
    name: "lost-read-index-blocks-the-queue",
    lab: "3a",
    sin: "A server answers reads in order and never retries a lost request for a read index, so all later reads are blocked.",
    rule: "requests-are-answered",
    source: "Ongaro's thesis §6.4",
    report: "tikv/tikv#6348, tikv/tikv#20001",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private lastRead: Promise<void> = Promise.resolve();`,
      },
      {
        file: "server.ts",
        find: `    const index =
      leader === this.me
        ? await this.readIndex()
        : await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});`,
        replace: `    const earlier = this.lastRead;
    let leave = (): void => {};
    this.lastRead = new Promise<void>((done) => (leave = done));
    const index =
      leader === this.me
        ? await this.readIndex()
        : await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});
    if (index === undefined) return {};
    await earlier;
    leave();`,
      },
    ],
  },
  // S0 is cut off and accepts a put as entry 2. S1 is elected after 320 ms and commits another clerk's write as
  // entry 2. S0 reconnects after 450 ms, before it has given up on the put. It applies S1's entry and confirms the put,
  // which no get will see.
  {
    name: "pending-write-answered-by-position",
    lab: "3a",
    sin: "A deposed leader confirms a waiting write once its index is committed, even if a different entry is at that index.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "kurrent-io/KurrentDB#3472",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `    const isOwn = waiter?.write.clerk === write.clerk && waiter.write.number === write.number;
    waiter?.answer(isOwn ? { value: "" } : {});`,
        replace: `    waiter?.answer({ value: "" });`,
      },
    ],
  },
  // S0 and C0 are cut off together, and S0 accepts C0's put. S1 leads, and replaces that entry with another clerk's. S0
  // rejoins and leads again before C0 reaches another leader. At each retry, S0 finds the put still pending, so it
  // never proposes it again.
  {
    name: "retry-joins-a-proposal-that-is-gone",
    lab: "3a",
    sin: "A retry waits for the pending proposal of the same write, even after a change of leader has dropped it.",
    rule: "requests-are-answered",
    source: "Raft §8",
    report: "atomix/atomix#466",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly pending = new Map<string, { seq: number; index: number; isLeader: boolean }>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, isLeader } = this.raft.start(write);`,
        replace: `    const pending = this.pending.get(write.client);
    const { index, isLeader } = pending?.seq === write.seq ? pending : this.raft.start(write);
    if (isLeader) this.pending.set(write.client, { seq: write.seq, index, isLeader });`,
      },
    ],
  },
  // S0 accepts a write while S1 and S2 are unreachable, steps down, and tells the clerk to retry. S1 comes back and
  // reelects S0. Every retry gets the old failure, nothing commits the old entry, and the clerk waits forever.
  {
    name: "failed-attempt-answers-every-retry",
    lab: "3a",
    sin: "A write that failed when its leader stepped down stays in the retry cache, so each retry gets the same failure.",
    rule: "requests-are-answered",
    source: "Raft §8",
    report: "apache/ratis#1339",
    folder: "variants/actor",
    changes: [{ file: "server.ts", find: `this.underWay.delete(id);`, replace: `if (ok) this.underWay.delete(id);` }],
  },
  // S0 is cut off from S1 and S2, accepts a put, and times out waiting for the commit. The clerk finds no other leader
  // yet and retries at S0, which reports success. The next leader overwrites the entry, and the put is lost.
  {
    name: "retry-of-a-pending-write-succeeds",
    lab: "3a",
    sin: "A leader reports success for the retry of a write that it has started but not yet committed.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "kurrent-io/KurrentDB#1915",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `  private openedTerm = 0;
`,
        replace: `  private openedTerm = 0;
  private readonly started = new Map<string, number>();
`,
      },
      {
        file: "server.ts",
        find: `    if (cached.ok) return cached;
`,
        replace: `    if (cached.ok) return cached;
    const isRetry = this.started.get(write.clientId) === write.seq;
    if (isRetry && this.raft.getState().isLeader) return { ok: true, length: write.value.length };
`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return { ok: false };
`,
        replace: `    if (!isLeader) return { ok: false };
    this.started.set(write.clientId, write.seq);
`,
      },
    ],
  },
  // S0 is cut off and accepts C0's append, while S1 is elected and commits another entry at that index. S0 reconnects
  // within a second of the append, and applies the other entry. It tells C0 that the append succeeded, but the append
  // is lost.
  {
    name: "write-succeeds-once-its-index-is-passed",
    lab: "3a",
    sin: "A server reports success once the index of a write is applied, even if a new leader has replaced the entry there.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "redpanda-data/redpanda#3003",
    folder: "variants/message-ids",
    changes: [
      {
        file: "server.ts",
        find: `    return { ok: this.isDone(request) };`,
        replace: `    return { ok: this.applied >= index };`,
      },
    ],
  },
  // S1 forwards two gets for different keys to S0: first C0's, then C1's. The first is delayed or lost, so the reply to
  // the second comes back first. C0 receives the value of C1's key.
  {
    name: "forwarded-replies-matched-by-order",
    lab: "3a",
    sin: "A follower matches each reply from the leader to its oldest forwarded request, even if the reply is for another one.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "RedisLabs/redisraft#26",
    folder: "variants/message-ids",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private readonly forwarded: ((reply: Reply) => void)[] = [];
  private killed = false;`,
      },
      {
        file: "server.ts",
        find: `    const reply = await this.servers[leader].call<Reply>("KVServer.serve", request);
    return reply ?? FAILED;`,
        replace: `    const call = this.servers[leader].call<Reply>("KVServer.serve", request);
    void call.then((reply) => this.forwarded.shift()!(reply ?? FAILED));
    return new Promise((resolve) => this.forwarded.push(resolve));`,
      },
    ],
  },
  // S0 is cut off and still accepts a write, while S1 leads a new term and commits its no-op at that index. S0 returns
  // within a second, and applies the no-op before its leadership check notices the new term. It confirms the write,
  // which is never executed.
  {
    name: "roles-pending-write-answered-by-position",
    lab: "3a",
    sin: "A waiting write is confirmed as soon as its index is applied, even if a different entry is at that index.",
    rule: "answered-when-applied",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `    // Another leader's entry may have taken the index, so only the session tells whether the write was done.
    return this.answerTo(write);`,
        replace: `    return this.applied >= index ? { ok: true, length: this.store.get(write.key)?.length ?? 0 } : { ok: false };`,
      },
    ],
  },
  // S0 starts a write while it is cut off, and the next leader, S1, replaces the entry with its no-op. S0 leads again
  // before the clerk has reached S1. It rejects every retry, so the write never completes.
  {
    name: "roles-write-under-way-since-an-earlier-term",
    lab: "3a",
    sin: "A server rejects a write that it has already started, and keeps doing so after it loses leadership.",
    rule: "waiters-woken",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `  private openedTerm = 0;`,
        replace: `  private openedTerm = 0;
  private readonly underWay = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    if (cached.ok) return cached;`,
        replace: `    if (cached.ok) return cached;
    if (this.underWay.get(write.clientId) === write.seq) return { ok: false };`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return { ok: false };`,
        replace: `    if (!isLeader) return { ok: false };
    this.underWay.set(write.clientId, write.seq);`,
      },
    ],
  },
];
