/** Finds where an operation that took too long was stuck: in its clerk (the client), or in a server. */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { parseFields } from "../../engine/trace/json-text";
import type { Violation } from "../../laws/violation";
import { SLOW_US } from "../../run/order/stuck-clerk";
import type { Cited } from "../finding";
import { maxBy } from "../search-lists";
import { REFUSAL } from "./early-replies";
import { type RpcAttempt, type ServiceOperation, type ServiceRun, stringsCarriedBy } from "./service-run";

/** An RPC returns within 7 s, so a client that is silent for longer has stopped retrying. */
const SILENCE_US = 8_000_000;
/** Fewer requests than this show no pattern. */
const REQUESTS_MIN = 3;
const FAULTS = ["crash", "pause", "resume", "kill"];

/**
 * The last three kinds say whose code to look at: the clerk asked the wrong servers, it ignored a good reply, or the
 * leader refused or never replied.
 */
export type StuckOperationFact = Cited & { operation: ServiceOperation } & (
    | { kind: "client-silent"; last: TraceEvent }
    /** Meanwhile, the server may have applied a matching entry, or have been deposed. */
    | {
        kind: "request-waits";
        server: NodeId;
        waitUs: number;
        apply: TraceEvent | undefined;
        deposed: TraceEvent | undefined;
      }
    | { kind: "no-leader-asked" | "reply-not-taken" | "leader-refuses"; asked: AtLeader | AtFollowers }
  );

/** The recent requests that reached a leader. */
export interface AtLeader {
  kind: "leader";
  /** The last one that was answered, or else the last one. */
  last: Arrived;
  /** How many recent requests are like `last`, and those of them that this leader got. */
  sent: number;
  received: Arrived[];
  /** How many entries the leader applied meanwhile. */
  applied: number;
  successor: NodeId | undefined;
}

/** The followers that got the recent requests, and the requests since the last one that went elsewhere. */
export interface AtFollowers {
  kind: "followers";
  servers: NodeId[];
  requests: RpcAttempt[];
  /** The state of the first of them at the end. */
  isPaused: boolean;
  applied: number | undefined;
}

/** A request that reached its server. */
type Arrived = RpcAttempt & { arrival: EventOf<"deliver"> };

function hasArrived(attempt: RpcAttempt): attempt is Arrived {
  return attempt.arrival !== undefined;
}

/** Returns the facts, the most useful first. */
export function findStuckOperation(run: ServiceRun, operation: ServiceOperation, end: Violation): StuckOperationFact[] {
  return [
    ...findLongWait(run, operation, end),
    ...findSilence(run, operation, end),
    ...findServersAsked(run, operation),
  ];
}

/** Finds a client that stopped sending, although its operation was still open. */
function findSilence(run: ServiceRun, operation: ServiceOperation, end: Violation): StuckOperationFact[] {
  const { invoke, ok } = operation;
  const last = run.eventsOf("send", invoke.server, invoke.n).at(-1) ?? invoke;
  if (ok !== undefined || end.atUs - last.atUs < SILENCE_US) return [];
  return [{ kind: "client-silent", operation, last, nodes: [invoke.server], at: [end.n, last.n] }];
}

/** Finds the request that a server left unanswered longest, unless a fault on that server explains the wait. */
function findLongWait(run: ServiceRun, operation: ServiceOperation, end: Violation): StuckOperationFact[] {
  const waitOf = ({ arrival, answer }: Arrived) => (answer ?? end).atUs - arrival.atUs;
  const during = ({ arrival, answer }: Arrived): TraceEvent[] => run.between(arrival.server, arrival.n, answer?.n);
  const slow = operation.attempts
    .filter(hasArrived)
    .filter((each) => waitOf(each) >= SLOW_US && !during(each).some(({ kind }) => FAULTS.includes(kind)));
  const request = maxBy(slow, waitOf);
  if (request === undefined) return [];
  const { arrival, answer, isAtLeader } = request;
  const deposed = isAtLeader ? during(request).find((each) => each.kind === "state" && !each.isLeader) : undefined;
  const lastN = answer === undefined ? end.n : run.turnOf(answer)!.trigger.n - 1;
  const wait = { server: arrival.server, waitUs: waitOf(request), apply: findMatchingApply(run, request), deposed };
  return [{ kind: "request-waits", operation, ...wait, ...citeRequest(run, request, Math.max(lastN, arrival.n)) }];
}

/** Returns an entry that holds a request's values, if the server applied one before it replied. It may be another's. */
function findMatchingApply(run: ServiceRun, { send, arrival, answer }: Arrived): EventOf<"apply"> | undefined {
  const values = Object.values(parseFields(send.args)).filter((value) => !/^(get|put|append|)$/i.test(String(value)));
  const holds = (command: string, text: string) =>
    /^\d+$/.test(text) ? command.split(/\D+/).includes(text) : command.includes(text);
  const texts = values.map((value) => JSON.stringify(value));
  const applies = run.eventsOf("apply", send.to, arrival.n, answer?.n);
  return texts.length === 0 ? undefined : applies.find(({ command }) => texts.every((text) => holds(command, text)));
}

/** Cites a request on its server: its end, its arrival, and the apply of its entry if there is one. */
function citeRequest(run: ServiceRun, request: Arrived, endN: number): Cited {
  const apply = findMatchingApply(run, request);
  return { nodes: [request.arrival.server], at: [endN, request.arrival.n, ...(apply ? [apply.n] : [])] };
}

/** Finds which servers received the later half of an operation's requests, and what a leader did with them. */
function findServersAsked(run: ServiceRun, operation: ServiceOperation): StuckOperationFact[] {
  const { invoke, ok, attempts } = operation;
  const recent = attempts.slice(Math.floor(attempts.length / 2));
  if (recent.filter(({ send }) => run.hasLog(send.to)).length < REQUESTS_MIN) return [];
  const latest = recent.at(-1)!;
  const asked = findAtLeader(run, operation, recent) ?? findAtFollowers(run, operation, recent);
  const inClerk = (kind: "no-leader-asked" | "reply-not-taken", { n }: TraceEvent): StuckOperationFact[] => [
    { kind, operation, asked, nodes: [invoke.server], at: [n] },
  ];
  if (asked.kind === "followers" || asked.successor !== undefined) return inClerk("no-leader-asked", latest.send);
  const { last, received } = asked;
  // The clerk took this reply, so the time went into the tries before it.
  if (ok !== undefined && last === latest && received.length === 1) return inClerk("no-leader-asked", last.send);
  const returned = run.eventsOf("return", invoke.server).find(({ call }) => call === last.send.call);
  if (returned !== undefined && !isRefusal(run, last, attempts)) return inClerk("reply-not-taken", returned);
  return [{ kind: "leader-refuses", operation, asked, ...citeRequest(run, last, (last.answer ?? last.arrival).n) }];
}

function findAtLeader(run: ServiceRun, { invoke, ok }: ServiceOperation, recent: RpcAttempt[]): AtLeader | undefined {
  const atLeaders = recent.filter(hasArrived).filter(({ isAtLeader }) => isAtLeader);
  const last = atLeaders.findLast(({ answer }) => answer) ?? atLeaders.at(-1);
  if (last === undefined) return undefined;
  const leader = last.send.to;
  const keyOf = ({ send }: RpcAttempt) => [send.method, ...stringsCarriedBy(send, invoke)].join();
  const isLikeLast = (each: RpcAttempt) => keyOf(each) === keyOf(last);
  const received = atLeaders.filter((each) => isLikeLast(each) && each.send.to === leader);
  const applied = run.eventsOf("apply", leader, received[0].arrival.n, ok?.n).length;
  const successor = run.successorOf(leader, last.arrival.n);
  return { kind: "leader", last, sent: recent.filter(isLikeLast).length, received, applied, successor };
}

function findAtFollowers(run: ServiceRun, { attempts }: ServiceOperation, recent: RpcAttempt[]): AtFollowers {
  const servers = [...new Set(recent.map(({ send }) => send.to))].sort((a, b) => a - b);
  const wentElsewhere = ({ send, isAtLeader }: RpcAttempt) =>
    !servers.includes(send.to) || (isAtLeader === true && servers.length > 1);
  const requests = attempts.slice(attempts.findLastIndex(wentElsewhere) + 1);
  return {
    kind: "followers",
    servers,
    requests,
    isPaused: run.isPausedAtEnd(servers[0]),
    applied: run.appliedBy(servers[0], Infinity),
  };
}

/** Whether a reply says that it failed, comes after a timeout, or is what the other servers say too. */
function isRefusal(run: ServiceRun, { answer }: RpcAttempt, others: readonly RpcAttempt[]): boolean {
  if (answer === undefined || REFUSAL.test(answer.reply) || run.turnOf(answer)?.trigger.kind === "fire") return true;
  return others.some((other) => other.isAtLeader === false && other.answer?.reply === answer.reply);
}
