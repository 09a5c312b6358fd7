/** Every frozen bug applies to its program, and what comes out compiles as a student's would. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { showProblem } from "../../../tester/submission/compiler/problem";
import { findTypeErrors } from "../../../tester/submission/type-check/type-errors";
import { interfaceOf } from "../../../tester/run/gate/compile";
import { BUGS, STYLES } from "./bugs";
import { wrongProgram } from "./program";

/** The type errors that a student would see. */
function typeErrorsIn(folder: string): string[] {
  const { diagnostics, contract } = findTypeErrors(folder, "raft", interfaceOf().replica, kitRoot());
  return [...diagnostics, ...contract].map(showProblem);
}

test("each bug has a name of its own, and each style four bugs", () => {
  expect(new Set(BUGS.map(({ name }) => name)).size).toBe(BUGS.length);
  for (const style of STYLES) expect(BUGS.filter((bug) => bug.style === style)).toHaveLength(4);
});

test.each(STYLES)("the right program compiles: %s", (style) => {
  expect(typeErrorsIn(join(kitRoot(), "solutions-private", "programs", "frozen", style))).toEqual([]);
});

describe("a wrong program", () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "raftlab-frozen-"))));
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  test.each(BUGS)("applies and compiles: $name", (bug) => {
    writeFileSync(join(folder, "raft.ts"), wrongProgram(bug));
    expect(typeErrorsIn(folder)).toEqual([]);
  });
});
