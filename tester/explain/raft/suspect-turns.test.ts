import type { RaftFinding } from "./findings";
import { withSuspectTurns } from "./suspect-turns";
import { TraceBuilder } from "./trace-builder.fixture";
import { World } from "./world";

function turnsOf(stage: TraceBuilder, rule: RaftFinding["rule"]): number[] | undefined {
  const { n, atUs } = stage.events.at(-1)!;
  return withSuspectTurns({ rule, n, atUs, servers: [0], what: "" }, new World(stage.events)).ranAt;
}

test("a finding about a timer also shows the turn that set it", () => {
  const stage = new TraceBuilder();
  stage.record({ kind: "arm", server: 0, timer: 1, delayUs: 300_000 });
  const armed = stage.events.length - 1;
  stage.fire(0);
  expect(turnsOf(stage, "leader-leads-on")).toEqual([armed + 1, armed]);
  expect(turnsOf(stage, "one-vote-a-term")).toBeUndefined();
});

test("a finding about indexes also shows the last snapshot, if it is recent", () => {
  const stage = new TraceBuilder();
  stage.record({ kind: "snapshot", server: 0, index: 3, snapshot: "up to 3" });
  const given = stage.events.length - 1;
  const saves = () => {
    stage.fire(0);
    stage.save(0, 1, {});
    return turnsOf(stage, "applied-once-in-order")?.[1];
  };
  expect([saves(), saves(), saves()]).toEqual([given, given, undefined]);
});
