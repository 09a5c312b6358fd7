/**
 * The source of the control program, which the kit runs to check that this machine gives the same trace as every other.
 * Its servers count each other's calls. It isn't Raft, but it uses the same features as a submission: multiple files,
 * timers, promises, random numbers, RPCs, the disk and the console.
 */

const COUNTER = `import type { Persister } from "raftlab";

export class Counter {
  private count: number;

  constructor(private readonly disk: Persister) {
    this.count = Number(disk.readRaftState() ?? 0);
  }

  add(amount: number): number {
    this.count += amount;
    this.disk.save(String(this.count));
    return this.count;
  }
}
`;

const SERVER = `import { sleep, type Peer, type Persister } from "raftlab";
import { Counter } from "./counter";

export class Raft {
  private readonly counter: Counter;

  constructor(private readonly others: readonly Peer[], self: number, disk: Persister) {
    this.counter = new Counter(disk);
    void this.callForEver((self + 1) % others.length);
  }

  add({ amount }: { amount: number }): { count: number } {
    return { count: this.counter.add(amount) };
  }

  start() { return { index: 0, term: 0, isLeader: false }; }
  getState() { return { term: 0, isLeader: false }; }
  kill() {}

  private async callForEver(next: number): Promise<never> {
    for (;;) {
      await sleep(20 + Math.random() * 20);
      const answered = this.others[next].call<{ count: number }>("Raft.add", { amount: next + 1 });
      const answer = await Promise.race([answered, sleep(50)]);
      console.log(Date.now(), answer?.count ?? "no answer", typeof new Error().stack);
    }
  }
}
`;

export const CONTROL_FILES: Readonly<Record<string, string>> = { "raft.ts": SERVER, "counter.ts": COUNTER };

/** The protocol that the control program is compiled for, regardless of the course's dialect. */
export const CONTROL_PROTOCOL = "raft";

/**
 * The hash of the control run's trace on every machine. It changes only with the program, the scenario or the
 * simulator.
 */
export const CONTROL_TRACE_HASH = "b33fd405a94800ac0b78fb0d9d32653623d0af48d3075d7d21963abc5058a538";
