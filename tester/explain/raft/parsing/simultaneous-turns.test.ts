import { turnsOf } from "../../../engine/trace/turns";
import { TraceBuilder } from "../trace-builder.fixture";
import { together } from "./simultaneous-turns";

test("events that arrive at the same time, before the server acts on them, form one turn", () => {
  const stage = new TraceBuilder();
  const calls = [1, 2].map((from) => stage.send(from, 0, "Raft.requestVote", { term: 1, candidateId: from }));
  const { length } = stage.events;
  for (const call of calls) stage.deliver(call);
  stage.answer(calls[0], { term: 1, voteGranted: true });
  stage.answer(calls[1], { term: 1, voteGranted: false });
  stage.fire(0);
  const atOnce = stage.events.map((event) => (event.n < length ? event : { ...event, atUs: length * 1_000 }));
  const kinds = (events: typeof atOnce): string[] =>
    together(turnsOf(events.slice(length))).map((item) => ("trigger" in item ? item.trigger.kind : item.kind));
  expect(kinds(atOnce)).toEqual(["resume", "fire"]);
  expect(kinds([...stage.events])).toEqual(["deliver", "deliver", "fire"]);
});
