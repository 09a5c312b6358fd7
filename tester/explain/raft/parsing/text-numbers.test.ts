import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

test.each([
  ["as text", "12"],
  ["in an object", { nr: 12 }],
])("terms that are sent %s are read as numbers", (_, term) => {
  const stage = new TraceBuilder();
  for (const candidate of [1, 2]) {
    stage.fire(candidate);
    const call = stage.send(candidate, 0, "Raft.requestVote", { term, candidateId: candidate });
    stage.state(candidate, 12);
    stage.deliver(call);
    stage.answer(call, { term, voteGranted: true });
    stage.state(0, 12);
  }
  expect(brokenRules(stage.events).map(({ what }) => what)).toEqual([
    "S0 voted for S1 in term 12, but now votes for S2 in the same term",
  ]);
});
