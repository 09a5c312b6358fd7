/**
 * For the report on a service's run, says where an operation that took too long was stuck: in its clerk (the client),
 * or in a server.
 */
import { counted } from "../../base/text/counted";
import { brief } from "../../engine/trace/brief";
import { parseFields } from "../../engine/trace/json-text";
import { formatSeconds, type EventOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { SLOW_US } from "../../run/order/stuck-clerk";
import type { Observation } from "../diagnosis";
import { describeClientRequest } from "../message-phrases";
import { REFUSAL } from "./hints";
import type { RpcAttempt, ServiceOperation, ServiceRun } from "./service-run";

/** An RPC returns within 7 s, so a client that is silent for longer has stopped retrying. */
const SILENCE_US = 8_000_000;

/**
 * Returns observations by kind of fact, the most useful first. An operation has its start (`invoke`), its result (`ok`)
 * if it returned, and its RPCs (`attempts`).
 */
export function describeStuckOperation(
  run: ServiceRun,
  operation: ServiceOperation,
  violation: Violation,
): Record<string, Observation | undefined> {
  const waits = describeLongestWait(run, operation, violation);
  const silent = describeSilence(run, operation, violation);
  return { "request-waits": waits, "client-silent": silent, ...describeServersAsked(run, operation) };
}

/**
 * Reports a client that stopped sending. The text says "in this test" because RPCs to nonexistent servers aren't
 * traced.
 */
function describeSilence(
  run: ServiceRun,
  { invoke, ok }: ServiceOperation,
  { n, atUs }: Violation,
): Observation | undefined {
  const last = run.eventsOf("send", invoke.server, invoke.n).at(-1) ?? invoke;
  if (ok !== undefined || atUs - last.atUs < SILENCE_US) return undefined;
  return {
    text: `${run.name(invoke.server)} sent no request to any server in this test after ${formatSeconds(last.atUs)}.`,
    nodes: [invoke.server],
    at: [n, last.n],
  };
}

/**
 * Returns an entry that holds a request's values, if the server applied one before it replied. It may be another
 * request's.
 */
function findMatchingApply(run: ServiceRun, { send, arrival, answer }: RpcAttempt): EventOf<"apply"> | undefined {
  const values = Object.values(parseFields(send.args)).filter((value) => !/^(get|put|append|)$/i.test(String(value)));
  const holds = (command: string, text: string): boolean =>
    /^\d+$/.test(text) ? command.split(/\D+/).includes(text) : command.includes(text);
  const texts = values.map((value) => JSON.stringify(value));
  const applies = run.eventsOf("apply", send.to, arrival!.n, answer?.n);
  return texts.length === 0 ? undefined : applies.find(({ command }) => texts.every((text) => holds(command, text)));
}

/** The events of a request on its server: its end, its arrival, and the apply of its entry if there is one. */
function eventsOf(run: ServiceRun, attempt: RpcAttempt, endN: number): number[] {
  return [endN, attempt.arrival!.n, ...[findMatchingApply(run, attempt) ?? []].flat().map(({ n }) => n)];
}

/** Reports the request that a server left unanswered longest, unless a fault on that server explains the wait. */
function describeLongestWait(
  run: ServiceRun,
  { invoke, attempts }: ServiceOperation,
  violation: Violation,
): Observation | undefined {
  const waits = attempts.flatMap((attempt) => {
    const { arrival, answer } = attempt;
    const serverEvents = arrival && run.between(arrival.server, arrival.n, answer?.n);
    if (
      serverEvents === undefined ||
      serverEvents.some(({ kind }) => ["crash", "pause", "resume", "kill"].includes(kind))
    )
      return [];
    return { attempt, own: serverEvents, arrival: arrival!, waitUs: (answer ?? violation).atUs - arrival!.atUs };
  });
  const [longest] = waits.sort((a, b) => b.waitUs - a.waitUs);
  if (longest === undefined || longest.waitUs < SLOW_US) return undefined;
  const { attempt, own, arrival, waitUs } = longest;
  const applied = findMatchingApply(run, attempt);
  const deposed = attempt.isAtLeader ? own.find((each) => each.kind === "state" && !each.isLeader) : undefined;
  const lost = deposed === undefined ? "" : ` It stopped being leader at ${formatSeconds(deposed.atUs)}.`;
  const meanwhile =
    applied === undefined ? lost : ` A matching entry was sent to its applyCh at ${formatSeconds(applied.atUs)}.`;
  const lastN = attempt.answer === undefined ? violation.n : run.turnOf(attempt.answer)!.trigger.n - 1;
  return {
    text: `${run.name(arrival.server)} left ${run.name(invoke.server)}'s request unanswered for ${formatSeconds(waitUs)}.${meanwhile}`,
    nodes: [arrival.server],
    at: eventsOf(run, attempt, Math.max(lastN, arrival.n)),
  };
}

/**
 * Reports which servers received the later half of an operation's requests, and what a leader did with them. The kind
 * of the fact says where to look: "no-leader-asked" if the clerk asked the wrong servers, "reply-not-taken" if it
 * ignored a good reply, and "leader-refuses" if the leader refused or never replied.
 */
function describeServersAsked(
  run: ServiceRun,
  { invoke, ok, attempts }: ServiceOperation,
): Record<string, Observation> {
  const recent = attempts.slice(Math.floor(attempts.length / 2));
  if (recent.filter(({ send }) => run.hasLog(send.to)).length < 3) return {};
  const clerk = invoke.server;
  const waits =
    ok === undefined
      ? `${run.name(clerk)} waits for its ${invoke.op}.`
      : `${run.name(clerk)}'s ${invoke.op} took ${formatSeconds(ok.atUs - invoke.atUs)}.`;
  const lastAtLeader =
    recent.findLast(({ isAtLeader, answer }) => isAtLeader && answer) ?? recent.findLast((each) => each.isAtLeader);
  if (lastAtLeader === undefined) {
    const text = `${waits} ${describeFollowersAsked(run, attempts, recent)}`;
    return { "no-leader-asked": { text, nodes: [clerk], at: [recent.at(-1)!.send.n] } };
  }
  const leader = lastAtLeader.send.to;
  const request = describeClientRequest(lastAtLeader.send, invoke);
  const alike = recent.filter(
    ({ send }) => send.method === lastAtLeader.send.method && describeClientRequest(send, invoke) === request,
  );
  const receivedAsLeader = alike.filter(({ send, isAtLeader }) => isAtLeader && send.to === leader);
  const lastOf = `${run.name(clerk)}'s last`;
  const requestsText =
    alike.length === 1
      ? `${lastOf} ${request} request`
      : `${receivedAsLeader.length} of ${lastOf} ${alike.length} ${request} requests`;
  const receivedText = `${run.name(leader)} received ${requestsText} as leader`;
  const successor = run.successorOf(leader, lastAtLeader.arrival!.n);
  const entries = counted(
    run.eventsOf("apply", leader, receivedAsLeader[0].arrival!.n, ok?.n).length,
    "entry",
    "entries",
  );
  const text = `${waits} ${receivedText}, applied ${entries} meanwhile, and ${describeLastAnswer(receivedAsLeader)}.`;
  const returned = run.eventsOf("return", clerk).find(({ call }) => call === lastAtLeader.send.call);
  if (successor !== undefined) {
    const replaced = `${text} ${run.name(successor)} has replaced it as leader.`;
    return { "no-leader-asked": { text: replaced, nodes: [clerk], at: [recent.at(-1)!.send.n] } };
  }
  // The clerk took this reply, so the time went into the tries before it.
  if (ok !== undefined && lastAtLeader === recent.at(-1) && receivedAsLeader.length === 1)
    return { "no-leader-asked": { text, nodes: [clerk], at: [lastAtLeader.send.n] } };
  if (returned !== undefined && !isRefusal(run, lastAtLeader, attempts))
    return { "reply-not-taken": { text, nodes: [clerk], at: [returned.n] } };
  return {
    "leader-refuses": {
      text,
      nodes: [leader],
      at: eventsOf(run, lastAtLeader, (lastAtLeader.answer ?? lastAtLeader.arrival!).n),
    },
  };
}

/** Whether a reply says that it failed, comes after a timeout, or is what the other servers say too. */
function isRefusal(run: ServiceRun, { answer }: RpcAttempt, others: readonly RpcAttempt[]): boolean {
  if (answer === undefined || REFUSAL.test(answer.reply) || run.turnOf(answer)?.trigger.kind === "fire") return true;
  return others.some((other) => other.isAtLeader === false && other.answer?.reply === answer.reply);
}

/**
 * Names the followers that got the `recent` requests, and counts back to the last request that went elsewhere. With
 * just one follower, omits "None reached a leader": the test may have forced that.
 */
function describeFollowersAsked(
  run: ServiceRun,
  attempts: readonly RpcAttempt[],
  recent: readonly RpcAttempt[],
): string {
  const asked = [...new Set(recent.map(({ send }) => send.to))].sort((a, b) => a - b);
  const from =
    1 + attempts.findLastIndex(({ send, isAtLeader }) => !asked.includes(send.to) || (isAtLeader && asked.length > 1));
  const share =
    from === 0 ? `All ${attempts.length} of its` : `The last ${attempts.length - from} of its ${attempts.length}`;
  const went = `${share} requests went to ${asked.map(run.name).join(", ")}`;
  if (asked.length > 1) return `${went}. None reached a leader.`;
  if (run.isPausedAtEnd(asked[0])) return `${went}.`;
  const applied = run.appliedBy(asked[0], Infinity);
  return `${went}, which ${applied === undefined ? "" : `has applied up to index ${applied}, and `}${describeLastAnswer(attempts.slice(from))}.`;
}

function describeLastAnswer(attempts: readonly RpcAttempt[]): string {
  const reply = attempts.findLast(({ answer }) => answer !== undefined)?.answer!.reply;
  if (reply === undefined) return "replied to none of them";
  // Quote only the error code if there is one, because truncating the whole reply could cut it off.
  const [error = reply] = /"Err[A-Z]\w*"/.exec(reply) ?? [];
  return `last replied with ${brief(error, 40)}`;
}
