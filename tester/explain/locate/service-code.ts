/**
 * Chooses the lines of a service, such as a key/value store, that a failure report lists. It needs no guess at the
 * mistake: it takes the request whose reply or effect was wrong, and lists the lines of its handler and of its pass
 * through the apply loop. The `show` functions print nothing: each returns a suspect that carries such a listing.
 * `showFailingRequest` is the main entry point.
 *
 * A `Try` is one attempt of a clerk (a client) to send an operation to a server. A `Delivery` is an entry or snapshot
 * that Raft hands to the service, and a pass is the iteration of the apply loop that handles it. An operation's
 * `invoke` and `ok` are the events of its start and its result.
 *
 * This approach isn't used for Raft itself, where mistakes take effect long before anything looks wrong.
 */
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { parseFields } from "../../engine/trace/json-text";
import { formatResult, isWrite } from "../../engine/trace/operations";
import type { Violation } from "../../laws/violation";
import type { ListingSubject } from "../annotated-hit";
import type { HitLine } from "../replay/ran-line";
import type { Recording } from "../replay/recording";
import type { Delivery, Stretch } from "../replay/service-tasks";
import { listBranchLines, listHitLines } from "../replay/hit-lines";
import { isKind } from "../search-lists";
import { findFailingRequest } from "../service/failing-request";
import { findStore, findUnusualReply, findDivergence } from "../service/reply-facts";
import { RequestHits } from "../service/request-hits";
import type { ServiceOperation, Try } from "../service/service-run";
import type { Suspect } from "./run-cursor";

/**
 * Builds a suspect that lists `lines` for event `n`. Its place is where they begin. It has no caret, and has position
 * -1 because it is no recorded hit.
 */
function buildListing(run: Recording, n: number, lines: HitLine[], about: ListingSubject): Suspect {
  const turn = run.lines.turnAt(n);
  if (turn === undefined || lines.length === 0) return undefined;
  return { ...run.hitAtLine(turn, lines[0]), position: -1, isUnmarked: true, listing: { lines, about, n } };
}

/**
 * Shows the shortest turn among those of some events. This is the fallback if a handler that spins has used up the
 * replay's limit on recorded values, because then only whole turns are known.
 */
function showTurn(run: Recording, events: readonly TraceEvent[]): Suspect {
  const { tasks } = RequestHits.of(run);
  const lists = events.flatMap(({ n }) => {
    const turn = run.lines.turnAt(n);
    // A leading "?" marks a turn whose values weren't recorded. Any other turn has hits, and needs no fallback.
    const branches = turn?.probed.startsWith("?") ? run.lines.branchesOf(turn) : [];
    const lines = listBranchLines(
      run,
      branches.filter((branch) => tasks.isInService(branch)),
    );
    return lines.length === 0 ? [] : { n, lines };
  });
  const shortest = lists.sort((a, b) => a.lines.length - b.lines.length).at(0);
  return shortest && buildListing(run, shortest.n, shortest.lines, { kind: "turn" });
}

/** Shows what ran for a request, from its arrival to its reply. */
export function showTry(run: Recording, attempt: Try | undefined): Suspect {
  if (attempt === undefined) return undefined;
  const hits = RequestHits.of(run);
  const ran = hits.ofTry(attempt);
  const last = attempt.answer ?? ran.delivery ?? attempt.arrival;
  // `isOwn` means that the reply came from the request's own log entry. If another entry caused it, name that one too.
  const about = { kind: "request", attempt, otherIndex: ran.isOwn ? undefined : ran.delivery?.index } as const;
  const hit = showTurn(run, [last]) ?? buildListing(run, last.n, hits.listTry(ran), about);
  return hit && { ...hit, remark: findUnusualReply(hits, attempt, ran) };
}

function showDelivery(run: Recording, delivery: Delivery | undefined, write?: ServiceOperation): Suspect {
  const hits = RequestHits.of(run);
  const pass = delivery && hits.tasks.passOver(delivery);
  return pass && showPass(run, pass, write);
}

export function showPass(run: Recording, pass: Stretch, write?: ServiceOperation): Suspect {
  const { delivery } = pass.pass!;
  const lines = listHitLines(run, RequestHits.of(run).ofPass(pass));
  const n = delivery !== undefined && pass.turn.effects.includes(delivery) ? delivery.n : pass.turn.n;
  return buildListing(run, n, lines, { kind: "pass", delivery, write });
}

/** Shows the last pass of a server's apply loop. */
export function showLastPass(run: Recording, server: NodeId): Suspect {
  const { service } = RequestHits.of(run);
  const last = service.eventsOf("apply", server).slice(-1);
  return showDelivery(run, last.at(0)) ?? showTurn(run, last);
}

/**
 * Shows the apply loop's pass over a write's entry, on the server whose reply was wrong. A pass that also wakes a
 * handler has many rarely run lines, so the shortest pass that had the same effect stands in.
 */
function showWrite(run: Recording, write: ServiceOperation, index: number, { arrival, answer }: Try): Suspect {
  const hits = RequestHits.of(run);
  const applies = hits.service.eventsOf("apply").filter((each) => each.index === index && each.n < answer!.n);
  const passes = applies
    .map((entry) => ({ entry, own: hits.ofDelivery(entry) }))
    .filter(({ own: passHits }) => passHits.length > 0);
  const replier = passes.findLast(({ entry }) => entry.server === arrival.server) ?? passes.at(0);
  if (replier === undefined) return showTurn(run, applies);
  const storesWrite = ({ own: passHits }: typeof replier) => findStore(hits, passHits, write) !== undefined;
  const withSameEffect = [replier, ...passes].filter((each) => storesWrite(each) === storesWrite(replier));
  const [{ entry }] = withSameEffect.sort((a, b) => a.own.length - b.own.length);
  const hit = showDelivery(run, entry, write);
  const divergence = findDivergence(hits, entry, write);
  return hit && { ...hit, remark: divergence && { kind: "divergence", ...divergence } };
}

/** Whether a reply came from anything but the first entry of its request, so that the reply itself may be at fault. */
function isUnusualReply(hits: RequestHits, attempt: Try): boolean {
  const ran = hits.ofTry(attempt);
  return !ran.isOwn || findUnusualReply(hits, attempt, ran) !== undefined;
}

/** Shows a write that a get missed or saw twice, if the run shows that the write itself went wrong. */
function showFaultyWrite(run: Recording, write: ServiceOperation, get: Try): Suspect {
  const hits = RequestHits.of(run);
  const entries = write.entries.filter(({ n }) => n < get.answer!.n);
  const isRepeated = get.operation.ok!.value!.split(write.invoke.value!).length > 2;
  // The get saw the value twice, and the write is in the log twice: the later entry should have been skipped as a
  // duplicate.
  if (isRepeated && entries.length > 1) return showWrite(run, write, entries.at(-1)!.index, get);
  // The write was acknowledged before any log entry held it.
  const isUnlogged = write.isTraceable && write.ok !== undefined && (entries.at(0)?.n ?? Infinity) > write.ok.n;
  if (isRepeated || isUnlogged) return showTry(run, hits.service.decidingTry(write));
  const applies = hits.service.eventsOf("apply", get.arrival.server, 0, get.answer!.n);
  const passes = applies
    .filter(({ index }) => entries.some((each) => each.index === index))
    .map((each) => hits.ofWholePass(each));
  // The get's server applied the write's entries, but none of those passes stored the value.
  const isSkipped = passes.length > 0 && passes.every((pass) => pass.length > 0 && !findStore(hits, pass, write));
  return isSkipped ? showWrite(run, write, entries[0].index, get) : undefined;
}

/** Shows the last write to a get's key, because an ordinary get only reveals what that write has left there. */
function showLastWrite(run: Recording, get: Try): Suspect {
  const { invoke, ok } = get.operation;
  const { operations } = RequestHits.of(run).service;
  const writes = operations.filter((each) => each.invoke.key === invoke.key && each.entries[0]?.n < get.answer!.n);
  const last = writes.sort((a, b) => a.entries[0].index - b.entries[0].index).at(-1);
  return last && ok!.value!.includes(last.invoke.value!) ? showWrite(run, last, last.entries[0].index, get) : undefined;
}

/**
 * Shows the code behind a get with a wrong result. It prefers the `write` that the get missed or saw twice, then the
 * last write to the key if the get's reply was ordinary, and then the get itself.
 */
function showWrongGet(run: Recording, write: ServiceOperation | undefined, get: Try): Suspect {
  const ofWrite = write?.invoke.value ? showFaultyWrite(run, write, get) : undefined;
  return (
    ofWrite ?? (isUnusualReply(RequestHits.of(run), get) ? undefined : showLastWrite(run, get)) ?? showTry(run, get)
  );
}

/**
 * Whether a clerk's result is its own decision. That is so if the reply doesn't have that result. It is also so if a
 * write was sent again, because only the clerk knows that an earlier try may have taken effect.
 */
function isDecidedByClerk({ invoke, ok, tries }: ServiceOperation, { send, answer }: Try): boolean {
  if (ok === undefined || invoke.args === undefined) return false;
  const result = formatResult(ok) ?? "null";
  const values = result.startsWith("{")
    ? Object.values(parseFields(result)).map((each) => JSON.stringify(each))
    : [result];
  const isRetried =
    isWrite(invoke) && tries.some((each) => each.send !== send && each.send.args === send.args && each.isAtLeader);
  return isRetried || result === "null" || !values.every((value) => answer?.reply.includes(value));
}

function showClerk(run: Recording, operation: ServiceOperation): Suspect {
  const turn = run.lines.turnAt(operation.ok!.n);
  const lines = turn === undefined ? [] : listHitLines(run, run.lines.hitsOf(turn));
  return buildListing(run, operation.ok!.n, lines, { kind: "result", operation });
}

/**
 * Shows the code that made a wrong reply or a wrong result. If the report cites a snapshot, the state that the server
 * restored may be wrong already, so the request's own code would mislead.
 *
 * @param observedAt the event that the diagnosis cites
 */
export function showFailingRequest(run: Recording, violation: Violation, observedAt?: number): Suspect {
  const cited = [...(violation.evidenceAt ?? []), observedAt ?? []].flat().map((n) => run.events[n]);
  const restore = cited.findLast(isKind("boot", "applySnapshot"));
  if (restore !== undefined) return restore.kind === "applySnapshot" ? showDelivery(run, restore) : undefined;
  const request = findFailingRequest(RequestHits.of(run).service, violation);
  if (request === undefined) return undefined;
  const { operation, last, isOfResult } = request;
  // `last` is the deciding try. `isOfResult` means that the violation is about the operation's result rather than one
  // reply.
  if (!isOfResult) return showTry(run, last);
  if (last === undefined || isDecidedByClerk(operation, last)) return showClerk(run, operation) ?? showTry(run, last);
  const isGet = operation.ok!.value !== undefined && last.answer !== undefined;
  return isGet ? showWrongGet(run, request.write, last) : showTry(run, last);
}
