import { diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

test("a refused vote leads to the request's first arrival, and not to a late copy", () => {
  const stage = new TraceBuilder();
  const calls = [1, 2, 3].map((term) => {
    stage.fire(0);
    stage.state(0, term);
    stage.fire(1);
    stage.state(1, term);
    stage.fire(0);
    const call = stage.requestVote(0, 1, term);
    stage.answer(call, { term, voteGranted: false });
    stage.return(call);
    return call;
  });
  const arrival = stage.events.findLast(({ kind }) => kind === "deliver")!;
  stage.deliver(calls[2]);
  stage.answer(calls[2], { term: 3, voteGranted: false });
  const { facts } = diagnose(stage.events, stage.violation("leader", [0, 1]));
  expect(facts!.find(({ kind }) => kind === "few-votes")!.at).toEqual([arrival.n]);
});

test("the replies of the last 2 s include those to earlier requests, and those that can't be read", () => {
  const stage = new TraceBuilder();
  stage.fire(0);
  const calls = [1, 2, 1, 2, 1].map((to) => stage.send(0, to, "Raft.requestVote", { term: 1, candidateId: 0 }));
  stage.state(0, 1);
  const { atUs } = stage.events.at(-1)!;
  for (const call of calls) {
    stage.deliver(call);
    stage.answer(call, call === calls[0] ? { term: 1 } : { term: 1, voteGranted: false });
    stage.return(call);
  }
  const { facts } = diagnose(stage.events, { ...stage.violation("leader", [0]), atUs: atUs + 2_000_000 });
  expect(facts!.map(({ text }) => text)).toContain(
    "Candidates received 5 replies in the last 2 s, and at least 4 refused the vote.",
  );
});
