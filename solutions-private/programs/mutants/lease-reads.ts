/** Mistakes with pre-votes, leases and reads without log entries that public trackers report, in a Raft that has all three. */
import type { Change, Mutant } from "../change";

const folder = "variants/lease-reads";

const clearsTheVote = (find: string): Change => ({ find, replace: `${find}\n    this.votedFor = undefined;` });

export const leaseReads: readonly Mutant[] = [
  {
    name: "reads-before-the-first-commit",
    lab: "3a",
    sin: "A new leader answers reads by its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331, tikv/tikv#6340, RedisLabs/redisraft#22",
    folder,
    changes: [
      { find: `    if (!this.hasCommittedInItsTerm) return;\n`, replace: `` },
      { file: "server.ts", find: `isLeader && !this.raft.hasCommittedInItsTerm && `, replace: `!isLeader && ` },
    ],
  },
  {
    name: "lease-counts-from-the-answer",
    lab: "3a",
    sin: "A lease begins when the answer arrives, and not when the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "apache/ratis#928, sofastack/sofa-jraft#25",
    folder,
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
    sin: "A leader reads by itself until its timer finds that it hears from no majority: longer than its followers wait.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#34, hashicorp/consul#54",
    folder,
    changes: [{ find: `< confirmedAtMs + LEASE_MS;`, replace: `< confirmedAtMs + LONELY_MS;` }],
  },
  {
    name: "lease-ends-by-a-timer",
    lab: "3a",
    sin: "Whether the lease still holds is looked up every 100 ms. A leader that stood still answers reads before that.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#34",
    folder,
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
    sin: "Only pre-votes are refused while there is a leader. A vote is granted although the leader has just been heard.",
    rule: "reads-see-all-writes",
    source: "Ongaro's thesis §4.2.3, §6.4.1",
    report: "baidu/braft#405, etcd-io/etcd#10082",
    folder,
    changes: [
      { find: `    if (hasLeader) return refusal;`, replace: `    if (hasLeader && args.isPoll) return refusal;` },
    ],
  },
  {
    name: "restart-breaks-the-lease",
    lab: "3a",
    sin: "A server that restarts votes at once, although it may have promised its leader a lease just before the crash.",
    rule: "reads-see-all-writes",
    source: "Ongaro's thesis §6.4.1",
    report: "vesoft-inc/nebula#5352",
    folder,
    changes: [{ find: `private heardAtMs = performance.now();`, replace: `private heardAtMs = -LOYALTY_MS;` }],
  },
  {
    name: "late-pre-votes-count-as-votes",
    lab: "2a",
    sin: "A candidate counts answers to its pre-vote, which arrive late, as votes.",
    rule: "majority-elects",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "canonical/raft#196",
    folder,
    changes: [
      {
        find: `if (reply.granted && round === this.round) this.count(peer);`,
        replace: `const term = this.role === "poller" ? this.term + 1 : this.term;
    if (reply.granted && args.term === term && round > 0) this.count(peer);`,
      },
    ],
  },
  {
    name: "follower-of-the-term-forgets-its-vote",
    lab: "2a",
    sin: "A server that becomes a follower in its term forgets its vote, as if the term were new.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.1, §5.2",
    report: "microsoft/CCF#8094, camunda/camunda#5356",
    folder,
    changes: [clearsTheVote(`    if (this.role !== "follower") this.round++;`)],
  },
  {
    name: "lonely-leader-forgets-its-vote",
    lab: "2a",
    sin: "A leader that hears from no majority steps down, and may then vote for another candidate of the term that it led.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.1, §5.2",
    report: "microsoft/CCF#8094",
    folder,
    changes: [
      {
        find: `nowMs - LONELY_MS) return this.follow(undefined);`,
        replace: `nowMs - LONELY_MS) {
      this.votedFor = undefined;
      return this.follow(undefined);
    }`,
      },
    ],
  },
  {
    name: "candidate-without-its-own-vote",
    lab: "2a",
    sin: "A candidate counts itself, but doesn't note its vote: it may vote for another in the same term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    report: "vesoft-inc/nebula#3415",
    folder,
    changes: [{ find: `    this.votedFor = this.me;`, replace: `    this.votedFor = undefined;` }],
  },
  {
    name: "refused-pre-vote-teaches-no-term",
    lab: "2b",
    sin: "One that asks for pre-votes in a term that is over isn't told, and asks for the same term again and again.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Ongaro's thesis §9.6",
    report: "etcd-io/etcd#8243, databendlabs/openraft#1796",
    folder,
    changes: [
      {
        find: `    if (reply === undefined || this.isKilled) return;
    if (reply.term > this.term) return this.enter(reply.term);
    if (reply.granted`,
        replace: `    if (reply === undefined || this.isKilled) return;
    if (reply.term > this.term && args.isPoll) return;
    if (reply.term > this.term) return this.enter(reply.term);
    if (reply.granted`,
      },
    ],
  },
  {
    name: "follower-reads-what-it-has",
    lab: "3a",
    sin: "A follower that has heard its leader lately answers reads from its own state, without asking how far to apply.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "eBay/NuRaft#170, apache/ratis#1296",
    folder,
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
    sin: "A server learns how far it must apply before it may read, and reads at once.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "deventlab/d-engine#381",
    folder,
    changes: [{ file: "server.ts", find: `if (this.applied < index) await`, replace: `if (this.applied < 0) await` }],
  },
  {
    name: "snapshot-empties-the-log",
    lab: "2d",
    sin: "An installed snapshot removes the whole log, also entries after it that were acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6)",
    report: "camunda/camunda#6092, etcd-io/etcd#1763",
    folder,
    changes: [
      {
        find: `    const hasIt = index <= this.lastIndex && this.termAt(index) === term;
    this.log = [{ term, command: null }, ...(hasIt ? this.log.slice(index + 1 - this.firstIndex) : [])];`,
        replace: `    this.log = [{ term, command: null }];`,
      },
    ],
  },
  {
    name: "reads-wait-for-a-write",
    lab: "3a",
    sin: "A new leader answers no read before it has committed an entry, and starts none itself. Without writes, reads never end.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "deventlab/d-engine#238, restatedev/restate#2950",
    folder,
    changes: [
      {
        file: "server.ts",
        find: `      this.raft.start({ op: "nothing", key: "", value: "", clerk: "", number: 0 });\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "old-leader-heard-after-a-vote",
    lab: "2a",
    sin: "A server that has voted in a new term, and hasn't heard from its leader yet, goes back when the old leader calls.",
    rule: "terms-only-grow",
    source: "Raft §5.1",
    report: "vesoft-inc/nebula#2405",
    folder,
    changes: [
      {
        find: `    if (args.term < this.term) return refusal;`,
        replace: `    const hasLeader = this.role !== "follower" || this.leaderId !== undefined;
    if (args.term < this.term && hasLeader) return refusal;`,
      },
      { find: `    if (term > this.term) this.enter(term);`, replace: `    if (term !== this.term) this.enter(term);` },
    ],
  },
  {
    name: "lost-candidate-never-taken-back",
    lab: "2b",
    sin: "A leader ignores a follower in a higher term. Nobody votes for that follower either, and it gets no entries any more.",
    rule: "leader-steps-down",
    source: "Raft §5.1, Ongaro's thesis §4.2.3",
    report: "etcd-io/etcd#5468, tikv/raft-rs#84",
    folder,
    changes: [
      {
        find: `    if (reply.term > this.term) return this.enter(reply.term);
    this.confirm(peer, sentAtMs);
    if (reply.success)`,
        replace: `    if (reply.term > this.term) return;
    this.confirm(peer, sentAtMs);
    if (reply.success)`,
      },
    ],
  },
  {
    name: "read-index-noted-too-early",
    lab: "3a",
    sin: "A new leader waits for its first commit before it answers a read, but names the commit index from before that.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "tikv/tikv#9239",
    folder,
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
    sin: "Answers to heartbeats name the read that they confirm. A read that is repeated has the same name, so old answers confirm it, and all reads before it.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "etcd-io/etcd#20418, antflydb/antfly#599",
    folder,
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
        find: `      ...{ entries, leaderCommit: this.committed },`,
        replace: `      ...{ entries, leaderCommit: this.committed, read: this.reads.at(-1)?.name },`,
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
  {
    name: "own-write-given-up-and-left-out",
    lab: "3a",
    sin: "A server executes its own writes where it answers them. It gives one up, another leader commits it, and this server leaves it out.",
    rule: "state-from-the-log-alone",
    source: "Raft §8",
    report: "ArcadeData/arcadedb#4790",
    folder,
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
  {
    name: "refused-write-becomes-a-new-one",
    lab: "3a",
    sin: "A clerk that is refused sends its write again as a new one. But a deposed leader refuses writes that may still be committed.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2095, vesoft-inc/nebula#3880",
    folder,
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
    name: "removed-entries-stay-in-the-cache",
    lab: "2b",
    sin: "Entries are sent from a cache. It still has those that were cut off, and as leader this server sends them in place of its own.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3",
    report: "cockroachdb/cockroach#63302",
    folder,
    changes: [
      {
        find: `  private firstIndex = 0;`,
        replace: `  private firstIndex = 0;\n  private readonly cache = new Map<number, Entry>();`,
      },
      {
        find: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);`,
        replace: `    const own = this.log.slice(prevLogIndex + 1 - this.firstIndex);
    const entries = own.map((entry, i) => this.cache.get(prevLogIndex + 1 + i) ?? entry);`,
      },
      {
        find: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
        replace: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));
    for (const [i, entry] of entries.entries()) this.cache.set(from + i, entry);`,
      },
    ],
  },
];
