/** Mutants whose clerks fail to find the leader. */
import type { Mutant } from "../change";

const NEXT = `      this.leader = (this.leader + 1) % this.servers.length;`;

export const clerk: readonly Mutant[] = [
  {
    name: "clerk-gives-up",
    lab: "3a",
    sin: "After twenty failed attempts, the clerk reports success.",
    rule: "clerk-tries-on",
    source: "docs/students/interface.md#clerks",
    changes: [{ file: "client.ts", find: NEXT, replace: `      if (tries === 20) return "";\n${NEXT}` }],
  },
  {
    name: "clerk-stays-with-one-server",
    lab: "3a",
    sin: "The clerk never tries another server.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    changes: [{ file: "client.ts", find: `${NEXT}\n`, replace: `` }],
  },
  {
    name: "clerk-stays-with-a-silent-server",
    lab: "3a",
    sin: "The clerk switches servers only after a wrong-leader reply, so it retries a silent server forever.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    changes: [
      {
        file: "client.ts",
        find: NEXT,
        replace: `      if (reply !== undefined) this.leader = (this.leader + 1) % this.servers.length;`,
      },
    ],
  },
  {
    name: "silence-is-success",
    lab: "3a",
    sin: "The clerk treats a call that gets no reply as a success.",
    rule: "clerk-tries-on",
    source: "docs/students/interface.md#rpc",
    changes: [
      {
        file: "client.ts",
        find: `      if (reply?.status === "ok") return reply.value!;`,
        replace: `      if (reply === undefined || reply.status === "ok") return reply?.value ?? "";`,
      },
    ],
  },
  {
    name: "any-reply-is-success",
    lab: "3a",
    sin: "The clerk treats any reply as success, even a wrong-leader reply.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    changes: [
      {
        file: "client.ts",
        find: `      if (reply?.status === "ok") return reply.value!;`,
        replace: `      if (reply !== undefined) return reply.value ?? "";`,
      },
    ],
  },
  // Five servers. The leader S0 and S1 are cut off from the others, but the clerk can reach all. S0 steps down, the
  // clerk tries S1, and S1 redirects it to S0, forever.
  {
    name: "clerk-follows-hints-in-a-circle",
    lab: "3a",
    sin: "A clerk always follows a server's hint about the last leader, so it may never try the other servers.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    report: "rqlite/rqlite#2616",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  lastLeader: number | undefined;`,
      },
      {
        find: `    this.follow(leaderId);`,
        replace: `    this.lastLeader = leaderId;
    this.follow(leaderId);`,
      },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";
    this.lastLeader = undefined;`,
      },
      {
        file: "server.ts",
        find: `  value?: string;`,
        replace: `  value?: string;
  hint?: number | undefined;`,
      },
      {
        file: "server.ts",
        find: `if (!isLeader) return {};`,
        replace: `if (!isLeader) return { hint: this.raft.lastLeader };`,
      },
      {
        file: "client.ts",
        find: `  private leader = 0;`,
        replace: `  private leader = 0;
  private hint: number | undefined;`,
      },
      {
        file: "client.ts",
        find: `this.leader = (this.leader + 1)`,
        replace: `this.leader = this.hint ?? (this.leader + 1)`,
      },
      {
        file: "client.ts",
        find: `    return (await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]))?.value;`,
        replace: `    const answer = await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]);
    this.hint = answer?.hint;
    return answer?.value;`,
      },
    ],
  },
  // S0 accepts a put while it is cut off, and steps down. S1 leads for a while and replaces the entry, but the clerk
  // can't reach S1. Then S0 is elected again, and answers every retry with the cached failure.
  {
    name: "retry-cache-remembers-failures",
    lab: "3a",
    sin: "A server answers retries with the cached outcome of the first attempt, even if that attempt failed.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    report: "apache/ratis#1339",
    folder: "variants/flusher",
    changes: [
      {
        file: "server.ts",
        find: `  private noopTerm = 0;`,
        replace: `  private noopTerm = 0;\n  private readonly attempts = new Map<string, { seq: number; outcome: Promise<boolean> }>();`,
      },
      {
        file: "server.ts",
        find: `    if (!this.raft.start(write).isLeader) return { ok: false };
    return { ok: await this.waitUntil(() => this.wasExecuted(write)) };`,
        replace: `    const attempt = this.attempts.get(write.clerk);
    if (attempt?.seq === write.seq) return { ok: await attempt.outcome };
    if (!this.raft.start(write).isLeader) return { ok: false };
    const outcome = this.waitUntil(() => this.wasExecuted(write));
    this.attempts.set(write.clerk, { seq: write.seq, outcome });
    return { ok: await outcome };`,
      },
    ],
  },
];
