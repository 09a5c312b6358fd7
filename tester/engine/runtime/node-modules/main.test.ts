import { Randomness } from "../../sim/random";
import { withEnvironment } from "../../../submission/compiler/node-code";
import { LoadedProgram } from "../realm";
import { ofKind, printedIn, programOf, raftWith, serverWith, throwsIn } from "../lone-server.fixture";
import { NODE_BUNDLE } from "./names";

const IMPORTS = `import assert from "assert"; import Emitter from "events"; import { randomInt, randomUUID } from "crypto"; import { scheduler } from "timers/promises";`;

/** Returns the effects of a handler whose body starts on line 14. */
async function effectsOf(body: string, seed = 1) {
  const server = await serverWith(`run() {\n${body} }`, { dice: new Randomness(seed).entropy(0, 1) }, IMPORTS);
  return server.request("Raft.run");
}

test.each([
  ["assert(1 > 2)", "The asserted condition is false"],
  ["assert.strict.equal(1, '1')", "Expected 1 to be '1'"],
  ["assert.deepStrictEqual({ a: [1] }, { a: [] })", "Expected { a: [ 1 ] } to equal { a: [] }"],
  ["new Emitter().once('a', assert.fail).emit('a', 'why')", "why"],
])("%s fails at the student's line", async (code, message) => {
  expect(throwsIn(await effectsOf(code))).toMatchObject([
    { text: `AssertionError: ${message}`, frames: [expect.stringContaining("Raft.run (raft.ts:14:")] },
  ]);
});

test.each(["Emitter.once(new Emitter(), 'a', stop)", "scheduler.wait(9, stop)"])(
  "an abort of %s fails at the line that waits",
  async (wait) => {
    const code = `const stop = new AbortController(); const waiting = ${wait};\nstop.abort(); return waiting;`;
    expect(throwsIn(await effectsOf(code))).toMatchObject([
      { text: "AbortError: The operation was aborted", frames: [expect.stringContaining("raft.ts:14:")] },
    ]);
  },
);

test("a stack calls an emitter by its usual name", async () => {
  const [{ frames }] = throwsIn(await effectsOf("new Emitter().on('a', function f() { assert(0); }).emit('a')"));
  expect(frames[0]).toContain("EventEmitter.f ");
});

test("a module's frames don't crowd the student's out of a stack", async () => {
  const code = "const e = new Emitter(); e.on('a', (n) => { assert(n < 9); e.emit('a', n + 1); }).emit('a', 0)";
  expect(throwsIn(await effectsOf(code))[0].frames).toHaveLength(11);
});

test("an endless loop that calls a module is blamed on the student's loop", async () => {
  const [{ text, frames }] = throwsIn(await effectsOf("while (this.me < 1) { assert(true); }"));
  expect([text, ...frames]).toEqual(["while (this.me < 1)", expect.stringContaining("raft.ts:14:")]);
});

test("only a program that uses a module carries its code, which adds no branches", async () => {
  const [plain, using] = await Promise.all(
    ["Object", "assert"].map((name) => programOf({ "raft.ts": raftWith(`x = ${name}(1);`, IMPORTS) })),
  );
  expect([plain, using].map(({ script }) => script.includes(NODE_BUNDLE))).toEqual([false, true]);
  expect(using.branches).toEqual(plain.branches);
});

test("a program's own Event or process adds no code", async () => {
  const { script } = await programOf({ "raft.ts": raftWith("process() { return new Event(); }", "class Event {}") });
  expect(script).not.toContain(NODE_BUNDLE);
});

test("process.env is empty, unless a replay sets it", async () => {
  const program = await programOf({ "raft.ts": raftWith("", "console.log(JSON.stringify(process.env));") });
  const environment = { DEBUG: "$& \u2028" };
  expect(await printedIn(new LoadedProgram(program).realm())).toEqual(["{}"]);
  expect(await printedIn(new LoadedProgram(withEnvironment(program, environment)).realm())).toEqual([
    JSON.stringify(environment),
  ]);
});

test.each(["randomUUID()", "randomInt(1e9)"])("%s follows the seed", async (call) => {
  const drawn = async (seed: number) => ofKind(await effectsOf(`return ${call}`, seed), "answer")[0][1];
  const first = await drawn(1);
  expect([(await drawn(1)) === first, (await drawn(2)) === first]).toEqual([true, false]);
});
