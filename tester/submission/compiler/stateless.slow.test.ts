import { findScenario } from "../../course/registry";
import { LoadedProgram } from "../../engine/runtime/realm";
import { simulate } from "../../extra-runs/kinds";
import { compile } from "../../run/gate/compile";
import { toyRaft } from "../../run/toy.fixture";
import { MemoryTree } from "../memory-tree";

/** Boots three servers in shared realms, and returns what they print. Each evaluates `printed` in its constructor. */
async function printsOf(top: string, printed: string, isShared = true): Promise<string[]> {
  const raft = `${top}\n${toyRaft(`console.log(${printed});`)}`;
  const compiled = await compile(new MemoryTree({ "raft.ts": raft }), "raft");
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const test = findScenario("2a", "initial-election")!;
  const played = await simulate(new LoadedProgram(compiled.program), test, 1, "", { isShared });
  return played.trace.events.flatMap((event) => (event.kind === "log" ? [event.text] : []));
}

const thrice = (text: string): string[] => [text, text, text];

test.each([
  ["constants", "const MS = 100; const MAX = -MS * 2;", "MAX"],
  ["a table", `const LIMITS = { min: 1 }; const NAMES = ["a"];`, "LIMITS.min, NAMES[0]"],
  ["an enum", `enum Role { Follower, Leader = "leader" }`, "Role[0]"],
  ["functions", "function one() { return 1; } const two = () => 2;", "one(), two()"],
  ["classes", "class Log { all = []; } class Full extends Log {}", "new Full()"],
  ["the kit's channel", `import { ApplyChannel } from "raftlab";`, "typeof ApplyChannel"],
])("all boots share modules with %s", async (_, top, used) => {
  expect(await printsOf(top, `([${used}], Object.isFrozen(Raft))`)).toEqual(thrice("true"));
});

test("fresh realms freeze no module", async () => {
  expect(await printsOf("", "Object.isFrozen(Raft)", false)).toEqual(thrice("false"));
});

const COUNTER = "{ let n = 0; Box.next = () => ++n; return 1; }";

// A server that saw another's count would print more than 1, and one that wrote to a frozen value would throw.
test.each([
  ["a variable", "let n = 0;", "++n"],
  ["a variable in a pattern", "let n = 0;", "([{ n }] = [{ n: n + 1 }], n)"],
  ["a loop's variable", "let n = 0; function next() { for (n of [n + 1]); return n; }", "next()"],
  ["a function's name", "function f() {}", "(f = [...(f.length ? f : []), 0]).length"],
  ["the bundle's variable", "", `(submission = typeof submission === "number" ? submission + 1 : 1)`],
  ["an object", "const counts = { n: 0 };", "++counts.n"],
  ["an object under another name", "const counts = { n: 0 }; const up = (it) => ++it.n;", "up(counts)"],
  ["a nested object", "const all = { list: [] };", "all.list.push(0)"],
  ["an array", "const all = [];", "all.push(0)"],
  ["a map", "const all = new Map();", "all.set(all.size, 0).size"],
  ["a regular expression", "const re = /a/;", `re.compile(re.source + "a").source.length - 1`],
  ["a closure", "const next = (() => { let n = 0; return () => ++n; })();", "next()"],
  ["a closure from valueOf", `function Box() {} const one = +{ valueOf() ${COUNTER} };`, "Box.next() * one"],
  ["a closure from a static block", "class Box { static { let n = 0; this.next = () => ++n; } }", "Box.next()"],
  [
    "a closure from a computed key",
    "function Box() {} class Key { [((n) => Object.assign(Box, { next: () => ++n }))(0)]() {} }",
    "Key && Box.next()",
  ],
  [
    "a closure from its own Symbol",
    "function Box() {} class Symbol { static for(n) { Object.assign(Box, { next: () => ++n }); } } const s = Symbol.for(0);",
    "s ?? Box.next()",
  ],
  [
    "a closure from its own __name",
    "function Box() {} function __name(_, n) { Object.assign(Box, { next: () => ++n }); } __name(Box, 0);",
    "Box.next()",
  ],
  [
    "a closure from a call that looks like an enum",
    "function F(_, n = 0) { return () => () => ++n; } var E = F((e) => { return e; })(E || {});",
    "E()",
  ],
  ["a static field", "class Ids { static n = 0; static next() { return ++this.n; } }", "Ids.next()"],
  [
    "a static field that an async function writes",
    "class Ids { static n = 0; } async function up(it, key) { it[key]++; }",
    `(Promise.allSettled([up(Ids, "n")]), Ids.n)`,
  ],
  ["a static map", "class Ids { static all = new Map(); }", "Ids.all.set(Ids.all.size, 0).size"],
  ["a private static field", "class Ids { static #n = 0; static next() { return ++this.#n; } }", "Ids.next()"],
  [
    "a private method",
    "class Ids { #m() {} next() { const m = this.#m; return (m.n = (m.n ?? 0) + 1); } }",
    "new Ids().next()",
  ],
  [
    "a bound method",
    "class Ids { constructor() { this.one = this.one.bind(this); } one() { return 1; } }",
    "new Ids().one()",
  ],
  ["Node's modules", "const up = (it) => (it.n = (it.n ?? 0) + 1);", "up($raftlabNode.modules)"],
])("each boot has its own count in %s", async (_, top, next) => {
  expect(await printsOf(top, next)).toEqual(thrice("1"));
});

test("a write that the compiler doesn't foresee leaves nothing for the next boot", async () => {
  const top = "const next = (it) => (Reflect.set(it, 'n', (it.n ?? 0) + 1), it.n);";
  expect(await printsOf(top, "next(Raft.prototype.kill)")).not.toContain("2");
});
