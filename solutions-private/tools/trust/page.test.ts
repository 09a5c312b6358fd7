import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { labNames } from "../../../tester/course/registry";
import { classText, walksText } from "./class";
import { readEvidence, readPoints, readReportedBugs, readWalks, sumOf } from "./evidence";
import { headline, README_FILE, withHeadline } from "./headline";
import { defectsIn, PAGE_FILE, rowsOf, trustPage } from "./page";
import { describeUnseenWork } from "./unseen";

/** The formatter pads the cells of a table. */
const unpadded = (text: string): string => text.replace(/ +/g, " ").replace(/-{3,}/g, "---");

const WALKED = {
  programs: 5,
  labs: ["2a"],
  walks: 6_000,
  situations: 3_000,
  audits: 1_000,
  charges: [],
  warnings: ["one"],
};

test("the page matches the evidence, regardless of the kit's current hash", () => {
  const page = readFileSync(join(kitRoot(), PAGE_FILE), "utf8");
  expect(unpadded(page)).toBe(unpadded(trustPage(readEvidence(), readPoints(), readWalks())));
});

test("the first figures are on work that the tests hadn't seen", () => {
  const [first] = trustPage(readEvidence(), readPoints(), readWalks()).split("\n## ").slice(1);
  expect(first).toMatch(/^On work that the tests hadn't seen/);
  const bugs = [
    { kind: "safety" as const, points: [40, 98, 60] },
    { kind: "progress" as const, points: [98, 100, 98] },
    { kind: "progress" as const, points: [100, 100, 100] },
  ];
  expect(unpadded(describeUnseenWork(bugs))).toMatch(
    /safety.*1 of 1\*\* \| 0 \| 0.*\n.*progress.*0 of 2\*\* \| 1 \| 1/,
  );
  expect(headline(bugs, WALKED)).toMatch(/1 of 1.*safety.*0 of 2.*0 false charges\*\* in 10,000 extra runs/);
});

test("the README has the page's first figures, and a campaign replaces them", () => {
  const readme = readFileSync(join(kitRoot(), README_FILE), "utf8");
  const figures = headline(readReportedBugs(), readWalks());
  expect(readme).toContain(figures);
  expect(withHeadline(readme, "New figures.")).toBe(readme.replace(figures, "New figures."));
});

test("findings are summed, and a check that didn't run has no bound", () => {
  const findings = sumOf([{ missed: { trials: 1, cases: ["sly"] } }, { missed: { trials: 9, cases: [] } }]);
  expect(rowsOf({ findings }).slice(0, 2)).toEqual([
    ["A buggy program passes the graded tests", "1 of 10", "40 %"],
    ["A bug costs nothing in its own lab part", "not run", "unknown"],
  ]);
  expect(defectsIn({ findings })).toEqual(["A buggy program passes the graded tests: sly"]);
});

test("the page names defects, and stays short when there are many", () => {
  const findings = sumOf([{ falseAlarm: { trials: 99, cases: Array.from({ length: 40 }, (_, i) => `run ${i}`) } }]);
  const page = trustPage({ ...readEvidence(), findings }, readPoints(), readWalks());
  expect(page).toContain("doesn't pass a lab part: run 4\n- 35 more\n");
  expect(page.split("\n").length).toBeLessThanOrEqual(75);
});

test("the page names the lab parts that a campaign didn't reach", () => {
  const evidence = readEvidence();
  const labs = { ...evidence.labs, "6b": { grades: 0, extraRuns: 0 } };
  const page = trustPage({ ...evidence, labs }, readPoints(), readWalks());
  expect(page).toMatch(/`make trust` measures every lab part except .*6B/);
});

test("a class's figures follow from the rates and the runs of one grade", () => {
  const labs = Object.fromEntries(Object.keys(readEvidence().labs).map((lab) => [lab, { grades: 2, extraRuns: 200 }]));
  const text = classText({ labs }, WALKED);
  expect(text).toContain("averages 600 ");
  expect(text).toContain("**0 false charges (at most 54)** and **18 false warnings (at most 86)**");
});

test("the walks' figures name the lab parts whose walks didn't run", () => {
  expect(walksText(WALKED)).toMatch(
    /10,000 extra runs.* except 2B, .*4C, 5A, 6A.*0 false charges\*\* and 1 false warning\./,
  );
  expect(walksText({ ...WALKED, labs: [...labNames()] })).not.toContain("except");
});

test("a false warning is no defect", () => {
  expect(defectsIn({ findings: sumOf([{ falseWarning: { trials: 10, cases: ["one"] } }]) })).toEqual([]);
});

test.each([
  [{ commit: "0123456789abcdef", hasChanges: false }, "commit `012345678`."],
  [{ commit: "0123456789abcdef", hasChanges: true }, "commit `012345678` with uncommitted changes."],
  [null, "a copy of raftlab without git, whose hash is `abc`."],
])("the page names what was measured: %j", (checkout, words) => {
  const origin = { kit: "abc", checkout };
  const page = trustPage(
    { ...readEvidence(), ...origin },
    { ...readPoints(), ...origin },
    { ...readWalks(), ...origin },
  );
  expect(page).toContain(`are from ${words}`);
});

test("the page names each commit if the series measured several", () => {
  const at = (commit: string) => ({ checkout: { commit, hasChanges: false } });
  const page = trustPage(
    { ...readEvidence(), ...at("a") },
    { ...readPoints(), ...at("b") },
    { ...readWalks(), ...at("a") },
  );
  expect(page).toContain("are from commit `a` and commit `b`.");
});
