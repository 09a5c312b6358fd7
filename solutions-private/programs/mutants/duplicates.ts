/** Mutants that mishandle duplicate requests. */
import type { Mutant } from "../change";

export const duplicates: readonly Mutant[] = [
  // ---- exactly once ----
  {
    name: "no-duplicate-detection",
    lab: "3a",
    sin: "Every entry in the log is executed, including retries.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      { file: "server.ts", find: `if (request > (this.lastRequest.get(clerk) ?? 0)) {`, replace: `if (request > 0) {` },
    ],
  },
  {
    name: "duplicates-known-to-the-handler-only",
    lab: "3a",
    sin:
      "Duplicates are detected in the RPC handler but not when entries are applied, so two copies in the log are both " +
      "executed.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
        replace: `    if (operation.request <= (this.lastRequest.get(operation.clerk) ?? 0)) return { status: "ok", value: "" };
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
      },
      { file: "server.ts", find: `if (request > (this.lastRequest.get(clerk) ?? 0)) {`, replace: `if (request > 0) {` },
    ],
  },
  {
    name: "table-of-whoever-answered",
    lab: "3a",
    sin: "Only the server that replied remembers a request, instead of every server that executed it.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      { file: "server.ts", find: `      this.lastRequest.set(clerk, request);\n`, replace: `` },
      {
        file: "server.ts",
        find: `    const isSame = `,
        replace: `    this.lastRequest.set(clerk, request);\n    const isSame = `,
      },
    ],
  },
  {
    name: "duplicates-by-request-only",
    lab: "3a",
    sin: "Duplicates are detected by request number alone, without the clerk's ID.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      { file: "server.ts", find: `this.lastRequest.get(clerk) ?? 0`, replace: `this.lastRequest.get("") ?? 0` },
      {
        file: "server.ts",
        find: `this.lastRequest.set(clerk, request);`,
        replace: `this.lastRequest.set("", request);`,
      },
    ],
  },
  {
    name: "only-the-last-operation-remembered",
    lab: "3a",
    sin: "Only the very last write is remembered: a retry after another client's write is executed again.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `      this.lastRequest.set(clerk, request);`,
        replace: `      this.lastRequest.clear();\n      this.lastRequest.set(clerk, request);`,
      },
    ],
  },
  {
    name: "only-the-same-request-is-a-duplicate",
    lab: "3a",
    sin: "A request that is older than the client's latest one is treated as new.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `if (request > (this.lastRequest.get(clerk) ?? 0)) {`,
        replace: `if (request !== (this.lastRequest.get(clerk) ?? 0)) {`,
      },
    ],
  },
  {
    name: "new-request-for-each-try",
    lab: "3a",
    sin: "The clerk gives each attempt a new request number, so servers can't recognize a retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "client.ts",
        find: `      const reply = await this.ask(operation);`,
        replace: `      const reply = await this.ask({ ...operation, request: ++this.request });`,
      },
    ],
  },
  {
    name: "all-clerks-are-the-same",
    lab: "3a",
    sin: "Every clerk has the same ID.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "client.ts",
        find: `private readonly id = crypto.randomUUID();`,
        replace: `private readonly id = "clerk";`,
      },
    ],
  },
  {
    name: "clerk-named-by-the-clock",
    lab: "3a",
    sin: "A clerk uses its creation time as its ID, so two clerks that start at the same time get the same ID.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      {
        file: "client.ts",
        find: `private readonly id = crypto.randomUUID();`,
        replace: `private readonly id = String(Date.now());`,
      },
    ],
  },
  {
    name: "request-counter-wraps",
    lab: "3a",
    sin: "Request numbers wrap around after eight, so later requests are mistaken for duplicates.",
    rule: "operation-executed-once",
    source: "Raft §8",
    changes: [
      { file: "client.ts", find: `request: ++this.request };`, replace: `request: (this.request++ % 8) + 1 };` },
    ],
  },
  {
    name: "refused-write-becomes-a-new-one",
    lab: "3a",
    sin: "A clerk resends a rejected write under a new number, although a write that a deposed leader rejected may still commit.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2095, vesoft-inc/nebula#3880",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "client.ts",
        find: `  private writes = 0;`,
        replace: `  private writes = 0;\n  private isRefused = false;`,
      },
      {
        file: "client.ts",
        find: `      this.leader = (this.leader + 1)`,
        replace: `      if (this.isRefused) write.number = ++this.writes;\n      this.leader = (this.leader + 1)`,
      },
      {
        file: "client.ts",
        find: `    return (await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]))?.value;`,
        replace: `    const answer = await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]);
    this.isRefused = answer !== undefined;
    return answer?.value;`,
      },
    ],
  },
  {
    name: "sessions-end-by-the-clock",
    lab: "3a",
    sin: "Each server forgets a client after three seconds of silence, by its own clock.",
    rule: "operation-executed-once",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "matrixarkai/TemporalStore#1710, atomix/atomix#982",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `    const known = this.sessions.get(session)!;`,
        replace: `    const isOver = Date.now() - (this.usedAtMs.get(session) ?? 0) > 3_000;
    this.usedAtMs.set(session, Date.now());
    const known = isOver ? { number: 0, value: "" } : this.sessions.get(session)!;`,
      },
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private readonly usedAtMs = new Map<number, number>();\n  private applied = 0;`,
      },
    ],
  },
  {
    name: "only-the-last-request-is-known",
    lab: "3a",
    sin: "Only the client's latest request is recognized as a duplicate, so an older one that arrives late is executed again.",
    rule: "operation-executed-once",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "apache/iggy#3753",
    folder: "variants/sessions-and-pieces",
    changes: [
      { file: "server.ts", find: `    if (number <= known.number)`, replace: `    if (number === known.number)` },
    ],
  },
  // An append is committed, and its reply is lost. The clerk reaches no leader for five seconds. It opens another
  // session, and the append is executed again.
  {
    name: "clerk-leaves-its-session-in-an-outage",
    lab: "3a",
    sin: "A clerk that finds no leader for five seconds assumes that its session has expired, and retries in a new session.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "atomix/copycat#70, atomix/atomix#35",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "client.ts",
        find: `const PAUSE_MS = 40;`,
        replace: `const PAUSE_MS = 40;
const SESSION_MS = 5_000;`,
      },
      {
        file: "client.ts",
        find: `    for (let tries = 1; ; tries++) {`,
        replace: `    const sinceMs = Date.now();
    for (let tries = 1; ; tries++) {`,
      },
      {
        file: "client.ts",
        find: `      if (response?.isDone === true) return response;`,
        replace: `      if (response?.isDone === true) return response;
      if (request.kind !== "open" && Date.now() > sinceMs + SESSION_MS) {
        this.session = (await this.ask({ kind: "open" })).session;
        return this.ask({ ...request, session: this.session });
      }`,
      },
    ],
  },
  // An append is committed, and its reply is lost. Sixteen other clerks write before the retry arrives, so the append
  // is executed again.
  {
    name: "full-table-drops-a-waiting-clerk",
    lab: "3a",
    sin: "A server remembers only 16 clerks, and evicts the one that wrote least recently, although that clerk may still retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/iggy#3934",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const MOST_CLERKS = 16;`,
      },
      {
        file: "server.ts",
        find: `    this.written.set(clerk, number);`,
        replace: `    this.written.delete(clerk);
    this.written.set(clerk, number);
    if (this.written.size > MOST_CLERKS) this.written.delete([...this.written.keys()][0]!);`,
      },
    ],
  },
  // S0 commits an append, and is cut off from everyone before its reply arrives. The clerk opens a session at the new
  // leader S1 and repeats the append in it. The value is appended twice.
  {
    name: "a-session-for-each-server",
    lab: "3a",
    sin: "A clerk opens a separate session with each server, so a retry is recognized only if it goes to the same server.",
    rule: "operation-executed-once",
    source: "Raft §8; Ongaro's thesis §6.3",
    report: "buildbuddy-io/buildbuddy#12143",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "client.ts",
        find: `  private session = 0;`,
        replace: `  private readonly sessions = new Map<number, number>();`,
      },
      {
        file: "client.ts",
        find: `    if (this.session === 0) this.session = (await this.ask({ kind: "open" })).session;
    const { session } = this;
    return (await this.ask({ kind, session, number`,
        replace: `    return (await this.ask({ kind, session: 0, number`,
      },
      {
        file: "client.ts",
        find: `      const call = this.servers[this.leader]!.call<Response>("KVServer.request", request);`,
        replace: `      const session = this.sessions.get(this.leader);
      const sent = session === undefined ? { kind: "open" } : { ...request, session };
      const call = this.servers[this.leader]!.call<Response>("KVServer.request", sent);`,
      },
      {
        file: "client.ts",
        find: `      if (response?.isDone === true) return response;`,
        replace: `      if (response?.isDone === true && session === undefined) {
        this.sessions.set(this.leader, response.session);
        continue;
      }
      if (response?.isDone === true) return response;`,
      },
    ],
  },
  // C0's append is applied, but C0 is cut off before the reply arrives. After six seconds it is back and retries. The
  // value is appended twice.
  {
    name: "retry-cache-expires-before-the-retry",
    lab: "3a",
    sin: "A server remembers a write for only five seconds, although a clerk may retry later than that.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly expiry = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `  private isDone({ client, seq }: Write): boolean {`,
        replace: `  private isDone({ client, seq }: Write): boolean {
    if (Date.now() > (this.expiry.get(client) ?? Infinity)) return false;`,
      },
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    this.sessions.set(write.client, write.seq);
    this.expiry.set(write.client, Date.now() + 5000);`,
      },
    ],
  },
  // S0 replicates C0's append, gets no acknowledgment, and rejects C0's request after 600 ms. S1 becomes leader with
  // that entry, accepts the append under its new number, and applies both.
  {
    name: "refusal-taken-for-proof-of-no-effect",
    lab: "3a",
    sin: "A clerk resends a rejected write under a new sequence number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2096, tidwall/summitdb#5",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "client.ts",
        find: `      if (answer?.ok) return answer.value ?? "";`,
        replace: `      if (answer?.ok) return answer.value ?? "";
      if (answer !== undefined && "seq" in args) args.seq = ++this.seq;`,
      },
    ],
  },
  // S0 commits an append, its reply is lost, and it is cut off. S1 wins and accepts the retry. Both entries are
  // executed.
  {
    name: "retry-cache-stays-with-the-proposer",
    lab: "3a",
    sin: "Only the leader that accepted a request recognizes its retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/replicators",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly taken = new Map<string, { seq: number; index: number }>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, isLeader } = this.raft.start(op);`,
        replace: `    const old = this.taken.get(op.client);
    if (old && op.seq <= old.seq && this.isDone(op)) return true;
    if (old?.seq === op.seq && old.index > this.applied) return (await this.reach(old.index)) && this.isDone(op);
    const { index, isLeader } = this.raft.start(op);
    if (isLeader) this.taken.set(op.client, { seq: op.seq, index });`,
      },
      {
        file: "server.ts",
        find: `    if (this.isDone(op)) return;
`,
        replace: ``,
      },
    ],
  },
  // An append is executed, and its reply is lost. The clerk reaches no leader for 6 s. Its retry is executed again.
  {
    name: "retry-cache-ends-before-the-retries",
    lab: "3a",
    sin: "A server forgets a client's last request after 5 s, although a single call may take 7 s.",
    rule: "operation-executed-once",
    source: "Ongaro's dissertation §6.3",
    report: "apache/ratis#915",
    folder: "variants/replicators",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly expiry = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    if (this.isDone(op)) return;
`,
        replace: `    if (Date.now() > (this.expiry.get(op.client) ?? Infinity)) this.sessions.delete(op.client);
    if (this.isDone(op)) return;
    this.expiry.set(op.client, Date.now() + 5000);
`,
      },
    ],
  },
  // S0 commits an append, and is disconnected before its reply reaches the clerk. The clerk retries at the new leader
  // S1, which has executed the append but has no record of it. The value is appended twice.
  {
    name: "only-the-asked-server-remembers",
    lab: "3a",
    sin: "Only the server that received a write from the clerk records that it was executed.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/actor",
    changes: [
      {
        file: "server.ts",
        find: `this.sessions.set(write.clerk, write.seq);`,
        replace: `if (this.underWay.has(\`\${write.clerk}/\${write.seq}\`)) this.sessions.set(write.clerk, write.seq);`,
      },
    ],
  },
  // S0 commits an append, S1 and S2 apply it as followers, and the reply to the clerk is lost. S0 is disconnected, and
  // the clerk asks the new leader S1. It has no record of the append, and executes it again.
  {
    name: "request-ids-cached-by-the-leader-alone",
    lab: "3a",
    sin: "A server remembers which writes it has executed only while it is the leader.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/flusher",
    changes: [
      {
        file: "server.ts",
        find: `    this.lastSeq.set(command.clerk, command.seq);`,
        replace: `    if (this.raft.getState().isLeader) this.lastSeq.set(command.clerk, command.seq);`,
      },
    ],
  },
  // S0 commits an append, all three servers apply it, and the reply is lost. S0 is disconnected, and the clerk asks the
  // new leader S1. S1 appends the value a second time.
  {
    name: "retry-cache-lives-on-the-leader",
    lab: "3a",
    sin: "Only the leader records which writes it has executed, so its successor doesn't recognize a retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(clientId, { seq, length: updated.length });`,
        replace: `    if (this.raft.getState().isLeader) this.sessions.set(clientId, { seq, length: updated.length });`,
      },
    ],
  },
  // S0 commits an append with S1 and S2, and the reply is lost. The clerk is cut off for more than a minute. When it
  // retries, no server remembers it, and the value is appended twice.
  {
    name: "cached-answer-expires-before-the-retry",
    lab: "3a",
    sin: "A server forgets a cached reply after a minute, although the clerk may still retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `const PATIENCE_MS = 1000;
`,
        replace: `const PATIENCE_MS = 1000;
const CACHE_EXPIRY_MS = 60_000;
`,
      },
      {
        file: "server.ts",
        find: `type Session = { seq: number; length: number };`,
        replace: `type Session = { seq: number; length: number; at: number };`,
      },
      {
        file: "server.ts",
        find: `{ seq, length: updated.length }`,
        replace: `{ seq, length: updated.length, at: Date.now() }`,
      },
      {
        file: "server.ts",
        find: `  private watch(): void {
`,
        replace: `  private watch(): void {
    for (const [id, { at }] of this.sessions) if (Date.now() - at > CACHE_EXPIRY_MS) this.sessions.delete(id);
`,
      },
    ],
  },
  // S0 replicates an append to S1, loses leadership before the commit, and rejects the clerk's request. S1 is elected
  // and commits the entry. The clerk retries at S1 with a new number, and the value is appended twice.
  {
    name: "sent-away-so-numbered-anew",
    lab: "3a",
    sin: "A clerk assumes that a rejected write had no effect, and resends it under a new sequence number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2096",
    folder: "variants/flusher",
    changes: [
      {
        file: "client.ts",
        find: `      if (reply?.ok) return reply;`,
        replace: `      if (reply?.ok) return reply;\n      if (reply !== undefined && "seq" in args) args = { ...args, seq: ++this.seq };`,
      },
    ],
  },
  // S0 copies an append to S1, is cut off from both followers before they reply, and reports a failure to the clerk. S1
  // is elected with the entry in its log. The clerk retries at S1 under a new number, and the value is appended twice.
  {
    name: "refusal-taken-for-not-executed",
    lab: "3a",
    sin: "A clerk assumes that a rejected write wasn't executed, and retries it under a new serial number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "vesoft-inc/nebula#3880",
    folder: "variants/message-ids",
    changes: [
      {
        file: "client.ts",
        find: `      this.server = (this.server + 1)`,
        replace: `      if (reply !== undefined) request.serial = ++this.serial;
      this.server = (this.server + 1)`,
      },
    ],
  },
  // S0 commits an append and crashes before it answers, and S1 applies it as a follower. The clerk asks the new leader
  // S1. The value is appended twice.
  {
    name: "only-the-leader-notes-request-numbers",
    lab: "3a",
    sin: "A server records a write's sequence number only if it is the leader when it applies the write.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/signals",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    if (this.raft.getState().isLeader) this.sessions.set(write.client, write.seq);`,
      },
    ],
  },
  // S0 commits an append, the reply is lost, and the clerk is cut off for more than a minute. S0, S1 and S2 forget it.
  // The clerk comes back and retries, and the value is appended twice.
  {
    name: "retry-cache-expires-before-the-clerk",
    lab: "3a",
    sin: "A server forgets a clerk's last write after a minute, although the clerk may still retry it.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/signals",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    this.sessions.set(write.client, write.seq);
    setTimeout(() => this.sessions.get(write.client) === write.seq && this.sessions.delete(write.client), 60_000);`,
      },
    ],
  },
];
