/** Holds the grade of each lab part's reference solution to its budget. CONTRIBUTING.md says how to raise one. */
import { defaultLabs, labNames } from "../../../tester/course/registry";
import { referenceOf } from "../reference";
import budgets from "./budgets.json";
import { workOf, type Work } from "./work";
import { sampleOf } from "../../../tester/dev/sample.fixture";

const others = labNames().filter((lab) => !defaultLabs().includes(lab));

test.each([...defaultLabs(), ...sampleOf(others, 4)])(
  "a grade of lab part %s is within its budget of turns and boots",
  async (lab) => {
    const budget = (budgets.grades as Record<string, Work>)[lab] ?? { turns: 0, boots: 0 };
    const { turns, boots } = await workOf(referenceOf(lab), lab);
    expect(boots).toBeGreaterThan(0);
    expect(turns).toBeLessThanOrEqual(budget.turns);
    expect(boots).toBeLessThanOrEqual(budget.boots);
  },
);
