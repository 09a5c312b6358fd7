import { Disk } from "./disk";
import type { NodeId } from "../trace/event";
import { Process } from "./process";

/** What the host knows about one server from outside its realm. */
export class Server extends Process {
  killed = false;

  /** What `getState` said last, in this incarnation. */
  term = 0;
  isLeader = false;
  /** Highest index applied in this incarnation, by entries or by a snapshot; 0 for none. */
  applied = 0;
  /** Highest index applied in any incarnation before. */
  appliedBefore = 0;
  /** Highest index that came to this incarnation by a snapshot, read at its boot or handed up; 0 for none. */
  restored = 0;
  /** The entries that it applied in this incarnation, as JSON, by index. */
  readonly commands = new Map<number, string>();

  constructor(
    id: NodeId,
    readonly disk = new Disk(),
  ) {
    super(id);
  }

  /** Forgets all that a crash takes: everything but the disk. */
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
