import { printStepListEdit, findStepList } from "./edit";
import { segmentHash } from "./stalls";
import { filterSteps, type Step } from "./steps";

const MESSAGE = { node: 1, peer: 0, method: "vote", step: 2, nth: 3 };

/** Students and graded folders store these texts, so they must never change. */
const STORED: [string, Step][] = [
  ["q1.0.vote.2.3", { kind: "request", ...MESSAGE }],
  ["d1.0.vote.2.3", { kind: "duplicate", ...MESSAGE }],
  ["r1.0.vote.2.3", { kind: "reply", ...MESSAGE }],
  ["l1.0.-22615f6222.2.3", { kind: "noreply", ...MESSAGE, method: "a_b" }],
  ["t2.1.30.apply..-", { kind: "timer", node: 2, isLeader: true, withinMs: 30, until: "apply" }],
  ["t2.0.5.send.a.1", { kind: "timer", node: 2, isLeader: false, withinMs: 5, until: "send", method: "a", peer: 1 }],
  ["w1500.0-2", { kind: "wait", us: 1_500, nodes: [0, 2] }],
  ["c0.63.100", { kind: "commands", node: 0, count: 63, bytes: 100 }],
  ["v0.-6e756c6c", { kind: "start", node: 0, command: null }],
  ["n3.user", { kind: "clerk", node: 3, client: "user" }],
  ["o3.get.-5b2278225d.1-2", { kind: "ask", node: 3, op: "get", args: ["x"], after: [1, 2] }],
  ["x1", { kind: "crash", node: 1 }],
  ["y1.2", { kind: "crashWithin", node: 1, effects: 2 }],
  ["b1", { kind: "restart", node: 1 }],
  ["s1.2", { kind: "snapshot", node: 1, behind: 2 }],
  ["z1", { kind: "slow", node: 1 }],
  ["u1", { kind: "hasty", node: 1 }],
  ["h1.77.2", { kind: "stall", node: 1, segment: 77, nth: 2 }],
  ["f1.4", { kind: "unstall", node: 1, step: 4 }],
  ["enew-work.0-1.2", { kind: "check", demand: "new-work", nodes: [0, 1], apart: [2] }],
];

test.each(STORED)("%s keeps its meaning", (text, step) => {
  const list = { servers: 3, snapshotBytes: 40, steps: [step] };
  expect(findStepList(`y3.40.1_${text}`)).toEqual(list);
  expect(printStepListEdit(list)).toBe(`y3.40.1_${text}`);
});

test.each([
  "y",
  "y0.0.0",
  "y3.0.1_eprogress.0-1",
  "y3.0.2_x1",
  "y3.0.1_",
  "y3.0.1_j1",
  "y3.0.1_q1.0.vote",
  "y3.0.1_x-1",
  "y3.0.1_o3.get.x.",
])("%s is damaged", (text) =>
  expect(() => findStepList(text)).toThrow(
    /^This counterexample is damaged or incomplete, so copy its whole token again$/,
  ),
);

test.each([
  ["steps", `y3.0.40000${"_x1".repeat(40_000)}`],
  ["commands", "y3.0.1_c0.1000000.0"],
  ["bytes", "y3.0.1_c0.2.900000000"],
])("a list with too many %s is refused", (_, text) => {
  expect(() => findStepList(text)).toThrow(/^This counterexample is too large to play$/);
});

test("a list takes no other edit", () => {
  expect(() => findStepList("y3.0.0,f1")).toThrow("can't have other edits");
});

test("leaving out steps renumbers the references, and drops the operations that depend on them", () => {
  const list = findStepList("y3.0.5_x0_o3.a.-5b5d._q0.3.a.2.0_o3.b.-5b5d.2_o3.c.-5b5d.4")!;
  const without = (gone: number) =>
    printStepListEdit({ ...list, steps: filterSteps(list.steps, (_, at) => at !== gone) });
  expect(without(0)).toBe("y3.0.4_o3.a.-5b5d._q0.3.a.1.0_o3.b.-5b5d.1_o3.c.-5b5d.3");
  expect(without(1)).toBe("y3.0.2_x0_q0.3.a.2.0");
});

test("a stall's segment outlasts moved lines, but differs between functions", () => {
  const hashOf = (place: string) => segmentHash({ did: [], next: `locked mu at ${place}` });
  expect(hashOf("raft:12 (in vote)")).toBe(hashOf("raft:40 (in vote)"));
  expect(hashOf("raft:12 (in vote)")).not.toBe(hashOf("raft:12 (in tick)"));
});
