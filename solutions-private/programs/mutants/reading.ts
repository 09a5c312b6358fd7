/** Mutants that return stale or incorrect reads. */
import type { Mutant } from "../change";
import { readsByHeartbeat } from "./designs";

export const reading: readonly Mutant[] = [
  // ---- reads ----
  {
    name: "reads-from-any-server",
    lab: "3a",
    sin: "Every server answers a get from its local state, whether or not it is the leader.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
        replace: `    if (operation.op === "get") return { status: "ok", value: this.store.get(operation.key) ?? "" };
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
      },
    ],
  },
  {
    name: "reads-without-a-majority",
    lab: "3a",
    sin: "A server that believes it is the leader answers a get immediately, without checking with a majority.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
        replace: `    if (operation.op === "get" && this.raft.getState().isLeader) {
      return { status: "ok", value: this.store.get(operation.key) ?? "" };
    }
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
      },
    ],
  },
  {
    name: "retried-get-reads-nothing",
    lab: "3a",
    sin: "Gets are deduplicated like writes, so a retried get returns an empty value.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `    if (op === "get") return before;\n`,
        replace: `    if (op === "get" && request > (this.lastRequest.get(clerk) ?? 0)) {
      this.lastRequest.set(clerk, request);
      return before;
    }
`,
      },
      {
        file: "server.ts",
        find: `    if (request > (this.lastRequest.get(clerk) ?? 0)) {
      this.lastRequest.set(clerk, request);
      this.store`,
        replace: `    if (op !== "get" && request > (this.lastRequest.get(clerk) ?? 0)) {
      this.lastRequest.set(clerk, request);
      this.store`,
      },
    ],
  },
  {
    name: "old-acknowledgement-confirms-a-read",
    lab: "3a",
    sin: "A leader confirms a read with replies to heartbeats that it sent before the read arrived.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    changes: readsByHeartbeat,
  },
  {
    name: "late-answer-begins-a-lease",
    lab: "3a",
    sin: "A leader starts its lease when a reply arrives, no matter how long the reply was delayed.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4.1",
    changes: [
      ...readsByHeartbeat,
      { find: `if (this.peers.length === 1) return Promise`, replace: `if (this.hasLease()) return Promise` },
      {
        file: "server.ts",
        find: `=== "get") return this.read(`,
        replace: `=== "get" && this.raft.hasLease()) return this.read(`,
      },
    ],
  },
  {
    name: "read-joins-an-open-round",
    lab: "3a",
    sin: "A read joins the heartbeat round that is already in progress for an earlier read.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    changes: [
      ...readsByHeartbeat,
      { find: `  leaseUntilMs = -1;`, replace: `  leaseUntilMs = -1;\n  private round = 0;` },
      {
        find: `      this.readers.push(`,
        replace: `      if (this.readers.length === 0) this.round++;\n      this.readers.push(`,
      },
      {
        find: `    const reply = (await this.peers[peer].call("Raft.appendEntries"`,
        replace: `    const { round } = this;\n    const reply = (await this.peers[peer].call("Raft.appendEntries"`,
      },
      { find: `      this.acknowledged(peer);`, replace: `      if (round === this.round) this.acknowledged(peer);` },
    ],
  },
  {
    name: "reads-before-the-first-commit",
    lab: "3a",
    sin: "A new leader serves reads at its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331, tikv/tikv#6340, RedisLabs/redisraft#22",
    folder: "variants/lease-reads",
    changes: [
      { find: `    if (!this.hasCommittedInItsTerm) return;\n`, replace: `` },
      { file: "server.ts", find: `isLeader && !this.raft.hasCommittedInItsTerm && `, replace: `!isLeader && ` },
    ],
  },
  {
    name: "lease-counts-from-the-answer",
    lab: "3a",
    sin: "A lease starts when the reply arrives instead of when the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "apache/ratis#928, sofastack/sofa-jraft#25",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    this.confirm(peer, sentAtMs);\n    if (reply.success)`,
        replace: `    this.confirm(peer, performance.now());\n    if (reply.success)`,
      },
    ],
  },
  {
    name: "lease-as-long-as-the-check-for-a-quorum",
    lab: "3a",
    sin: "A leader's lease lasts as long as its check-quorum timeout, which is longer than its followers wait before they vote.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#34, hashicorp/consul#54",
    folder: "variants/lease-reads",
    changes: [{ find: `< confirmedAtMs + LEASE_MS;`, replace: `< confirmedAtMs + LONELY_MS;` }],
  },
  {
    name: "lease-ends-by-a-timer",
    lab: "3a",
    sin: "A leader checks its lease only on a timer, so after a pause it can serve reads under an expired lease.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#34",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    const hasLease = performance.now() < confirmedAtMs + LEASE_MS;`,
        replace: `    const hasLease = this.hasLease;`,
      },
      { find: `  private reads: Read[] = [];`, replace: `  private reads: Read[] = [];\n  private hasLease = false;` },
      {
        find: `    if (nowMs >= this.heartbeatAtMs) this.sendToAll();`,
        replace: `    this.hasLease = nowMs < this.confirmedByMajorityAtMs() + LEASE_MS;
    if (nowMs >= this.heartbeatAtMs) this.sendToAll();`,
      },
      { find: `  private lead(): void {`, replace: `  private lead(): void {\n    this.hasLease = false;` },
    ],
  },
  {
    name: "vote-breaks-the-lease",
    lab: "3a",
    sin: "A server that has just heard from the leader rejects pre-votes, but still grants real votes.",
    rule: "reads-see-all-writes",
    source: "Ongaro's thesis §4.2.3, §6.4.1",
    report: "baidu/braft#405, etcd-io/etcd#10082",
    folder: "variants/lease-reads",
    changes: [
      { find: `    if (hasLeader) return refusal;`, replace: `    if (hasLeader && args.isPoll) return refusal;` },
    ],
  },
  {
    name: "restart-breaks-the-lease",
    lab: "3a",
    sin: "A restarted server votes immediately, although it may have renewed the leader's lease just before the crash.",
    rule: "reads-see-all-writes",
    source: "Ongaro's thesis §6.4.1",
    report: "vesoft-inc/nebula#5352",
    folder: "variants/lease-reads",
    changes: [{ find: `private heardAtMs = performance.now();`, replace: `private heardAtMs = -LOYALTY_MS;` }],
  },
  {
    name: "follower-reads-what-it-has",
    lab: "3a",
    sin: "A follower that has recently heard from the leader serves reads from its own state, without requesting a read index.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "eBay/NuRaft#170, apache/ratis#1296",
    folder: "variants/lease-reads",
    changes: [
      { find: `  private heardAtMs =`, replace: `  heardAtMs =` },
      {
        file: "server.ts",
        find: `    const leader = this.raft.leader;`,
        replace: `    const leader = this.raft.leader;
    if (leader !== this.me && performance.now() - this.raft.heardAtMs < 100) return { value: this.values.get(key) ?? "" };`,
      },
    ],
  },
  {
    name: "read-index-without-waiting",
    lab: "3a",
    sin: "A server obtains a read index, but reads without waiting until it has applied that index.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "deventlab/d-engine#381",
    folder: "variants/lease-reads",
    changes: [{ file: "server.ts", find: `if (this.applied < index) await`, replace: `if (this.applied < 0) await` }],
  },
  {
    name: "reads-wait-for-a-write",
    lab: "3a",
    sin: "A new leader serves no reads until it commits an entry, but starts no no-op, so reads hang unless a write arrives.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "deventlab/d-engine#238, restatedev/restate#2950",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `      this.raft.start({ op: "nothing", key: "", value: "", clerk: "", number: 0 });\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "read-index-noted-too-early",
    lab: "3a",
    sin:
      "A new leader delays a read until its first commit, but uses the commit index from before that commit as the " +
      "read index.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "tikv/tikv#9239",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `askedAtMs: performance.now(), index: undefined, done`,
        replace: `askedAtMs: performance.now(), index: this.committed, done`,
      },
    ],
  },
  {
    name: "late-answers-confirm-a-repeated-read",
    lab: "3a",
    sin: "Heartbeat replies confirm reads by ID. A retried read keeps its ID, so old replies confirm it and all earlier reads.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "etcd-io/etcd#20418, antflydb/antfly#599",
    folder: "variants/lease-reads",
    changes: [
      { find: `const LEASE_MS = 200;`, replace: `const LEASE_MS = 0;` },
      { find: `  leaderCommit: number;\n}`, replace: `  leaderCommit: number;\n  read?: string | undefined;\n}` },
      { find: `interface Read {`, replace: `interface Read {\n  name: string;\n  ayes: Set<number>;` },
      { find: `  readIndex(): Promise`, replace: `  readIndex(name: string): Promise` },
      { find: `this.reads.push({ askedAtMs`, replace: `this.reads.push({ name, ayes: new Set([this.me]), askedAtMs` },
      {
        find: `const isSure = ({ askedAtMs }: Read): boolean => hasLease || confirmedAtMs >= askedAtMs;`,
        replace: `const isSure = ({ ayes }: Read): boolean => hasLease || ayes.size > this.peers.length / 2;`,
      },
      {
        find: `  private refuseReads(): void {`,
        replace: `  private confirmRead(peer: number, name: string | undefined): void {
    const at = this.reads.findIndex((read) => read.name === name);
    for (const { ayes } of this.reads.slice(0, at + 1)) ayes.add(peer);
    this.answerReads();
  }

  private refuseReads(): void {`,
      },
      {
        find: `entries, leaderCommit };`,
        replace: `entries, leaderCommit, read: this.reads.at(-1)?.name };`,
      },
      {
        find: `    this.confirm(peer, sentAtMs);\n    if (reply.success)`,
        replace: `    this.confirm(peer, sentAtMs);\n    this.confirmRead(peer, args.read);\n    if (reply.success)`,
      },
      {
        file: "server.ts",
        find: `  async read({ key }: { key: string }): Promise<Answer> {`,
        replace: `  async read({ key, name }: { key: string; name: string }): Promise<Answer> {`,
      },
      { file: "server.ts", find: `? await this.readIndex()`, replace: `? await this.readIndex({ name })` },
      { file: "server.ts", find: `"KVServer.readIndex", {}`, replace: `"KVServer.readIndex", { name }` },
      {
        file: "server.ts",
        find: `  async readIndex(): Promise<number | null> {`,
        replace: `  async readIndex({ name }: { name: string }): Promise<number | null> {`,
      },
      { file: "server.ts", find: `await this.raft.readIndex()`, replace: `await this.raft.readIndex(name)` },
      {
        file: "client.ts",
        find: `  async get(key: string): Promise<string> {`,
        replace: `  private gets = 0;\n\n  async get(key: string): Promise<string> {\n    const name = \`\${this.id} \${++this.gets}\`;`,
      },
      { file: "client.ts", find: `"KVServer.read", { key }`, replace: `"KVServer.read", { key, name }` },
    ],
  },
  // A read waits until S0 has confirmed its leadership. Meanwhile a write is committed and answered. A second read
  // starts at S2 before the first is done, and gets the first read's index. S0's last messages to S2 are delayed, so S2
  // answers without the write.
  {
    name: "reads-share-the-index-of-the-first",
    lab: "3a",
    sin: "A read that arrives while another is waiting gets the same read index, even if more entries have been committed since.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "tikv/tikv#7995",
    folder: "variants/lease-reads",
    changes: [
      // Disables the lease, and makes a read that arrives while another is waiting wait for the next heartbeat.
      {
        find: `    const hasLease = performance.now() < confirmedAtMs + LEASE_MS;`,
        replace: `    const hasLease = false;`,
      },
      {
        find: `      if (this.reads.length > 0) this.sendToAll();`,
        replace: `      if (this.reads.length === 1) this.sendToAll();`,
      },
      {
        find: `    for (const read of this.reads) read.index ??= this.committed;`,
        replace: `    const shared = this.reads[0]?.index ?? this.committed;
    for (const read of this.reads) read.index ??= shared;`,
      },
    ],
  },
  // S2 lacks a write that was answered. It gets a read index from the leader, and is then cut off from it, but not
  // from the clerk. After 300 ms it answers with the old value.
  {
    name: "read-tired-of-waiting-takes-what-is-there",
    lab: "3a",
    sin: "A server waits only 300 ms to apply up to the read index, and then answers from its current state.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#13464",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const READ_MS = 300;`,
      },
      {
        file: "server.ts",
        find: ` await new Promise<void>((done) => this.readers.push({ index, done }));`,
        replace: `
      await Promise.race([new Promise<void>((done) => this.readers.push({ index, done })), sleep(READ_MS)]);`,
      },
    ],
  },
  // S2 comes back, and gets a snapshot that covers all committed entries. A get reaches it during the 20 ms of
  // loading, and sees the old values.
  {
    name: "snapshot-counts-as-applied-while-it-loads",
    lab: "3b",
    sin: "A server advances its applied index before it has finished loading the leader's snapshot, so reads see the old state.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "ArcadeData/arcadedb#6111",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const LOAD_MS = 20;`,
      },
      {
        file: "server.ts",
        find: `      this.apply(msg);`,
        replace: `      if ("snapshot" in msg) {
        this.applied = msg.snapshotIndex;
        for (const { index, done } of this.readers) if (index <= this.applied) done();
        await sleep(LOAD_MS);
      }
      this.apply(msg);`,
      },
    ],
  },
  // S0 leads and has committed a put. While nothing is written, its link to S2 is cut. S1 elects S2 just after it has
  // answered S0, and S0's next heartbeats are lost. S2 commits a put. S0's lease still runs, and it answers a later
  // get with the old value.
  {
    name: "followers-honour-no-lease",
    lab: "3a",
    sin: "During the leader's lease, a follower starts no election itself, but grants pre-votes and votes to other candidates.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#25, hashicorp/raft#108",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `        : performance.now() < this.heardAtMs + LOYALTY_MS;`,
        replace: `        : false;`,
      },
    ],
  },
  // S0 commits a put, confirms it, and is cut off before it sends the commit index. S1 is elected with the entry, but
  // doesn't apply it. S2 answers its heartbeat, and S1 answers a get with the old value.
  {
    name: "heartbeat-round-is-enough-for-a-get",
    lab: "3a",
    sin: "A leader answers a get once a majority has replied to a heartbeat, even before it has committed an entry in its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "adjoint-io/raft#41, adjoint-io/raft#54",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  heartbeat({ term }: { term: number }): number {`,
        replace: `  /** Whether a majority still follows this server. */
  confirmLead(): Promise<boolean> {
    const { reign } = this;
    if (reign === undefined) return Promise.resolve(false);
    return new Promise((resolve) => {
      let ayes = 0;
      const count = (term: number | undefined): void => {
        if (term === reign.term && ++ayes > this.peers.length / 2) resolve(this.reign === reign);
      };
      for (const peer of this.others)
        void this.peers[peer]!.call<number>("Raft.heartbeat", { term: reign.term }).then(count);
      count(reign.term);
      setTimeout(() => resolve(false), PATIENCE_MS);
    });
  }

  heartbeat({ term }: { term: number }): number {`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind === "get")
      return this.raft.confirmLead().then((isSure) => {
        const value = Object.hasOwn(this.values, request.key) ? this.values[request.key]! : "";
        return isSure ? { isDone: true, value, session: 0 } : NO;
      });
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // S0 answers a put, and is cut off before the others learn that it is committed. S1 is elected, confirms its
  // leadership for a get, and returns the old value.
  {
    name: "read-index-from-an-inherited-commit",
    lab: "3a",
    sin: "A new leader serves reads before it has committed an entry of its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "etcd-io/etcd#7331, tikv/tikv#6340",
    folder: "variants/ready-loop",
    changes: [
      {
        find: ` && this.log.termAt(this.log.committed) === this.term;`,
        replace: `;`,
      },
    ],
  },
  // S0 is cut off with C0, and needs over a second to notice. After 500 ms S1 leads, and answers C1's put. Then C0
  // reads the old value from S0.
  {
    name: "caught-up-leader-reads-before-the-round",
    lab: "3a",
    sin: "A leader that has applied all committed entries serves a read without confirming its leadership with heartbeats.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "deventlab/d-engine#381",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `      this.reads.push({`,
        replace: `      if (this.applied >= this.log.committed) return resolve(this.log.committed);
      this.reads.push({`,
      },
    ],
  },
  // S1's reply to a heartbeat is delayed for 900 ms, and all other messages between S0 and its peers are lost. S2 is
  // elected, and answers a put. A get reaches S0, followed by the old reply, and S0 returns the old value.
  {
    name: "old-heartbeat-reply-releases-newer-reads",
    lab: "3a",
    sin: "A reply to a heartbeat confirms reads that began after the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "etcd-io/etcd#20418, antflydb/antfly#599",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `const round = ++this.round;`,
        replace: `this.round++;`,
      },
      {
        find: `Math.max(peer.round, round)`,
        replace: `this.round`,
      },
    ],
  },
  // S0 answers a put, and is cut off before the others hear of the commit. S1 wins, and reads the old value.
  {
    name: "fresh-leader-vouches-for-its-old-commit",
    lab: "3a",
    sin: "A leader returns a read index before it has committed an entry in its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/replicators",
    changes: [
      {
        find: ` || this.termAt(commitIndex) !== term`,
        replace: ``,
      },
      {
        find: `const { term, commitIndex }`,
        replace: `const { commitIndex }`,
      },
    ],
  },
  // From time 0, S0's calls are lost, and an earlier reply from S1 is delayed until 700 ms. S1 is elected at 750 ms and
  // answers a put. At 900 ms, S0 reads the old value.
  {
    name: "last-contact-is-stamped-on-arrival",
    lab: "3a",
    sin: "A lease starts when the reply arrives instead of when the request was sent.",
    rule: "reads-see-all-writes",
    source: "Ongaro's dissertation §6.4.1",
    report: "hashicorp/raft#108",
    folder: "variants/replicators",
    changes: [
      {
        find: `Math.max(f.confirmedAt, sentAt)`,
        replace: `performance.now()`,
      },
      {
        find: `    const sentAt = performance.now();
`,
        replace: ``,
      },
    ],
  },
  // S0 is paused for 2 s. S1 wins and answers a put, while its calls to S0 are lost. A get is sent to S0, which
  // resumes and answers it before its timers fire.
  {
    name: "reads-rely-on-the-periodic-step-down",
    lab: "3a",
    sin: "Reads don't check the lease. The leader checks it only at each heartbeat, and steps down if it has expired.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "hashicorp/consul#54",
    folder: "variants/replicators",
    changes: [
      {
        find: `performance.now() < this.agreed(Infinity, (f) => f.confirmedAt) + LEASE_MS`,
        replace: `this.isLeader`,
      },
      {
        find: `const QUORUM_MS = 1500;`,
        replace: `const QUORUM_MS = LEASE_MS;`,
      },
    ],
  },
  // From time 0, replies to S0 are delayed. At 550 ms, a get starts a leadership check, and S1 replies. All later calls
  // between S0 and the other servers are lost. S1 is elected at 1,200 ms and answers a put. Another get joins the check
  // at 1,300 ms, the reply arrives, and S0 reads the old value.
  {
    name: "read-rides-on-an-earlier-verification",
    lab: "3a",
    sin: "A read joins a leadership check that started before the read arrived.",
    rule: "reads-see-all-writes",
    source: "Ongaro's dissertation §6.4",
    report: "tikv/tikv#4688",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private check: Promise<boolean> | undefined;`,
      },
      {
        find: `    return new Promise((resolve) => {
      for (const f of this.followers) void this.ping(f).then((ok) => ok && ++acks === this.quorum && resolve(true));
    });`,
        replace: `    return (this.check ??= new Promise<boolean>((resolve) => {
      const calls = this.followers.map((f) => this.ping(f).then((ok) => ok && ++acks === this.quorum && resolve(true)));
      void Promise.all(calls).then(() => resolve(false));
    }).finally(() => (this.check = undefined)));`,
      },
    ],
  },
  // S1's reply to one of S0's heartbeats is delayed, while S1 and S2 elect a new leader and commit a put. A get reaches
  // S0, which doesn't know of the election. The old reply arrives and confirms the read, and S0 returns the old value.
  {
    name: "old-answer-confirms-the-newest-round",
    lab: "3a",
    sin: "A late reply to a heartbeat confirms reads that arrived after that heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/actor",
    changes: [
      {
        find: `    const { round } = this;
`,
        replace: ``,
      },
      { find: `follower.round = Math.max(follower.round, round);`, replace: `follower.round = this.round;` },
    ],
  },
  // S2 can't hear the leader S0 and keeps asking for votes. S1 renews S0's lease, restarts, and elects S2 while S0 is
  // cut off. S2 commits a put, and S0 answers a later get with the old value under its lease.
  {
    name: "restart-breaks-the-lease-promise",
    lab: "3a",
    sin: "A restarted server votes immediately, although a leader's lease may still depend on its last reply.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#15035",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    // It may have answered a leader just before the crash.
    this.loyalUntil = Date.now() + ELECTION_MIN_MS;
`,
        replace: ``,
      },
    ],
  },
  // S1's reply to a heartbeat takes 800 ms, and S0 is otherwise cut off. After a second, S1 and S2 elect a leader and
  // commit a put. S0 still has a lease, and answers a get with the old value.
  {
    name: "lease-runs-from-the-reply",
    lab: "3a",
    sin: "A leader's lease starts when a reply arrives instead of when the request was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "hashicorp/raft#108",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    const sentAt = Date.now();
`,
        replace: ``,
      },
      { find: `this.confirmedAt = Math.max(this.confirmedAt, sentAt);`, replace: `this.confirmedAt = Date.now();` },
    ],
  },
  // S1's reply to a heartbeat is delayed, and S0 is cut off. S1 and S2 elect a leader and answer a put, and within that
  // second a get reaches S0. The old reply arrives and confirms the read, which returns the old value.
  {
    name: "old-answer-joins-the-new-read-round",
    lab: "3a",
    sin: "A reply confirms all waiting reads, even those that arrived after its request was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4",
    report: "antflydb/antfly#599",
    folder: "variants/flusher",
    changes: [
      { find: `const [sentAt, round] = [Date.now(), this.readRound];`, replace: `const sentAt = Date.now();` },
      { find: `Math.max(progress.confirmedRound, round)`, replace: `this.readRound` },
    ],
  },
  // S1's reply to a heartbeat is delayed, and S0 is cut off. S1 and S2 elect a leader and answer a put, and then the
  // old reply reaches S0 and renews its lease. S0 answers a get with the old value.
  {
    name: "lease-rides-on-check-quorum-activity",
    lab: "3a",
    sin: "A lease starts when the leader last heard from a majority, instead of when it sent the heartbeats.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "etcd-io/raft#166",
    folder: "variants/flusher",
    changes: [{ find: `(p) => p.confirmedAt)`, replace: `(p) => p.heardAt)` }],
  },
  // S0 leads for a while, and then S1 is elected. S1's message IDs are far lower than the ones in S2's replies. S1
  // commits an entry and is cut off with a clerk, and S0 and S2 commit a put. Until its quorum check fails, S1 treats
  // every read as confirmed and returns the old value.
  {
    name: "highest-message-id-outlives-its-term",
    lab: "3a",
    sin: "A follower replies with the highest message ID that it has ever seen, and doesn't reset that ID in a new term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "rabbitmq/ra#340",
    folder: "variants/message-ids",
    changes: [
      {
        find: `  private messageId = 0;`,
        replace: `  private messageId = 0;
  private highestSeenId = 0;`,
      },
      {
        find: `    this.leaderId = message.leaderId;`,
        replace: `    this.leaderId = message.leaderId;
    this.highestSeenId = Math.max(this.highestSeenId, message.messageId);
    message.messageId = this.highestSeenId;`,
      },
    ],
  },
  // S0 commits and answers a put, and disconnects before S1 and S2 hear that it is committed. S1 is elected, and a get
  // arrives. S2 confirms the round of that read before S1's no-op is committed, and S1 answers with the old value.
  {
    name: "read-index-from-an-unopened-term",
    lab: "3a",
    sin: "A new leader serves reads at its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/actor",
    changes: [
      {
        find: `    // A new leader knows what is committed only once it has committed an entry of its own.
    if (this.log.termAt(this.commitIndex) !== this.term) return;
`,
        replace: ``,
      },
    ],
  },
  // S0 answers a put and disconnects before S1 learns that it is committed. S1 is elected, and its first heartbeat
  // gives it a lease. A get that comes before its no-op is committed sees the old value.
  {
    name: "lease-path-skips-the-own-term-check",
    lab: "3a",
    sin: "A leader with a lease returns its commit index as the read index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#6340",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (Date.now() < this.confirmedAt() + LEASE_MS) return index;
`,
        replace: ``,
      },
      {
        find: `    const index = this.node.commitIndex;
`,
        replace: `    const index = this.node.commitIndex;
    if (Date.now() < this.confirmedAt() + LEASE_MS) return index;
`,
      },
    ],
  },
  // S1 asks the leader S0 for a read index, and the reply is slow. S0 commits a put with S2 and answers it. A get that
  // reaches S1 after that shares the slow reply, and sees the old value.
  {
    name: "read-joins-an-earlier-read-index",
    lab: "3a",
    sin: "A read joins a read-index request that is already in flight, so it gets an index from before it started.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#7971",
    folder: "variants/role-objects",
    changes: [
      {
        find: `  private incoming?: Snapshot | undefined;
`,
        replace: `  private incoming?: Snapshot | undefined;
  private asking?: Promise<{ index?: number } | undefined>;
`,
      },
      {
        find: `    const reply = await this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
`,
        replace: `    this.asking ??= this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
    const reply = await this.asking;
    this.asking = undefined;
`,
      },
    ],
  },
  // S0 commits and answers a put, and is cut off before S1 and S2 learn of the commit. S1 is elected, and a get reaches
  // it before its no-op is committed. S1 answers with the old value.
  {
    name: "read-index-of-an-unproven-leader",
    lab: "3a",
    sin: "A new leader serves reads from its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/flusher",
    changes: [
      { find: `this.role !== "leader" || !this.hasCommittedInTerm()`, replace: `this.role !== "leader"` },
      { file: "server.ts", find: `    await this.waitUntil(() => this.raft.hasCommittedInTerm());\n`, replace: `` },
    ],
  },
  // S2 can't reach the leader S0 and keeps asking for pre-votes. S1 renews S0's lease, restarts at once without a link
  // to S0, and elects S2, which answers a put. S0 then answers a get with the old value, under its lease.
  {
    name: "reboot-forgets-the-backed-lease",
    lab: "3a",
    sin: "A restarted server votes immediately, although a lease that it renewed before the crash may still be valid.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "tikv/tikv#15035",
    folder: "variants/flusher",
    changes: [
      {
        find: `  /** A server that boots may have backed a lease just before its crash. */\n  private leaderSeenAt = Date.now();`,
        replace: `  private leaderSeenAt = 0;`,
      },
    ],
  },
  // S2 can't reach the leader S0, times out, and is elected by S1, which has just renewed S0's lease. S0 is cut off
  // before it learns of that, and S2 answers a put. S0 then answers a get with the old value, under its lease.
  {
    name: "only-the-leader-honours-its-lease",
    lab: "3a",
    sin: "The leader serves reads under a lease, but followers vote for other candidates before the lease expires.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "sofastack/sofa-jraft#25",
    folder: "variants/flusher",
    changes: [
      {
        find: `this.role === "leader" || Date.now() - this.leaderSeenAt < ELECTION_MS`,
        replace: `this.role === "leader"`,
      },
    ],
  },
  // S0 commits a put, answers it, and disconnects before the others learn that it is committed. S1 is elected, and a
  // majority confirms it for a get. It answers with the value from before the put.
  {
    name: "read-index-before-the-first-commit",
    lab: "3a",
    sin: "A new leader uses its commit index for reads before it has committed an entry of its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/message-ids",
    changes: [
      { find: ` || !this.hasCommittedInTerm()) return finish(undefined);`, replace: `) return finish(undefined);` },
      {
        file: "server.ts",
        find: `    if (!this.raft.hasCommittedInTerm()) await this.commitNoOp();
`,
        replace: ``,
      },
    ],
  },
  // S0 confirms C0's get, and is cut off while S1 and S2 commit a put. C1's get then waits at S0. Before S0 steps down,
  // a retry or a late copy of C0's get arrives. Its old ID is already confirmed, so S0 also answers C1, with the old
  // value.
  {
    name: "retried-read-releases-the-queue",
    lab: "3a",
    sin: "A retried read keeps its first message ID, so old replies to that ID release all reads that are queued before it.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/message-ids",
    changes: [
      {
        find: `  private reads: Read[] = [];`,
        replace: `  private reads: Read[] = [];
  private readonly readIds = new Map<string, number>();`,
      },
      {
        find: `    this.followers = [];`,
        replace: `    this.followers = [];
    this.readIds.clear();`,
      },
      { find: `  readIndex(): Promise`, replace: `  readIndex(context: string): Promise` },
      {
        find: `      this.reads.push({ messageId: this.messageId + 1, index: this.commitIndex, finish });`,
        replace: `      const messageId = this.readIds.get(context) ?? this.messageId + 1;
      this.readIds.set(context, messageId);
      this.reads.push({ messageId, index: this.commitIndex, finish });`,
      },
      {
        find: `this.reads.length > 0 && this.reads[0].messageId <= confirmed`,
        replace: `this.reads.some((read) => read.messageId <= confirmed)`,
      },
      { file: "server.ts", find: `this.read(request.key)`, replace: `this.read(request)` },
      { file: "server.ts", find: `read(key: string)`, replace: `read({ key, session, serial }: Request)` },
      { file: "server.ts", find: `this.raft.readIndex()`, replace: `this.raft.readIndex(session + "/" + serial)` },
    ],
  },
  // The link between the leader S0 and S2 is cut. S2 wins with S1, whose last reply still backs S0's lease, and commits
  // a put. S0, now cut off from both, answers a get with the old value.
  {
    name: "lease-without-loyal-voters",
    lab: "3a",
    sin: "Followers vote for a candidate before the lease that they granted to the leader has expired.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "sofastack/sofa-jraft#25",
    folder: "variants/signals",
    changes: [{ find: `return performance.now() - this.leaderSeenAt < LOYALTY_MS;`, replace: `return false;` }],
  },
  // S2 is cut off from the leader S0, and S1 renews the lease, crashes and restarts at once, cut off from S0 too. S2
  // wins with S1 and commits a put. S0 still holds its lease and answers a get with the old value.
  {
    name: "reboot-ends-the-loyalty",
    lab: "3a",
    sin: "A restarted server votes immediately, although it may have renewed a lease just before its crash.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "tikv/tikv#15035",
    folder: "variants/signals",
    changes: [{ find: `private leaderSeenAt = performance.now();`, replace: `private leaderSeenAt = -Infinity;` }],
  },
  // S0 answers a put and crashes before S1 hears that it is committed. S1 is elected, gets its lease, and a first get
  // starts the empty entry. A second get comes before that is committed, and sees the old value.
  {
    name: "read-index-while-the-no-op-travels",
    lab: "3a",
    sin: "A new leader serves reads at its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/signals",
    changes: [
      {
        find: `if (!this.leads(term) || this.termAt(commitIndex) !== term) return undefined;`,
        replace: `if (!this.leads(term)) return undefined;`,
      },
    ],
  },
  // A reply from S1 to the leader S0 is delayed for a second or two, while S1 and S2 elect a leader and commit a put. A
  // get reaches S0, which has no lease and waits for a round. The old reply arrives, and S0 returns the old value.
  {
    name: "old-beat-answer-confirms-newest-round",
    lab: "3a",
    sin: "A delayed reply to an old heartbeat confirms reads that started after the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/signals",
    changes: [{ find: `link.round = Math.max(link.round, round);`, replace: `link.round = this.round;` }],
  },
  // A reply from S1 to the leader S0 is delayed for a second or two, while S1 and S2 elect a leader and commit a put.
  // The reply arrives and gives S0 a fresh lease. S0 answers a get with the old value.
  {
    name: "lease-runs-from-the-answer",
    lab: "3a",
    sin: "A lease starts when the reply arrives instead of when the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "hashicorp/raft#108",
    folder: "variants/signals",
    changes: [
      { find: `link.heardAt = Math.max(link.heardAt, sentAt);`, replace: `link.heardAt = performance.now();` },
      {
        find: `    const sentAt = performance.now();
`,
        replace: ``,
      },
    ],
  },
  // The leader S0 is paused and cut off from S1 and S2, which elect a leader and commit a put. A get waits for S0. S0
  // resumes, handles the get before its overdue timer, and returns the old value.
  {
    name: "lease-checked-by-the-tick-only",
    lab: "3a",
    sin: "The lease is checked at intervals, and reads trust the result of the last check.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "hashicorp/consul#54",
    folder: "variants/signals",
    changes: [
      {
        find: `  private links: Link[] = [];`,
        replace: `  private links: Link[] = [];
  private isLeased = false;`,
      },
      {
        find: `      this.round++;`,
        replace: `      this.round++;
      this.isLeased = this.hasLease();`,
      },
      { find: `if (this.hasLease()) return`, replace: `if (this.isLeased) return` },
    ],
  },
  // S1 asks the leader S0 for a read index, and the reply is slow. S0 completes a write with S2, and then a second read
  // reaches S1. It gets the old index, and S1, which doesn't have the write yet, answers with the old value.
  {
    name: "roles-reads-share-the-index-of-the-first",
    lab: "3a",
    sin: "A read at a follower joins an earlier read's pending request for a read index, so it gets an outdated index.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        find: `  private leaderId?: number | undefined;`,
        replace: `  private leaderId?: number | undefined;
  private question?: Promise<{ index?: number } | undefined>;`,
      },
      {
        find: `    const reply = await this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });`,
        replace: `    this.question ??= this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
    const reply = await this.question;
    this.question = undefined;`,
      },
    ],
  },
];
