import { effectsInChild } from "../../engine/runtime/child-realm.fixture";
import { serverWith, throwsIn, worthOf } from "../../engine/runtime/lone-server.fixture";

/** Endless loops, each with the header that the error message shows. */
const ENDLESS: readonly [code: string, header: string][] = [
  ["for (;;);", "for (; ; )"],
  ["while (this.me < 9) {}", "while (this.me < 9)"],
  ["do this.me; while (this.me < 9)", "while (this.me < 9)"],
  ["for (const x of this.all) this.all.push(x);", "for (const x of this.all)"],
  ["for (;;) for (let i = 0; i < 9; i++) this.me;", "for (; ; )"],
  ["while (this.me < 9) if (this.me < 8) continue;", "while (this.me < 9)"],
  ["for (;;) this.getState();", "for (; ; )"],
  ["for (;;) { try { this.getState(); } catch {} }", "for (; ; )"],
];

test.each(ENDLESS)("%s is stopped and reported", async (code, header) => {
  const server = await serverWith(`all = [1]; requestVote() {\n${code}\n}`);
  const [thrown, ...others] = throwsIn(await server.request("Raft.requestVote"));
  expect(thrown).toMatchObject({ how: "endless", text: header });
  expect(thrown!.frames[0]).toMatch(/raft\.ts:14:/);
  expect(others).toEqual([]);
});

test("an infinite loop that only awaits promises is also stopped", async () => {
  const loop = "requestVote() { void this.wait(); } async wait() { while (this.me < 9) await null; }";
  const [, effects] = await effectsInChild(loop, [["request", 1, "Raft.requestVote", "null"]]);
  expect(throwsIn(effects!)).toMatchObject([{ how: "endless", text: "while (this.me < 9)" }]);
});

test.each(["Date.now()", "performance.now()", "+new Date()"])(
  "a loop that waits for %s is a busy wait",
  async (clock) => {
    const server = await serverWith(`requestVote() { const end = ${clock} + 9; while (${clock} < end); }`);
    expect(throwsIn(await server.request("Raft.requestVote"))).toMatchObject([{ how: "busy-wait" }]);
  },
);

test("the step limit resets for each event, and a long finite loop is allowed", async () => {
  const server = await serverWith("requestVote() { let n = 0; for (let i = 0; i < 3_000_000; i++) n += 1; return n; }");
  for (let i = 0; i < 3; i++) {
    expect(await server.request("Raft.requestVote")).toEqual([["answer", 1, "3000000"]]);
  }
});

test("the submission can't access the step counter, whatever it names its variables", async () => {
  expect(await worthOf("(() => { let $steps = 7; for (const x of [1, 2]) $steps += x; return $steps; })()")).toBe(10);
  expect(await worthOf("typeof $steps$")).toBe("undefined");
  expect(await worthOf("typeof $steps$$ + typeof $steps0 + typeof $stepsRan")).toBe("undefined".repeat(3));
});
