import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { readEvidence, readFirstSight, readPoints, sumOf } from "./evidence";
import { defectsIn, PAGE_FILE, rowsOf, trustPage } from "./page";

/** The formatter pads the cells of a table. */
const unpadded = (text: string): string => text.replace(/ +/g, " ").replace(/-{3,}/g, "---");

test("the page matches the evidence, regardless of the kit's current hash", () => {
  const page = readFileSync(join(kitRoot(), PAGE_FILE), "utf8");
  expect(unpadded(page)).toBe(unpadded(trustPage(readEvidence(), readFirstSight(), readPoints())));
});

test("findings are summed, and a check that didn't run has no bound", () => {
  const findings = sumOf([{ missed: { trials: 1, cases: ["sly"] } }, { missed: { trials: 9, cases: [] } }]);
  expect(rowsOf({ findings }).slice(0, 2)).toEqual([
    ["A buggy program passes the graded tests", "1 of 10", "40 %"],
    ["A run of a correct program doesn't pass", "not run", "unknown"],
  ]);
  expect(defectsIn({ findings })).toEqual(["A buggy program passes the graded tests: sly"]);
});

test("the page names defects, and stays short when there are many", () => {
  const findings = sumOf([{ falseAlarm: { trials: 99, cases: Array.from({ length: 40 }, (_, i) => `run ${i}`) } }]);
  const page = trustPage({ ...readEvidence(), findings }, readFirstSight(), readPoints());
  expect(page).toContain("doesn't pass: run 4\n- 35 more\n");
  expect(page.split("\n").length).toBeLessThanOrEqual(75);
});

test.each([
  [{ commit: "0123456789abcdef", hasChanges: false }, "commit `012345678`."],
  [{ commit: "0123456789abcdef", hasChanges: true }, "commit `012345678` with uncommitted changes."],
  [null, "a copy of raftlab without git, whose hash is `abc`."],
  [undefined, "the version of raftlab whose hash is `abc`."],
])("the page names what was measured: %j", (checkout, words) => {
  const origin = { kit: "abc", checkout };
  const page = trustPage({ ...readEvidence(), ...origin }, readFirstSight(), { ...readPoints(), ...origin });
  expect(page).toContain(`It used ${words}`);
  expect(page).toContain(`using ${words}`);
});
