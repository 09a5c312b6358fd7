import type { Contrast } from "../run/result";
import { contrastLines, withParting } from "./contrast";
import type { TimelineMark } from "./timeline/timeline-data";

const WHAT = "S2 answers S0's requestVote with";
const CONTRAST: Contrast = {
  token: "2a/x/7+f3",
  without: "disconnect S1",
  parting: { n: 5, atUs: 1_204_000, what: WHAT, here: "no", there: "yes" },
};

test("shows the passing run, the fault that it omits and where the two runs diverge", () => {
  expect(contrastLines(CONTRAST, "starter")).toEqual([
    "  Passes:    npx raftlab replay 2a/x/7+f3",
    '             the same run without "disconnect S1"',
    `             1.204 s  ${WHAT} no in the failing run,\n             but yes in the passing run`,
  ]);
  expect(contrastLines({ token: "2a/x/8" }, "starter")).toEqual(["  Passes:    npx raftlab replay 2a/x/8"]);
});

test("the timeline marks the divergence in event order", () => {
  const marks: TimelineMark[] = [3, 9].map((n) => ({ n, kind: "event", text: "" }));
  expect(withParting(marks, CONTRAST).map(({ n }) => n)).toEqual([3, 5, 9]);
  expect(withParting(marks.slice(0, 1), CONTRAST)[1].text).toBe(
    `${WHAT} no in this run, but yes in the passing run 2a/x/7+f3`,
  );
  expect(withParting(marks, undefined)).toEqual(marks);
});
