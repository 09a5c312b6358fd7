import { DEMAND_NAMES, type Thrown } from "../engine/trace/event";
import { DEMANDS, violationOfUnmet, withEarlierBreach } from "./demands";
import { violationIn, END, wordsOf, type TimedEventData } from "./made-trace.fixture";

test.each(DEMAND_NAMES)("an unmet demand is reported with its own message: %s", (demand) => {
  const unmet: TimedEventData = { kind: "unmet", demand, servers: [1], expected: "this", got: "that" };
  const violation = violationIn([unmet]);
  expect(violation).toMatchObject({
    law: demand,
    servers: [1],
    expected: "this",
    got: "that",
    n: 4,
    atUs: 100_000,
    frames: [],
  });
  const { title, source, what } = DEMANDS[demand];
  expect(violation).toMatchObject({ title, source, what });
  expect(violation?.what).toMatch(/^[A-Z].*\.$/);
});

test("a run that ends normally has no violation", () => {
  expect(violationIn([END])).toBeUndefined();
});

test("reports an exceeded budget", () => {
  const overrun: TimedEventData = {
    kind: "overrun",
    server: 2,
    budget: "calls",
    limit: 20_000,
    unit: "calls sent within one second of virtual time",
    hint: "a retry",
  };
  expect(wordsOf(violationIn([overrun]))).toEqual({
    law: "budget",
    servers: [2],
    what: "S2 exceeded a limit: more than 20,000 calls sent within one second of virtual time.",
    expected: "",
    got: "",
  });
});

const thrown = (how: Thrown["how"], text: string, code?: Thrown["code"]): TimedEventData => ({
  kind: "throw",
  server: 1,
  error: { how, text, code, frames: ["at Raft.x (raft.ts:1:2)"] },
});

test.each<[Thrown["how"], string, string]>([
  ["throw", "TypeError: x is not a function", "S1 threw TypeError: x is not a function"],
  ["rejection", "Error: lost", "S1 has an unhandled rejection: Error: lost"],
  ["throw", "called off", "S1 threw called off"],
  ["misuse", "calls must have a name", "S1: calls must have a name"],
  ["contract", "class Raft has no method kill", "S1: class Raft has no method kill"],
])("reports an error in the submission: %s", (how, text, what) => {
  expect(violationIn([thrown(how, text)])).toMatchObject({
    law: "submission",
    servers: [1],
    what,
    frames: ["at Raft.x (raft.ts:1:2)"],
    expected: "",
    got: "",
  });
});

test("a call to a missing method is reported as the caller's error", () => {
  const send: TimedEventData = { kind: "send", server: 2, to: 1, call: 7, method: "Raft.x", args: "1" };
  const deliver: TimedEventData = { kind: "deliver", server: 1, from: 2, call: 7, copy: 0 };
  const misuse = thrown("misuse", 'called "Raft.x", but class Raft has no public method x', "no-handler");
  expect(violationIn([send, deliver, misuse])?.what).toBe('S2 called "Raft.x", but class Raft has no public method x');
});

test("the violation for an unimplemented stub keeps its todo marker", () => {
  const error: Thrown = {
    how: "todo",
    text: "lab 2a: x is still to be written",
    frames: [],
    todo: { lab: "2a", what: "x" },
  };
  expect(violationIn([{ kind: "throw", server: 0, error }])?.todo).toEqual({ lab: "2a", what: "x" });
});

test("every demand has a title, and cites a paper unless it is the kit's own", () => {
  expect(DEMAND_NAMES.filter((name) => DEMANDS[name].title === "")).toEqual([]);
  const uncited = Object.entries(DEMANDS).filter(([, { source }]) => !/^(Raft|VR) §\d/.test(source));
  expect(uncited.map(([name, { source }]) => name + source)).toEqual(["no-snapshot", "own", "end"]);
});

test.each([
  [{ bound: "lower", unit: "messages" }, "too few messages"],
  [{ bound: "upper", unit: "messages" }, "too many messages"],
  [{ bound: "upper", unit: "bytes" }, "too many bytes"],
  [{ bound: "upper" }, "too much"],
] as const)("a missed limit %j says %s", (traffic, words) => {
  const unmet = { kind: "unmet", demand: "traffic", expected: "at least 3 bytes", got: "2 bytes", traffic } as const;
  expect(violationIn([{ ...unmet, servers: [] }])).toMatchObject({ what: `The servers send ${words}.`, traffic });
});

test("a missed deadline is beyond luck only with the breach that shows it", () => {
  const unmet = { kind: "unmet" as const, demand: "agreement" as const, servers: [1], got: "nothing" };
  const violation = violationOfUnmet({ ...unmet, n: 9, atUs: 12_000_000, expected: "index 2 within 10000 ms" });
  const lucky = { ...unmet, n: 5, atUs: 7_000_000, expected: "index 2 within 5000 ms", meanwhile: "It was owed." };
  expect(withEarlierBreach(violation, lucky)).toBe(violation);
  expect(withEarlierBreach(violation, { ...lucky, demand: "traffic", isBeyondLuck: true })).toBe(violation);
  expect(withEarlierBreach(violation, { ...lucky, isBeyondLuck: true })).toEqual({
    ...violation,
    isBeyondLuck: true,
    meanwhile: "At 7.000 s, a limit was already missed: expected index 2 within 5000 ms. It was owed.",
  });
});
