/** Tries each feature on the one test that shows it, and with a user's command unless that would run more. */
import { walkEventsOf } from "../../tester/course/scenario";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { getOrInsert } from "../../tester/base/get-or-insert";
import { INSTALLED } from "../../tester/build/handout/selection";
import { LAUNCHER } from "../../tester/build/launcher";
import { raftlab, runNode, type Printed } from "../../tester/cli/command.fixture";
import { install } from "../../tester/cli/instructor/handout.fixture";
import { chooseScope } from "../../tester/cli/choose-scope";
import { TRIALS as TRIALS_OF_REHEARSAL } from "../../tester/cli/student/rehearse/saved-rehearsal";
import { planTrial, runTrial } from "../../tester/cli/student/rehearse/trial";
import { labPart, protocolOfLab, scenariosOf, useScope } from "../../tester/course/registry";
import type { Program } from "../../tester/engine/runtime/program";
import { QUICK_FOLLOW_UPS } from "../../tester/run/child/child-messages";
import { Pool } from "../../tester/run/child/pool";
import { SpareChildren } from "../../tester/run/child/spare-children";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { UNCONFINED } from "../../tester/run/sandbox/sandbox";
import type { Feature } from "./table";
import { randomnessOf } from "../../tester/engine/sim/random";
import { printEdits } from "../../tester/engine/trace/edit";
import { drawWalk } from "../../tester/extra-runs/walks/walker";
import type { Subject } from "./subjects";

/** Whether a feature worked, and the output that shows why. */
interface Tried {
  works: boolean;
  output: string;
}

function tried(works: boolean, { stdout, stderr }: Printed): Tried {
  return { works, output: stdout + stderr };
}

function shows(pattern: RegExp, printed: Printed): Tried {
  return tried(pattern.test(printed.stdout), printed);
}

function jsonIn<Shape>(file: string): Shape {
  return JSON.parse(readFileSync(file, "utf8")) as Shape;
}

const replays = new WeakMap<Subject, Promise<Printed>>();

const pageOf = ({ wrong }: Subject): string => `${wrong}.html`;

const children = new SpareChildren(UNCONFINED);
afterAll(() => children.close());
afterEach(() => useScope(undefined));

/** Also sets the scope that the program is graded in, until the test ends. */
async function compiled(impl: string, lab: string): Promise<Program> {
  chooseScope({ impl });
  const result = await compileIn({ kind: "none" }, impl, labPart(lab).role, { protocol: protocolOfLab(lab) });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.program;
}

async function replayInHandout(subject: Subject): Promise<Printed> {
  const cwd = join(subject.scratch, "handout");
  if (!existsSync(cwd)) {
    await raftlab(["handout", cwd, "--labs", subject.lab]);
    install(cwd);
  }
  const args = ["replay", subject.token, "--impl", subject.wrong, "--html", pageOf(subject)];
  return runNode([join(INSTALLED, LAUNCHER), ...args], { cwd });
}

/** One replay serves four features. Its report can only lack one if the run does fail. */
async function replayed(subject: Subject): Promise<Printed> {
  const printed = await getOrInsert(replays, subject, () => replayInHandout(subject));
  expect(printed.stdout + printed.stderr).toContain("FAILED");
  return printed;
}

/** It watches only the test that fails, because the steps before it would take most of the time. */
async function watch({ lab, test, wrong }: Subject): Promise<Tried> {
  const args = ["test", `${lab}/${test}`, "--watch", "--seed", "1", "--no-shrink", "--impl", wrong, "--jobs", "1"];
  const printed = await raftlab(args, { when: "Waiting for" });
  const { steps = [] } = labPart(lab);
  const isFinalCheck = steps.length > 0 && !steps.some(({ tests }) => tests.includes(test));
  return shows(isFinalCheck ? /FAILED/ : /step \d+ of \d+[^]*FAILED/, printed);
}

async function rehearsal({ lab, test, wrong }: Subject): Promise<Tried> {
  const program = await compiled(wrong, lab);
  const { signal } = new AbortController();
  for (let trial = 1; trial <= TRIALS_OF_REHEARSAL; trial++) {
    const plan = planTrial(lab, Buffer.from(String(trial)));
    const tests = plan.tests.filter(({ name }) => name === test);
    const { scenarios } = await runTrial({ ...plan, tests }, { impl: wrong, program, jobs: 1, children, signal });
    if (scenarios.some(({ verdict }) => verdict === "fail")) return { works: true, output: "" };
  }
  return { works: false, output: `${test} passes in every trial.` };
}

/** Grades only two tests: the one that the bug fails, and the first other one with points. */
async function grade({ lab, test, wrong }: Subject): Promise<Tried> {
  const other = scenariosOf(lab).find(({ name, points }) => name !== test && points > 0)!;
  const file = `${wrong}.gradescope.json`;
  const args = ["grade-one", wrong, "--labs", `${lab}/${other.name},${lab}/${test}`, "--seeds", "1", "--jobs", "1"];
  const printed = await raftlab([...args, "--write", `gradescope=${file}`]);
  const { score, tests } = jsonIn<{ score: number; tests: { score?: number; max_score?: number }[] }>(file);
  const losesPoints = tests.some((each) => (each.score ?? 0) < (each.max_score ?? 0));
  return tried(printed.code === 0 && score > 0 && losesPoints, printed);
}

async function handout(subject: Subject): Promise<Tried> {
  return shows(/FAILED/, await replayed(subject));
}

/** The results count a test's audits and walks together, so this also plays one walk by its token. */
async function walks({ lab, right }: Subject): Promise<Tried> {
  const test = scenariosOf(lab).find((each) => walkEventsOf(each) > 0);
  if (test === undefined) return { works: false, output: "No test has a budget for walks." };
  const pool = new Pool(await compiled(right, lab), 1, UNCONFINED, undefined, children);
  const run = { lab, scenario: test.name, seed: 1, edits: "", trace: "never" } as const;
  try {
    const { outcome } = await pool.run({ ...run, followUpPlan: QUICK_FOLLOW_UPS });
    const walk = await pool.run({ ...run, edits: printEdits([drawWalk(test, randomnessOf(1).stream("search"))]) });
    const works = outcome.verdict === "pass" && (outcome.followUps ?? 0) > 0 && walk.outcome.verdict === "pass";
    return { works, output: JSON.stringify([outcome, walk.outcome]) };
  } finally {
    pool.close();
  }
}

async function cause(subject: Subject): Promise<Tried> {
  return shows(/Broken first: /, await replayed(subject));
}

async function frame(subject: Subject): Promise<Tried> {
  return shows(/\.(ts|go):\d+, [^]*^[ >]*\d+ \|/m, await replayed(subject));
}

async function counterexample({ token, wrong }: Subject): Promise<Tried> {
  const file = `${wrong}.shrunk.json`;
  const printed = await raftlab(["shrink", token, "--impl", wrong, "--budget", "2", "--json", file]);
  const { from, smaller } = jsonIn<Record<"from" | "smaller", { token: string }>>(file);
  return tried(smaller.token !== from.token, printed);
}

async function timeline(subject: Subject): Promise<Tried> {
  const printed = await replayed(subject);
  const [, base64] = /id="data">([^<]*)</.exec(readFileSync(pageOf(subject), "utf8"))!;
  const data = inflateRawSync(Buffer.from(base64, "base64")).toString();
  return tried(data.includes('"violation"'), printed);
}

export const TRIALS: Readonly<Record<Feature, (subject: Subject) => Promise<Tried>>> = {
  watch,
  rehearsal,
  grade,
  handout,
  "generated runs": walks,
  cause,
  frame,
  counterexample,
  timeline,
};
