/** Collects observations about the failed operation. They name no cause, so they are true whatever the bug is. */
import { counted } from "../../base/text/counted";
import { brief } from "../../engine/trace/brief";
import { secondsOf, type EventOf } from "../../engine/trace/event";
import { fieldsOf } from "../../engine/trace/json-text";
import type { Violation } from "../../laws/violation";
import type { Fact, Observation } from "../diagnosis";
import { REFUSAL } from "./hints";
import { textsIn, type Attempt, type Operation, type ServiceRun } from "./service-run";
import { sumBy } from "../../base/sum";

/** An RPC returns within 7 s, so a client that is silent for longer has stopped retrying. */
const SILENCE_US = 8_000_000;
/** A healthy server replies much sooner than this. */
const SLOW_US = 3_000_000;
/** A speed test measures at least this many operations. */
const MEASURED = 20;

/** Returns the facts, most useful first. */
export function serviceFacts(run: ServiceRun, violation: Violation): Fact[] {
  return factsFrom(observationsOf(run, violation));
}

export function factsFrom(byKind: Record<string, Observation | undefined>): Fact[] {
  return Object.entries(byKind).flatMap(([kind, seen]) => (seen === undefined ? [] : { kind, ...seen }));
}

function observationsOf(run: ServiceRun, violation: Violation): Record<string, Observation | undefined> {
  if (violation.law === "operation-speed") return { "time-spent": timeSpent(run) };
  if (violation.law === "state-size") return { "last-snapshot": lastSnapshot(run) };
  if (violation.law === "snapshot-size") return { "largest-field": largestField(run) };
  const subject = run.subjectOf(violation);
  if (subject === undefined) return {};
  if (subject.ok !== undefined && violation.law !== "longest-wait")
    return {
      "write-applied": appliedAndMissed(run, subject),
      "no-entry": noEntry(run, subject),
      retries: retries(run, subject),
    };
  return {
    "client-silent": silence(run, subject, violation),
    "request-waits": longestWait(run, subject, violation),
    "whom-it-asked": serversAsked(run, subject),
  };
}

function appliedAndMissed(run: ServiceRun, get: Operation): Observation | undefined {
  const [write, answer] = [run.missedBy(get), get.endedBy?.answer];
  if (write === undefined || answer === undefined) return undefined;
  const { index } = write.entries[0];
  if (!run.appliesBetween(answer.server, 0, answer.n).some((apply) => apply.index === index)) return undefined;
  return {
    text: `${run.name(answer.server)} applied ${run.tell(write)} at index ${index}, but its later reply to the get left that write out.`,
    nodes: [answer.server],
  };
}

function noEntry(run: ServiceRun, operation: Operation): Observation | undefined {
  if (operation.endedBy === undefined || REFUSAL.test(operation.endedBy.answer.reply)) return undefined;
  const { arrival, answer } = operation.endedBy;
  if (!run.hasLog(answer.server) || run.appliesBetween(answer.server, arrival.n, answer.n).length > 0) return undefined;
  return {
    text: `${run.name(answer.server)} applied no entry between receiving ${run.tell(operation)} and replying to it.`,
  };
}

/** Reports how often the last unanswered request was sent. A get that reached no leader had no effect, so it is ignored. */
function retries(run: ServiceRun, { invoke, attempts }: Operation): Observation | undefined {
  const unheard = attempts.filter(({ isReturned }) => isReturned === undefined);
  const last = unheard.findLast(({ send, isAtLeader }) => isAtLeader || !/get$/i.test(send.method))?.send;
  const isSame = ({ send }: Attempt): boolean => send.method === last?.method && send.args === last.args;
  const times = attempts.filter(isSame).length;
  if (times < 2) return undefined;
  const arrived = unheard.filter((each) => isSame(each) && each.arrival !== undefined).length;
  const lost = unheard.filter(isSame).length - arrived;
  const fates = [lost > 0 && `${lost} never arrived`, arrived > 0 && `${arrived} arrived but got no reply`];
  return {
    text: `${run.name(invoke.server)} sent the same request ${times} times: ${fates.filter(Boolean).join(", and ")}.`,
  };
}

/** Reports a client that stopped sending. The text says "in this test" because RPCs to nonexistent servers aren't traced. */
function silence(run: ServiceRun, { invoke, ok }: Operation, { atUs }: Violation): Observation | undefined {
  const last = run.between(invoke.server, invoke.n).findLast(({ kind }) => kind === "send") ?? invoke;
  if (ok !== undefined || atUs - last.atUs < SILENCE_US) return undefined;
  return {
    text: `${run.name(invoke.server)} sent no request to any server in this test after ${secondsOf(last.atUs)}.`,
    nodes: [invoke.server],
  };
}

function longestWait(run: ServiceRun, { invoke, attempts }: Operation, { atUs }: Violation): Observation | undefined {
  const waits = attempts.flatMap(({ send, arrival, answer }) => {
    const own = arrival && run.between(arrival.server, arrival.n, answer?.n);
    if (own === undefined || own.some(({ kind }) => ["crash", "pause", "resume", "kill"].includes(kind))) return [];
    return { send, own, arrival: arrival!, waitUs: (answer?.atUs ?? atUs) - arrival!.atUs };
  });
  const [longest] = waits.sort((a, b) => b.waitUs - a.waitUs);
  if (longest === undefined || longest.waitUs < SLOW_US) return undefined;
  const { send, own, arrival, waitUs } = longest;
  const [text] = textsIn(send.args).sort((a, b) => b.length - a.length);
  const applied = own.find((event) => event.kind === "apply" && text !== undefined && event.command.includes(text));
  const meanwhile =
    applied === undefined ? "" : ` It applied an entry with ${brief(text, 24)} at ${secondsOf(applied.atUs)}.`;
  const got = `${run.name(send.to)} received ${run.name(invoke.server)}'s request at ${secondsOf(arrival.atUs)}`;
  return { text: `${got} and left it unanswered for ${secondsOf(waitUs)}.${meanwhile}` };
}

/** Reports which servers received an operation's last requests, and what a leader did with them. */
function serversAsked(run: ServiceRun, { invoke, attempts }: Operation): Observation | undefined {
  const recent = attempts.slice(Math.floor(attempts.length / 2));
  if (recent.filter(({ send }) => run.hasLog(send.to)).length < 3) return undefined;
  const requests = `last ${recent.length} requests for ${run.name(invoke.server)}'s ${invoke.op}`;
  const last = recent.findLast(({ isAtLeader }) => isAtLeader);
  if (last === undefined) return { text: `The ${requests} went to ${followersAsked(run, recent)}` };
  const leader = last.send.to;
  const own = recent.filter(({ send, isAtLeader }) => isAtLeader && send.to === leader);
  const got = `${run.name(leader)} received ${own.length === recent.length ? "all" : own.length} of the ${requests} while it claimed to be leader`;
  const successor = run.successorOf(leader, last.arrival!.n);
  const replaced = successor === undefined ? "" : ` ${run.name(successor)} has replaced it as leader.`;
  const entries = counted(run.appliesBetween(leader, own[0].arrival!.n).length, "entry", "entries");
  return { text: `${got}. It applied ${entries} after the first of them, and ${lastAnswer(own)}.${replaced}` };
}

/** Names the followers that a client tried. With just one, omits "None reached a leader": the test may have forced that. */
function followersAsked(run: ServiceRun, attempts: readonly Attempt[]): string {
  const asked = [...new Set(attempts.map(({ send }) => send.to))].sort((a, b) => a - b);
  if (asked.length > 1) return `${asked.map(run.name).join(", ")}. None reached a leader.`;
  const applied = run.appliedBy(asked[0], Infinity);
  return `${run.name(asked[0])}. It ${applied === undefined ? "" : `has applied up to index ${applied}, and `}${lastAnswer(attempts)}.`;
}

function lastAnswer(attempts: readonly Attempt[]): string {
  const reply = attempts.findLast(({ answer }) => answer !== undefined)?.answer!.reply;
  if (reply === undefined) return "never replied";
  // Quote only the error code if there is one, because truncating the whole reply could cut it off.
  const [error = reply] = /"Err[A-Z]\w*"/.exec(reply) ?? [];
  return `last replied with ${brief(error, 40)}`;
}

function timeSpent(run: ServiceRun): Observation | undefined {
  const spans = run.operations.slice(-MEASURED).flatMap(({ invoke, ok, endedBy }) => {
    const applied = endedBy && run.appliesBetween(endedBy.answer.server, endedBy.arrival.n, endedBy.answer.n).at(-1);
    if (ok === undefined || applied === undefined) return [];
    return [
      [endedBy!.send.atUs - invoke.atUs, applied.atUs - endedBy!.arrival.atUs, endedBy!.answer.atUs - applied.atUs],
    ];
  });
  if (spans.length === 0) return undefined;
  const [send, apply, answer] = [0, 1, 2].map((i) =>
    (sumBy(spans, (span) => span[i]) / spans.length / 1_000).toFixed(1),
  );
  return {
    text: `On average, the clerk took ${send} ms to send the request that succeeded. The server took ${apply} ms to apply an entry, and ${answer} ms more to reply.`,
  };
}

/** Names the largest field of the largest current snapshot, if that snapshot has several fields. */
function largestField(run: ServiceRun): Observation | undefined {
  const saves = run.events.filter((event): event is EventOf<"save"> => event.kind === "save" && !!event.snapshot);
  const newest = [...new Map(saves.map((save) => [save.server, save])).values()];
  const [{ server = 0, snapshot = "" } = {}] = newest.sort((a, b) => b.snapshot!.length - a.snapshot!.length);
  const sizes = Object.entries(fieldsOf(snapshot)).map(([name, value]) => ({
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
function lastSnapshot(run: ServiceRun): Observation | undefined {
  const saves = run.events.filter((event) => event.kind === "save");
  const [largest] = [...new Map(saves.map((save) => [save.server, save])).values()].sort(
    (a, b) => b.sizeBytes - a.sizeBytes,
  );
  if (largest === undefined) return undefined;
  const { server } = largest;
  const snapshots = saves.filter((save) => save.server === server && save.snapshot);
  const newest = snapshots.find(({ snapshot }) => snapshot === snapshots.at(-1)!.snapshot);
  const entries = counted(run.appliesBetween(server, newest?.n ?? 0).length, "entry", "entries");
  if (newest === undefined)
    return { text: `${run.name(server)} applied ${entries}, and never saved a snapshot.`, nodes: [server] };
  return {
    text: `${run.name(server)} saved its newest snapshot at ${secondsOf(newest.atUs)}, and applied ${entries} after that.`,
    nodes: [server],
  };
}
