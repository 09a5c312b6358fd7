import type { Violation } from "../laws/violation";
import { collectMessageFacts, type MessageFact } from "./message-facts";
import { TraceBuilder } from "./raft/trace-builder.fixture";
import { TraceIndex } from "./trace-index";
import { MESSAGE_FACTS } from "./wording/run-facts";
import { word } from "./wording/wording";

function factsOf({ events }: TraceBuilder, law: string): (MessageFact & { text: string })[] {
  const run = new TraceIndex(events);
  const facts = collectMessageFacts(run, { law, atUs: events.at(-1)!.atUs } as Violation);
  return facts.map((fact) => ({ ...fact, text: word(MESSAGE_FACTS, fact, run) }));
}

test("the report of a stuck run counts recent requests and quotes a reply to the most frequent one", () => {
  const builder = new TraceBuilder();
  builder.call(0, 1, "Replica.commit", {});
  for (const to of [1, 2]) builder.answer(builder.call(0, to, "Replica.prepare", { view: 0 }), { view: 1 });
  expect(factsOf(builder, "agreement")).toMatchObject([
    {
      kind: "recent-calls",
      counts: [
        { method: "Replica.prepare", count: 2 },
        { method: "Replica.commit", count: 1 },
      ],
      text: "In the last 2 s, the servers sent 2 prepare messages and 1 commit message.",
    },
    { kind: "last-answer", answer: { server: 2 }, text: 'S2 replied to prepare {"view":0} with {"view":1}.' },
  ]);
});

test("the report of a needless leader change says when the server last heard from the old leader", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  builder.call(0, 1, "Replica.commit", {});
  builder.state(1, 2, "leader");
  expect(factsOf(builder, "calm")).toMatchObject([
    {
      kind: "last-heard",
      leader: 0,
      termChange: { server: 1 },
      heard: { from: 0 },
      text: expect.stringMatching(/^S1 stopped following S0 at .* last heard from S0 at /),
    },
  ]);
});
