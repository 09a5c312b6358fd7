import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { withOneWayReplies } from "./one-way";

const NOTHING = null as unknown as object;

/** A candidate asks S0 for a vote, and S0 replies with a separate message. Both handlers return nothing. */
function ask(builder: TraceBuilder, candidate: number, isYes: boolean): void {
  builder.fire(candidate);
  const request = builder.send(candidate, 0, "Raft.ballot", { term: 1, from: candidate });
  builder.state(candidate, 1);
  builder.deliver(request);
  const answer = builder.send(0, candidate, "Raft.reply", { term: 1, from: 0, yes: isYes });
  builder.answer(request, NOTHING);
  builder.state(0, 1);
  builder.return(request);
  builder.deliver(answer);
  builder.answer(answer, NOTHING);
  builder.return(answer);
}

test.each([
  [false, []],
  [true, ["S0 voted for S1 in term 1, but now votes for S2 in the same term"]],
])("replies sent as separate messages are read as replies: a second yes is %s", (isYes, expected) => {
  const builder = new TraceBuilder();
  ask(builder, 1, true);
  ask(builder, 2, isYes);
  expect(brokenRules(builder.events).map(({ what }) => what)).toEqual(expected);
});

test("after a pause, a one-way reply is matched to the right kind of request", () => {
  const builder = new TraceBuilder();
  const send = (method: string, to: number): number => builder.send(1 - to, to, `Raft.${method}`, { term: 1 });
  const receive = (call: number): void => {
    builder.deliver(call);
    builder.answer(call, NOTHING);
  };
  builder.fire(0);
  const beat = send("beat", 1);
  const first = send("store", 1);
  receive(beat);
  builder.deliver(first);
  receive(send("stored", 0));
  builder.answer(first, NOTHING);
  builder.fire(0);
  const again = send("beat", 1);
  const second = send("store", 1);
  builder.record({ kind: "pause", server: 1 });
  builder.deliver(again);
  builder.deliver(second);
  builder.record({ kind: "resume", server: 1 });
  send("stored", 0);
  const answers = withOneWayReplies(builder.events, 3).filter(
    (event) => event.kind === "answer" && event.reply !== "null",
  );
  expect(answers.map((event) => (event as { call: number }).call)).toEqual([first, second]);
});
