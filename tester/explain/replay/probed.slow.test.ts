import { findScenario } from "../../course/registry";
import { LoadedProgram } from "../../engine/runtime/realm";
import { runOnce } from "../../run/run-once";
import { RunLines } from "./lines-that-ran";
import { inspectLines } from "./lines.fixture";

/** Runs `body` once in a timer, and returns the values of the line that is marked with `// here`. */
async function valuesOf(body: string, members = "") {
  const { events, states, code, runReport } = await inspectLines(
    `begin() { setTimeout(() => this.go(), 1); }\n${members}\nasync go() { try {\n${body}\n} catch (error) { console.log(error.stack); } }`,
  );
  const plain = await runOnce(new LoadedProgram(code), findScenario("2a", "initial-election")!, 1, "");
  expect(runReport!.run.traceHash).toBe(plain.outcome.traceHash);
  const lines = new RunLines(events, states, code);
  const turn = lines.turnAt(events.find(({ kind }) => kind === "fire")!.n)!;
  const line = code.texts!["raft.ts"].split("\n").findIndex((text) => text.endsWith("// here")) + 1;
  return lines.valuesOf(turn, { file: "raft.ts", line }).map(({ text, value }) => `${text} = ${value}`);
}

test("a line reports the variables, fields and results that it read", async () => {
  const body = `const next = [4, 0]; let peer = 1;\nconst gap = next[peer] - this.last() + next.length; // here`;
  expect(await valuesOf(body, "last() { return 7; }")).toEqual([
    "peer = 1",
    "next[peer] = 0",
    "this.last() = 7",
    "next.length = 2",
  ]);
});

test("a line that throws reports what it had read", async () => {
  const body = `const log = [{ term: 1 }]; let prev = -1;\nconst term = log[prev].term; // here`;
  expect(await valuesOf(body)).toEqual(["prev = -1"]);
});

test("a line that ran again after it threw reports the execution that threw", async () => {
  const { events, states, code } = await inspectLines(
    "begin() { for (const i of [-1, 0]) try { this.at(i); } catch {} }\nat(i) { const log = [{ term: 1 }];\nreturn log[i].term; }",
  );
  const lines = new RunLines(events, states, code);
  const turn = { ...lines.turnAt(events.find(({ kind }) => kind === "boot")!.n)!, frames: ["at at (raft.ts:15:14)"] };
  expect(lines.valuesOf(turn, { file: "raft.ts", line: 15 })).toEqual([{ text: "i", value: "-1" }]);
});

test.each([
  "for (const each of [{ x: 1 }, null]) {\nthis.sum = each.x; }",
  "for (const each of [{ x: 1 }, null]) {\nif (each.x > 5) return; }",
  "for (const each of [{ x: 1 }, null]) {\nout.push(each.x); }",
])("a line that throws before its first read has no values of an earlier pass: %j", async (loop) => {
  const { events, states, code } = await inspectLines(`begin() { const out = [];\n${loop} }`);
  const lines = new RunLines(events, states, code);
  const turn = lines.turnAt(events.find(({ kind }) => kind === "throw")!.n)!;
  const place = { file: "raft.ts", line: 15 };
  expect([lines.executionsOf(turn, place).length, lines.valuesOf(turn, place)]).toEqual([1, []]);
});

test("the last pass of a long loop has its own reads, also of an operand that seldom runs", async () => {
  const body = `for (let i = 0; i < 40; i++) { const late = i + 100;\nthis.x = i > 37 && late; // here\n}`;
  expect(await valuesOf(body)).toEqual(["i = 39", "late = 139"]);
});

test("an operand that was skipped has no value, and a getter runs once", async () => {
  const body = `let other = 2;\nif (this.count === 0 && other > 0) return; // here\nconsole.log(this.count);`;
  expect(await valuesOf(body, "n = 0; get count() { return ++this.n; }")).toEqual(["this.count = 1"]);
});

test("a long loop reports its last pass", async () => {
  expect(await valuesOf(`let sum = 0;\nfor (let i = 0; i < 100; i++)\n  sum += i; // here`)).toEqual(["i = 99"]);
});

test("a statement's later lines count, and names are as written", async () => {
  const body = `let term = 1;\n{ let term = 2, reply = { ok: false, at: [1] };\nthis.x = { // here\n  term,\n  reply,\n}; }`;
  expect(await valuesOf(body)).toEqual(["term = 2", "reply = {ok: false, at: [1]}"]);
});

test("an instance of a class shows nothing, and no trap of a proxy runs", async () => {
  const body = `const own = new (class { secret = 1; })(), trap = new Proxy({}, { getPrototypeOf() { throw 1; } });
const seen = new Map([[1, 2]]);\nthis.x = [own, trap, seen]; // here`;
  expect(await valuesOf(body)).toEqual(["seen = Map(1)"]);
});

test.each([
  "const a = { b: [1] }, i = 0; a.b[i].c();",
  "const a = { b: 1 }; for (const c of a.b) c;",
  "const a = {}; const { b } = a.c;",
  "const a = {}; const { b } = await a.c;",
  "let a = 1; switch (a) { case 1: a && a.b.c; }",
  "let a; a?.b.c(); delete a?.b; a ??= {}; a.b++; ({ b: a.c } = a); if ((a, a)) typeof d; a.d.e = 1;",
])("probes don't change the run: %s", async (body) => {
  expect(await valuesOf(body)).toEqual([]);
});
