import { diagnose } from "./diagnose";
import { TraceBuilder } from "./trace-builder.fixture";

test("messages and saves of the submission's own shapes are said to be hidden, and nothing is said of them", () => {
  const stage = new TraceBuilder();
  stage.fire(1);
  const call = stage.call(1, 0, "Raft.ask", { term: 1, who: 1 });
  stage.record({ kind: "save", server: 0, state: "1;1", sizeBytes: 3 });
  stage.answer(call, { ok: true });
  // Two votes in one term, in words that nobody can read.
  stage.fire(2);
  stage.answer(stage.call(2, 0, "Raft.ask", { term: 1, who: 2 }), { ok: true });
  stage.state(1, 1, "leader");
  const { hidden, broken } = diagnose(stage.events, stage.violation("one-leader-a-term", [1]));
  expect(broken).toEqual([]);
  expect(hidden).toEqual([
    "The tester can't read the servers' messages, so it can't see votes and entries. It looks for the names in Figure 2 (term, candidateId, prevLogIndex …).",
    "The tester can't read the saved state, so it can't see what is on disk. It looks for JSON with currentTerm, votedFor and log.",
  ]);
});

test("Figure 2's names hide nothing; replies without voteGranted do", () => {
  for (const reply of [{ term: 1, voteGranted: true }, { term: 1 }]) {
    const stage = new TraceBuilder();
    stage.fire(1);
    stage.save(1, 1, { votedFor: 1 });
    const call = stage.requestVote(1, 0, 1);
    stage.state(1, 1);
    stage.save(0, 1, { votedFor: 1 });
    stage.answer(call, reply);
    const { hidden } = diagnose(stage.events, stage.violation("one-leader-a-term", [1]));
    expect(hidden).toEqual(
      "voteGranted" in reply
        ? []
        : [
            "The tester can't read the replies to requests for votes, so it can't see who got which vote. It looks for voteGranted.",
          ],
    );
  }
});

test("votes can be read, and what leaders send can't", () => {
  const stage = new TraceBuilder();
  stage.fire(1);
  stage.answer(stage.requestVote(1, 0, 1), { term: 1, voteGranted: true });
  stage.state(1, 1, "leader");
  for (const to of [0, 2]) {
    stage.fire(1);
    stage.answer(stage.call(1, to, "Raft.tell", { what: "all" }), {});
  }
  const { hidden } = diagnose(stage.events, stage.violation("leader"));
  expect(hidden).toContain("The tester can't read what leaders send, so it can't see entries.");
});
