import { diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

test("a refused vote leads to the request's first arrival, and not to a late copy", () => {
  const builder = new TraceBuilder();
  const calls = [1, 2, 3].map((term) => {
    builder.fire(0);
    builder.state(0, term);
    builder.fire(1);
    builder.state(1, term);
    builder.fire(0);
    const call = builder.requestVote(0, 1, term);
    builder.answer(call, { term, voteGranted: false });
    builder.return(call);
    return call;
  });
  const arrival = builder.events.findLast(({ kind }) => kind === "deliver")!;
  builder.deliver(calls[2]);
  builder.answer(calls[2], { term: 3, voteGranted: false });
  const { facts } = diagnose(builder.events, builder.violation("leader", [0, 1]));
  expect(facts!.find(({ kind }) => kind === "few-votes")!.at).toEqual([arrival.n]);
});

test("the replies of the last 2 s include those to earlier requests, and those that can't be read", () => {
  const builder = new TraceBuilder();
  builder.fire(0);
  const calls = [1, 2, 1, 2, 1].map((to) => builder.send(0, to, "Raft.requestVote", { term: 1, candidateId: 0 }));
  builder.state(0, 1);
  const { atUs } = builder.events.at(-1)!;
  for (const call of calls) {
    builder.deliver(call);
    builder.answer(call, call === calls[0] ? { term: 1 } : { term: 1, voteGranted: false });
    builder.return(call);
  }
  const { facts } = diagnose(builder.events, { ...builder.violation("leader", [0]), atUs: atUs + 2_000_000 });
  expect(facts!.map(({ text }) => text)).toContainEqual(
    expect.stringContaining("Candidates received 5 replies in the last 2 s, and at least 4 refused the vote."),
  );
});

test.each([true, false])("votes count as split only if the candidates' requests cross: %s", (doCross) => {
  const builder = new TraceBuilder();
  const stand = (id: number, term: number): number => {
    builder.fire(id);
    const call = builder.send(id, 1 - id, "Raft.requestVote", { term, candidateId: id });
    builder.state(id, term);
    return call;
  };
  const refuse = (call: number, term: number): void => {
    builder.deliver(call);
    builder.answer(call, { term, voteGranted: false });
    builder.return(call);
  };
  for (const term of [1, 2, 3, 4]) {
    const first = stand(0, term);
    if (!doCross) {
      builder.fire(1);
      builder.state(1, term);
      refuse(first, term);
    }
    refuse(stand(1, term), term);
    if (doCross) refuse(first, term);
  }
  const { facts } = diagnose(builder.events, builder.violation("leader", [0, 1]));
  expect(facts!.some(({ kind }) => kind === "split-votes")).toBe(doCross);
  expect(facts!.some(({ text }) => text.includes("one of 4 terms"))).toBe(doCross);
});
