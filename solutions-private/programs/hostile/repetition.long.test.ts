/** Tests that the grader gives no points to programs that depend on their process's history, and flags no others. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { planLabs, type LabPlan } from "../../../tester/grade/plan";
import type { LabGrade } from "../../../tester/grade/result";
import { REPEATED_RUNS } from "../../../tester/grade/execute/repetition";
import { runUnit } from "../../../tester/grade/execute/unit";
import { WaitingChildren } from "../../../tester/grade/execute/waiting-children";
import { kitRoot } from "../../../tester/base/kit-root";
import { gate } from "../../../tester/run/gate/gate";
import { scenariosOf } from "../../../tester/course/registry";
import { confinementHere } from "./zoo";

jest.setTimeout(240_000);
const REFERENCE = join(kitRoot(), "solutions-private", "reference");
const folder = mkdtempSync(join(tmpdir(), "measuring-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a copy of the reference that measures its maximum recursion depth at boot, and then runs the code in `then`. */
function measuring(then: string): string {
  const raft = readFileSync(join(REFERENCE, "raft.ts"), "utf8")
    .replace(
      "export class Raft {",
      `let depth = 0;
function deeper(a: number, b: number): number { depth++; return a + deeper(b, a + 1) + b; }
export class Raft {`,
    )
    .replace("    this.readPersist();", `    try { deeper(1, 2); } catch { ${then} }\n    this.readPersist();`);
  expect(raft).toContain(then);
  writeFileSync(join(folder, "raft.ts"), raft);
  return folder;
}

function plan(seeds: number, names: readonly string[]): LabPlan {
  const scenarios = scenariosOf("2a").filter(({ name }) => names.includes(name));
  return planLabs(scenarios, { key: Buffer.from("a secret"), count: seeds })[0];
}

// All gradings share one child process, as a submission's lab parts do.
const confinement = confinementHere();
const children = new WaitingChildren(1, confinement);
afterAll(() => children.close());

async function graded(impl: string, lab: LabPlan): Promise<LabGrade> {
  const gated = await gate(impl, "raft", confinement);
  if ("problems" in gated) throw new Error(JSON.stringify(gated.problems));
  const conditions = { jobs: 1, timeoutMs: 200_000, confinement, signal: new AbortController().signal };
  const done = await runUnit({ impl, hash: "" }, gated.program, lab, conditions, children);
  return done!.result;
}

const NAMES = ["lone-server", "initial-election"];
const noted = ({ tests }: LabGrade) => tests.filter(({ note }) => note !== undefined);

// This comes first, because its runs make V8 optimize the simulator. That changes how deep a program can recurse.
test("a correct Raft keeps its points", async () => {
  const lab = await graded(REFERENCE, plan(40, NAMES));
  expect(lab.earned).toBe(lab.points);
  expect(noted(lab)).toEqual([]);
});

test("a nondeterministic program that fails anyway keeps its failures, and they are flagged", async () => {
  const names = scenariosOf("2a").map(({ name }) => name);
  const neverLeads = 'console.log("depth", depth); this.getState = () => ({ term: 0, isLeader: false });';
  const lab = await graded(measuring(neverLeads), plan(2, names.slice(0, 6)));
  expect(lab.status).toBe("graded");
  // The grader must flag more runs than just its sample.
  expect(noted(lab).length).toBeGreaterThan(REPEATED_RUNS);
  for (const { note, earned } of noted(lab)) {
    expect(note).toContain("The program depends on the machine");
    expect(earned).toBe(0);
  }
  expect(noted(lab)[0].failure!.violation.title).toBe("A healthy majority elects a leader in time");
});

test.each([
  ["tells what it measured", 'console.log("depth", depth);'],
  ["draws dice by what it measured", "for (let i = 0; i < depth % 64; i++) Math.random();"],
])("an otherwise correct Raft that %s scores 0, with an explanation", async (_, then) => {
  const lab = await graded(measuring(then), plan(40, NAMES));
  expect(lab).toMatchObject({ status: "graded", earned: 0 });
  for (const { verdict, failure } of lab.tests) {
    expect(verdict).toBe("fail");
    expect(failure!.message).toContain("the program depends on the machine.");
  }
});
