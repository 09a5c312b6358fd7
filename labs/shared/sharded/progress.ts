/** Describes what an operation that timed out was waiting for. The test itself enforces the time limit. */
import type { EventOf, LawFinding, NodeId } from "raftlab/kit";
import { lawOnHistory, type History, type Operation } from "../versioned/history";
import { stuckLines } from "../versioned/progress";
import { shardOf } from "./config";
import { movesIn, locateKey } from "./moves";

/** How many of a client's latest requests are examined to tell where it is stuck. */
const LAST_CALLS = 6;

function about(history: History, operation: Operation): LawFinding {
  const moves = movesIn(history);
  const kept = stuckLines(history, operation);
  const [key] = operation.args;
  if (typeof key === "string") {
    const what = `${history.tell(operation)} didn't return.${locateKey(history, key).sentence}`;
    return moves.about(shardOf(key), { what }, kept);
  }
  const what = `${history.run.nameOf(operation.client)}'s ${operation.op} didn't return.`;
  const step = operation.calls.flatMap((call) => moves.stepOf(call) ?? []).at(-1);
  if (step === undefined) return { what, ...history.evidence(kept) };
  const last = `Its last request was the ${step.verb} of shard ${step.shard} at ${step.group} for configuration ${step.num}.`;
  return moves.about(step.shard, { what: `${what} ${last}` }, kept);
}

/** Returns the groups that an operation contacted last and whose servers are all down. */
function downGroupsCalled(history: History, { calls }: Operation, down: ReadonlySet<NodeId>): string[] {
  const called = calls.slice(-LAST_CALLS).map(({ to }) => to);
  return history.run.groups
    .filter(({ servers }) => servers.some((id) => called.includes(id)) && servers.every((id) => down.has(id)))
    .map(({ name }) => name);
}

export const operationsEnd = lawOnHistory(
  "Every operation finishes in time",
  (history) => {
    const down = new Set<NodeId>();
    return {
      crash: ({ server }) => void down.add(server),
      boot: ({ server }) => void down.delete(server),
      unmet({ demand, servers, withinMs, expected, got }: EventOf<"unmet">) {
        const operation = demand === "operation" ? history.open.get(servers[0]) : undefined;
        if (operation === undefined) return undefined;
        const off = downGroupsCalled(history, operation, down).map(
          (name) => `it sent requests to ${name}, which is down`,
        );
        return {
          ...about(history, operation),
          servers: [operation.client],
          expected: withinMs === undefined ? expected : `a result within ${withinMs} ms`,
          got: [got, ...off].join("; "),
        };
      },
    };
  },
  { id: "every-operation-ends-in-time", isSafety: false, kind: "deadline" },
);
