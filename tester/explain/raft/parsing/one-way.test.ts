import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { withAnswers } from "./one-way";

const NOTHING = null as unknown as object;

/** A candidate asks S0 for a vote, and S0 replies with a separate message. Both handlers return nothing. */
function ask(stage: TraceBuilder, candidate: number, isYes: boolean): void {
  stage.fire(candidate);
  const request = stage.send(candidate, 0, "Raft.ballot", { term: 1, from: candidate });
  stage.state(candidate, 1);
  stage.deliver(request);
  const answer = stage.send(0, candidate, "Raft.reply", { term: 1, from: 0, yes: isYes });
  stage.answer(request, NOTHING);
  stage.state(0, 1);
  stage.return(request);
  stage.deliver(answer);
  stage.answer(answer, NOTHING);
  stage.return(answer);
}

test.each([
  [false, []],
  [true, ["S0 voted for S1 in term 1, but now votes for S2 in the same term"]],
])("replies sent as separate messages are read as replies: a second yes is %s", (isYes, expected) => {
  const stage = new TraceBuilder();
  ask(stage, 1, true);
  ask(stage, 2, isYes);
  expect(brokenRules(stage.events).map(({ what }) => what)).toEqual(expected);
});

test("after a pause, a one-way reply is matched to the right kind of request", () => {
  const stage = new TraceBuilder();
  const send = (method: string, to: number): number => stage.send(1 - to, to, `Raft.${method}`, { term: 1 });
  const receive = (call: number): void => {
    stage.deliver(call);
    stage.answer(call, NOTHING);
  };
  stage.fire(0);
  const beat = send("beat", 1);
  const first = send("store", 1);
  receive(beat);
  stage.deliver(first);
  receive(send("stored", 0));
  stage.answer(first, NOTHING);
  stage.fire(0);
  const again = send("beat", 1);
  const second = send("store", 1);
  stage.record({ kind: "pause", server: 1 });
  stage.deliver(again);
  stage.deliver(second);
  stage.record({ kind: "resume", server: 1 });
  send("stored", 0);
  const answers = withAnswers(stage.events, 3).filter((event) => event.kind === "answer" && event.reply !== "null");
  expect(answers.map((event) => (event as { call: number }).call)).toEqual([first, second]);
});
