/**
 * Finds the wait (an `await` or a blocking call) that keeps a stuck node from reaching some code, and what it
 * waits for. It works on the recording of a failed run's replay.
 *
 * The targets are the probes (instrumented places in the source) that should have run. A `NodeActivity` is what the
 * node did in the period of interest. A wait's `object` says what it is for: `reply 5` is the reply to the node's fifth
 * request since its boot, and `timer 2` is a timer.
 */
import { addIfNew } from "../../base/add-if-new";
import type { Probe } from "../../engine/runtime/program";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { languageOfFile } from "../../submission/languages";
import type { AnnotatedHit, Awaited, Remark } from "../annotated-hit";
import { isKind } from "../search-lists";
import type { NodeActivity, Wait } from "./node-activity";

/** What keeps a hit from running. */
export interface BlockingHit extends AnnotatedHit {
  remark: Remark;
  /** A `signal` is a wait that only the node's own code can end. A `lapse` is a timer that nothing has set again. */
  kind: "condition" | "wait" | "signal" | "timer" | "lapse";
}

/** A shorter wait is a normal pause between two rounds of a loop. */
const LONG_US = 100_000;

/** Whether a wait comes before a target in its function, or in an earlier pass of a loop around both. */
export function precedes(activity: NodeActivity, wait: Probe, target: Probe, isForReply: boolean): boolean {
  const { structure } = activity;
  const [first, second] = [wait, target].map((probe) => structure.around(probe));
  if (first.at(-1) !== second.at(-1)) return false;
  // A wait for a reply doesn't block a retry further down that has never run, because the requests don't depend on that
  // retry.
  const isRetry = isForReply && target.text !== "" && activity.lastHitAt([target]) === undefined;
  return (
    (wait.line < target.line && !isRetry) || first.some((branch) => structure.isLoop(branch) && second.includes(branch))
  );
}

/** A language with threads has no `await` at the call of a function that blocks. Returns such calls. */
export function blockingCallers({ structure }: NodeActivity, probe: Probe): Probe[] {
  const own = structure.ownFunctionOf(probe);
  if (!languageOfFile(probe.file)?.hasThreads || own === undefined) return [];
  return structure.callersOf(own).filter((caller) => !structure.hasControl(caller, "go"));
}

/** Returns the newest wait that has held up one of the targets for at least half of the period. */
export function findBlockingWait(
  activity: NodeActivity,
  targets: readonly Probe[],
  waits: readonly Wait[],
): BlockingHit | undefined {
  const [fromUs, toUs] = [activity.from, activity.to].map((n) => activity.run.events[n].atUs);
  const latestUs = toUs - Math.max(LONG_US, (toUs - fromUs) / 2);
  // Thousands of tasks may wait at one place, so only the newest one at each is examined.
  const places = new Set<Probe>();
  const long = waits.toReversed().filter(({ turn, probe }) => turn.atUs <= latestUs && addIfNew(places, probe));
  const holdsUp = (wait: Wait, at: readonly Probe[]) =>
    at.some((each) => targets.some((to) => precedes(activity, each, to, wait.object.startsWith("reply"))));
  const wait =
    long.find((each) => holdsUp(each, [each.probe])) ??
    long.find((each) => holdsUp(each, blockingCallers(activity, each.probe)));
  return wait && blockingHitAt(activity, findFirstSimilarWait(activity, wait, waits));
}

/** Tasks may pile up behind what holds up the first of them. Returns the period's first one that waits like `wait`. */
function findFirstSimilarWait(activity: NodeActivity, wait: Wait, waits: readonly Wait[]): Wait {
  const keyOf = (each: Wait) => JSON.stringify(findAwaited(activity, each) ?? null);
  const key = keyOf(wait);
  const isAlike = (each: Wait) => each.probe === wait.probe && each.turn.n >= activity.from && keyOf(each) === key;
  return waits.find((each) => each === wait || isAlike(each))!;
}

export function blockingHitAt(activity: NodeActivity, wait: Wait): BlockingHit {
  const awaited = findAwaited(activity, wait);
  return {
    ...activity.hitOf(wait),
    kind: awaited === undefined || wait.object === "channel" ? "signal" : "wait",
    note: { kind: "waits" },
    remark: { kind: "wait", wait, awaited },
  };
}

/** Returns the request whose reply a wait is for. */
export function requestOf(activity: NodeActivity, { object, turn }: Wait): EventOf<"send"> | undefined {
  const [kind, number] = object.split(" ");
  if (kind !== "reply") return undefined;
  const isOpen = ({ call }: EventOf<"send">) => !activity.eventsSinceBoot.some((each) => endsCall(each, call));
  const named = activity.eventsSinceBoot.filter(isKind("send")).at(Number(number) - 1);
  // A wait for several replies names only its last request, which may have been answered.
  return [named ?? [], turn.effects.filter(isKind("send"))].flat().find(isOpen);
}

/** Whether several tasks sleep at one place, and this one last dealt only with other peers. */
export function isOtherPeersPause(activity: NodeActivity, wait: Wait, open: readonly Wait[], peer: NodeId): boolean {
  if (!wait.object.startsWith("timer") || !open.some((each) => each !== wait && each.probe === wait.probe))
    return false;
  const peers = peersBefore(activity, wait);
  return peers.length > 0 && !peers.includes(peer);
}

/**
 * If several tasks wait at a hit's place, its values are shown only if they are certainly the peer's. Position -1
 * hides them.
 */
export function withPeersValues(activity: NodeActivity, hit: BlockingHit, peer: NodeId): BlockingHit {
  const tasks = activity.openWaits().filter(({ probe }) => probe === hit.probe);
  const own = tasks.find(({ turn }) => turn === hit.turn);
  if (tasks.length < 2 || own === undefined) return hit;
  const peers = new Set(peersBefore(activity, own));
  return peers.size === 1 && peers.has(peer) ? hit : { ...hit, position: -1 };
}

/** Returns the peers of the turn in which a wait began, or else those of the turn that set its timeout. */
function peersBefore({ turnsSinceBoot }: NodeActivity, { turn: { trigger, effects } }: Wait): NodeId[] {
  const own = receiversIn(effects);
  if (own.length > 0) return own;
  if (trigger?.kind === "return") return [trigger.from];
  if (trigger?.kind === "noreply") return [trigger.to];
  if (trigger?.kind !== "fire") return [];
  const armed = turnsSinceBoot.find((turn) =>
    turn.effects.some((each) => each.kind === "arm" && each.timer === trigger.timer),
  );
  return receiversIn(armed?.effects ?? []);
}

function receiversIn(events: readonly TraceEvent[]): NodeId[] {
  return events.flatMap((event) => (event.kind === "send" ? event.to : []));
}

/** Returns what a wait is for, unless that is unknown, or its reply or timer has already ended. */
function findAwaited(activity: NodeActivity, wait: Wait): Awaited | undefined {
  const [kind, number] = wait.object.split(" ");
  if (kind === "timer" && activity.eventsSinceBoot.some((each) => endsTimer(each, Number(number)))) return undefined;
  const request = requestOf(activity, wait);
  if (request !== undefined) return { kind: "reply", from: request.to };
  return kind === "timer" || kind === "lock" || kind === "channel" ? { kind } : undefined;
}

export function endsTimer(event: TraceEvent, timer: number): boolean {
  return (event.kind === "fire" || event.kind === "disarm") && event.timer === timer;
}

export function endsCall(event: TraceEvent, call: number): boolean {
  return (event.kind === "return" || event.kind === "noreply") && event.call === call;
}
