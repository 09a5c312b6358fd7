import type { Persister } from "raftlab";
import { Log, type LogImage } from "./log";

interface Saved {
  term: number;
  votedFor: number | null;
  log: LogImage;
}

export class DurableState {
  readonly log = new Log();
  #term = 0;
  #votedFor: number | null = null;

  constructor(private readonly persister: Persister) {
    const text = persister.readRaftState();
    if (text !== undefined) this.#load(JSON.parse(text) as Saved);
  }

  get term(): number {
    return this.#term;
  }

  get snapshot(): string {
    return this.persister.readSnapshot() ?? "";
  }

  canVoteFor(candidate: number): boolean {
    return this.#votedFor === null || this.#votedFor === candidate;
  }

  enterTerm(term: number): void {
    this.#term = term;
    this.#votedFor = null;
    this.save();
  }

  recordVote(candidate: number): void {
    this.#votedFor = candidate;
    this.save();
  }

  storeSnapshot(index: number, term: number, data: string): void {
    this.log.compact(index, term);
    this.persister.save(this.#serialize(), data);
  }

  save(): void {
    this.persister.save(this.#serialize());
  }

  #serialize(): string {
    const saved: Saved = { term: this.#term, votedFor: this.#votedFor, log: this.log.toImage() };
    return JSON.stringify(saved);
  }

  #load(saved: Saved): void {
    this.#term = saved.term;
    this.#votedFor = saved.votedFor;
    this.log.restore(saved.log);
  }
}
