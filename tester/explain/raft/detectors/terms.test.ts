import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events).map(({ rule }) => rule);
}

test("a request of a lower term that is granted, and one that is refused", () => {
  for (const success of [true, false]) {
    const stage = new TraceBuilder();
    stage.save(0, 3);
    stage.state(0, 3);
    stage.state(1, 2, "leader");
    stage.answer(stage.appendEntries(1, 0, 2, [0, 0], []), { term: 3, success });
    expect(rules(stage)).toEqual(success ? ["lower-term-refused"] : []);
  }
});

test("a term that goes back", () => {
  const stage = new TraceBuilder();
  stage.state(0, 3);
  stage.fire(0);
  stage.state(0, 2);
  expect(rules(stage)).toEqual(["terms-only-grow"]);
});

test("a restart may cost a server a term that nobody has heard of", () => {
  for (const isTold of [true, false]) {
    const stage = new TraceBuilder();
    stage.state(0, 1);
    stage.fire(0);
    const call = stage.send(0, 1, "Raft.ping", {});
    if (isTold) stage.deliver(call);
    stage.restart(0);
    stage.state(0, 0);
    expect(rules(stage)).toEqual(isTold ? ["terms-only-grow"] : []);
  }
});

test("a leader that gives up on a timer, with a majority that answers it or without", () => {
  for (const isAnswered of [true, false]) {
    const stage = new TraceBuilder();
    stage.fire(0);
    stage.state(0, 1, "leader");
    const call = stage.appendEntries(0, 1, 1, [0, 0], []);
    stage.answer(call, { term: 1, success: true });
    if (isAnswered) stage.return(call);
    stage.fire(0);
    stage.state(0, 1);
    expect(rules(stage).filter((rule) => rule === "leader-leads-on")).toEqual(isAnswered ? ["leader-leads-on"] : []);
  }
});

test("a leader that learns of a higher term steps down, or goes on", () => {
  for (const role of ["follower", "leader"] as const) {
    const stage = new TraceBuilder();
    stage.state(0, 1, "leader");
    stage.state(1, 2, "leader");
    const call = stage.appendEntries(1, 0, 2, [0, 0], []);
    stage.save(0, 2);
    stage.answer(call, { term: 2, success: true });
    stage.state(0, 2, role);
    expect(rules(stage)).toEqual(role === "leader" ? ["leader-steps-down"] : []);
  }
});

test("a timer that a refused candidate resets", () => {
  for (const isReset of [true, false]) {
    const stage = new TraceBuilder();
    stage.refuseVote(isReset);
    stage.record({ kind: "end" });
    expect(rules(stage)).toEqual(isReset ? ["timer-reset-by-the-right-things"] : []);
  }
});

test("a higher term in a reply that comes so late that its leader may have given it up", () => {
  const found = (delayMs: number): string[] => {
    const stage = new TraceBuilder();
    stage.fire(0);
    stage.save(0, 1, { votedFor: 0 });
    stage.state(0, 1, "leader");
    const call = stage.appendEntries(0, 1, 1, [0, 0], []);
    stage.save(1, 2);
    stage.answer(call, { term: 2, success: false });
    stage.state(1, 2);
    for (let ms = 0; ms < delayMs; ms++) stage.record({ kind: "step", text: "" });
    stage.return(call);
    stage.fire(0);
    return brokenRules(stage.events).map(({ rule }) => rule);
  };
  expect(found(10)).toContain("higher-term-adopted");
  expect(found(150)).not.toContain("higher-term-adopted");
});

test("a question beforehand changes no term, though it looks like a leader's message", () => {
  const stage = new TraceBuilder();
  stage.state(1, 1, "leader");
  for (let beat = 0; beat < 5; beat++) stage.call(1, 0, "Raft.hear", { term: 1, beat });
  stage.state(0, 1);
  stage.fire(2);
  stage.answer(stage.call(2, 0, "Raft.hear", { term: 2, beat: 0 }), { term: 1, ok: true });
  stage.fire(2);
  expect(rules(stage)).toEqual([]);
});
