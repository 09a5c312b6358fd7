import { diagnose } from "./diagnose";
import { TraceBuilder } from "./trace-builder.fixture";

test("an election at another time explains what happens soon, and nothing while one server leads for long", () => {
  const stage = new TraceBuilder();
  stage.refuseVote(true);
  stage.state(1, 1, "leader");
  const violation = stage.violation("agreement");
  const rulesAt = (atUs: number): string[] =>
    diagnose(stage.events, { ...violation, atUs }).broken.map((each) => each.rule);
  expect(rulesAt(violation.atUs)).toContain("timer-reset-by-the-right-things");
  expect(rulesAt(violation.atUs + 10_000_000)).not.toContain("timer-reset-by-the-right-things");
});
