/** A step's tests prove that step: their own runs need its work, need no later work, and catch its usual mistakes. */
import { labStepsOf } from "../../../tester/course/order-of-work";
import { defaultLabs, labPart, scenariosOf } from "../../../tester/course/registry";
import type { ScenarioResult } from "../../../tester/run/result";
import { runSuite } from "../../../tester/run/suite-in-children";
import { buildProgram } from "../build";
import type { Changed } from "../change";
import { stepPrograms } from "./steps";

const programs = stepPrograms();

/** Runs the tests on the quick seeds, without extra runs, until one doesn't pass. Returns their verdicts by name. */
async function verdictsOf(
  program: Changed,
  lab: string,
  tests: readonly string[],
): Promise<Record<string, ScenarioResult["verdict"]>> {
  const { scenarios, fault } = await runSuite({
    impl: program.name,
    gated: await buildProgram(program, labPart(lab).role),
    scenarios: tests.flatMap((test) => scenariosOf(lab).filter(({ name }) => name === test)),
    seeds: { kind: "tier", tier: "quick" },
    base: 1,
    edits: "",
    keepGoing: false,
    jobs: 1,
    needsHash: () => false,
    endsAfter: ({ verdict }) => verdict !== "pass",
  });
  expect(fault).toBeUndefined();
  return Object.fromEntries(scenarios.map(({ scenario, verdict }) => [scenario, verdict]));
}

test("every step of Labs 2 and 3 has its programs", () => {
  const steps = defaultLabs().flatMap((lab) => labStepsOf(lab).map((_, i) => [lab, i + 1]));
  expect(programs.map(({ lab, step }) => [lab, step])).toEqual(steps);
});

describe.each(programs)("Lab $lab, step $step", ({ lab, step, before, after, mistakes }) => {
  const steps = labStepsOf(lab).slice(0, step);
  const { tests } = steps[step - 1];

  test("the solution that stops before it doesn't pass", async () => {
    expect(Object.values(await verdictsOf(before, lab, tests))).toContainEqual(
      expect.stringMatching(/^(fail|not-started)$/),
    );
  });

  test("the solution that stops after it passes all steps so far", async () => {
    const soFar = steps.flatMap((each) => each.tests);
    expect(await verdictsOf(after, lab, soFar)).toEqual(Object.fromEntries(soFar.map((name) => [name, "pass"])));
  });

  test.each(mistakes)("$name fails", async (mistake) => {
    expect(Object.values(await verdictsOf(mistake, lab, tests))).toContain("fail");
  });
});
