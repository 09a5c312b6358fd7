/**
 * Tracks where a Go server's goroutines wait, and which of them holds each lock, from the notes that an instrumented
 * build reports. From its output, a report explains what a server was blocked on.
 *
 * A probe is the number of an operation in the source. The line `7 +3 timer` says that wait 3 has blocked at probe 7,
 * for a timer, and `7 -3` says that it has ended. A wait that ends without blocking isn't reported.
 *
 * If a program takes a lock in a way that has no note, such as `TryLock`, the lock's holder isn't named.
 */
import type { GoProbe } from "./program";

/** A call of a function that may take a lock. */
interface LockingCall {
  /**
   * The line of its latest `return`, `break` or `continue`, or of its closing brace. 0 if it has passed none since it
   * locked.
   */
  exit: number;
}

/** The last time that a lock was taken. */
interface LockHold {
  probe: number;
  atUs: number;
  goroutine: number;
  call: LockingCall | undefined;
  /** The goroutine's outermost call. Once that has ended, another goroutine may have the same number. */
  root: LockingCall | undefined;
}

interface GoroutineWait {
  probe: number;
  goroutine: number;
  /** The address of the lock that the goroutine will hold afterward, or 0. */
  lock: number;
  /** The realm's number for the RPC. */
  rpc?: number;
  /** Set once the wait is known to block. */
  id?: number;
  /** What the wait is for, as it was last reported. */
  reason?: string;
}

export class Waits {
  /**
   * Each goroutine's unfinished waits, outermost first. There are several only while it evaluates the operands of one.
   */
  private readonly open = new Map<number, GoroutineWait[]>();
  /** The waits that the running goroutine has begun. They may still end without blocking. */
  private fresh: GoroutineWait[] = [];
  /** The waits that are blocked at a lock. */
  private readonly queued = new Set<GoroutineWait>();
  private readonly calls = new Map<number, LockingCall[]>();
  private readonly holds = new Map<number, LockHold>();
  private lastId = 0;

  constructor(
    private readonly probes: readonly (GoProbe | undefined)[],
    private readonly report: (line: string) => void,
  ) {}

  /**
   * Records that a goroutine starts an operation that may block. `lock` is the address of the lock that it takes, or 0.
   */
  begin(goroutine: number, probe: number, lock: number): void {
    const wait = { probe, goroutine, lock };
    this.fresh.push(wait);
    push(this.open, goroutine, wait);
  }

  /** Notes that the running goroutine has sent an RPC. */
  recordSend(rpc: number): void {
    const wait = this.fresh.at(-1);
    if (wait !== undefined) wait.rpc ??= rpc;
  }

  /**
   * Records that a goroutine's operation has finished. If the operation took a lock, the goroutine becomes its holder.
   */
  end(goroutine: number, probe: number, atUs: number): void {
    if (!this.open.get(goroutine)?.some((each) => each.probe === probe)) return;
    // An inner wait is still open only if it ended in a panic.
    let wait: GoroutineWait;
    do {
      wait = pop(this.open, goroutine)!;
      this.close(wait);
    } while (wait.probe !== probe);
    if (wait.lock === 0) return;
    const calls = this.calls.get(goroutine) ?? [];
    const call = calls.at(-1);
    if (call !== undefined) call.exit = 0;
    // Several goroutines may hold a read lock.
    if (this.probes[probe]?.waitsFor === "shared lock") this.holds.delete(wait.lock);
    else this.holds.set(wait.lock, { probe, atUs, goroutine, call, root: calls[0] });
  }

  /**
   * Records that a goroutine calls a function that may take a lock. `exit` records each jump in that call, and `leave`
   * its end.
   */
  enter(goroutine: number): void {
    push(this.calls, goroutine, { exit: 0 });
  }

  exit(goroutine: number, line: number): void {
    const call = this.calls.get(goroutine)?.at(-1);
    if (call !== undefined) call.exit = line;
  }

  leave(goroutine: number): void {
    pop(this.calls, goroutine);
  }

  /** Reports the fresh waits, because their goroutine has stopped running. */
  block(): void {
    if (this.fresh.length === 0) return;
    for (const wait of this.fresh) {
      wait.id = ++this.lastId;
      if (this.probes[wait.probe]?.waitsFor?.endsWith("lock")) this.queued.add(wait);
      this.announce(wait);
    }
    this.fresh = [];
  }

  /** Reports a wait for a lock again if its holder has changed, or now waits elsewhere. */
  endTurn(): void {
    this.block();
    for (const wait of this.queued) this.announce(wait);
  }

  private close(wait: GoroutineWait): void {
    if (wait.id !== undefined) {
      this.queued.delete(wait);
      this.report(`${wait.probe} -${wait.id}`);
    } else if (this.fresh.at(-1) === wait) this.fresh.pop();
    else this.fresh.splice(this.fresh.indexOf(wait), 1);
  }

  private announce(wait: GoroutineWait): void {
    const reason = this.reasonOf(wait);
    if (reason !== wait.reason) {
      wait.reason = reason;
      this.report(`${wait.probe} +${wait.id} ${reason}`.trim());
    }
  }

  /**
   * Returns what a wait is for, such as `timer` or `reply 12`. For a lock with a known holder, it is `lock` and four
   * numbers: the holder's own wait (0 if the holder has ended), the probe and the time at which it locked, and the line
   * of its latest exit.
   */
  private reasonOf(wait: GoroutineWait): string {
    const waitsFor = this.probes[wait.probe]?.waitsFor ?? "";
    if (waitsFor === "reply") return wait.rpc === undefined ? "" : `reply ${wait.rpc}`;
    if (!this.queued.has(wait)) return waitsFor;
    const hold = this.holds.get(wait.lock);
    if (hold?.root === undefined) return "lock";
    const hasEnded = this.calls.get(hold.goroutine)?.[0] !== hold.root;
    const holderWait = hasEnded ? 0 : this.open.get(hold.goroutine)?.at(-1)?.id;
    return holderWait === undefined ? "lock" : `lock ${holderWait} ${hold.probe} ${hold.atUs} ${hold.call!.exit}`;
  }
}

function push<Item>(stacks: Map<number, Item[]>, goroutine: number, item: Item): void {
  const stack = stacks.get(goroutine);
  if (stack === undefined) stacks.set(goroutine, [item]);
  else stack.push(item);
}

function pop<Item>(stacks: Map<number, Item[]>, goroutine: number): Item | undefined {
  return stacks.get(goroutine)?.pop();
}
