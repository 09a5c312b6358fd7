/** Tells what led to the failure of a service's law: what the failing client did, and the faults meanwhile. */
import { brief } from "../../../engine/trace/brief";
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { EventDescriber, isIdle } from "../../../engine/trace/event-describer";
import type { Violation } from "../../../laws/violation";
import { protocolIn } from "../../../protocols/protocols";
import type { KeyEvent } from "../../diagnosis";
import type { RpcAttempt, ServiceOperation, ServiceRun } from "../../service/service-run";
import { UNDER_WAY_US } from "../../trace-index";
import { describeOperation, describeClientRequest, describeRestore } from "../clerks/operations";
import { foldRepeats } from "./key-events";

/** The key events include only the last few faults, and the last few attempts of a client. */
const FAULTS_MAX = 3;
const ATTEMPTS_MAX = 2;

export function selectClientEvents(run: ServiceRun, violation: Violation): KeyEvent[] {
  const { evidenceAt } = violation;
  const failedOperation = run.failedOperation(violation);
  // If the law lists its own evidence, that evidence already describes what the clients did.
  const clients =
    evidenceAt === undefined && failedOperation !== undefined
      ? describeClientEvents(run, failedOperation, violation)
      : [];
  const cited = [
    ...(evidenceAt ?? clients.map(({ n }) => n)),
    ...(failedOperation === undefined ? [] : [failedOperation.invoke.n]),
  ];
  const faults = describeFaultsSince(run, cited.length === 0 ? 0 : Math.min(...cited), violation);
  return foldRepeats([...clients, ...faults].sort((a, b) => a.n - b.n));
}

function lineAt({ n, atUs }: TraceEvent, text: string): KeyEvent {
  return { n, atUs, text };
}

/**
 * Describes an operation's last attempts. For a wrong get, adds the write that it missed or saw twice, and any restore.
 */
function describeClientEvents(
  run: ServiceRun,
  failedOperation: ServiceOperation,
  { writeAt, n }: Violation,
): KeyEvent[] {
  const write =
    run.operations.find(({ invoke }) => invoke.n === writeAt) ??
    run.findMissedWrite(failedOperation) ??
    failedOperation;
  const { index: word } = new EventDescriber([], run.servers, protocolIn(run.events).words).numbers;
  const entries = write.entries.filter((each) => each.n <= n).filter((_, i, all) => i === 0 || i === all.length - 1);
  const applies = entries.map((at) =>
    lineAt(at, `${run.name(at.server)} applies ${describeOperation(write, run)} at ${word} ${at.index}`),
  );
  const server = failedOperation.endedBy?.answer.server;
  const restore = server === undefined || write === failedOperation ? undefined : run.restoreBefore(server, n);
  const restores = restore === undefined ? [] : [lineAt(restore, `${run.name(server!)} ${describeRestore(restore)}`)];
  const ending = write !== failedOperation && applies.length === 0 ? attemptLines(run, write).slice(-1) : [];
  return [...applies, ...ending, ...restores, ...attemptLines(run, failedOperation)];
}

/** Describes an operation's last attempts. Attempts with the same request and outcome share a line. */
function attemptLines(run: ServiceRun, { attempts: all, invoke }: ServiceOperation): KeyEvent[] {
  const endUs = run.events.at(-1)!.atUs;
  const lost = new Set(run.events.flatMap((event) => (event.kind === "lose" ? [event.call] : [])));
  // Other attempts may still have been under way when the run ended.
  const attempts = all.filter(
    ({ send, answer, isReturned }) => isReturned || lost.has(send.call) || endUs - (answer ?? send).atUs > UNDER_WAY_US,
  );
  const keyOf = (attempt: RpcAttempt): string => `${attempt.send.method} ${describeOutcome(attempt, lost)}`;
  const lastReplies = new Map(attempts.filter((each) => each.isReturned).map((each) => [each.send.to, keyOf(each)]));
  const keys = [...new Set(attempts.map(keyOf).reverse())].slice(0, ATTEMPTS_MAX).reverse();
  return keys.map((key) => {
    const alike = attempts.filter((each) => keyOf(each) === key);
    // A server that has since changed its reply isn't listed with those that haven't.
    const current = alike.filter(({ send }) => lastReplies.get(send.to) === key);
    const same = current.length > 0 ? current : alike;
    const servers = [...new Set(same.map(({ send }) => send.to))].sort((a, b) => a - b).map(run.name);
    const last = same.at(-1)!;
    const times = same.length === 1 ? "" : ` (${same.length} times)`;
    const request = `${run.name(invoke.server)}'s ${describeClientRequest(last.send, invoke)} request`;
    return lineAt(
      last.answer ?? last.send,
      `${request} to ${servers.join(", ")} ${describeOutcome(last, lost)}${times}`,
    );
  });
}

function describeOutcome({ send, arrival, answer, isReturned }: RpcAttempt, lost: ReadonlySet<number>): string {
  if (answer === undefined) return arrival === undefined ? "never arrives" : "gets no reply";
  const fate = lost.has(send.call) ? "is lost" : "hasn't arrived";
  return `gets ${brief(answer.reply, 32)}${isReturned ? "" : `, but the reply ${fate}`}`;
}

/** Groups events that the tester inflicts on several servers at the same time, so that they count as one fault. */
function groupSimultaneous(events: readonly TraceEvent[]): TraceEvent[][] {
  const groups: TraceEvent[][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if ("server" in event && last?.[0].atUs === event.atUs && last[0].kind === event.kind) last.push(event);
    else groups.push([event]);
  }
  return groups;
}

/** Describes the last faults and the last leader change since event `from`. The run's last fault is always included. */
function describeFaultsSince({ events, servers }: ServiceRun, from: number, { n }: Violation): KeyEvent[] {
  const describer = new EventDescriber([], servers, protocolIn(events).words);
  const past = events.slice(0, n + 1);
  const isFault = (event: TraceEvent): boolean =>
    event.kind === "fault"
      ? !isIdle(event) && !["network", "release", "mend"].includes(event.verb)
      : ["crash", "boot", "pause", "resume", "kill"].includes(event.kind);
  const described = past.filter((event) => isFault(event) && describer.sentence(event) !== undefined);
  const faults = groupSimultaneous(described).map((same) => {
    const names = same.flatMap((event) => ("server" in event ? [describer.name(event.server)] : [])).join(", ");
    return lineAt(same[0], new EventDescriber([], servers, {}, () => names).sentence(same[0])!);
  });
  const recent = faults.filter((line, i) => line.n > from || i === faults.length - 1).slice(-FAULTS_MAX);
  const elections = past.filter((event): event is EventOf<"state"> => event.kind === "state" && event.isLeader);
  const elected = elections
    .filter((event) => event.n > from && elections.some((other) => other.term < event.term))
    .slice(-1);
  return [...recent, ...elected.map((event) => lineAt(event, describer.sentence(event)!))];
}
