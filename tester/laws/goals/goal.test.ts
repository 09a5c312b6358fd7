import type { TraceEvent } from "../../engine/trace/event";
import { goal, missedGoals, evaluateGoals } from "./goal";
import { IndexedRun } from "./run-view";

const EVENTS = [
  { kind: "run", servers: 2 },
  { kind: "fire", server: 0 },
  { kind: "send", server: 0, to: 1, call: 1 },
  { kind: "state", server: 0, term: 1, isLeader: false },
  { kind: "pause", server: 1 },
  { kind: "deliver", server: 1, from: 0, call: 1 },
  { kind: "resume", server: 1 },
  { kind: "answer", server: 1, to: 0, call: 1 },
  { kind: "state", server: 1, term: 1, isLeader: false },
  { kind: "return", server: 0, from: 1, call: 1 },
  { kind: "state", server: 0, term: 1, isLeader: true },
  { kind: "pause", server: 1 },
  { kind: "deliver", server: 1, from: 0, call: 1 },
  { kind: "crash", server: 1 },
].map((event, n) => ({ n, atUs: n, ...event })) as TraceEvent[];

const run = new IndexedRun(EVENTS, [
  { name: "always", reached: 2, missed: 0 },
  { name: "sometimes", reached: 2, missed: 1 },
]);

test("a delivery has the states of both ends, and counts only once it is handled", () => {
  expect(run.deliveries).toMatchObject([
    { from: 0, to: 1, n: 6, sent: { n: 2 }, sender: { term: 1 }, before: { term: 0 }, after: { term: 1 } },
    { from: 1, to: 0, request: { n: 2 }, sent: { n: 7 }, before: { isLeader: false }, after: { isLeader: true } },
  ]);
});

test("a range of events excludes its ends and other nodes", () => {
  const states = (after: number, before?: number) => run.between("state", 0, after, before).map(({ n }) => n);
  expect([states(2), states(3), states(2, 10), states(2, 11)]).toEqual([[3, 10], [10], [3], [3, 10]]);
});

test("a mark is a reached goal only if every round reached it", () => {
  const goals = ["always", "sometimes", "never tried"].map((name) => goal(name));
  expect(missedGoals(evaluateGoals(goals, run))).toEqual(["sometimes", "never tried"]);
});

test("a goal that doesn't apply isn't missed", () => {
  const yes = () => true;
  const no = () => false;
  expect(evaluateGoals([goal("a", no, no), goal("b", no, yes), goal("c", yes, no)], run)).toEqual([
    { name: "b", isReached: false },
    { name: "c", isReached: true },
  ]);
});

test("a goal that throws is missed", () => {
  const throws = (): boolean => run.all("apply")[0].index > 0;
  expect(missedGoals(evaluateGoals([goal("a", throws), goal("b", () => false, throws)], run))).toEqual(["a", "b"]);
});
