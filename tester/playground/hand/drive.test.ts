import type { TraceEvent } from "../../engine/trace/event";
import { BY_HAND_MAX_US, parseMoves, formatMoves } from "../../engine/trace/moves";
import { RunAnimation } from "../../report/cluster-view/run-animation";
import { computeMoment } from "../../report/cluster-view/moment";
import { cursorAt, Drive } from "./drive";
import { testNameFor } from "./test-name";

const driveOf = (text: string): Drive => Drive.of(parseMoves(text)!);
const eventsAt = (...instants: number[]): TraceEvent[] =>
  instants.map((atUs, n) => ({ n, atUs, kind: "step", text: "" }));

test("a move in the past replaces the later moves, and the run continues from it", () => {
  const drive = driveOf("w100_x0_x1_w50_b0_w10");
  expect(formatMoves(drive.moves)).toBe("w100_x0_x1_w50_b0_w10");
  expect(formatMoves(drive.with(120_000, [{ kind: "heal" }]).moves)).toBe("w100_x0_x1_w20_a_w2000");
  expect(drive.extendedTo(Number.MAX_SAFE_INTEGER).endUs).toBe(BY_HAND_MAX_US);
});

test.each([
  ["after the event that is shown", [0, 10_300, 50_000], 10_300, 11_000],
  ["where the cursor stands between two events", [0, 10_300, 50_000], 33_900, 33_000],
  ["before the next event", [0, 10_300, 10_650], 10_300, 10_400],
  ["even if that follows at once", [0, 10_300, 10_302], 10_300, 10_301],
])("a move is made %s", (_, instants, cursorUs, expected) => {
  expect(new Drive().timeForMove(eventsAt(...instants), 1, cursorUs)).toBe(expected);
});

test("moves share a timestamp unless the first has delayed effects", () => {
  const events = eventsAt(0, 5_000, 9_000);
  expect(driveOf("w5_x0").timeForMove(events, 1, 5_000)).toBe(5_000);
  expect(driveOf("w5_r0").timeForMove(events, 1, 5_000)).toBe(6_000);
});

test("the cursor can rest at any time, even far from an event", () => {
  const animation = new RunAnimation("raft", 1).append(eventsAt(0, 41_000, 41_000, 900_000));
  const times = [0, 41_000, 100_000, 200_000, 900_000];
  expect(times.map((atUs) => Math.round(computeMoment(animation, cursorAt(animation, atUs)).atUs))).toEqual(times);
});

test("a title is converted to a name that is safe in tokens and file names", () => {
  expect(["Figure 8", " Zwei Führer?! ", "../../x", "日本"].map(testNameFor)).toEqual([
    "figure-8",
    "zwei-fuhrer",
    "x",
    "",
  ]);
});
