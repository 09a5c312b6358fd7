import { callerOf, findChoosingHit, conditionsOf, findDecidingHit, readsOf, sourceOf, useOf } from "./flow";
import { inspectLines } from "./lines.fixture";
import type { RecordedHit } from "./probed";
import { Recording } from "./recording";

const MEMBERS = `begin() {
  this.term = 1;
  this.marks = [0, 0];
  setTimeout(() => this.mark(), 5);
  setTimeout(() => this.ring({ upTo: 3 }), 9);
}
mark() {
  this.marks[0] = 4;
  this.marks[1] = 7;
  this.state = { ...this.state, due: Date.now() };
}
ring(args) {
  if (args.upTo < 0) return;
  const isLate = this.state.due < Date.now();
  if (isLate && this.allows(args.upTo)) {
    this.keep(3);
    this.sum = this.marks[0] + args.upTo;
  }
  this.term = 0;
}
allows(n) {
  return n > 0;
}
keep(n) {
  this.kept = n;
  this.computed = n + 1;
}
kill() {
  this.keep(0);
}
getState() {
  return { term: this.term ?? 0, isLeader: false };
}`;

let run: Recording;
let hits: RecordedHit[];

beforeAll(async () => {
  const { events, states, code, runReport } = await inspectLines(MEMBERS);
  run = new Recording(events, states, code);
  hits = run.lines.hitsOf(run.lines.turnAt(runReport!.run.violation!.n)!);
});

const hit = (kind: string, text: string) => hits.find(({ probe }) => probe.kind === kind && probe.text === text)!;
const lineOf = (found: RecordedHit | undefined) => found && run.structure.textAt(found.probe).trim();

test.each([
  ["an element to the write of its value", "this.marks[0]", "this.marks[0] = 4;"],
  ["a field to the copy that set it", "this.state.due", "this.state = { ...this.state, due: Date.now() };"],
  ["a variable to its definition", "isLate", "const isLate = this.state.due < Date.now();"],
  ["a call's result to the function", "this.allows(args.upTo)", "return n > 0;"],
  ["a parameter to the call", "n", "if (isLate && this.allows(args.upTo)) {"],
])("follows %s", (_, read, source) => {
  expect(lineOf(sourceOf(run, hit("read", read)))).toBe(source);
});

test("a stored argument was chosen by the caller, and a computed value wasn't", () => {
  expect(lineOf(findChoosingHit(run, hit("write", "this.kept")))).toBe("this.keep(3);");
  expect(lineOf(findChoosingHit(run, hit("write", "this.computed")))).toBe("this.computed = n + 1;");
});

test("the conditions of a hit include an early return, and those of its caller", () => {
  const kept = hit("write", "this.kept");
  expect([callerOf(run, kept), findDecidingHit(run, kept)].map(lineOf)).toEqual(["this.keep(3);", "this.keep(3);"]);
  expect(conditionsOf(run, kept).map(({ probe, result }) => `${probe.text}: ${result}`)).toEqual([
    "isLate && this.allows(args.upTo): true",
    "args.upTo < 0: false",
  ]);
});

test("an argument leads forward to its use", () => {
  const argument = readsOf(run, hit("call", "this.allows")).find(({ probe }) => probe.text === "args.upTo")!;
  expect(lineOf(useOf(run, argument))).toBe("return n > 0;");
});

test("a reading of the clock shows as a duration", () => {
  const { turn, probe } = hit("write", "isLate");
  expect(run.lines.valuesOf(turn, probe)).toEqual([
    { text: "this.state.due", value: expect.stringMatching(/^[3-5] ms ago$/) },
  ]);
});

test("a write is named across a gap in the recording only if the gap can't hold a later one", () => {
  const read = hit("read", "this.marks[0]");
  const sourceAfter = (lost: readonly number[]) => {
    const gap = { ...read.turn.previous!, probed: `?${lost.join()}\n`, previous: read.turn.previous };
    return sourceOf(run, { ...read, turn: { ...read.turn, previous: gap } });
  };
  expect(sourceAfter([...run.structure.probes.keys()])).toBeUndefined();
  expect(sourceAfter([run.structure.numberOf(read.probe)])?.probe.kind).toBe("write");
});

test("a hit late in a long loop doesn't get the condition of an earlier pass", async () => {
  const members =
    "begin() {\nfor (let i = 0; i < 30; i++) {\nif (i % 7 === 0) {\nthis.kept = i;\n}\n}\nthis.missing();\n}";
  const { events, states, code, runReport } = await inspectLines(members);
  const long = new Recording(events, states, code);
  const writes = long.lines
    .hitsOf(long.lines.turnAt(runReport!.run.violation!.n)!)
    .filter(({ probe }) => probe.text === "this.kept");
  const seen = writes.map((write) => readsOf(long, conditionsOf(long, write)[0]).map(({ result }) => result));
  expect(seen).toEqual([["0"], ["7"], ["14"], [], []]);
});
