import { existsSync } from "node:fs";
import { join } from "node:path";
import { compile } from "./gate/compile";
import { findScenario, labPart } from "../course/registry";
import { runOnce } from "./run-once";
import { firstDifference } from "../engine/trace/trace";
import type { Program } from "../engine/runtime/program";
import { kitRoot } from "../base/kit-root";
import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import { loadInQuickJS } from "./quickjs";
import { LoadedProgram } from "../engine/runtime/realm";
import { testIf } from "../dev/skip.fixture";

async function inBoth(program: Program, lab: string, name: string, seed = 1) {
  const quickjs = await loadInQuickJS(program);
  const scenario = findScenario(lab, name)!;
  const v8 = await runOnce(new LoadedProgram(program), scenario, seed, "");
  const other = await runOnce(quickjs, scenario, seed, "");
  quickjs.end();
  return { v8, quickjs: other, difference: firstDifference(v8.trace, other.trace) };
}

const raft = (members: string): Promise<Program> => programOf({ "raft.ts": raftWith(members) });

/** Not Raft, but it uses the built-ins that the tester replaces. */
const TALKATIVE = `
  begin() {
    const tick = async () => {
      console.log(Date.now(), performance.now(), Math.random(), crypto.randomUUID(), new Date(0).toString());
      console.log(new Map([[{ a: [1] }, new Set(["x"])]]), new Uint8Array(3), structuredClone({ at: new Date(5) }));
      this.persister.save("\\0" + String.fromCharCode(0xd800) + "é" + Math.random());
      const replies = await Promise.all(this.peers.map((peer) => peer.call("Raft.requestVote", { at: Date.now() })));
      console.log(JSON.stringify(replies), this.persister.readRaftState?.());
      setTimeout(tick, 50 * Math.random());
    };
    setTimeout(tick, 10);
  }
  requestVote(args) { return { ...args, dice: Math.random() }; }`;

test("V8 and QuickJS produce the same trace, even with unusual strings", async () => {
  const { v8, difference } = await inBoth(await raft(TALKATIVE), "2a", "two-servers");
  expect(v8.outcome.stats.rpcs).toBeGreaterThan(9);
  expect(difference).toBeUndefined();
});

const REFERENCE = join(kitRoot(), "solutions-private/reference");
const withReference = testIf(existsSync(REFERENCE), "no solutions-private/");

withReference("the reference runs identically in both engines with crashes, snapshots and clerks", async () => {
  for (const [lab, name] of [
    ["2c", "crash-around-save"],
    ["2d", "vote-outlives-snapshot"],
    ["3a", "basic"],
  ] as const) {
    const compiled = await compile(REFERENCE, labPart(lab).role);
    if (!compiled.ok) throw new Error("the reference doesn't compile");
    const { v8, difference } = await inBoth(compiled.program, lab, name);
    expect(v8.outcome.verdict).toBe("pass");
    expect(difference).toBeUndefined();
  }
});

test("a run leaves nothing behind for the next one", async () => {
  const program = await loadInQuickJS(await raft(TALKATIVE));
  const hashes: string[] = [];
  // Vary the cluster size, so that some QuickJS contexts are reused and others are new.
  for (const name of ["lone-server", "two-servers", "four-servers", "two-servers", "lone-server"]) {
    const { outcome } = await runOnce(program, findScenario("2a", name)!, 1, "");
    program.end();
    hashes.push(outcome.traceHash);
  }
  expect(new Set(hashes.slice(0, 3)).size).toBe(3);
  expect(hashes.slice(3)).toEqual([hashes[1], hashes[0]]);
});

test("texts of any length and alphabet reach a server and come back unchanged", async () => {
  const program = await raft(`
    async begin() {
      for (const length of [0, 253, 254, 255, 256, 257, 70_000])
        for (const end of ["", "\\x7f", "\\x80", "é", "😀"])
          this.peers[0].call("Raft.requestVote", "x".repeat(length) + end).then((text) => console.log(text?.slice(-300)));
    }
    requestVote(text) { return text; }`);
  const { v8, difference } = await inBoth(program, "2a", "two-servers");
  expect(v8.trace.events.filter(({ kind }) => kind === "log")).toHaveLength(70);
  expect(difference).toBeUndefined();
});

test("a realm that was cut short doesn't affect the next one in its runtime", async () => {
  const program = await raft(`async begin() {
    if (this.peers.length === 1) new Uint8Array(2 ** 30);
    await 0;
    console.log("awake");
  }`);
  const loaded = await loadInQuickJS(program);
  expect((await runOnce(loaded, findScenario("2a", "lone-server")!, 1, "")).outcome.violation?.law).toBe("budget");
  const { outcome } = await runOnce(loaded, findScenario("2a", "two-servers")!, 1, "");
  expect(outcome.traceHash).toBe((await inBoth(program, "2a", "two-servers")).v8.outcome.traceHash);
});

test("a program that replaces another in its engine runs as in a new engine", async () => {
  const scenario = findScenario("2a", "two-servers")!;
  const first = await loadInQuickJS(await raft(`begin() { console.log("first"); }`));
  await runOnce(first, scenario, 1, "");
  first.end();
  const second = await raft(TALKATIVE);
  const { outcome } = await runOnce(first.replaceWith(second), scenario, 1, "");
  expect(outcome.traceHash).toBe((await inBoth(second, "2a", "two-servers")).v8.outcome.traceHash);
});

test("a flood names its line, although its realms have been released", async () => {
  const { violation } = await onlyInQuickJS(
    `begin() { const go = () => { setTimeout(go, 1); setTimeout(go, 1); }; go(); }`,
  );
  expect(violation).toMatchObject({
    law: "budget",
    frames: expect.arrayContaining([expect.stringMatching(/raft\.ts:/)]),
  });
});

test("an error names the student's own line", async () => {
  const { quickjs } = await inBoth(await raft(`begin() { throw new TypeError("no"); }`), "2a", "initial-election");
  expect(quickjs.outcome.violation?.frames?.[0]).toMatch(/begin \(raft\.ts:\d+:\d+\)$/);
});

test("an error in an async function fails the run, unless it is handled within its event", async () => {
  const failing = `async fail() { await 0; throw new TypeError("no"); }`;
  const { violation } = await onlyInQuickJS(`${failing} begin() { void this.fail(); }`);
  expect(violation).toMatchObject({ law: "submission", frames: [expect.stringMatching(/fail \(raft\.ts:/)] });
  const late = `async begin() { const failed = this.fail(); await 0; await 0; await 0; failed.catch(() => {}); }`;
  expect((await onlyInQuickJS(`${failing} ${late}`)).violation?.law).toBe("leader");
});

test.each([
  ["time", `const ids = Array(20).fill(1); while (this.me === 0) ids.filter((id) => id > 1);`],
  ["memory", `this.log = []; while (this.me === 0) this.log.push(new ArrayBuffer(200));`],
])("an endless loop is named even if QuickJS would run out of %s before the last step", async (_, body) => {
  expect((await onlyInQuickJS(`begin() { ${body} }`)).violation).toMatchObject({
    law: "endless-event",
    what: expect.stringMatching(/^S0 is stuck in a loop at raft\.ts:\d+: while \(this\.me === 0\)$/),
  });
});

test.each([
  [`begin() { /^(a+)+$/.test("a".repeat(60) + "b"); }`, "endless-event", /at raft\.ts:\d+: code that never/],
  [`getState() { /^(a+)+$/.test("a".repeat(60) + "b"); }`, "endless-event", /at raft\.ts:\d+: code that never/],
  [`async begin() { await 0; this.log = new Uint8Array(2 ** 30); }`, "budget", /more than 256 MB of memory/],
  [`begin() { const f = (n) => f(n + 1) + 1; f(0); }`, "submission", /Maximum call stack size exceeded/],
])("%s breaks the same law as under V8", async (members, law, what) => {
  expect((await onlyInQuickJS(members)).violation).toMatchObject({ law, what: expect.stringMatching(what) });
});

/** Runs a program only in QuickJS, since V8 has no limits in this process. */
async function onlyInQuickJS(members: string) {
  const quickjs = await loadInQuickJS(await raft(members));
  const { outcome } = await runOnce(quickjs, findScenario("2a", "initial-election")!, 1, "");
  quickjs.end();
  return outcome;
}
