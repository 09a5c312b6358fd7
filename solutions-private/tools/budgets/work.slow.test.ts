/**
 * Holds the grade of each lab part's reference solution to its budget. `make budgets` rewrites the budgets, and
 * `make budgets LAB=2b` only one.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { formatJsonFile } from "../../../tester/base/text/json";
import { kitRoot } from "../../../tester/base/kit-root";
import { builtPath } from "../../../tester/base/outputs";
import { buildOutputs } from "../../../tester/build/bundling";
import { runNode } from "../../../tester/cli/command.fixture";
import { labNames } from "../../../tester/course/registry";
import stored from "./budgets.json";
import type { Work } from "./work";

const SLACK = 1.05;

const isWriting = process.env.GOLDEN === "write";
const budgets: Record<string, Work> = { ...stored };
const labs = isWriting && process.env.LAB ? process.env.LAB.split(",") : labNames();
const counts: Record<string, Work> = {};

async function count(some: string[]) {
  const { stdout, stderr } = await runNode([builtPath("tools.js"), "count-work", ...some]);
  expect(stderr).toBe("");
  Object.assign(counts, JSON.parse(stdout));
}

beforeAll(async () => {
  await buildOutputs(kitRoot(), ["tools.js"]);
  const halves = [0, 1].map((half) => labs.filter((_, i) => i % 2 === half));
  await Promise.all(halves.filter((some) => some.length > 0).map(count));
});

test.each(labs)("a grade of lab part %s stays within its turns and boots (make budgets accepts a change)", (lab) => {
  const work = counts[lab];
  if (isWriting) budgets[lab] = work;
  expect(Object.keys(budgets)).toContain(lab);
  expect(work.boots).toBeGreaterThan(0);
  expect(work.turns).toBeLessThanOrEqual(budgets[lab].turns * SLACK);
  expect(work.boots).toBeLessThanOrEqual(budgets[lab].boots * SLACK);
});

afterAll(() => {
  if (isWriting) writeFileSync(join(__dirname, "budgets.json"), formatJsonFile(budgets));
});
