import { Disk } from "./disk";
import type { NodeId } from "../trace/event";
import { Process } from "./process";

/** The state of one server that the host can see from outside its realm. */
export class Server extends Process {
  killed = false;
  /** When its latest pause ended, or -1. */
  resumedAtUs = -1;

  /** The latest result of `getState` since the last boot. */
  term = 0;
  isLeader = false;
  /** The terms that the server has led, including those before a crash. */
  readonly termsLed = new Set<number>();
  /** The highest index applied since the last boot, as an entry or in a snapshot, or 0. */
  applied = 0;
  /** The highest index applied before the last crash. */
  appliedBefore = 0;
  /** The highest index restored from a snapshot since the last boot, either from disk or through Raft, or 0. */
  restored = 0;
  /** The commands applied since the last boot, as JSON, by index. */
  readonly commands = new Map<number, string>();

  constructor(
    id: NodeId,
    readonly disk = new Disk(),
  ) {
    super(id);
  }

  /** Notes a result of `getState`. */
  setState(term: number, isLeader: boolean): void {
    this.term = term;
    this.isLeader = isLeader;
    if (isLeader) this.termsLed.add(term);
  }

  override clear(): void {
    super.clear();
    this.appliedBefore = Math.max(this.appliedBefore, this.applied);
    this.term = 0;
    this.isLeader = false;
    this.applied = 0;
    this.restored = 0;
    this.commands.clear();
  }
}
