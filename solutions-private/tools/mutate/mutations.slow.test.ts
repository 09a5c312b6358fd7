import { isShown } from "./score";
import { Subject } from "./subject";

const TEXT = `export function count(a: number, list: string[]): number | boolean {
  let name = list[0];
  console.log(name);
  if (a > 0 && name !== "" && list.length === 2) return a - 1;
  // The statement has two lines.
  list.push(
    name);
  const size = list.length;
  return size === 100 ||
    a === 100;
}
`;

const mutants = new Subject({ "raft.ts": TEXT }, "raft").mutants(["raft.ts"]);
const named = (id: string) => mutants.find(({ mutation }) => mutation.id === `raft.ts:${id}`)!;

test("each operator changes what it should, and logging and text are left alone", () => {
  expect(mutants.map(({ mutation: { id, after } }) => `${id}  ${after}`)).toEqual([
    'raft.ts:4:negate  if (!(a > 0 && name !== "" && list.length === 2)) return a - 1;',
    'raft.ts:4:weaken  if (a > 0 && name !== "") return a - 1;',
    'raft.ts:4:weaken2  if (name !== "" && list.length === 2) return a - 1;',
    "raft.ts:4:weaken3  if (a > 0 && list.length === 2) return a - 1;",
    'raft.ts:4:shift  if (a >= 0 && name !== "" && list.length === 2) return a - 1;',
    'raft.ts:4:drop  if (a > 0 && name !== "" && list.length === 2) {}',
    'raft.ts:4:shift2  if (a > 0 && name !== "" && list.length === 2) return a;',
    "raft.ts:6:drop  ;",
    "raft.ts:8:shift  const size = list.length + 1;",
    "raft.ts:9:drop  ;",
    "raft.ts:9:weaken  return ( a === 100);",
    "raft.ts:10:weaken  return size === 100 ;",
  ]);
});

test("mutations preserve line numbers", () => {
  for (const { text } of mutants) expect(text.split("\n")).toHaveLength(TEXT.split("\n").length);
  expect(named("9:weaken").text.split("\n")[9]).toBe("a === 100);");
});

test("the type check is the same as for a submission", () => {
  const subject = new Subject({ "raft.ts": TEXT }, "raft");
  expect(subject.with(named("9:drop")).typeError("raft")).toMatch(/^raft.ts:1:.* TS2366/);
});

test.each([
  ["8:shift", [8]],
  ["4:drop", [4]],
  ["6:drop", [4, 6, 7, 8]],
  ["10:weaken", [10]],
])("only the expected lines count as showing mutation %s", (id, holding) => {
  const { mutation, text } = named(id);
  const holds = (line: number, file = "raft.ts"): boolean => isShown(mutation, text, [{ file, line }]);
  // Line 5 is a comment, which the kit never shows.
  expect([1, 2, 3, 4, 6, 7, 8, 9, 10].filter((line) => holds(line))).toEqual(holding);
  expect(holds(mutation.line, "server.ts")).toBe(false);
});
