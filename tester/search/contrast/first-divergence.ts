/** Finds where a failing run diverges from a passing one: the first time a server acts differently in the same situation. */
import type { Divergence } from "../../run/result";
import { brief } from "../../engine/trace/brief";
import { methodName, nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";

/** A server's action in a situation that can also occur in another run. */
interface Decision {
  event: TraceEvent;
  /** A key for the situation. Two runs were in the same situation if and only if their keys are equal. */
  situation: string;
  /** A readable description of the situation, without the outcome. */
  what: string;
  outcome: string;
}

/** Replies and applied commands are strong evidence. Leadership is weak, because it varies from seed to seed. */
type Weight = "strong" | "weak";

/** Returns the first event at which the runs diverge, if any. A different leader counts only if nothing else differs. */
export function divergenceOf(failing: readonly TraceEvent[], passing: readonly TraceEvent[]): Divergence | undefined {
  return firstDivergence(failing, passing, "strong") ?? firstDivergence(failing, passing, "weak");
}

function firstDivergence(
  failing: readonly TraceEvent[],
  passing: readonly TraceEvent[],
  weight: Weight,
): Divergence | undefined {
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
    const what = `${name(event.server)}'s command at index ${event.index} is`;
    return { situation: what, what, outcome: event.command };
  }
  const request = event.kind === "answer" ? requests.get(event.call) : undefined;
  if (event.kind !== "answer" || request === undefined) return undefined;
  const { server: from, to, method, args } = request;
  const what = `${name(to)} answers ${name(from)}'s ${methodName(method)} with`;
  return { situation: `${what} ${args}`, what, outcome: event.reply };
}
