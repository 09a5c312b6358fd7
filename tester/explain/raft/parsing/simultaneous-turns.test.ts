import { splitIntoTurns } from "../../../engine/trace/turns";
import { TraceBuilder } from "../trace-builder.fixture";
import { mergeSimultaneousTurns } from "./parsed-run";

test("events that arrive at the same time, before the server acts on them, form one turn", () => {
  const builder = new TraceBuilder();
  const calls = [1, 2].map((from) => builder.send(from, 0, "Raft.requestVote", { term: 1, candidateId: from }));
  const { length } = builder.events;
  for (const call of calls) builder.deliver(call);
  builder.answer(calls[0], { term: 1, voteGranted: true });
  builder.answer(calls[1], { term: 1, voteGranted: false });
  builder.fire(0);
  const atOnce = builder.events.map((event) => (event.n < length ? event : { ...event, atUs: length * 1_000 }));
  const kinds = (events: typeof atOnce): string[] =>
    mergeSimultaneousTurns(splitIntoTurns(events.slice(length))).map((item) =>
      "trigger" in item ? item.trigger.kind : item.kind,
    );
  expect(kinds(atOnce)).toEqual(["resume", "fire"]);
  expect(kinds([...builder.events])).toEqual(["deliver", "deliver", "fire"]);
});
