/** Tries each feature with the command that a user would type. */
import { walkEventsOf } from "../../tester/course/scenario";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { getOrInsert } from "../../tester/base/get-or-insert";
import { INSTALLED } from "../../tester/build/handout/selection";
import { LAUNCHER } from "../../tester/build/lab-scripts";
import { raftlab, runNode, type Printed } from "../../tester/cli/command.fixture";
import { install } from "../../tester/cli/instructor/handout.fixture";
import { scenariosOf } from "../../tester/course/registry";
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

/** One replay serves three features. Its report can only lack one if the run does fail. */
async function replayed(subject: Subject): Promise<Printed> {
  const args = ["replay", subject.token, "--impl", subject.wrong, "--html", pageOf(subject)];
  const printed = await getOrInsert(replays, subject, () => raftlab(args));
  expect(printed.stdout + printed.stderr).toContain("FAILED");
  return printed;
}

/** It watches only the test that fails, because the steps before it would take most of the time. */
async function watch({ lab, test, wrong }: Subject): Promise<Tried> {
  const args = ["test", `${lab}/${test}`, "--watch", "--seed", "1", "--no-shrink", "--impl", wrong, "--jobs", "1"];
  return shows(/(step \d+ of \d+|as a final check)[^]*FAILED/i, await raftlab(args, { when: "Save to rerun" }));
}

async function rehearsal({ lab, wrong }: Subject): Promise<Tried> {
  const args = ["rehearse", lab, "--impl", wrong, "--jobs", "1"];
  return shows(/Trial \d+ of \d+ FAILED/, await raftlab(args, { when: "FAILED" }));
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

async function handout({ lab, token, wrong, scratch }: Subject): Promise<Tried> {
  const cwd = join(scratch, "handout");
  if (!existsSync(cwd)) {
    await raftlab(["handout", cwd, "--labs", lab]);
    install(cwd);
  }
  return shows(/FAILED/, await runNode([join(INSTALLED, LAUNCHER), "replay", token, "--impl", wrong], { cwd }));
}

/** The results count a test's audits and walks together, so this also plays one walk by its token. */
async function walks({ lab, right }: Subject): Promise<Tried> {
  const test = scenariosOf(lab).find((each) => walkEventsOf(each) > 0);
  if (test === undefined) return { works: false, output: "No test has a budget for walks." };
  const name = `${lab}/${test.name}`;
  const file = `${right}.json`;
  const printed = await raftlab(["test", name, "--seed", "1", "--impl", right, "--jobs", "1", "--json", file]);
  const [{ followUps = 0 }] = jsonIn<{ scenarios: { runs: { followUps?: number }[] }[] }>(file).scenarios[0].runs;
  if (printed.code !== 0 || followUps === 0) return tried(false, printed);
  const walk = printEdits([drawWalk(test, randomnessOf(1).stream("search"))]);
  const played = await raftlab(["replay", `${name}/1+${walk}`, "--impl", right]);
  return tried(played.code === 0, played);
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
  walks,
  cause,
  frame,
  counterexample,
  timeline,
};
