import type { TraceEvent } from "../engine/trace/event";
import { nodesIn } from "./nodes";

test("a clerk counts even if the events start after its boot", () => {
  const events = [{ kind: "step" }, { kind: "fire", server: 4 }] as TraceEvent[];
  expect(nodesIn(events, 3)).toEqual([0, 1, 2, 3, 4]);
});
