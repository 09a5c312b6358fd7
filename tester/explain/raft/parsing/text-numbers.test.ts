import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

test.each([
  ["as text", "12"],
  ["in an object", { nr: 12 }],
])("terms that are sent %s are read as numbers", (_, term) => {
  const builder = new TraceBuilder();
  for (const candidate of [1, 2]) {
    builder.fire(candidate);
    const call = builder.send(candidate, 0, "Raft.requestVote", { term, candidateId: candidate });
    builder.state(candidate, 12);
    builder.deliver(call);
    builder.answer(call, { term, voteGranted: true });
    builder.state(0, 12);
  }
  expect(brokenRules(builder.events).map(({ what }) => what)).toEqual([
    "S0 voted for S1 in term 12, but now votes for S2 in the same term",
  ]);
});
