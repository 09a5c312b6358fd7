import type { Peer } from "raftlab";
import type { Applier } from "./applier";
import type { AppendEntriesArgs, InstallSnapshotArgs } from "./messages";
import type { DurableState } from "./storage";
import { Timer } from "./timer";

const HEARTBEAT_MS = 100;

export interface Leadership {
  readonly id: number;
  readonly term: number;
  readonly state: DurableState;
  readonly applier: Applier;
  onTerm(term: number): void;
  onProgress(): void;
}

export class Replicator {
  #nextIndex: number;
  #matchIndex = 0;
  #waiting = false;
  #stopped = false;
  readonly #heartbeat = new Timer(
    () => HEARTBEAT_MS,
    () => this.send(),
  );

  constructor(
    private readonly peer: Peer,
    private readonly leader: Leadership,
  ) {
    this.#nextIndex = leader.state.log.lastIndex + 1;
  }

  get matchIndex(): number {
    return this.#matchIndex;
  }

  get #isBehind(): boolean {
    return this.#nextIndex <= this.leader.state.log.lastIndex;
  }

  get #needsSnapshot(): boolean {
    return this.#nextIndex <= this.leader.state.log.snapshotIndex;
  }

  send(): void {
    this.#heartbeat.restart();
    this.#waiting = true;
    void (this.#needsSnapshot ? this.#sendSnapshot() : this.#sendEntries());
  }

  nudge(): void {
    if (!this.#waiting && this.#isBehind) this.send();
  }

  stop(): void {
    this.#stopped = true;
    this.#heartbeat.stop();
  }

  #buildRequest(): AppendEntriesArgs {
    const { log } = this.leader.state;
    const prevLogIndex = this.#nextIndex - 1;
    return {
      term: this.leader.term,
      leaderId: this.leader.id,
      prevLogIndex,
      prevLogTerm: log.termAt(prevLogIndex),
      entries: log.entriesFrom(this.#nextIndex),
      leaderCommit: this.leader.applier.commitIndex,
    };
  }

  async #sendEntries(): Promise<void> {
    const args = this.#buildRequest();
    const reply = await this.peer.call("Raft.appendEntries", args);
    if (!reply || !this.#stillLeading(reply.term)) return;
    if (reply.success) this.#acknowledge(args.prevLogIndex + args.entries.length);
    else if (args.prevLogIndex === this.#nextIndex - 1) this.#backUp(reply.retryFrom ?? 1);
  }

  async #sendSnapshot(): Promise<void> {
    const { log, snapshot } = this.leader.state;
    const args: InstallSnapshotArgs = {
      term: this.leader.term,
      leaderId: this.leader.id,
      lastIncludedIndex: log.snapshotIndex,
      lastIncludedTerm: log.snapshotTerm,
      data: snapshot,
    };
    const reply = await this.peer.call("Raft.installSnapshot", args);
    if (reply && this.#stillLeading(reply.term)) this.#acknowledge(args.lastIncludedIndex);
  }

  #stillLeading(replyTerm: number): boolean {
    this.leader.onTerm(replyTerm);
    return !this.#stopped;
  }

  #acknowledge(index: number): void {
    if (index < this.#matchIndex) return;
    this.#matchIndex = index;
    this.#nextIndex = index + 1;
    this.#waiting = false;
    this.leader.onProgress();
    this.nudge();
  }

  #backUp(retryFrom: number): void {
    this.#nextIndex = Math.max(retryFrom, this.#matchIndex + 1);
    this.send();
  }
}
