import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../../base/kit-root";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { runReportOf } from "../../explain/wording/failure";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { longRun } from "./long-run.fixture";
import { buildTimelineReport } from "./page-content";

jest.mock("../../base/kit-root", () => {
  const actual = jest.requireActual<{ projectRoot: () => string }>("../../base/kit-root");
  return { ...actual, projectRoot: jest.fn(actual.projectRoot) };
});

test("a grader's page names a test's file as the handout has it, and not as the course's folder does", () =>
  inScratchFolder(async (course) => {
    const file = "labs/2a/scenarios/re-election.ts";
    const installed = join(course, "node_modules/raftlab", file);
    mkdirSync(dirname(installed), { recursive: true });
    writeFileSync(installed, "");
    jest.mocked(projectRoot).mockReturnValue(course);
    const { events } = longRun(50, 3);
    const { n, atUs } = events.at(-1)!;
    const run = { ...FAILED, lab: "2a", scenario: "re-election", violation: { ...VIOLATION, n, atUs } };
    const textOf = (omitsFiles: boolean): string => {
      const { notes, report } = buildTimelineReport({ runReport: runReportOf(run), events, impl: "x", omitsFiles });
      return notes.join() + report;
    };
    expect(textOf(false)).toContain(`(node_modules/raftlab/${file})`);
    expect(textOf(true)).toContain(`(${file})`);
    expect(textOf(true)).not.toContain("node_modules");
  }));
