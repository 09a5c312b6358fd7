/**
 * Explains a server whose threads wait for a lock that is never released: which thread took it, and why that thread
 * still holds it. It works on the recording of a failed run's replay.
 *
 * A `Wait` is a blocked thread, and its `object` says what it waits for, such as `reply 5`, `timer` or `lock …`. A
 * probe is an instrumented place in the source. The readers of an `RWMutex` aren't known.
 */
import type { Probe } from "../../engine/runtime/program";
import { serverOf, type NodeId } from "../../engine/trace/event";
import { languageOfFile } from "../../submission/languages";
import type { AnnotatedHit } from "../annotated-hit";
import type { LoggedTurn } from "../replay/logged-turns";
import type { SourceLine } from "../replay/ran-line";
import { endOf, type Recording } from "../replay/recording";
import { isKind } from "../search-lists";
import { NodeActivity, type Wait } from "./node-activity";
import { blockingCallers } from "./waits";

/**
 * A lock that has been held for less time may still be released. The run may simply have ended at a short deadline,
 * such as one election timeout.
 */
const HELD_US = 250_000;
/** The same, if the holder waits for a reply or a timer, which ends by itself. */
const HELD_WAITING_US = 1_000_000;

/** The most calls to follow from a wait up to the function that took the lock. */
const CALLS_MAX = 3;

/** What `Inspected.probed` says about the holder of a lock. */
interface LockHolder {
  /** The thread that waits for the lock. */
  waiter: Wait;
  /** Undefined if the holder has ended. */
  holder: Wait | undefined;
  /** The place where the holder took the lock. `atUs` is the time. */
  taken: Probe;
  atUs: number;
  /**
   * The last `return`, `break`, `continue` or closing brace that the holder has passed in the function that took the
   * lock.
   */
  exit: SourceLine | undefined;
}

/**
 * Returns the line that is to blame for a lock still being held at event `n`, with a remark about it. One of the
 * `others` counts only if its holder's wait can't end by itself.
 */
export function findHeldLock(
  run: Recording,
  suspects: readonly NodeId[],
  others: readonly NodeId[],
  n: number,
): AnnotatedHit | undefined {
  if (!languageOfFile(run.code.probes?.[0]?.file ?? "")?.hasThreads) return undefined;
  for (const node of new Set([...suspects, ...others])) {
    const culprit = findHeldLockOn(run, node, n, suspects.includes(node));
    if (culprit !== undefined) return culprit;
  }
  return undefined;
}

/**
 * If the recording ends early, a lock that it shows as held counts as still held, unless the node has since sent a
 * message or crashed.
 */
function findHeldLockOn(run: Recording, node: NodeId, n: number, isSuspect: boolean): AnnotatedHit | undefined {
  const turn = run.lastTurn(node, n);
  if (turn === undefined) return undefined;
  const activity = new NodeActivity(run, node, 0, Math.min(n, turn.effects.at(-1)?.n ?? turn.n));
  const later = run.events.slice(activity.to + 1, n + 1).filter((event) => serverOf(event) === node);
  const hasSentMessage = later.some(isKind("send", "answer"));
  const isNodeGone = [...activity.eventsSinceBoot, ...later].some(
    ({ kind }) => kind === "crash" || (kind === "kill" && !isSuspect),
  );
  const holds = hasSentMessage || isNodeGone ? [] : findLockHolders(activity);
  const isRecordingIncomplete = later.some((each) => each.kind === "pause" || run.lines.turnAt(each.n)?.isLost);
  const heldUntilUs = run.events[isRecordingIncomplete ? activity.to : n].atUs;
  const oldest = holds.find((hold) => {
    const heldUs = heldUntilUs - hold.atUs;
    return endsByItself(activity, lastInChain(hold, holds))
      ? isSuspect && heldUs >= HELD_WAITING_US
      : heldUs >= HELD_US;
  });
  return oldest && annotateHolder(activity, lastInChain(oldest, holds));
}

function endsByItself(activity: NodeActivity, hold: LockHolder): boolean {
  const { holder, exit } = hold;
  return /^(reply|timer)/.test(holder?.object ?? "") && !(exit !== undefined && hasLeft(activity, hold, exit));
}

function findLockHolders(activity: NodeActivity): LockHolder[] {
  const waits = activity.openWaits();
  return waits.flatMap((waiter) => {
    // The numbers are: the id of the holder's own wait (0 if the holder has ended), the probe and the time at which it
    // took the lock, and the line of its last exit (0 if none).
    const [, id, probe, atUs, line] = /^lock (\d+) (\d+) (\d+) (\d+)$/.exec(waiter.object)?.map(Number) ?? [];
    const taken = activity.run.code.probes?.[probe];
    const holder = waits.find((each) => each.id === id);
    if (taken === undefined || (id !== 0 && holder === undefined)) return [];
    return { waiter, holder, taken, atUs, exit: line === 0 ? undefined : { file: taken.file, line } };
  });
}

/** A holder may itself wait for a lock. Follows such waits to their end, or until they would repeat. */
function lastInChain(first: LockHolder, all: readonly LockHolder[]): LockHolder {
  const chain = new Set([first]);
  for (const { holder } of chain) chain.add(all.find(({ waiter }) => waiter === holder) ?? first);
  return [...chain].at(-1)!;
}

function annotateHolder(activity: NodeActivity, hold: LockHolder): AnnotatedHit | undefined {
  const { waiter, holder, taken, atUs, exit } = hold;
  const lock = waiter.probe.text.replace(/\.R?Lock\(\)$/, "");
  const held = { lock, waiter, isSameThread: holder === waiter, taken, atUs };
  if (exit !== undefined && hasLeft(activity, hold, exit)) {
    const hit = activity.run.hitAtLine(turnOfExit(activity, hold), exit);
    return {
      ...hit,
      position: -1,
      note: { kind: "still-locked", lock },
      remark: { kind: "lock-left", ...held, exit },
    };
  }
  // The holder may be waiting for a thread that the tester has stalled.
  if (holder === undefined || holder.object === "lock") return undefined;
  const remark = { kind: "lock-held", ...held, holderWait: held.isSameThread ? undefined : holder } as const;
  const call = holder.object === "channel" ? undefined : findCallToWait(activity, holder.probe, taken);
  const note = { kind: call === undefined ? "waits-locked" : "calls-locked", lock } as const;
  // The call may be older than the wait that it led to.
  const { turn } = (call && activity.run.lastBefore(endOf(holder.turn), [call])) ?? holder;
  return { ...activity.run.hitAtLine(turn, call ?? holder.probe), note, remark };
}

/**
 * Whether the holder left the code that should have released the lock. A `return` that calls a function may not have
 * ended. A jump such as `continue` counts only if the same thread has come back around to lock again.
 */
function hasLeft({ structure }: NodeActivity, { waiter, holder, taken }: LockHolder, exit: SourceLine): boolean {
  if (holder === undefined) return true;
  if (!structure.hasControl(exit, "continue", "break", "goto")) return !structure.textAt(exit).includes("(");
  return holder === waiter && waiter.probe.file === taken.file && waiter.probe.line <= taken.line;
}

function turnOfExit(activity: NodeActivity, { waiter, atUs, exit }: LockHolder): LoggedTurn {
  const ranExit = (turn: LoggedTurn) =>
    activity.run.lines.linesOf(turn).some(({ file, line }) => file === exit!.file && line === exit!.line);
  const turns = activity.turns.filter((turn) => turn.atUs >= atUs);
  return turns.findLast(ranExit) ?? turns.at(-1) ?? waiter.turn;
}

/**
 * Returns a call that leads to a wait from the function that took the lock, if there is only one such path. A call in a
 * helper's loop comes first, because it should often have started a thread.
 */
function findCallToWait(activity: NodeActivity, wait: Probe, taken: Probe): Probe | undefined {
  const { structure } = activity;
  const isInLocker = (probe: Probe) => structure.ownFunctionOf(probe) === structure.ownFunctionOf(taken);
  const isInLoop = (probe: Probe) => structure.around(probe).some((each) => structure.isLoop(each));
  let paths = isInLocker(wait) ? [] : [[wait]];
  for (let calls = 0; calls < CALLS_MAX; calls++) {
    paths = paths.flatMap((path) => blockingCallers(activity, path[0]).map((caller) => [caller, ...path]));
    const own = paths.filter(([first]) => isInLocker(first) && first.line > taken.line);
    if (own.length > 0) return own.length === 1 ? (own[0].slice(1, -1).find(isInLoop) ?? own[0][0]) : undefined;
  }
  return undefined;
}
