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
