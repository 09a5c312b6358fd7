/** Where a failing run parts from one that passes: the first thing that a server decides otherwise in the same situation. */
import type { Parting } from "../../run/result";
import { brief } from "../../engine/trace/brief";
import { methodName, nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";

/** What a server does in a situation that another run can come to as well. */
interface Decision {
  event: TraceEvent;
  /** Two runs were in the same situation exactly when these are equal. */
  situation: string;
  /** The same for people, without what came of it. */
  what: string;
  outcome: string;
}

/** An answer or an applied command says more than who leads, which differs from seed to seed. */
type Weight = "strong" | "weak";

/** @returns the first event at which they part, if a server decides otherwise at all; leaders count only if nothing else does */
export function partingOf(failing: readonly TraceEvent[], passing: readonly TraceEvent[]): Parting | undefined {
  return firstParting(failing, passing, "strong") ?? firstParting(failing, passing, "weak");
}

function firstParting(
  failing: readonly TraceEvent[],
  passing: readonly TraceEvent[],
  weight: Weight,
): Parting | undefined {
  const there = new Map<string, Decision[]>();
  for (const decision of decisionsIn(passing, weight)) {
    const known = there.get(decision.situation);
    if (known === undefined) there.set(decision.situation, [decision]);
    else known.push(decision);
  }
  for (const { event, situation, what, outcome } of decisionsIn(failing, weight)) {
    const others = there.get(situation);
    if (others === undefined || others.some((each) => each.outcome === outcome)) continue;
    return { n: event.n, atUs: event.atUs, what, here: brief(outcome), there: brief(others[0].outcome) };
  }
  return undefined;
}

function* decisionsIn(events: readonly TraceEvent[], weight: Weight): Generator<Decision> {
  const [run] = events;
  if (run?.kind !== "run") return;
  const name = (node: NodeId): string => nameOf(node, run.servers);
  const requests = new Map<number, EventOf<"send">>();
  for (const event of events) {
    if (event.kind === "send") requests.set(event.call, event);
    const decision = weight === "weak" ? leadershipIn(event, name) : decisionIn(event, requests, name);
    if (decision !== undefined) yield { event, ...decision };
  }
}

function leadershipIn(event: TraceEvent, name: (node: NodeId) => string): Omit<Decision, "event"> | undefined {
  if (event.kind !== "state" || !event.isLeader) return undefined;
  const what = `the leader of term ${event.term} is`;
  return { situation: what, what, outcome: name(event.server) };
}

function decisionIn(
  event: TraceEvent,
  requests: ReadonlyMap<number, EventOf<"send">>,
  name: (node: NodeId) => string,
): Omit<Decision, "event"> | undefined {
  if (event.kind === "apply") {
    const what = `${name(event.server)} applies at index ${event.index}`;
    return { situation: what, what, outcome: event.command };
  }
  const request = event.kind === "answer" ? requests.get(event.call) : undefined;
  if (event.kind !== "answer" || request === undefined) return undefined;
  const { server: from, to, method, args } = request;
  const what = `${name(to)} answers ${name(from)}'s ${methodName(method)} with`;
  return { situation: `${what} ${args}`, what, outcome: event.reply };
}
