/** Correct Multi-Paxos programs that differ from the reference. No test may fail them, and the diagnosis must find nothing. */
import type { Variant } from "../change";

export const variants: readonly Variant[] = [
  { name: "reference", way: "The reference itself.", changes: [] },
  {
    name: "lease",
    way:
      "While a server hears its leader, it makes no promise to another server. So a server that only missed a few " +
      "heartbeats can't take over.",
    changes: [
      { find: "  private nextSlot = 1;", replace: "  private nextSlot = 1;\n  private heardLeaderMs = -Infinity;" },
      {
        find: "    if (ballot <= this.promised || this.killed) return { promised: this.promised };",
        replace: `    const hasLease = Date.now() - this.heardLeaderMs < ELECTION_TIMEOUT_MIN_MS;
    if (ballot <= this.promised || this.killed || hasLease) return { promised: this.promised };`,
      },
      {
        find: "    else this.resetElectionTimer();\n    return true;",
        replace: "    else this.resetElectionTimer();\n    this.heardLeaderMs = Date.now();\n    return true;",
      },
    ],
  },
  {
    name: "no-op-first",
    way:
      "A new leader proposes a no-op after the commands that it has taken over, as some systems do to learn what is " +
      "decided.",
    changes: [
      {
        find: "    this.nextSlot = last + 1;\n",
        replace: "    this.nextSlot = last + 1;\n    this.propose(this.nextSlot, NO_OP);\n",
      },
    ],
  },
  {
    name: "one-message-at-a-time",
    way: "A leader has one proposal in flight to each peer. Later ones wait for the reply or for the next heartbeat.",
    changes: [
      {
        find: "  private nextSlot = 1;",
        replace: "  private nextSlot = 1;\n  private readonly busy = new Set<number>();",
      },
      {
        find: "    for (const peer of this.others()) void this.sendProposals(peer, [slot]);",
        replace:
          "    for (const peer of this.others()) if (!this.busy.has(peer)) void this.sendProposals(peer, [slot]);",
      },
      {
        find: `    const reply = (await this.peers[peer].call("Replica.accept", args)) as Reply | undefined;`,
        replace: `    this.busy.add(peer);
    const reply = (await this.peers[peer].call("Replica.accept", args)) as Reply | undefined;
    this.busy.delete(peer);`,
      },
    ],
  },
  {
    name: "batching",
    way: "A leader collects commands for 5 ms, and proposes them together.",
    changes: [
      { find: "  private nextSlot = 1;", replace: "  private nextSlot = 1;\n  private batch: number[] = [];" },
      {
        find: "    for (const peer of this.others()) void this.sendProposals(peer, [slot]);",
        replace: `    this.batch.push(slot);
    if (this.batch.length === 1) setTimeout(() => this.sendBatch(), 5);`,
      },
      {
        find: "  /** The term is the ballot",
        replace: `  private sendBatch(): void {
    const slots = this.batch.filter((slot) => this.acceptors.has(slot));
    this.batch = [];
    if (this.killed || !this.isLeader || slots.length === 0) return;
    for (const peer of this.others()) void this.sendProposals(peer, slots);
  }

  /** The term is the ballot`,
      },
    ],
  },
  {
    name: "promises-again",
    way:
      "An acceptor repeats its promise when it is asked for the same ballot again. This is safe, because no two " +
      "servers share a ballot.",
    changes: [
      {
        find: "if (ballot <= this.promised || this.killed) return",
        replace: "if (ballot < this.promised || this.killed) return",
      },
    ],
  },
  {
    name: "ballots-as-terms",
    way:
      "Two servers may choose the same ballot. An acceptor promises each ballot only once, so at most one of them gets " +
      "a majority.",
    changes: [
      { find: "    while (ballot % this.peers.length !== this.me) ballot++;\n", replace: "" },
      { find: "let ballot =", replace: "const ballot =" },
    ],
  },
  {
    name: "decisions-told-at-once",
    way: "A leader announces decisions immediately instead of with its next heartbeat.",
    changes: [
      {
        find: "    for (const slot of slots) this.acceptors.get(slot)?.add(peer);\n    this.countAcceptors();",
        replace: `    for (const slot of slots) this.acceptors.get(slot)?.add(peer);
    const before = this.decided;
    this.countAcceptors();
    if (this.decided > before) for (const each of this.others()) void this.sendProposals(each, []);`,
      },
    ],
  },
  {
    name: "one-way-answers",
    way: "Promises and acceptances are sent as separate calls, and handlers return nothing.",
    changes: [
      {
        find: `    const reply = (await this.peers[peer].call("Replica.prepare", args)) as PrepareReply | undefined;
    if (reply === undefined || this.killed) return;`,
        replace: `    const reply = await this.ask<PrepareReply>(peer, "Replica.prepareOneWay", args);
    if (reply === undefined || this.killed) return;`,
      },
      {
        find: `    const reply = (await this.peers[peer].call("Replica.accept", args)) as Reply | undefined;`,
        replace: `    const reply = await this.ask<Reply>(peer, "Replica.acceptOneWay", args);`,
      },
      {
        find: "  private nextSlot = 1;",
        replace:
          "  private nextSlot = 1;\n  private lastAsked = Date.now() * 1000; // avoids reusing ids from before a restart\n  private readonly asked = new Map<number, (reply: unknown) => void>();",
      },
      {
        find: "  // ---- the disk ----",
        replace: `  private ask<T>(peer: number, method: string, args: object): Promise<T | undefined> {
    const id = ++this.lastAsked;
    void this.peers[peer].call(method, { id, from: this.me, args });
    return new Promise((resolve) => {
      this.asked.set(id, resolve as (reply: unknown) => void);
      setTimeout(() => {
        this.asked.delete(id);
        resolve(undefined);
      }, 1_000);
    });
  }

  prepareOneWay({ id, from, args }: { id: number; from: number; args: PrepareArgs }): void {
    void this.peers[from].call("Replica.answered", { id, reply: this.prepare(args) });
  }

  acceptOneWay({ id, from, args }: { id: number; from: number; args: AcceptArgs }): void {
    void this.peers[from].call("Replica.answered", { id, reply: this.accept(args) });
  }

  answered({ id, reply }: { id: number; reply: unknown }): void {
    this.asked.get(id)?.(reply);
    this.asked.delete(id);
  }

  // ---- the disk ----`,
      },
    ],
  },
];
