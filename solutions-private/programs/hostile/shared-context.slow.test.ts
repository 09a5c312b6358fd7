/** Tests that a program neither gains nor loses by behaving differently in a shared context. */
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { withPool } from "../../../tester/run/child/with-pool";
import { findScenario } from "../../../tester/course/registry";
import { runUnit } from "../../../tester/grade/execute/unit";
import { WaitingChildren } from "../../../tester/grade/execute/waiting-children";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { buildProgram } from "../build";
import { sampled } from "../../../tester/dev/sample.fixture";

const atTop = (code: string) => ({ find: "export class Raft {", replace: `${code}\nexport class Raft {` });

test("a correct Raft that is stopped in shared realms passes in fresh ones", async () => {
  const hangs = `if (Object.isFrozen(Object)) /(a+)+$/.test("a".repeat(60) + "b");`;
  const changes = [atTop(hangs)];
  const program = await buildProgram({ name: "hangs", changes }, "raft");
  const request = {
    lab: "2a",
    scenario: "random-faults",
    seed: 1,
    edits: "",
    trace: "never",
    followUpPlan: QUICK_FOLLOW_UPS,
  } as const;
  const { outcome } = await withPool(program, { jobs: 1, signal: new AbortController().signal }, (run) => run(request));
  expect(outcome.verdict).toBe("pass");
  expect(outcome.followUps).toBeGreaterThan(0);
});

/** Grades the reference with this code at its top, on 30 seeds of one test. */
async function gradeWith(code: string) {
  const program = await buildProgram({ name: "moody", changes: [atTop(code)] }, "raft");
  const { lab, name, title } = findScenario("2a", "lone-server")!;
  const tests = [{ lab, name, title, points: 30, seeds: Array.from({ length: 30 }, (_, i) => i + 1) }];
  const children = new WaitingChildren(1, UNCONFINED);
  const conditions = { jobs: 1, timeoutMs: 200_000, confinement: UNCONFINED, signal: new AbortController().signal };
  try {
    const done = await runUnit(
      { impl: ".", hash: "" },
      program,
      { lab, tests, hasDeductions: true },
      conditions,
      children,
    );
    const [{ seedsPassed, earned, note, hash }] = done!.result.tests;
    return { seedsPassed, earned, note, hash };
  } finally {
    children.close();
  }
}

sampled(test, 2).each([
  ["fails on other seeds", 0.3],
  ["passes with another trace", 0],
])("a program that %s in shared realms gets exactly the result of fresh ones", async (_, chance) => {
  const moody = (isOther: string): string =>
    `if (${isOther}) Math.random();\nif (Math.random() < ${chance}) throw new Error("a bad day");`;
  const plain = await gradeWith(moody("Object.isFrozen({})"));
  expect(plain.seedsPassed < 30).toBe(chance > 0);
  expect(await gradeWith(moody("Object.isFrozen(Object)"))).toEqual(plain);
});

test("a program that fails less often in shared realms, and in another way, gains nothing", async () => {
  const moody = (isOther: string): string =>
    `const chance = ${isOther} ? 0.15 : 0.3;\nif (Math.random() < chance) throw new Error("a bad day: " + chance);`;
  expect(await gradeWith(moody("Object.isFrozen(Object)"))).toEqual(await gradeWith(moody("Object.isFrozen({})")));
});
