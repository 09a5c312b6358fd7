/**
 * Collects facts about a client's failed operation, for the report on a service's run. They name no cause, so they are
 * true whatever the bug is.
 */
import { counted } from "../../base/text/counted";
import { brief } from "../../engine/trace/brief";
import { parseFields } from "../../engine/trace/json-text";
import { formatSeconds } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { findStuckClerk } from "../../run/order/stuck-clerk";
import type { Fact, Observation } from "../diagnosis";
import { REFUSAL } from "./hints";
import type { RpcAttempt, ServiceOperation, ServiceRun } from "./service-run";
import { describeSlowOperations } from "./slow-operation";
import { describeStuckOperation } from "./stuck-operation";

/** Returns the facts, most useful first. */
export function collectServiceFacts(run: ServiceRun, violation: Violation): Fact[] {
  return factsFrom(collectObservations(run, violation));
}

export function factsFrom(byKind: Record<string, Observation | undefined>): Fact[] {
  return Object.entries(byKind).flatMap(([kind, observation]) =>
    observation === undefined ? [] : { kind, ...observation },
  );
}

function collectObservations(run: ServiceRun, violation: Violation): Record<string, Observation | undefined> {
  if (violation.law === "operation-speed") return describeSlowOperations(run);
  if (violation.law === "state-size") return { "last-snapshot": describeLastSnapshot(run) };
  if (violation.law === "snapshot-size") return { "largest-field": describeLargestField(run) };
  if (violation.law === "budget") return { "stuck-meanwhile": findStuckClerk(run.events) };
  const subject = run.failedOperation(violation);
  if (subject === undefined) return {};
  // The operation returned (`ok`), so its result was wrong, unless the violation is that it took too long.
  if (subject.ok !== undefined && violation.law !== "longest-wait")
    return {
      "write-applied": describeMissedWrite(run, subject),
      "no-entry": describeReplyWithoutEntry(run, subject),
      retries: describeRetries(run, subject),
    };
  return describeStuckOperation(run, subject, violation);
}

function describeMissedWrite(run: ServiceRun, get: ServiceOperation): Observation | undefined {
  const write = run.findMissedWrite(get);
  const answer = get.endedBy?.answer;
  if (write === undefined || answer === undefined) return undefined;
  // If the reply has the value, it was the clerk that lost it.
  if (answer.reply.includes(JSON.stringify(write.invoke.value).slice(1, -1))) return undefined;
  const { index } = write.entries[0];
  const applied = run.eventsOf("apply", answer.server, 0, answer.n).findLast((apply) => apply.index === index);
  if (applied === undefined) return undefined;
  return {
    text: `${run.name(answer.server)} applied ${run.describeOperation(write)} at index ${index}, but its later reply to the get left that write out.`,
    nodes: [answer.server],
    at: [applied.n],
  };
}

function describeReplyWithoutEntry(run: ServiceRun, operation: ServiceOperation): Observation | undefined {
  if (operation.endedBy === undefined || REFUSAL.test(operation.endedBy.answer.reply)) return undefined;
  const { arrival, answer } = operation.endedBy;
  if (!run.hasLog(answer.server) || run.eventsOf("apply", answer.server, arrival.n, answer.n).length > 0)
    return undefined;
  return {
    text: `${run.name(answer.server)} applied no entry between receiving ${run.describeOperation(operation)} and replying to it.`,
  };
}

/**
 * Reports how often the last unanswered request was sent. A get that reached no leader had no effect, so it is ignored.
 */
function describeRetries(run: ServiceRun, { invoke, attempts }: ServiceOperation): Observation | undefined {
  const unanswered = attempts.filter(({ isReturned }) => isReturned === undefined);
  const last = unanswered.findLast(({ send, isAtLeader }) => isAtLeader || !/get$/i.test(send.method))?.send;
  const isSame = ({ send }: RpcAttempt): boolean => send.method === last?.method && send.args === last.args;
  const times = attempts.filter(isSame).length;
  if (times < 2) return undefined;
  const arrived = unanswered.filter((each) => isSame(each) && each.arrival !== undefined).length;
  const lost = unanswered.filter(isSame).length - arrived;
  const fates = [lost > 0 && `${lost} never arrived`, arrived > 0 && `${arrived} arrived but got no reply`];
  return {
    text: `${run.name(invoke.server)} sent the same request ${times} times: ${fates.filter(Boolean).join(", and ")}.`,
  };
}

/** Names the largest field of the largest current snapshot, if that snapshot has several fields. */
function describeLargestField(run: ServiceRun): Observation | undefined {
  const newest = run.ids.flatMap((id) => run.eventsOf("save", id).findLast((save) => save.snapshot) ?? []);
  const longest = newest.sort((a, b) => b.snapshot!.length - a.snapshot!.length).at(0);
  if (longest?.snapshot === undefined) return undefined;
  const { server, snapshot } = longest;
  const sizes = Object.entries(parseFields(snapshot)).map(([name, value]) => ({
    name,
    size: JSON.stringify(value).length,
  }));
  const [largest] = sizes.sort((a, b) => b.size - a.size);
  if (sizes.length < 2 || !snapshot.startsWith("{")) return undefined;
  return {
    text: `In ${run.name(server)}'s snapshot, ${brief(JSON.stringify(largest.name), 24)} takes up ${largest.size} of ${snapshot.length} characters.`,
    nodes: [server],
  };
}

/** Reports when the server with the largest saved state last took a snapshot. */
function describeLastSnapshot(run: ServiceRun): Observation | undefined {
  const [largest] = run.ids
    .flatMap((id) => run.eventsOf("save", id).slice(-1))
    .sort((a, b) => b.sizeBytes - a.sizeBytes);
  if (largest === undefined) return undefined;
  const { server } = largest;
  const snapshots = run.eventsOf("save", server).filter((save) => save.snapshot);
  const newest = snapshots.find(({ snapshot }) => snapshot === snapshots.at(-1)!.snapshot);
  const entries = counted(run.eventsOf("apply", server, newest?.n ?? 0).length, "entry", "entries");
  if (newest === undefined)
    return { text: `${run.name(server)} applied ${entries}, and never saved a snapshot.`, nodes: [server] };
  return {
    text: `${run.name(server)} saved its newest snapshot at ${formatSeconds(newest.atUs)}, and applied ${entries} after that.`,
    nodes: [server],
  };
}
