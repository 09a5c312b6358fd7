import { diagnose } from "./diagnose";
import { TraceBuilder } from "./trace-builder.fixture";

function stuck(): TraceBuilder {
  const stage = new TraceBuilder();
  stage.state(1, 1, "leader");
  stage.answer(stage.appendEntries(1, 0, 1, [0, 0], [], 0), { term: 1, success: true });
  stage.state(0, 1);
  stage.record({ kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 0 });
  return stage;
}

test("where progress was owed, what each server waits for, and since when", () => {
  const stage = stuck();
  const { waiting } = diagnose(stage.events, stage.violation("agreement"));
  expect(waiting).toEqual([
    { server: 0, sinceUs: 6_000, text: "waits for the next message of S1; now in term 1, applied up to index 0" },
    {
      server: 1,
      sinceUs: 4_000,
      text: "leads term 1; applied up to index 0, no answer to its last message from S0",
    },
    { server: 2, sinceUs: 9_000, text: "is down" },
  ]);
});

test("where something wrong happened, nobody waits", () => {
  const stage = stuck();
  expect(diagnose(stage.events, stage.violation("same-command-same-index")).waiting).toEqual([]);
});

test("a candidate of an earlier term, or of an earlier life, isn't one any more", () => {
  const stage = new TraceBuilder();
  stage.state(0, 1);
  stage.requestVote(0, 1, 1);
  stage.state(1, 1);
  stage.requestVote(1, 2, 1);
  stage.requestVote(2, 0, 2);
  stage.state(0, 2);
  stage.state(2, 2);
  stage.restart(1);
  expect(diagnose(stage.events, stage.violation("leader")).waiting.map(({ text }) => text)).toEqual([
    "has heard from no leader; it stood for election in term 1 then, and is now in term 2",
    "has heard from no leader; now in term 0, applied up to index 0",
    "is a candidate of term 2",
  ]);
});
