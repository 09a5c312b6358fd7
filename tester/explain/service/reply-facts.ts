/**
 * Finds the remark that goes with a listing of a service's code in a failure report. It is what the replay shows
 * about a reply or an entry, such as that the server replied when it applied another request's entry.
 *
 * A `Try` is one arrival of a client's request at a server. A hit is a read, write, call or condition that the replay
 * recorded, and a pass is the apply loop's iteration over one entry.
 */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { inputsOf, readsOf } from "../replay/flow";
import { changedField, pathOf, endOfPath } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import { isKind } from "../search-lists";
import type { RequestHits, TryHits } from "./request-hits";
import type { ServiceOperation, Try } from "./service-run";

/** Values are compared by this many characters, because the replay may truncate a longer string. */
const VALUE_PREFIX_LENGTH = 20;

export type ReplyFact = { attempt: Try } & (
  | { kind: "retry-answered-at-once"; first: Try }
  | { kind: "replied-at-repeat"; index: number; earlier: number[] }
  | ({ kind: "replied-at-other-entry"; index: number } & OtherEntry)
);

interface OtherEntry {
  /** The request that the entry holds, and the server's restart since it arrived. */
  other: Try;
  boot: TraceEvent | undefined;
  /** A field that the two requests share. */
  shared: { name: string; value: string } | undefined;
}

/** One server executed an entry, and another skipped it. */
export interface Divergence {
  index: number;
  executed: NodeId;
  skipped: NodeId;
  /** The first field that they read differently, with its value on each. */
  field: { text: string; readings: { server: NodeId; value: string }[] } | undefined;
}

/**
 * Finds when a server replied, if that is unusual: at once to a retry, at its request's entry for the second time, or
 * at another request's entry. `delivery` is the applied entry that led to the reply, and `isOwn` says whether it holds
 * this request.
 */
export function findUnusualReply(
  hits: RequestHits,
  attempt: Try,
  { handler, delivery, isOwn }: TryHits,
): ReplyFact | undefined {
  const { service, entries } = hits;
  const { arrival, answer } = attempt;
  if (answer === undefined || !service.hasLog(arrival.server)) return undefined;
  if (delivery?.kind !== "apply") return findAnsweredRetry(hits, attempt);
  if (service.turnOf(delivery) !== service.turnOf(answer)) return undefined;
  if (!isOwn) {
    const other = findOtherEntry(hits, attempt, delivery, handler);
    return other && { kind: "replied-at-other-entry", attempt, index: delivery.index, ...other };
  }
  const earlier = entries.appliedBy(arrival.server, attempt, delivery.n).map(({ index }) => index);
  const indices = [...new Set(earlier)].filter((index) => index !== delivery.index);
  return indices.length === 0
    ? undefined
    : { kind: "replied-at-repeat", attempt, index: delivery.index, earlier: indices };
}

/**
 * Finds a server that answers a repeated request in the turn of its arrival, without saving or sending anything,
 * although it got the first copy as leader.
 */
function findAnsweredRetry({ service }: RequestHits, attempt: Try): ReplyFact | undefined {
  const { operation, send, arrival, answer } = attempt;
  const { trigger, effects = [] } = service.turnOf(answer!) ?? {};
  const first = operation.tries.find((each) => each.send.args === send.args && each.send.to === send.to)!;
  if (trigger !== arrival || effects.some(isKind("save", "send"))) return undefined;
  if (first.arrival === arrival || !first.isAtLeader) return undefined;
  return { kind: "retry-answered-at-once", attempt, first };
}

function findOtherEntry(
  hits: RequestHits,
  attempt: Try,
  entry: EventOf<"apply">,
  handler: readonly RecordedHit[],
): OtherEntry | undefined {
  const { service, entries, run } = hits;
  const other = entries.tryIn(entry);
  if (other === undefined) return undefined;
  const boot = service.eventsOf("boot", entry.server, other.arrival.n, attempt.arrival.n).at(-1);
  // The handler has registered itself under these values, to be woken later.
  const keys = handler.filter(({ probe }) => changedField(probe)).flatMap((hit) => readsOf(run, hit));
  const nameOf = ({ probe }: RecordedHit) => endOfPath(probe);
  const shared = keys.find((key) => entries.hasField(entry, nameOf(key), key.result));
  return { other, boot, shared: shared && { name: nameOf(shared), value: shared.result } };
}

/** Returns the hit at which the apply loop's pass over an entry stored the value of a write in a field. */
export function findStore(
  { run }: RequestHits,
  pass: readonly RecordedHit[],
  { invoke }: ServiceOperation,
): RecordedHit | undefined {
  const value = JSON.stringify(invoke.value ?? "").slice(0, VALUE_PREFIX_LENGTH);
  const changes = pass.filter(({ probe }) => changedField(probe) !== undefined);
  return changes.find((hit) => inputsOf(run, hit).some(({ result }) => result.startsWith(value)));
}

/** If another server skipped an entry that one executed, finds the first field in which their passes differed. */
export function findDivergence(
  hits: RequestHits,
  entry: EventOf<"apply">,
  write: ServiceOperation,
): Divergence | undefined {
  const { service } = hits;
  const ownPass = hits.ofWholePass(entry);
  if (ownPass.length === 0) return undefined;
  const isStored = findStore(hits, ownPass, write) !== undefined;
  const others = service.eventsOf("apply").filter((each) => each.index === entry.index && each.server !== entry.server);
  for (const other of others) {
    const pass = hits.ofWholePass(other);
    if (pass.length === 0 || (findStore(hits, pass, write) !== undefined) === isStored) continue;
    const [executed, skipped] = (isStored ? [entry, other] : [other, entry]).map(({ server }) => server);
    // `fork` is the first condition with different outcomes in the two passes. Report the first field before it that
    // they read differently.
    const fork = ownPass.findIndex((hit, i) => hit.probe.kind === "test" && hit.result !== pass.at(i)?.result);
    const isDifferent = (hit: RecordedHit, i: number) =>
      i < fork && hit.probe === pass.at(i)?.probe && hit.probe.kind === "read" && hit.result !== pass[i].result;
    const at = ownPass.findIndex((hit, i) => isDifferent(hit, i) && pathOf(hit.probe).length > 1);
    const difference = { index: entry.index, executed, skipped };
    if (at < 0) return { ...difference, field: undefined };
    const readings = [
      { server: entry.server, value: ownPass[at].result },
      { server: other.server, value: pass[at].result },
    ];
    return { ...difference, field: { text: ownPass[at].probe.text, readings } };
  }
  return undefined;
}
