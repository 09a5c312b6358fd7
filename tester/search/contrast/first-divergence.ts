/**
 * Finds where a failing run diverges from a passing one: the first time that a server acts differently in the same
 * situation.
 */
import type { Divergence } from "../../run/result";
import { brief } from "../../engine/trace/brief";
import { methodName, nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { groupBy } from "../../base/group-by";

/** A server's action in a situation that can also occur in another run. */
interface Decision {
  event: TraceEvent;
  /** A key for the situation. Two runs were in the same situation if and only if their keys are equal. */
  situation: string;
  /** A readable description of the situation, without the outcome. */
  what: string;
  outcome: string;
}

/**
 * Returns the first event at which the runs diverge. Election winners vary from seed to seed, so they are compared
 * last.
 */
export function divergenceOf(failing: readonly TraceEvent[], passing: readonly TraceEvent[]): Divergence | undefined {
  const there = groupBy(decisionsIn(passing), ({ situation }) => situation);
  const isElection = ({ event }: Decision): number => Number(event.kind === "state");
  const here = [...decisionsIn(failing)].sort((a, b) => isElection(a) - isElection(b));
  for (const { event, situation, what, outcome } of here) {
    const others = there.get(situation);
    if (others === undefined || others.some((each) => each.outcome === outcome)) continue;
    return { n: event.n, atUs: event.atUs, what, here: brief(outcome), there: brief(others[0].outcome) };
  }
  return undefined;
}

function* decisionsIn(events: readonly TraceEvent[]): Generator<Decision> {
  const [run] = events;
  if (run?.kind !== "run") return;
  const name = (node: NodeId): string => nameOf(node, run.servers);
  const requests = new Map<number, EventOf<"send">>();
  for (const event of events) {
    if (event.kind === "send") requests.set(event.call, event);
    else if (event.kind === "state" && event.isLeader) {
      const what = `the leader of term ${event.term} is`;
      yield { event, situation: what, what, outcome: name(event.server) };
    } else if (event.kind === "apply") {
      const what = `${name(event.server)}'s command at index ${event.index} is`;
      yield { event, situation: what, what, outcome: event.command };
    } else if (event.kind === "answer" && requests.has(event.call)) {
      const { server: from, to, method, args } = requests.get(event.call)!;
      const what = `${name(to)} answers ${name(from)}'s ${methodName(method)} with`;
      yield { event, situation: `${what} ${args}`, what, outcome: event.reply };
    }
  }
}
