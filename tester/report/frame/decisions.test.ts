import { RunLines } from "../branches/lines-that-ran";
import { inspected } from "../branches/lines.fixture";
import { Outline } from "../stuck/outline";
import { callbackOf, guardOf, predicateOf, saverOf, sourceOfValue } from "./decisions";
import { Search, type Hit } from "./search";

const MEMBERS = `begin() {
  this.term = 1;
  setTimeout(() => this.ring(), 9);
}
ring() {
  this.handle = setTimeout(() => this.ring(), 900);
  if (this.allows(2)) {
    this.keep(3);
  }
  if (!this.grow()) this.persist();
  this.term = 0;
}
allows(n) {
  return n > (this.table ?? 0);
}
keep(n) {
  this.kept = n;
  this.computed = n + 1;
}
grow() {
  this.size = 1;
  return true;
}
getState() {
  return { term: this.term ?? 0, isLeader: false };
}`;

let search: Search;

beforeAll(async () => {
  const { events, states, code, runReport } = await inspected(MEMBERS);
  const lines = new RunLines(events, states, code);
  search = new Search(
    { events, code, lines, outline: new Outline(code) },
    { nodes: [], at: [runReport!.run.violation!.n] },
  );
});

function hitAt(code: string): Hit {
  const turn = search.turn!;
  return { turn, n: 0, above: 0, line: search.run.lines.linesOf(turn).find(({ text }) => text.includes(code))! };
}

test.each([
  ["a condition to its predicate", predicateOf, "this.allows(", "return n >"],
  ["a stored argument to the caller", sourceOfValue, "this.kept", "this.keep(3)"],
  ["a computed value no further", sourceOfValue, "this.computed", "this.computed"],
  ["a reported change to the caller that saves", saverOf, "this.size", "this.grow()"],
  ["an unreported change no further", saverOf, "this.kept", "this.kept"],
  ["a timer to the function that it calls", callbackOf, ", 9)", "this.handle"],
])("follows %s", (_, step, from, to) => {
  expect(step(search, hitAt(from))?.line.text).toContain(to);
});

test("finds a guard in the caller's predicate, but only if it is about the subject", () => {
  expect(guardOf(search, hitAt("this.kept"), /table/)?.line.within.name).toBe("allows");
  expect(guardOf(search, hitAt("this.kept"), /vote/)).toBeUndefined();
});

test("a timer that any function could have canceled leads nowhere", () => {
  expect(callbackOf(search, hitAt("this.handle"))).toBeUndefined();
});
