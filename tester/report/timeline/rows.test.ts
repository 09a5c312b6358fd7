import { runEvent } from "../../engine/trace/run-event.fixture";
import type { EventData } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import { findFolds } from "./folds";
import { layOutRows } from "./rows";
import { measureFailedWaitUs } from "./page-content";
import { ALL, splitIntoSpans } from "../../engine/trace/turns";

const TRACE = new Trace();
const at = (atUs: number, ...events: EventData[]) => events.forEach((each) => TRACE.record(atUs, each));
at(0, runEvent({ servers: 2 }));
at(10, { kind: "boot", server: 0, incarnation: 1 }, { kind: "arm", server: 0, timer: 1, delayUs: 9_000 });
at(10, { kind: "boot", server: 1, incarnation: 1 });
at(9_000, { kind: "fire", server: 0, timer: 1 }, { kind: "state", server: 0, term: 1, isLeader: false });
at(9_000, { kind: "fire", server: 0, timer: 2 });
at(9_000, { kind: "fault", verb: "heal", fault: 0, text: "heal all links" });
const TURNS = splitIntoSpans(TRACE.events);

test("an event and the node's resulting effects form one turn", () => {
  expect(TURNS.map(({ node, first, last }) => [node, first, last])).toEqual([
    [ALL, 0, 0],
    [0, 1, 2],
    [1, 3, 3],
    [0, 4, 5],
    [0, 6, 6],
    [ALL, 7, 7],
  ]);
});

test("each visible turn gets a row, and idle time adds a gap", () => {
  const rows = layOutRows(TURNS, ({ first }) => first !== 6, "rows");
  expect([...rows.shown]).toEqual([0, 1, 2, 3, 5]);
  expect([...rows.at]).toEqual([1, 2, 3, 4.9, 4.9, 5.9]);
});

test("the time axis positions turns in milliseconds", () => {
  expect([...layOutRows(TURNS, () => true, "time").at]).toEqual([0, 0.01, 0.01, 9, 9, 9]);
});

test("the wait that failed the test is drawn to scale", () => {
  const gapFor = (waitUs: number): number => {
    const { at } = layOutRows(TURNS, () => true, "rows", { waitUs });
    return at[3] - at[2] - 1;
  };
  expect([8_990, 17_980].map(gapFor)).toEqual([6, 3]);
});

test("the wait is measured only if the test failed for it", () => {
  const unmet = {
    n: TRACE.events.length,
    atUs: 50_000,
    kind: "unmet",
    expected: "",
    got: "",
    servers: [] as number[],
  } as const;
  const waits = (["agreement", "calm"] as const).map((demand) =>
    measureFailedWaitUs([...TRACE.events, { ...unmet, demand }]),
  );
  expect(waits).toEqual([41_000, undefined]);
});

test("repeats are folded after their first round, up to the next news", () => {
  const looks = [..."ab".repeat(10), "c", ..."ab".repeat(3), undefined, ..."ab".repeat(7)];
  expect(findFolds(looks.keys(), (turn) => looks[turn])).toEqual([
    { first: 2, last: 19, rows: 18 },
    { first: 30, last: 41, rows: 12 },
  ]);
});

test("folded turns share the height of one fold", () => {
  const rows = layOutRows(TURNS, () => true, "rows", { folds: [{ first: 1, last: 4, rows: 4 }] });
  expect([...rows.shown]).toEqual([0, 5]);
  expect([...rows.at]).toEqual([1, 2, 2.5, 3, 3.5, 4.5]);
});
