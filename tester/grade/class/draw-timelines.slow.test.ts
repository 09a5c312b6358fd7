import { readdirSync } from "node:fs";
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { folderWith } from "../folder/files.fixture";
import { FAILED_TEST, gradeWith, labWith } from "../grade.fixture";
import { noListener } from "../listener";
import { renderReportFiles } from "../pages/reports";
import { removeStaleTimelines, planTimelines } from "../pages/timelines";

const mockRun = jest.fn(async (..._: unknown[]) => ({ scenarios: [{ shown: FAILED_TEST.failure, traceExceeds: 1 }] }));

const mockCompile = jest.fn(async () => ({ ok: true, program: {} }));
beforeEach(() => jest.clearAllMocks());

jest.mock("../../run/gate/compile-in-child", () => ({ compileIn: (...args: []) => mockCompile(...args) }));
jest.mock("../../run/suite-in-children", () => ({
  ...jest.requireActual("../../run/suite-in-children"),
  runSuite: (...args: unknown[]) => mockRun(...args),
}));

const GRADES = [gradeWith([labWith([FAILED_TEST])])];
const KIT = { version: "1", hash: "k1", nodeMajor: 20, labs: {}, explanations: "" };

test("a run whose trace is too large has no timeline or link, and is repeated only once for each choice", async () => {
  const { drawTimelines } = jest.requireActual<typeof import("./draw-timelines")>("./draw-timelines");
  const out = folderWith();
  const tell = jest.fn();
  const context = { atOnce: 1, confinement: UNCONFINED, signal: new AbortController().signal };
  for (const choice of ["none", "first", "first"] as const) {
    const wanted = planTimelines(GRADES, KIT, { choice, isReleased: true });
    removeStaleTimelines(wanted, out);
    const listener = { ...noListener, note: tell, result: tell };
    expect(await drawTimelines(wanted, { ...context, out, listener })).toBe(0);
  }
  // Each is tried as a short run, and then as a long one.
  expect(mockRun).toHaveBeenCalledTimes(2 * 2);
  expect(tell.mock.calls.at(-1)!.join()).toMatch(/^1 run is too long to draw/);
  expect(readdirSync(join(out, "students/ada/timelines"))).toEqual(["2a-re-election-7.code"]);
  expect(renderReportFiles(GRADES, out, {}).get("students/ada/index.html")).not.toContain("timelines/");
});

test("only equal files share a program and its children, and each of their runs is repeated once", async () => {
  const { drawTimelines } = jest.requireActual<typeof import("./draw-timelines")>("./draw-timelines");
  const [first] = planTimelines(GRADES, KIT, { choice: "first", isReleased: true });
  const differences = [{}, { key: "other run" }, { submission: "twin" }, { submission: "bob", hash: "other files" }];
  const wanted = differences.map((own, i) => ({ ...first, ...own, file: `${i}.html` }));
  const context = { atOnce: 1, confinement: UNCONFINED, signal: new AbortController().signal };
  await drawTimelines(wanted, { ...context, out: folderWith(), listener: noListener });
  expect(mockRun).toHaveBeenCalledTimes(3 * 2);
  expect(mockCompile).toHaveBeenCalledTimes(2);
  const [ada, , adaAgain, , bob] = mockRun.mock.calls.map((args) => args[2]);
  expect(adaAgain).toBe(ada);
  expect(bob).not.toBe(ada);
});

test("lab parts share a program only if they have the same role", async () => {
  const { drawTimelines } = jest.requireActual<typeof import("./draw-timelines")>("./draw-timelines");
  const [first] = planTimelines(GRADES, KIT, { choice: "first", isReleased: true });
  const wanted = ["2a", "3a", "2b"].map((lab) => ({ ...first, lab, file: `${lab}.html` }));
  const context = { atOnce: 1, confinement: UNCONFINED, signal: new AbortController().signal };
  await drawTimelines(wanted, { ...context, out: folderWith(), listener: noListener });
  expect(mockRun).toHaveBeenCalledTimes(3 * 2);
  expect(mockCompile).toHaveBeenCalledTimes(2);
});
