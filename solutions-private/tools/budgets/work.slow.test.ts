/** Holds the grade of each lab part's reference solution to its budget. `make budgets` rewrites the budgets. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonFile } from "../../../tester/base/text/json";
import { defaultLabs, labNames } from "../../../tester/course/registry";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { referenceOf } from "../reference";
import stored from "./budgets.json";
import { workOf, type Work } from "./work";

const SLACK = 1.05;

const isWriting = process.env.GOLDEN === "write";
const budgets: Record<string, Work> = { ...stored };
const others = labNames().filter((lab) => !defaultLabs().includes(lab));

test.each([...defaultLabs(), ...sampleOf(others, 4)])(
  "a grade of lab part %s stays within its turns and boots (make budgets accepts a change)",
  async (lab) => {
    const work = await workOf(referenceOf(lab), lab);
    if (isWriting) budgets[lab] = work;
    expect(Object.keys(budgets)).toContain(lab);
    expect(work.boots).toBeGreaterThan(0);
    expect(work.turns).toBeLessThanOrEqual(budgets[lab].turns * SLACK);
    expect(work.boots).toBeLessThanOrEqual(budgets[lab].boots * SLACK);
  },
);

afterAll(() => {
  if (isWriting) writeFileSync(join(__dirname, "budgets.json"), jsonFile(budgets));
});
