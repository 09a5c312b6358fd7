import { keyValue } from "./linearizability/key-value";
import { linearizabilityLaw } from "./linearizable";
import { keyValueLaw as linearizable } from "./key-value-law";
import { violationIn, END, type TimedEventData } from "./made-trace.fixture";

/** Clerk C0 is node 3, after three servers. */
const invoke = (clerk: number, operation: number, op: string, value?: string, key = "k"): TimedEventData => ({
  kind: "invoke",
  server: 3 + clerk,
  operation,
  op,
  key,
  ...(value === undefined ? {} : { value }),
});
const ok = (clerk: number, operation: number, value?: string): TimedEventData => ({
  kind: "ok",
  server: 3 + clerk,
  operation,
  ...(value === undefined ? {} : { value }),
});
const UNMET: TimedEventData = { kind: "unmet", demand: "leader", servers: [], expected: "", got: "" };
const judgeEvents = (...events: TimedEventData[]) => violationIn(events, [linearizable]);

const APPENDED = [invoke(0, 1, "append", "a"), ok(0, 1), invoke(1, 2, "append", "b"), ok(1, 2)];

test("a lost append is reported at the get that reveals it, with what each clerk saw", () => {
  expect(judgeEvents(...APPENDED, invoke(2, 3, "get"), ok(2, 3, "a"), END)).toEqual({
    law: "linearizable",
    writeAt: 6,
    title: "Every operation takes effect once, at one instant",
    source: "Raft §8",
    n: 9,
    atUs: 600_000,
    servers: [4, 5],
    frames: [],
    what: `C1 appended "b" to "k" (0.300 s to 0.400 s), but C2's get at 0.500 s didn't see it, and neither did any other get.`,
    expected: `an answer with "b"`,
    got: `"a"`,
    often: "",
    evidence: [`0.300 s to 0.400 s      C1  append("k", "b")`, `0.500 s to 0.600 s      C2  get("k") → "a"`],
  });
});

test("a violation that only the search finds is reported with a few operations", () => {
  const both = [invoke(0, 1, "append", "a"), invoke(1, 2, "append", "b")];
  const seen = [invoke(2, 3, "get"), ok(2, 3, "ab"), invoke(3, 4, "get"), ok(3, 4, "ba")];
  const violation = judgeEvents(...both, invoke(4, 5, "put", "z", "other"), ...seen, END)!;
  expect(violation).toMatchObject({
    what: `No order of the operations on "k" explains what 2 gets saw.`,
    expected: "an order in which each operation takes effect between its call and its return",
    evidence: [
      `0.100 s no answer       C0  append("k", "a")`,
      `0.200 s no answer       C1  append("k", "b")`,
      `0.400 s to 0.500 s      C2  get("k") → "ab"`,
      `0.600 s to 0.700 s      C3  get("k") → "ba"`,
    ],
  });
  expect(violation.got).toBe(`the longest valid order can't continue with C2's get("k") → "ab"`);
});

test("a long list of evidence keeps only the last operations", () => {
  const events: TimedEventData[] = [];
  const letters = [..."abcdefghijklmnop"];
  letters.forEach((letter, i) => events.push(invoke(0, i, "append", letter), ok(0, i)));
  const swapped = `ba${letters.slice(2).join("")}`;
  const { evidence } = judgeEvents(...events, invoke(1, 99, "get"), ok(1, 99, swapped), END)!;
  expect(evidence![0]).toBe("5 earlier operations on the same key, then:");
  expect(evidence).toHaveLength(13);
  expect(evidence!.at(-1)).toBe(`3.300 s to 3.400 s      C1  get("k") → "${swapped}"`);
});

test("correct histories pass, whether or not a pending operation took effect", () => {
  expect(judgeEvents(...APPENDED, invoke(2, 3, "get"), ok(2, 3, "ab"), END)).toBeUndefined();
  const open = [...APPENDED, invoke(0, 3, "append", "c")];
  expect(judgeEvents(...open, invoke(2, 4, "get"), ok(2, 4, "abc"), END)).toBeUndefined();
  expect(judgeEvents(...open, invoke(2, 4, "get"), ok(2, 4, "ab"), END)).toBeUndefined();
});

test("the history is checked only when the run ends, including on an unmet demand", () => {
  const wrong = [...APPENDED, invoke(2, 3, "get"), ok(2, 3, "")];
  expect(judgeEvents(...wrong)).toBeUndefined();
  expect(judgeEvents(...wrong, UNMET)?.law).toBe("linearizable");
});

test("the verdict is unknown if the search gives up, but an unmet demand still fails the run", () => {
  const law = linearizabilityLaw({
    model: keyValue,
    budget: { steps: 1, memoryBytes: 1e6 },
    inputOf: ({ key }) => ({ op: "put" as const, key, value: "" }),
    outputOf: () => "",
    evidenceOf: () => [],
    earlier: "",
    wordsOf: () => ({ what: "", expected: "", got: "" }),
  });
  const unknown =
    "The tester can't tell whether the operations on k are linearizable: no verdict after 1 step of the search.";
  expect(violationIn([...APPENDED, END], [law])).toMatchObject({ unknown, servers: [], expected: "", got: "" });
  expect(violationIn([...APPENDED, UNMET], [law])).toBeUndefined();
});

test("a failure is dated at the last result that it lists, and names each clerk once, in order", () => {
  const events = [
    invoke(2, 1, "append", "a"),
    ok(2, 1),
    invoke(0, 2, "append", "b"),
    ok(0, 2),
    invoke(2, 3, "get"),
    ok(2, 3, "ba"),
  ];
  expect(judgeEvents(...events, END)).toMatchObject({
    what: `No order of the operations on "k" explains what a get saw.`,
    atUs: 600_000,
    servers: [3, 5],
  });
});

test("a value from another key counts as unwritten, and a long one is cut in the middle", () => {
  const long = "a".repeat(60) + "z".repeat(60);
  expect(
    judgeEvents(invoke(0, 1, "put", long, "other"), ok(0, 1), invoke(0, 2, "get"), ok(0, 2, long), END),
  ).toMatchObject({
    what: expect.stringContaining("nobody wrote"),
    writeAt: undefined,
    evidence: [expect.stringMatching(/get\("k"\) → "a{28} … z{56}"$/)],
  });
});

test("an unmet demand is no violation of this law", () => {
  expect(judgeEvents(...APPENDED, UNMET)).toBeUndefined();
});
