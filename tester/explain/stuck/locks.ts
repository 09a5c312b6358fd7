/** Explains a server whose threads wait for a lock that is never released: who took it, and what kept it. */
import type { Probe } from "../../engine/realm/program";
import { secondsOf, serverOf, type NodeId } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import { languageOfFile } from "../../submission/languages";
import type { SourceLine } from "../replay/lines-that-ran";
import type { LoggedTurn } from "../replay/logged-turns";
import { placeOf, type AnnotatedStep, type Recording } from "../replay/recording";
import { Period, type Wait } from "./period";
import { blockingCallers } from "./waits";

/** A lock that has been held for less time may still be released. */
const KEPT_US = 1_000_000;

/** The most calls to follow from a wait up to the function that took the lock. */
const CALLS_MAX = 3;

/** What `Inspected.probed` says about the holder of a lock. */
interface LockHolder {
  waiter: Wait;
  /** Undefined if the holder has ended. */
  holder: Wait | undefined;
  taken: Probe;
  atUs: number;
  /**
   * The last `return`, `break`, `continue` or closing brace that the holder has passed in the function that took the
   * lock.
   */
  exit: SourceLine | undefined;
}

/** Returns the line that keeps a lock of one of these nodes at event `n`, with sentences about it. */
export function keptLock(run: Recording, nodes: readonly NodeId[], n: number): AnnotatedStep | undefined {
  if (!languageOfFile(run.code.probes?.[0]?.file ?? "")?.hasThreads) return undefined;
  return nodes.flatMap((node) => keptLockOf(run, node, n) ?? []).at(0);
}

/** If the recording ends early, a lock that it shows as kept still is, unless the node has spoken or crashed since. */
function keptLockOf(run: Recording, node: NodeId, n: number): AnnotatedStep | undefined {
  const turn = run.lastTurn(node, n);
  if (turn === undefined) return undefined;
  const period = new Period(run, node, 0, Math.min(n, turn.effects.at(-1)?.n ?? turn.n));
  const later = run.events.slice(period.to + 1, n + 1).filter((event) => serverOf(event) === node);
  const hasSpoken = later.some(({ kind }) => kind === "send" || kind === "answer");
  const holds = hasSpoken || [...period.life, ...later].some(({ kind }) => kind === "crash") ? [] : holdsIn(period);
  const keptUntilUs = run.events[later.some((each) => run.lines.turnAt(each.n)?.isLost) ? period.to : n].atUs;
  const oldest = holds.find(({ atUs }) => keptUntilUs - atUs >= KEPT_US);
  return oldest && keeperOf(period, lastInChain(oldest, holds));
}

function holdsIn(period: Period): LockHolder[] {
  const waits = period.openWaits();
  return waits.flatMap((waiter) => {
    const [, id, probe, atUs, line] = /^lock (\d+) (\d+) (\d+) (\d+)$/.exec(waiter.object)?.map(Number) ?? [];
    const taken = period.run.code.probes?.[probe];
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

function keeperOf(period: Period, hold: LockHolder): AnnotatedStep | undefined {
  const { waiter, holder, taken, atUs, exit } = hold;
  const lock = waiter.probe.text.replace(/\.R?Lock\(\)$/, "");
  const waiting = `Since ${period.run.timeOf(waiter.turn)}, ${period.name} has waited at ${placeOf(waiter.probe)} for ${lock}.`;
  const who = holder === waiter ? `The same ${THREAD}` : `A ${THREAD}`;
  const locked = `${waiting} ${who} locked it at ${placeOf(taken)} at ${secondsOf(atUs)}`;
  if (exit !== undefined && hasLeft(period, hold, exit)) {
    const says = `${locked}, and passed ${placeOf(exit)} without unlocking it.`;
    return { ...period.run.stepAtLine(turnOfExit(period, hold), exit, `${lock} is still locked`), position: -1, says };
  }
  // The holder may be waiting for a thread that the tester has stalled.
  if (holder === undefined || holder.object === "lock") return undefined;
  const says = `${locked}, and still holds it${holder === waiter ? "" : ` while it waits ${waitText(holder)}`}.`;
  const call = holder.object === "channel" ? undefined : callOf(period, holder.probe, taken);
  const note = `it ${call === undefined ? "waits" : "calls this"} with ${lock} locked`;
  return { ...period.run.stepAtLine(holder.turn, call ?? holder.probe, note), says };
}

/**
 * Whether the holder left the code that should have released the lock. A `return` that calls a function may not have
 * ended.
 */
function hasLeft({ outline }: Period, { waiter, holder, taken }: LockHolder, exit: SourceLine): boolean {
  if (holder === undefined) return true;
  const text = outline.textAt(exit);
  if (!/\b(continue|break|goto)\b/.test(text)) return !text.includes("(");
  return holder === waiter && waiter.probe.file === taken.file && waiter.probe.line <= taken.line;
}

function turnOfExit(period: Period, { waiter, atUs, exit }: LockHolder): LoggedTurn {
  const ranExit = (turn: LoggedTurn): boolean =>
    period.run.lines.linesOf(turn).some(({ file, line }) => file === exit!.file && line === exit!.line);
  const turns = period.turns.filter((turn) => turn.atUs >= atUs);
  return turns.findLast(ranExit) ?? turns.at(-1) ?? waiter.turn;
}

function waitText({ probe, object }: Wait): string {
  const place = `at ${placeOf(probe)}`;
  const [, sentOn] = /^([^<]+?) ?<-/.exec(probe.text) ?? [];
  if (object === "channel") return sentOn === undefined ? `${place} for a channel` : `${place} to send on ${sentOn}`;
  if (object.startsWith("lock")) return `${place} for another lock`;
  if (object.startsWith("reply")) return `${place} for a reply`;
  return object === "timer" ? `${place} for a timer` : place;
}

/**
 * Returns a call that leads to a wait from the function that took the lock, if there is only one such path. A call in a
 * helper's loop comes first, because it should often have started a thread.
 */
function callOf(period: Period, wait: Probe, taken: Probe): Probe | undefined {
  const { outline } = period;
  const isInLocker = (probe: Probe): boolean => outline.around(probe).at(-1) === outline.around(taken).at(-1);
  const isInLoop = (probe: Probe): boolean => outline.around(probe).some((each) => outline.isLoop(each));
  let paths = isInLocker(wait) ? [] : [[wait]];
  for (let calls = 0; calls < CALLS_MAX; calls++) {
    paths = paths.flatMap((path) => blockingCallers(period, path[0]).map((caller) => [caller, ...path]));
    const own = paths.filter(([first]) => isInLocker(first) && first.line > taken.line);
    if (own.length > 0) return own.length === 1 ? (own[0].slice(1, -1).find(isInLoop) ?? own[0][0]) : undefined;
  }
  return undefined;
}
