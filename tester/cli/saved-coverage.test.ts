import { readFileSync } from "node:fs";
import { join } from "node:path";
import { scenariosOf } from "../course/registry";
import { programOf, raftWith, withFolder } from "../engine/runtime/lone-server.fixture";
import { emptyCoverage } from "../run/coverage";
import type { ScenarioResult, SuiteResult } from "../run/result";
import { saveCoverage } from "./saved-coverage";

/** The first line of this text is line 13 of raft.ts. */
const MEMBERS = `vote(a) {
if (a === 1) {
  if (a.b) this.b = 1;
}
if (a === 2) throw new Error("never");
if (a === 3) return;
this.c = a.c || 0;
}
unused() {
  this.d = 1;
}`;

/** The branches that don't run unless a step overrides this list. */
const UNRUN = ["block 14", "block 15", "no else 15", "block 17", "operand 19", "function 21"];

interface CoverageStep {
  labs: string[];
  unrun?: string[];
  verdict?: "fail";
  /** Run only the first test. */
  isPart?: true;
}

/**
 * Accumulates the coverage of several commands on one source text. Returns the last command's note and the lcov file.
 */
async function afterText(
  text: string,
  ...steps: CoverageStep[]
): Promise<{ printed: string | undefined; lcov: string[] }> {
  const files = { "raft.ts": text };
  const program = await programOf(files);
  return withFolder(files, (impl) => {
    const printed = steps.map(({ labs, unrun = UNRUN, verdict = "pass", isPart }) => {
      const tests = labs.flatMap(scenariosOf).slice(0, isPart && 1);
      const coverage = {
        ...emptyCoverage(program),
        counts: program.branches!.map(({ kind, line }) => Number(!unrun.includes(`${kind} ${line}`))),
        tests: tests.map(({ lab, name }) => `${lab}/${name}`),
      };
      const scenarios = tests.map(({ lab, name }) => ({ lab, scenario: name, verdict }) as ScenarioResult);
      return saveCoverage({ impl, scenarios, coverage: [coverage] } as SuiteResult, 500, impl);
    });
    const plain = (text: string): string => text.replace(/\S*(raft\.ts|lcov\.info)/g, "$1");
    const lcov = plain(readFileSync(join(impl, ".raftlab", "lcov.info"), "utf8")).split("\n");
    return { printed: printed.at(-1) && plain(printed.at(-1)!), lcov };
  });
}

const after = (top: string, ...steps: CoverageStep[]) => afterText(raftWith(MEMBERS, top), ...steps);

const AT_2A = `const later = () => raftlab.todo("2b", "start");`;

test("it lists the outermost blocks that never ran, but no assertion and no function that another lab part may call", async () => {
  expect((await after(AT_2A, { labs: ["2a"] })).printed!.split("\n")).toEqual([
    "The tests ran 4 of your 9 branches.",
    "This code never ran, so it is untested, unnecessary, or for another lab part:",
    "  raft.ts:14  if (a === 1) {",
  ]);
});

test("it omits lines and files that came with the starter", async () => {
  const steps = { labs: ["2a"], unrun: ["block 14"] };
  const given = raftWith("boot(saved) {\n  if (saved !== undefined) this.readPersist(saved);\n}", AT_2A);
  expect((await afterText(given, steps)).printed).toBe("The tests ran 1 of your 2 branches.");
  expect((await afterText(`/** This file is given. */ ${raftWith(MEMBERS, AT_2A)}`, steps)).printed).toBeUndefined();
});

test("it doesn't list the guard of a killed server", async () => {
  const guarded = raftWith("tick() {\n  if (this.isKilled) return;\n}", AT_2A);
  const { printed } = await afterText(guarded, { labs: ["2a"], unrun: ["block 14"] });
  expect(printed).toBe("The tests ran 1 of your 2 branches.");
});

test("it lists nothing while a later lab part is written and has not run", async () => {
  expect((await after("", { labs: ["2a"] })).printed).toBe(
    "The tests ran 4 of your 9 branches. Lab 2D's tests cover more.",
  );
});

test("coverage accumulates across commands, and unused functions are listed once all lab parts have run", async () => {
  const { printed } = await after("", { labs: ["2a", "2b"], unrun: ["function 21"] }, { labs: ["2c", "2d"] });
  expect(printed!.split("\n").slice(1)).toEqual([
    "This code never ran, so it is untested or unnecessary:",
    "  raft.ts:21  unused() {",
  ]);
});

test("a stub isn't listed, even if the tests of all lab parts have run", async () => {
  const stub = raftWith('later(command) {\n  raftlab.todo("4a", "later");\n}', "");
  const { printed } = await afterText(stub, { labs: ["2a", "2b", "2c", "2d"], unrun: ["function 13"] });
  expect(printed ?? "").not.toContain("never ran");
});

test.each([{ verdict: "fail" }, { isPart: true }] as const)("after %j there is only the lcov file", async (step) => {
  const { printed, lcov } = await after(AT_2A, { labs: ["2a"], ...step });
  expect(printed).toBeUndefined();
  const branches = ["BRDA:14,0,0,0", "BRDA:14,0,1,1", "BRDA:15,0,0,-", "BRF:9", "BRH:4"];
  expect(lcov).toEqual(expect.arrayContaining([...branches, "DA:14,1", "DA:15,0", "DA:19,1", "DA:22,0"]));
  expect(lcov.slice(-2)).toEqual(["end_of_record", ""]);
});

test("an elective doesn't point to an earlier lab part for more coverage", async () => {
  const { printed } = await after("", { labs: ["6a", "6b"] });
  expect(printed).toContain("or for another lab part");
  expect(printed).not.toContain("cover more");
});
