/** Cases whose traces must be computed. The others are scripts in ../golden/hints.txt. */
import { diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

/** S0 has led term 1. The others stand for election in turn, and nobody wins. */
function deposed(standsAgain: boolean): string[] {
  const stage = new TraceBuilder();
  stage.fire(0);
  stage.save(0, 1, { votedFor: 0 });
  stage.state(0, 1, "leader");
  for (let term = 2; term < 3_000; term++) {
    const from = 1 + (term % 2);
    stage.fire(from);
    stage.save(from, term, { votedFor: from });
    const call = stage.requestVote(from, 0, term);
    stage.state(from, term);
    if (term === 2) stage.state(0, term);
    if (term > 20) continue;
    stage.answer(call, { term, voteGranted: false });
  }
  if (standsAgain) {
    stage.fire(0);
    stage.requestVote(0, 1, 3_000);
    stage.state(0, 3_000);
  }
  return diagnose(stage.events, stage.violation("leader")).broken.map(({ what }) => what);
}

test("a leader that has stepped down, and never stands for election again", () => {
  const what = "S0, which led term 1, steps down, and stands for no election after that";
  expect(deposed(false)).toContain(what);
  expect(deposed(true)).not.toContain(what);
});

test("elections that come at the same pace, whatever timer measures it", () => {
  const found = (paceOf: (nth: number) => number): string[] => {
    const stage = new TraceBuilder();
    for (let nth = 0; nth < 24; nth++) {
      const from = nth % 2;
      while (stage.events.length < 100 * (nth + 1) + paceOf(nth)) stage.record({ kind: "step", text: "" });
      stage.fire(from);
      stage.requestVote(from, 2, nth + 1);
      stage.state(from, nth + 1);
    }
    return diagnose(stage.events, stage.violation("leader")).broken.map(({ what }) => what);
  };
  const what = "the last 10 elections of every server begin 200 ms after one another";
  expect(found(() => 0)).toContain(what);
  expect(found((nth) => (nth % 3) * 20)).not.toContain(what);
});
