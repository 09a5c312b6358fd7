/**
 * Decides when the servers' timers fire in a run that plays an explicit list of steps, such as a counterexample. A
 * server is paused when one of its timers comes due and no step has asked for it. As after any pause, it later reads
 * the messages that were waiting, and its overdue timers fire before any further message arrives.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { Host } from "../../engine/cluster/host";
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { TimerStep } from "../../engine/trace/steps";
import { effectOf, isAwaitedBy, isSpontaneous } from "../../engine/trace/timer-effects";
import { isTrigger } from "../../engine/trace/turns";

export class Timers {
  /** The server that has resumed, and has yet to run its overdue timers. */
  resumed: NodeId | undefined;
  /**
   * For each node, the effects of each turn (its handling of one event) that it has taken by itself, as when a timer
   * fires, since its last input. A timer step claims the turns up to the effect that it waits for.
   */
  private readonly unclaimed = new Map<NodeId, TraceEvent[][]>();
  private scannedCount = 0;

  /** @param pausable the servers that the lab part may pause. The timers of all other nodes run freely. */
  constructor(
    private readonly cluster: ClusterEngine,
    private readonly host: Host,
    private readonly pausable: readonly NodeId[],
  ) {
    this.allowOnly([]);
  }

  /** Lets the timers of these nodes fire. Every other pausable server is paused when its next timer comes due. */
  allowOnly(nodes: readonly NodeId[]): void {
    for (const id of this.pausable) this.host.servers[id].pausesAtTimer = !nodes.includes(id);
  }

  /** Lets time pass, and with it everything that is due now. */
  pass(us: number): Promise<void> {
    return this.cluster.waitUpTo(us / 1_000, () => false);
  }

  /** Fires the overdue timers of the server that has resumed last. */
  async fireOverdueTimers(): Promise<void> {
    if (this.resumed === undefined) return;
    this.host.fireOverdue(this.resumed);
    this.resumed = undefined;
    await this.pass(0);
    this.allowOnly([]);
  }

  /** Waits until a node can get an input that arrives no earlier than `fromUs`. No two inputs are simultaneous. */
  async waitUntilReadyForInput(node: NodeId, fromUs = 0): Promise<void> {
    const { cluster, host } = this;
    if (this.resumed !== undefined && (this.resumed !== node || fromUs > cluster.nowUs)) await this.fireOverdueTimers();
    await this.pass(Math.max(1, fromUs - cluster.nowUs));
    if (!host.process(node).paused) return;
    host.resumeInputs(node);
    this.resumed = node;
    this.allowOnly([node]);
    await this.pass(0);
  }

  /** Lets the timers of these nodes run for `us`, or until `isOver`. */
  async run(nodes: readonly NodeId[], us: number, isOver = (): boolean => false): Promise<void> {
    await this.fireOverdueTimers();
    if (isOver()) return;
    this.allowOnly(nodes);
    for (const id of nodes) if (this.pausable.includes(id)) this.cluster.resume(id);
    await this.cluster.waitUpTo(us / 1_000, isOver);
    this.allowOnly([]);
  }

  /** Whether a node has already done what a step waits for. */
  hasDone(step: TimerStep): boolean {
    return this.countTurnsUpToEffect(step) > 0;
  }

  /** Returns a node's effects up to the turn that a step waits for. No later step can claim them. */
  claim(step: TimerStep): TraceEvent[] {
    const count = this.countTurnsUpToEffect(step);
    return this.unclaimed.get(step.node)?.splice(0, count).flat() ?? [];
  }

  /**
   * Returns how many of the node's unclaimed turns it takes to reach the effect that a step waits for, or 0 if that
   * hasn't happened.
   */
  private countTurnsUpToEffect(step: TimerStep): number {
    const events = this.cluster.events!;
    for (; this.scannedCount < events.length; this.scannedCount++) this.trackEvent(events[this.scannedCount]);
    const turns = this.unclaimed.get(step.node) ?? [];
    return turns.findIndex((effects) => effects.some((event) => isAwaitedBy(step, event))) + 1;
  }

  private trackEvent(event: TraceEvent): void {
    const turns = getOrInsert(this.unclaimed, serverOf(event), () => []);
    if (effectOf(event) !== undefined) turns.at(-1)?.push(event);
    if (!isTrigger(event)) return;
    // An input discards the unclaimed turns. A timer begins a new turn, unless the last one is still empty.
    if (!isSpontaneous(event)) turns.length = 0;
    else if (turns.at(-1)?.length !== 0) turns.push([]);
  }
}
