/** Words what a replay shows about a hit: why a node didn't get further, or how a service came to its reply. */
import { listed } from "../../base/text/shown";
import { methodName, formatSeconds, type TraceEvent } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import { protocolIn } from "../../protocols/protocols";
import type { Remark, HandledMessage, HeldLock, Visit } from "../annotated-hit";
import { formatPlace } from "../replay/ran-line";
import type { Wait } from "../stuck/node-activity";
import { REPLY_FACTS, describeDivergence } from "./clerks/replies";
import { namesIn, type Names, type Wording, word, ms } from "./wording";

export function describeRemark(remark: Remark, events: readonly TraceEvent[]): string {
  return word(REMARKS, remark, { ...namesIn(events), events });
}

const REMARKS: Wording<Remark, Names & { events: readonly TraceEvent[] }> = {
  /** At 1.000 s, S0 didn't reach raft.ts:90, because it exited at raft.ts:86. */
  exited: ({ turn, target, exit }, { name }) =>
    `At ${formatSeconds(turn.atUs)}, ${name(turn.server)} didn't reach ${formatPlace(target)}, because it exited at ${formatPlace(exit)}.`,
  /** At 1.000 s, S0 didn't reach raft.ts:90, because the condition at raft.ts:85 was false. */
  condition: ({ test: { turn, probe, result }, target }, { name }) => {
    const when = `At ${formatSeconds(turn.atUs)}, ${name(turn.server)}`;
    if (target === undefined) return `${when} found the condition at ${formatPlace(probe)} ${result}.`;
    return `${when} didn't reach ${formatPlace(target)}, because the condition at ${formatPlace(probe)} was ${result}.`;
  },
  /** Since 1.000 s, S0 has waited at raft.ts:141 for a reply from S1. */
  wait: ({ wait, awaited }, { name }) => {
    if (awaited === undefined) return `${hasWaited(wait, { name })}, and nothing has woken it.`;
    return `${hasWaited(wait, { name })} for a ${awaited.kind === "reply" ? `reply from ${name(awaited.from)}` : awaited.kind}.`;
  },
  /** It still waits at raft.ts:60, with no reply from S2. */
  "waits-after-majority": ({ wait, silent }, { name }) =>
    `It still waits at ${formatPlace(wait)}, with no reply from ${listed(silent.map(name))}.`,
  /** Since 1.000 s, S0 has waited at … Just before, the condition at raft.ts:85 was false. */
  "skipped-pass": ({ wait, test }, { events }) =>
    `${describeRemark(wait, events)} Just before, the condition at ${formatPlace(test.probe)} was ${test.result}.`,
  /** this.isSending was true at raft.ts:85. Since 1.000 s, S0 has waited at … */
  "stuck-flag": ({ flag, test, cause }, { events }) =>
    `${flag.probe.text} was ${flag.result} at ${formatPlace(test)}. ${describeRemark(cause, events)}`,
  /** S0 handled S1's reply to appendEntries without changing nextIndex. */
  unchanged: ({ server, message, field }, names) =>
    `${names.name(server)} handled ${describeMessage(message, names)} without changing ${field}.`,
  /**
   * It set deadline while handling S1's requestVote request, which it refused, 90 ms before raft.ts:40 last checked it.
   */
  renewed: ({ field, message, agoUs, test }, names) =>
    `It set ${field} while handling ${describeMessage(message, names)}, ${ms(agoUs)} before ${formatPlace(test)} last checked it.`,

  /** S0 waits for the 9000 ms timer that raft.ts:40 set at 1.000 s. */
  "timer-pending": ({ set: { turn, probe }, delayUs, isInterval }, { name }) =>
    `${name(turn.server)} waits for the ${ms(delayUs)} ${isInterval ? "interval" : "timer"} that ${formatPlace(probe)} set at ${formatSeconds(turn.atUs)}.`,
  /** S0 has set no timer at raft.ts:40 since 1.000 s. */
  "timer-lapsed": ({ set: { turn, probe } }, { name }) =>
    `${name(turn.server)} has set no timer at ${formatPlace(probe)} since ${formatSeconds(turn.atUs)}.`,
  /** It waits at raft.ts:40. */
  "timer-awaited": ({ place }) => `It waits at ${formatPlace(place)}.`,
  /** That timer was set at raft.ts:40. */
  "timer-set": ({ place }) => `That timer was set at ${formatPlace(place)}.`,
  /** It last cleared one while handling S1's requestVote request. */
  "timer-cleared": ({ message }, names) => `It last cleared one while handling ${describeMessage(message, names)}.`,

  /** … A thread locked it at raft.ts:80 at 1.000 s, and passed raft.ts:84 without unlocking it. */
  "lock-left": (held, names) =>
    `${describeLock(held, names)}, and passed ${formatPlace(held.exit)} without unlocking it.`,
  /** … A thread locked it at raft.ts:80 at 1.000 s, and still holds it while it waits at raft.ts:84 for a reply. */
  "lock-held": ({ holderWait, ...held }, names) =>
    `${describeLock(held, names)}, and still holds it${holderWait ? ` while it waits ${describeHolderWait(holderWait)}` : ""}.`,

  /** Raft delivered index 4 on S0, but the service never executed it. It stopped reading applyCh after index 3. */
  "stopped-reader": ({ server, unread, lastRead, wait }, { name, events }) => {
    const isOne = unread.length === 1;
    const entries = isOne ? `index ${unread[0].index}` : `indices ${unread[0].index} to ${unread.at(-1)!.index}`;
    const stopped = lastRead ? ` It stopped reading applyCh after index ${lastRead.index}.` : "";
    const since = wait
      ? ` Since ${formatSeconds(wait.turn.atUs)}, its reader has waited at ${formatPlace(wait.probe)}.`
      : "";
    return `${protocolIn(events).title ?? "The replica"} delivered ${entries} on ${name(server)}, but the service never executed ${isOne ? "it" : "them"}.${stopped}${since}`;
  },
  divergence: describeDivergence,
  ...REPLY_FACTS,
};

function hasWaited({ turn, probe }: Visit, { name }: Names): string {
  return `Since ${formatSeconds(turn.atUs)}, ${name(turn.server)} has waited at ${formatPlace(probe)}`;
}

function describeMessage({ from, method, kind }: HandledMessage, { name }: Names): string {
  if (kind === "reply") return `${name(from)}'s reply to ${methodName(method)}`;
  return `${name(from)}'s ${methodName(method)} request${kind === "refused-request" ? ", which it refused" : ""}`;
}

/** Since 2.000 s, S0 has waited at raft.ts:50 for rf.mu. A thread locked it at raft.ts:80 at 1.000 s */
function describeLock({ lock, waiter, isSameThread, taken, atUs }: HeldLock, names: Names): string {
  const who = `${isSameThread ? "The same" : "A"} ${THREAD}`;
  return `${hasWaited(waiter, names)} for ${lock}. ${who} locked it at ${formatPlace(taken)} at ${formatSeconds(atUs)}`;
}

function describeHolderWait({ probe, object }: Pick<Wait, "probe" | "object">): string {
  const place = `at ${formatPlace(probe)}`;
  const [, sentOn] = /^([^<]+?) ?<-/.exec(probe.text) ?? [];
  if (object === "channel") return sentOn === undefined ? `${place} for a channel` : `${place} to send on ${sentOn}`;
  if (object.startsWith("lock")) return `${place} for another lock`;
  if (object.startsWith("reply")) return `${place} for a reply`;
  return object === "timer" ? `${place} for a timer` : place;
}
