import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { isWorthShrinking } from "./worth-shrinking";

test("a failure is worth shrinking only if a message or a fault has reached a server that it names", () => {
  const trace = new TraceBuilder();
  trace.requestVote(0, 1, 1);
  trace.restart(2);
  expect([[0], [1], [2], []].map((servers) => isWorthShrinking(trace.events, { servers }))).toEqual([
    false,
    true,
    true,
    true,
  ]);
});
